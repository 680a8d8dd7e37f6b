/** `helm show` prints parts of a chart without installing it. */
import { parseJsonPath } from '#apimachinery';
import { errorMessage } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import type { Chart, ChartFile } from '../chart/chart.ts';
import { defineFlag, HelmError, type FlagSpec, type HelmCommand } from '../command.ts';
import { CHART_FLAGS, locateChart } from '../repo/locate.ts';

const textOf = (files: readonly ChartFile[]): string => files.map(({ data }) => `${new TextDecoder().decode(data)}\n`).join('');

const metadataText = ({ metadata }: Chart): string => `${writeYaml(metadata)}\n`;
const valuesText = ({ raw }: Chart): string => textOf(raw.filter(({ name }) => name === 'values.yaml'));
const readmeText = ({ files }: Chart): string => textOf(files.filter(({ name }) => /^readme(?:\.md|\.txt)?$/i.test(name)).slice(0, 1));
const crdsText = ({ files, dependencies }: Chart): string =>
  files
    .filter(({ name }) => /^crds\/.*\.(?:ya?ml|json)$/i.test(name))
    .map((file) => textOf([file]).replace(/^(?!---)/, '---\n'))
    .join('') + dependencies.map(crdsText).join('');

function allText(chart: Chart): string {
  const parts = [metadataText(chart), valuesText(chart), readmeText(chart), crdsText(chart).replace(/^---\n/, '')];
  return parts.filter((part) => part !== '').join('---\n');
}

function selectValues({ values }: Chart, template: string): string {
  try {
    return parseJsonPath(template).execute(values);
  } catch (error) {
    throw new HelmError(`error evaluating jsonpath ${template}: ${errorMessage(error)}`);
  }
}

function part(name: string, short: string, text: (chart: Chart) => string, more: readonly FlagSpec[] = []): HelmCommand {
  return {
    name,
    short,
    usage: '[CHART]',
    argCount: [1, 1],
    flags: [...CHART_FLAGS, ...more],
    completes: ['charts', 'none'],
    async run(invocation) {
      const chart = await locateChart(invocation, invocation.args[0]!);
      const template = invocation.flags.text('jsonpath');
      await invocation.out(template ? selectValues(chart, template) : text(chart));
    },
  };
}

export const show: HelmCommand = {
  name: 'show',
  aliases: ['inspect'],
  short: 'print parts of a chart',
  commands: [
    part('all', "print the chart's metadata, values, README and CRDs", allText),
    part('chart', "print the chart's metadata from Chart.yaml", metadataText),
    part('values', "print the chart's default values", valuesText, [
      defineFlag('jsonpath', 'string', 'print only what this JSONPath template selects, such as {.image.tag}'),
    ]),
    part('readme', "print the chart's README", readmeText),
    part('crds', "print the chart's CustomResourceDefinitions", crdsText),
  ],
};
