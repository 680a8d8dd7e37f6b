/** `helm get` prints the parts of a release's record. */
import { sortKeys } from '#kubectl';
import { writeYaml } from '#stdlib/yaml';
import { defineFlag, type FlagSpec, type HelmCommand, type Invocation } from '../command.ts';
import { OUTPUT_FLAG, printOutput } from '../output.ts';
import { REVISION_FLAG } from '../release/options.ts';
import { hooksText, statusText, suppliedValues } from '../release/print.ts';
import { computedValues, type Release } from '../release/record.ts';
import { namedRevision } from '../release/storage.ts';
import { wholeSeconds } from '../release/time.ts';

type Print = (invocation: Invocation, release: Release) => Promise<void>;

const part = (name: string, short: string, print: Print, flags: readonly FlagSpec[] = []): HelmCommand => ({
  name,
  short,
  usage: 'RELEASE_NAME',
  argCount: [1, 1],
  completes: ['releases', 'none'],
  flags: [REVISION_FLAG, ...flags],
  run: async (invocation) => print(invocation, await namedRevision(invocation)),
});

const printAll: Print = (invocation, release) => invocation.out(statusText(release, { showsChart: true, showsSources: true }));

const printValues: Print = (invocation, release) => {
  const [title, values] = invocation.flags.on('all') ? ['COMPUTED', computedValues(release)] : ['USER-SUPPLIED', suppliedValues(release)];
  return printOutput(invocation, sortKeys(values), () => `${title} VALUES:\n${writeYaml(values)}`);
};

const pairsText = (pairs: Readonly<Record<string, string>> = {}): string =>
  Object.entries(pairs)
    .map((pair) => pair.join('='))
    .sort()
    .join();

const APPLY_METHODS = { ssa: 'server-side apply', csa: 'client-side apply' };

const printMetadata: Print = (invocation, release) => {
  const { name, namespace, version: revision, labels, apply_method: applyMethod } = release;
  const { name: chart, version, appVersion = '', annotations, dependencies = [] } = release.chart.metadata;
  const { status } = release.info;
  const deployedAt = wholeSeconds(release.info.last_deployed);
  const dependencyNames = dependencies.map((dependency) => dependency.name).sort();
  const lines = [
    `NAME: ${name}`,
    `CHART: ${chart}`,
    `VERSION: ${version}`,
    `APP_VERSION: ${appVersion}`,
    `ANNOTATIONS: ${pairsText(annotations)}`,
    `LABELS: ${pairsText(labels)}`,
    `DEPENDENCIES: ${dependencyNames.join()}`,
    `NAMESPACE: ${namespace}`,
    `REVISION: ${revision}`,
    `STATUS: ${status}`,
    `DEPLOYED_AT: ${deployedAt}`,
    `APPLY_METHOD: ${applyMethod ? APPLY_METHODS[applyMethod] : 'client-side apply (defaulted)'}`,
  ];
  const details = { ...(annotations && { annotations }), labels: sortKeys(labels), ...(dependencies.length > 0 && { dependencies }) };
  const data = {
    name,
    chart,
    version,
    appVersion,
    ...details,
    namespace,
    revision,
    status,
    deployedAt,
    ...(applyMethod && { applyMethod }),
  };
  return printOutput(invocation, data, () => `${lines.join('\n')}\n`);
};

export const get: HelmCommand = {
  name: 'get',
  short: 'print the values, manifest, notes, hooks or metadata of a release',
  commands: [
    part('all', 'print everything about a release', printAll, [
      defineFlag('template', 'string', 'a Go template for the output', { unsupported: 'use helm status -o json with jq' }),
    ]),
    part('hooks', "print a release's hooks", (invocation, release) => invocation.out(hooksText(release))),
    part('manifest', "print a release's manifest", (invocation, { manifest }) => invocation.out(`${manifest}\n`)),
    part('metadata', "print a release's chart, revision and status", printMetadata, [OUTPUT_FLAG]),
    part('notes', "print a release's notes", (invocation, { info }) => invocation.out(info.notes ? `NOTES:\n${info.notes}\n` : '')),
    part('values', 'print the values that were supplied for a release', printValues, [
      OUTPUT_FLAG,
      defineFlag('all', 'bool', "include the chart's defaults", { short: 'a' }),
    ]),
  ],
};
