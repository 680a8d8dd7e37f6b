/** Runs all the lint rules on one chart, as Helm's `pkg/lint` does. */
import type { Process } from '#host';
import { joinPath, resolvePath } from '#shell';
import { HelmError } from '../../command.ts';
import { missingDependencies } from '../../repo/dependencies.ts';
import { coalesceTables } from '../../values/coalesce.ts';
import { schemaProblems } from '../../values/schema/check.ts';
import type { Chart } from '../chart.ts';
import { decodeValues } from '../decode.ts';
import { wrapError, wrapErrors } from '../../errors.ts';
import { readLocalFile } from '../file-errors.ts';
import { loadChart, loadFiles } from '../load.ts';
import { readArchive } from '../sources.ts';
import { withWarnings } from '../warnings.ts';
import { lintChartFile } from './chart-file.ts';
import { attempt, finding, type Finding } from './findings.ts';
import { lintCrds, lintTemplates, type LintOptions } from './templates.ts';

/** A directory or an archive that may not be a valid chart. */
interface Source {
  /** Returns undefined if the file doesn't exist. Throws HelmError. */
  read(name: string): Uint8Array | undefined;
  hasDirectory(name: string): boolean;
  load(): Promise<Chart>;
}

/** Whether `helm lint` treats a path as an archive. */
export const isArchivePath = (path: string): boolean => /\.(?:tgz|tar\.gz)$/.test(path);

async function openSource(process: Process, path: string): Promise<Source> {
  if (!isArchivePath(path)) {
    const exists = (name: string): boolean => process.files.stat(resolvePath(process.cwd, joinPath(path, name))) !== undefined;
    return {
      read: (name) => (exists(name) ? readLocalFile(process, joinPath(path, name)) : undefined),
      hasDirectory: (name) => process.files.stat(resolvePath(process.cwd, joinPath(path, name)))?.kind === 'directory',
      load: () => loadChart(process, path),
    };
  }
  const bytes = wrapErrors('unable to open tarball', () => readLocalFile(process, path));
  const files = await readArchive(process, bytes).catch((error: unknown) => {
    throw wrapError('unable to extract tarball', error);
  });
  return {
    read: (name) => files.find((file) => file.name === name)?.data,
    hasDirectory: (name) => files.some((file) => file.name.startsWith(`${name}/`)),
    load: () => loadFiles(process, files),
  };
}

async function lintValues(source: Source, { process, config, skipSchema }: LintOptions): Promise<Finding[]> {
  const path = 'values.yaml';
  const content = source.read(path);
  if (!content) return finding('INFO', path, 'file does not exist');
  const defaults = await attempt(() => decodeValues(content, 'common.Values'));
  if (defaults instanceof HelmError) return finding('ERROR', path, `unable to parse YAML: ${defaults.message}`);
  const values = await withWarnings(process, (warn) => coalesceTables(config, defaults, warn));
  const schema = source.read('values.schema.json');
  return schema?.length && !skipSchema ? finding('ERROR', path, await schemaProblems(process, schema, values)) : [];
}

function lintDependencies(chart: Chart, directory: string): Finding[] {
  const declared = (chart.metadata.dependencies ?? []).map(({ name }) => name);
  const undeclared = chart.dependencies.map(({ metadata }) => metadata.name).filter((name) => !declared.includes(name));
  const missing = missingDependencies(chart);
  return [
    ...finding('ERROR', directory, undeclared.length > 0 && `chart metadata is missing these dependencies: ${undeclared.join(',')}`),
    ...finding('WARNING', directory, missing.length > 0 && `chart directory is missing these dependencies: ${missing.join(',')}`),
  ];
}

const missingTemplates = (source: Source): Finding[] =>
  source.read('templates')
    ? finding('ERROR', 'templates/', 'not a directory')
    : finding('WARNING', 'templates/', 'directory does not exist');

/** Returns what is wrong with the chart at a path. Throws HelmError if there is nothing that looks like a chart. */
export async function lintChart(path: string, options: LintOptions): Promise<Finding[]> {
  const { process } = options;
  const source = await openSource(process, path);
  const chartFile = source.read('Chart.yaml');
  if (!chartFile) {
    const shown = joinPath(path, 'Chart.yaml').replace(/^\.\//, '');
    const isFile = process.files.stat(resolvePath(process.cwd, path))?.kind === 'file';
    throw new HelmError(
      `unable to check Chart.yaml file in chart: stat ${shown}: ${isFile ? 'not a directory' : 'no such file or directory'}`,
    );
  }
  const findings = [...(await lintChartFile(chartFile)), ...(await lintValues(source, options))];
  const chart = await attempt(() => source.load());
  const templates = source.hasDirectory('templates') ? undefined : missingTemplates(source);
  if (chart instanceof HelmError) {
    const message = `unable to load chart\n\t${chart.message}`;
    return [
      ...findings,
      ...(templates ?? finding('ERROR', 'templates/', chart.message)),
      ...finding('ERROR', '', message),
      ...finding('ERROR', 'crds/', source.hasDirectory('crds') && chart.message),
    ];
  }
  return [
    ...findings,
    ...(templates ?? (await lintTemplates(chart, options))),
    ...lintDependencies(chart, resolvePath(process.cwd, path)),
    ...(source.hasDirectory('crds') ? await lintCrds(chart) : finding('ERROR', 'crds/', source.read('crds') && 'not a directory')),
  ];
}
