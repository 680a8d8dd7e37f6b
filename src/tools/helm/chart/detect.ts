/** Loads a chart after a look at its apiVersion, as the commands do that take a chart of any version (Helm's `pkg/chart/loader`). */
import type { Process } from '#host';
import { joinPath, resolvePath } from '#shell';
import { HelmError } from '../command.ts';
import { wrapErrors } from '../errors.ts';
import type { Chart } from './chart.ts';
import { decodeYaml, type GoType } from './decode.ts';
import { readLocalFile } from './file-errors.ts';
import { loadChart, loadFiles } from './load.ts';
import { checkIsArchive, readArchive, SizeBudget } from './sources.ts';

const HEAD: GoType = { name: 'loader.chartBase', fields: { apiVersion: 'string' } };

function checkApiVersion(chartFile: Uint8Array): void {
  const { apiVersion = '' } = wrapErrors('cannot load Chart.yaml', () => decodeYaml(chartFile, HEAD)) ?? {};
  if (!['', 'v1', 'v2', 'v3'].includes(apiVersion as string)) throw new HelmError('unsupported chart version');
}

/** Loads a chart from an archive. As in Helm, the error doesn't say what is wrong with a damaged one, but `helm lint` does. */
export async function detectArchive(process: Process, bytes: Uint8Array): Promise<Chart> {
  const budget = new SizeBudget();
  const files = await readArchive(process, bytes, budget).catch((error: unknown) => {
    throw error instanceof HelmError ? new HelmError('unable to load chart archive', { cause: error }) : error;
  });
  const chartFile = files.find(({ name }) => name === 'Chart.yaml');
  if (!chartFile) throw new HelmError('unable to detect chart version, no Chart.yaml found');
  checkApiVersion(chartFile.data);
  return loadFiles(process, files, budget);
}

/** Loads a chart from a directory or an archive that exists. Throws HelmError. */
export function detectChart(process: Process, path: string): Promise<Chart> {
  const absolute = resolvePath(process.cwd, path);
  if (process.files.stat(absolute)?.kind !== 'directory') {
    const bytes = readLocalFile(process, path);
    checkIsArchive(absolute, bytes);
    return detectArchive(process, bytes);
  }
  const chartFile = joinPath(absolute, 'Chart.yaml');
  checkApiVersion(wrapErrors(`unable to detect chart at ${chartFile}`, () => readLocalFile(process, chartFile)));
  return loadChart(process, path);
}
