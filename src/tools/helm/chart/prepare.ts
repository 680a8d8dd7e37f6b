/** Turns a chart and a user's values into the manifest, hooks and notes of a release. `install`, `upgrade` and `template` share it. */
import type { Process } from '#host';
import { HelmError } from '../command.ts';
import { renderChart, type RenderInput } from '../engine/render.ts';
import { satisfies, withoutSuffix } from '../engine/semver.ts';
import { coalesceValues } from '../values/coalesce.ts';
import { checkValues } from '../values/schema/check.ts';
import type { Chart, ChartFile, Values } from './chart.ts';
import { resolveDependencies } from './dependencies.ts';
import { formatManifest, sortManifests, type Hook, type Manifest } from './manifests.ts';
import { withWarnings } from './warnings.ts';

export type { Hook } from './manifests.ts';

/** The inputs for rendering, except the values, which `prepareRelease` computes. */
export type PrepareInput = Omit<RenderInput, 'values' | 'process'> & {
  readonly process: Process;
  readonly skipSchema?: boolean;
  readonly subNotes?: boolean;
};

/** A rendered chart. */
export interface PreparedRelease {
  /** The chart with its enabled subcharts and imported values, as a release record stores it. */
  readonly chart: Chart;
  readonly manifest: string;
  /** The documents of `manifest`. */
  readonly manifests: readonly Manifest[];
  readonly hooks: Hook[];
  readonly notes: string;
  /** The files in the `crds/` directories, with names such as `mychart/crds/x.yaml`. */
  readonly crds: ChartFile[];
}

/** A failure to render the templates, as opposed to invalid values. `output` is what was rendered, which `--debug` shows. */
export class RenderFailure extends HelmError {
  constructor(
    message: string,
    readonly output = '',
  ) {
    super(message);
  }
}

/** Returns the files in the `crds/` directories of a chart and its subcharts. */
export function collectCrds({ metadata, files, dependencies }: Chart, prefix = ''): ChartFile[] {
  const path = `${prefix}${metadata.name}/`;
  const own = files.filter(({ name }) => name.startsWith('crds/') && /\.(?:ya?ml|json)$/i.test(name));
  return [
    ...own.map(({ name, data }) => ({ name: path + name, data })),
    ...dependencies.flatMap((each) => collectCrds(each, `${path}charts/`)),
  ];
}

/** Returns the CRD files of a chart and its enabled subcharts. `install` creates them before it renders the templates. */
export const chartCrds = (chart: Chart, config: Values): ChartFile[] =>
  // Discard the warnings, because `prepareRelease` resolves the dependencies again and prints them.
  collectCrds(resolveDependencies(chart, config, () => undefined));

async function render(process: Process, chart: Chart, input: RenderInput): Promise<Map<string, string>> {
  const wanted = chart.metadata.kubeVersion;
  const { kubeVersion } = input.capabilities;
  if (wanted && !satisfies(withoutSuffix(kubeVersion), wanted))
    throw new RenderFailure(`chart requires kubeVersion: ${wanted} which is incompatible with Kubernetes ${kubeVersion}`);
  await process.yield();
  try {
    return await renderChart(chart, input);
  } catch (error) {
    throw error instanceof HelmError ? new RenderFailure(error.message) : error;
  }
}

/** Resolves the subcharts, validates the values and renders the templates. `config` holds only the user's values. Throws HelmError. */
export async function prepareRelease(loaded: Chart, config: Values, input: PrepareInput): Promise<PreparedRelease> {
  const { process } = input;
  const chart = await withWarnings(process, (warn) => resolveDependencies(loaded, config, warn));
  const values = await withWarnings(process, (warn) => coalesceValues(chart, config, warn));
  if (!input.skipSchema) await checkValues(process, chart, values);
  const rendered = [...(await render(process, chart, { ...input, values }))];
  const isNotes = (path: string): boolean => path.endsWith('NOTES.txt');
  const notes = rendered
    .filter(([path, text]) => text !== '' && (input.subNotes ? isNotes(path) : path === `${chart.metadata.name}/templates/NOTES.txt`))
    .map(([, text]) => text)
    .join('\n');
  const documents = rendered.filter(([path, text]) => !isNotes(path) && text.trim() !== '');
  try {
    const { manifests, hooks } = await withWarnings(process, (warn) => sortManifests(process, new Map(documents), warn));
    return { chart, manifest: manifests.map(formatManifest).join(''), manifests, hooks, notes, crds: collectCrds(chart) };
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    throw new RenderFailure(error.message, documents.map(([path, manifest]) => formatManifest({ path, manifest })).join(''));
  }
}
