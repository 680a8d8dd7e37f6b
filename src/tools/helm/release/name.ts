/** Validates release names, and reads or generates one from the command line. */
import { baseName } from '#shell';
import type { Chart } from '../chart/chart.ts';
import { defineFlag, HelmError, type FlagSpec, type Invocation } from '../command.ts';
import { renderChart } from '../engine/render.ts';

const NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const NAME_LENGTH_MAX = 53;

/** Returns the error message for an invalid name, or undefined. */
export function releaseNameProblem(name: string): string | undefined {
  if (name === '') return 'no name provided';
  if (name.length <= NAME_LENGTH_MAX && NAME.test(name)) return undefined;
  return `invalid release name, must match regex ${NAME.source} and the length must not be longer than ${NAME_LENGTH_MAX}`;
}

/** Throws HelmError for an invalid release name. `action` is the prefix that most of Helm's commands add to the message. */
export function checkReleaseName(name: string, action?: string): void {
  if (releaseNameProblem(name)) throw new HelmError(`${action ? `${action}: Release` : 'release'} name is invalid: ${name}`);
}

/** Throws HelmError for a library chart. */
export function checkInstallable({ chart: { metadata } }: { readonly chart: Chart }): void {
  if ((metadata.type || 'application') !== 'application') throw new HelmError(`${metadata.type} charts are not installable`);
}

/** The flags that generate a release name, so that the NAME argument can be left out. */
export const NAME_FLAGS: readonly FlagSpec[] = [
  defineFlag('generate-name', 'bool', "make a name from the chart's name and the time", { short: 'g' }),
  defineFlag('name-template', 'string', 'a template for the name, such as "web-{{ randAlpha 5 | lower }}"'),
];

/** Renders the --name-template text, by wrapping it in an otherwise empty chart. */
async function renderName({ process, namespace }: Invocation, template: string): Promise<string> {
  const metadata = { apiVersion: 'v2', name: '.', version: '0.0.0' };
  const templates = [{ name: 'name-template', data: new TextEncoder().encode(template) }];
  const rendered = await renderChart(
    { metadata, templates, values: {}, files: [], raw: [], dependencies: [] },
    {
      process,
      values: {},
      release: { name: '', namespace, revision: 1, isInstall: true, isUpgrade: false },
      capabilities: { kubeVersion: 'v0.0.0', apiVersions: [] },
    },
  );
  return [...rendered.values()].join('');
}

/** Reads the arguments `[NAME] CHART`. A missing name comes from --generate-name, --name-template or `fallback`. Throws HelmError. */
export async function nameAndChart(invocation: Invocation, fallback = ''): Promise<{ name: string; reference: string }> {
  const { flags, process } = invocation;
  const [first = '', second, ...rest] = invocation.args;
  const template = flags.text('name-template');
  if (rest.length > 0) throw new HelmError(`expected at most two arguments, unexpected arguments: ${rest.join(', ')}`);
  if (second !== undefined) {
    if (flags.on('generate-name')) throw new HelmError('cannot set --generate-name and also specify a name');
    if (template) throw new HelmError('cannot set --name-template and also specify a name');
    return { name: first, reference: second };
  }
  if (template) return { name: await renderName(invocation, template), reference: first };
  if (fallback) return { name: fallback, reference: first };
  if (!flags.on('generate-name')) throw new HelmError('must either provide a name or specify --generate-name');
  return { name: `${baseName(first).split('.')[0] || 'chart'}-${Math.floor(process.clock.wallMs() / 1000)}`, reference: first };
}
