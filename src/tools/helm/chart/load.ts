/** Loads a chart and its subcharts from a directory or an archive, as Helm's `pkg/chart/loader` does. Everything here throws HelmError. */
import type { Process } from '#host';
import { resolvePath } from '#shell';
import { HelmError } from '../command.ts';
import { logLine } from '../log.ts';
import type { Chart, ChartFile, ChartLock, Values } from './chart.ts';
import { loadValues } from './decode.ts';
import { withContext, wrapErrors } from '../errors.ts';
import { readLocalFile, withPathError } from './file-errors.ts';
import { checkMetadata, decodeLock, decodeMetadata, type UncheckedMetadata } from './metadata.ts';
import { checkIsArchive, readArchive, readDirectory, SizeBudget } from './sources.ts';
import { withWarnings, type Warn } from './warnings.ts';

/** The maximum nesting depth of subcharts. */
const DEPTH_MAX = 32;

interface Loading {
  readonly process: Process;
  readonly budget: SizeBudget;
  readonly warn: Warn;
  readonly depth: number;
}

/** What a chart's special files declare. */
interface Declarations {
  readonly metadata?: UncheckedMetadata | undefined;
  readonly lock?: ChartLock | undefined;
  readonly schema?: Uint8Array;
  readonly values?: Values;
}

const decodeFile = <Result>(file: ChartFile, decode: (data: Uint8Array) => Result): Result =>
  wrapErrors(`cannot load ${file.name}`, () => decode(file.data));

interface SpecialFile {
  read(data: Uint8Array, before: Declarations): Declarations;
  /** Set for a file of apiVersion v1. Such a chart's templates can also read it, and a newer chart gets this warning. */
  readonly migration?: string;
}

/** The files that say something about the chart, besides Chart.yaml. */
const SPECIAL_FILES: ReadonlyMap<string, SpecialFile> = new Map(
  Object.entries<SpecialFile>({
    'Chart.lock': { read: (data) => ({ lock: decodeLock(data) }) },
    'values.yaml': { read: (data) => ({ values: loadValues(data) }) },
    'values.schema.json': { read: (schema) => ({ schema }) },
    'requirements.yaml': {
      read: (data, { metadata }) => ({ metadata: { ...metadata, ...decodeMetadata(data) } }),
      migration:
        'Warning: Dependencies are handled in Chart.yaml since apiVersion "v2". We recommend migrating dependencies to Chart.yaml.',
    },
    'requirements.lock': {
      read: (data) => ({ lock: decodeLock(data) }),
      migration: 'Warning: Dependency locking is handled in Chart.lock since apiVersion "v2". We recommend migrating to Chart.lock.',
    },
  }),
);

const isTemplate = ({ name }: ChartFile): boolean => name.startsWith('templates/');
const isOfSubchart = ({ name }: ChartFile): boolean => name.startsWith('charts/') && !name.endsWith('.prov');

/** Whether templates see a file in `.Files`. */
function isPlainFile(file: ChartFile, apiVersion: string): boolean {
  const special = SPECIAL_FILES.get(file.name);
  if (special) return special.migration !== undefined && apiVersion === 'v1';
  return file.name !== 'Chart.yaml' && !isTemplate(file) && !isOfSubchart(file);
}

function declarationsOf(raw: readonly ChartFile[], warn: Warn): Declarations {
  const chartFile = raw.findLast(({ name }) => name === 'Chart.yaml');
  let declared: Declarations = { metadata: chartFile && { apiVersion: 'v1', ...decodeFile(chartFile, decodeMetadata) } };
  for (const file of raw) {
    const special = SPECIAL_FILES.get(file.name);
    if (!special) continue;
    if (special.migration && declared.metadata?.apiVersion !== 'v1') warn(logLine('INFO', special.migration));
    declared = { ...declared, ...decodeFile(file, (data) => special.read(data, declared)) };
  }
  return declared;
}

/** Returns the names of the directories and archives in `charts/`, without the hidden ones. */
function subchartEntries(raw: readonly ChartFile[]): string[] {
  const entries = new Set(raw.filter(isOfSubchart).map(({ name }) => name.split('/')[1]!));
  return [...entries].filter((entry) => !/^[_.]/.test(entry));
}

async function loadSubchart(parent: string, entry: string, raw: readonly ChartFile[], loading: Loading): Promise<Chart> {
  const prefix = `charts/${entry}/`;
  const files = raw.filter((file) => isOfSubchart(file) && `${file.name}/`.startsWith(prefix));
  const archive = entry.endsWith('.tgz') ? files[0] : undefined;
  if (archive?.name.startsWith(prefix))
    throw new HelmError(`error unpacking subchart tar in ${parent}: expected ${entry}, got ${archive.name.slice('charts/'.length)}`);
  return withContext(`error unpacking subchart ${entry} in ${parent}`, async () => {
    if (loading.depth >= DEPTH_MAX) throw new HelmError(`subcharts are nested deeper than the lab's limit of ${DEPTH_MAX}`);
    const inside = files.filter(({ name }) => name.startsWith(prefix)).map(({ name, data }) => ({ name: name.slice(prefix.length), data }));
    const own = archive ? await readArchive(loading.process, archive.data, loading.budget) : inside;
    return assemble(own, { ...loading, depth: loading.depth + 1 });
  });
}

async function assemble(raw: readonly ChartFile[], loading: Loading): Promise<Chart> {
  const { metadata: unchecked, lock, schema, values = {} } = declarationsOf(raw, loading.warn);
  if (!unchecked) throw new HelmError('Chart.yaml file is missing');
  const metadata = checkMetadata(unchecked);
  await loading.process.yield();
  const dependencies: Chart[] = [];
  for (const entry of subchartEntries(raw)) dependencies.push(await loadSubchart(metadata.name, entry, raw, loading));
  const files = raw.filter((file) => isPlainFile(file, metadata.apiVersion));
  return {
    metadata,
    ...(lock && { lock }),
    templates: raw.filter(isTemplate),
    values,
    ...(schema && { schema }),
    files,
    raw,
    dependencies,
  };
}

export const loadFiles = (process: Process, files: readonly ChartFile[], budget = new SizeBudget()): Promise<Chart> =>
  withWarnings(process, (warn) => assemble(files, { process, budget, warn, depth: 0 }));

/** Loads a chart from the bytes of a .tgz archive. */
export async function loadArchive(process: Process, bytes: Uint8Array): Promise<Chart> {
  const budget = new SizeBudget();
  return loadFiles(process, await readArchive(process, bytes, budget), budget);
}

/** Loads a chart from a directory or a .tgz archive. The path may be relative to the working directory. */
export async function loadChart(process: Process, path: string): Promise<Chart> {
  const absolute = resolvePath(process.cwd, path);
  const stat = withPathError('stat', path, () => process.files.stat(absolute));
  if (!stat) throw new HelmError(`stat ${path}: no such file or directory`);
  if (stat.kind === 'directory') {
    const budget = new SizeBudget();
    return loadFiles(process, await withWarnings(process, (warn) => readDirectory(process.files, absolute, budget, warn)), budget);
  }
  const bytes = readLocalFile(process, path);
  checkIsArchive(absolute, bytes);
  return loadArchive(process, bytes);
}
