/** Writes charts as archives and as directories (pkg/chartutil/save.go). */
import type { Process } from '#host';
import { archiveOf, loadGzip } from '#shell';
import { writeYaml } from '#stdlib/yaml';
import type { Chart, ChartFile, ChartMetadata } from '../chart/chart.ts';
import { HelmError } from '../command.ts';
import { writeFile } from './disk.ts';

/** The name of a chart's archive, such as `hello-1.2.0.tgz`. */
export const archiveName = ({ name, version }: Pick<ChartMetadata, 'name' | 'version'>): string => `${name}-${version}.tgz`;

/** Packs files into a gzipped tar archive. */
export async function packFiles(process: Process, files: readonly ChartFile[], modifiedMs: number): Promise<Uint8Array> {
  const { gzip } = await process.load(loadGzip);
  const common = { kind: 'file', mode: 0o644, modifiedSeconds: modifiedMs / 1_000, target: '' } as const;
  return gzip(archiveOf(files.map(({ name, data }) => ({ ...common, name, content: data }))));
}

const yamlFile = (name: string, value: unknown): ChartFile => ({ name, data: new TextEncoder().encode(writeYaml(value)) });

/** The files that Helm saves for a chart, with its subcharts unpacked. Their names are relative to the chart's directory. */
export function savedFiles({ metadata, lock, raw, templates, files, dependencies }: Chart): ChartFile[] {
  const { dependencies: _, ...withoutDependencies } = metadata;
  // A chart of apiVersion v1 keeps its dependencies and its lock in requirements.yaml and requirements.lock, which are among `files`.
  const isLegacy = metadata.apiVersion === 'v1';
  return [
    yamlFile('Chart.yaml', isLegacy ? withoutDependencies : metadata),
    ...(lock && !isLegacy ? [yamlFile('Chart.lock', lock)] : []),
    ...['values.yaml', 'values.schema.json'].flatMap((wanted) => raw.filter(({ name }) => name === wanted)),
    ...templates,
    ...files,
    ...dependencies.flatMap((one) => below(`charts/${one.metadata.name}`, savedFiles(one))),
  ];
}

const below = (directory: string, files: readonly ChartFile[]): ChartFile[] =>
  files.map(({ name, data }) => ({ name: `${directory}/${name}`, data }));

function checkSchema({ schema, dependencies }: Chart): void {
  dependencies.forEach(checkSchema);
  try {
    if (schema) JSON.parse(new TextDecoder().decode(schema));
  } catch (error) {
    throw new HelmError('failed to save: Invalid JSON in values.schema.json', { cause: error });
  }
}

/** Packs a chart as `helm package` does. */
export function packChart(process: Process, chart: Chart): Promise<Uint8Array> {
  checkSchema(chart);
  return packFiles(process, below(chart.metadata.name, savedFiles(chart)), process.clock.wallMs());
}

export function writeFiles(process: Process, directory: string, files: readonly ChartFile[]): void {
  for (const { name, data } of below(directory, files)) writeFile(process, name, data);
}
