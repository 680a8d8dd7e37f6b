/** Collects the files of a chart from a directory or an archive, with the checks of Helm's `pkg/chart/loader`. */
import { MemoryExhausted, readerOf, type Files, type Process } from '#host';
import { directoryName, entriesOf, GzipError, joinPath, loadGzip, resolvePath, TruncatedArchiveError, UsageError } from '#shell';
import { HelmIgnoreError, parseHelmIgnore, quoteGo } from '#stdlib';
import { cleanPath } from '../clean-path.ts';
import { HelmError } from '../command.ts';
import { logLine } from '../log.ts';
import type { ChartFile } from './chart.ts';
import { wrapErrors } from '../errors.ts';
import { withPathError } from './file-errors.ts';
import type { Warn } from './warnings.ts';

/** Helm's limits for one file and for a whole chart. */
const FILE_BYTES_MAX = 5 * 1024 * 1024;
const CHART_BYTES_MAX = 100 * 1024 * 1024;
/** The most directory entries to read. Symbolic links can make even a small directory look endless. */
const ENTRIES_MAX = 50_000;
const TAR_BLOCK_BYTES = 512;

/** A chart's remaining size allowance in bytes. Its packaged subcharts share it, so nested archives can't multiply the limit. */
export class SizeBudget {
  #left = CHART_BYTES_MAX;

  spend(bytes: number): void {
    this.#left -= bytes;
    if (this.#left <= 0) throw new HelmError(`decompressed chart is larger than the maximum size ${CHART_BYTES_MAX}`);
  }
}

const withoutByteOrderMark = (data: Uint8Array): Uint8Array =>
  data[0] === 0xef && data[1] === 0xbb && data[2] === 0xbf ? data.subarray(3) : data;

function readIgnoreRules(files: Files, path: string): ReturnType<typeof parseHelmIgnore> {
  try {
    return parseHelmIgnore(withPathError('open', path, () => (files.stat(path) ? files.readText(path) : '')));
  } catch (error) {
    throw error instanceof HelmIgnoreError ? new HelmError(error.message) : error;
  }
}

/** Returns the files of a directory that .helmignore doesn't exclude. `root` is absolute. Throws HelmError. */
export function readDirectory(files: Files, root: string, budget: SizeBudget, warn: Warn): ChartFile[] {
  const isIgnored = readIgnoreRules(files, joinPath(root, '.helmignore'));
  const found: ChartFile[] = [];
  let entries = 0;
  const walk = (prefix: string): void => {
    const directory = resolvePath(root, `./${prefix}`);
    for (const child of withPathError('open', directory, () => files.list(directory))) {
      if (++entries > ENTRIES_MAX) throw new HelmError(`chart directory has more than the lab's limit of ${ENTRIES_MAX} entries`);
      const [name, path] = [prefix + child, joinPath(directory, child)];
      const stat = withPathError('lstat', path, () => files.stat(path));
      if (files.stat(path, { follow: false })?.kind === 'symlink') {
        const target = resolvePath(directoryName(path), files.readLink(path));
        if (!stat) throw new HelmError(`error evaluating symlink ${path}: lstat ${target}: no such file or directory`);
        warn(logLine('INFO', 'found symbolic link in path. Contents of linked file included and used', { path, resolved: target }));
      }
      if (!stat || isIgnored(name, stat.kind === 'directory')) continue;
      if (stat.kind === 'directory') {
        walk(`${name}/`);
        continue;
      }
      if (stat.sizeBytes > FILE_BYTES_MAX)
        throw new HelmError(`chart file ${quoteGo(child)} is larger than the maximum file size ${FILE_BYTES_MAX}`);
      budget.spend(stat.sizeBytes);
      const data = wrapErrors(`error reading ${name}`, () => withPathError('open', path, () => files.readBytes(path)));
      found.push({ name, data: withoutByteOrderMark(data) });
    }
  };
  walk('');
  return found;
}

/** The cleaned paths that would lead out of a chart's directory, and Helm's words for each. */
const ESCAPES: readonly (readonly [RegExp, (given: string) => string])[] = [
  [/^\.$/, (given) => `illegally contains content outside the base directory: ${quoteGo(given)}`],
  [/^\.\./, () => 'illegally references parent directory'],
  [/^\//, () => 'illegally contains absolute paths'],
  [/^[a-z]:\//i, () => 'contains illegally named files'],
];

/** Returns an archive entry's path relative to the chart's directory. Throws HelmError if the path points outside that directory. */
function memberName(given: string): string {
  const [directory, ...parts] = given.split(given.includes('\\') ? '\\' : '/');
  const name = cleanPath(parts.join('/'));
  const [, explain] = ESCAPES.find(([pattern]) => pattern.test(name)) ?? [];
  if (explain) throw new HelmError(`chart ${explain(given)}`);
  if (directory === 'Chart.yaml') throw new HelmError('chart yaml not in base directory');
  return name;
}

async function decompress(process: Process, bytes: Uint8Array, budget: SizeBudget): Promise<Uint8Array> {
  if (bytes.length === 0) throw new HelmError('EOF');
  const { gunzip } = await process.load(loadGzip);
  try {
    return gunzip(bytes);
  } catch (error) {
    if (error instanceof MemoryExhausted) budget.spend(Infinity);
    if (!(error instanceof GzipError)) throw error;
    if (error.kind === 'header') throw new HelmError('gzip: invalid header');
    throw new HelmError(error.kind === 'truncated' ? 'unexpected EOF' : 'flate: corrupt input');
  }
}

/** Returns the files of a .tgz archive. Throws HelmError. */
export async function readArchive(process: Process, bytes: Uint8Array, budget = new SizeBudget()): Promise<ChartFile[]> {
  const tar = await decompress(process, bytes, budget);
  budget.spend(tar.length);
  const found: ChartFile[] = [];
  try {
    for await (const entry of tar.length > 0 ? entriesOf(readerOf(tar)) : []) {
      if (entry.kind === 'directory' || entry.name.endsWith('/')) continue;
      const name = memberName(entry.name);
      if (entry.content.length > FILE_BYTES_MAX)
        throw new HelmError(`decompressed chart file ${quoteGo(entry.name)} is larger than the maximum file size ${FILE_BYTES_MAX}`);
      found.push({ name, data: withoutByteOrderMark(entry.content) });
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new HelmError(
      tar.length < TAR_BLOCK_BYTES || error instanceof TruncatedArchiveError ? 'unexpected EOF' : 'archive/tar: invalid tar header',
    );
  }
  if (found.length === 0) throw new HelmError('no files in chart archive');
  return found;
}

/** Throws HelmError if a file isn't compressed with gzip. The message names what the file looks like instead. */
export function checkIsArchive(path: string, bytes: Uint8Array): void {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b && bytes[2] === 8) return;
  if (/\.ya?ml$/.test(path)) throw new HelmError(`file '${path}' seems to be a YAML file, but expected a gzipped archive`);
  const head = bytes.subarray(0, TAR_BLOCK_BYTES);
  const text = new TextDecoder().decode(head);
  // Treat a file under 512 bytes as binary. Helm detects the type from a 512-byte buffer, which a shorter file leaves padded with zeros.
  const isText = head.length === TAR_BLOCK_BYTES && head.every((byte) => byte >= 32 || [9, 10, 12, 13, 27].includes(byte));
  let type = isText ? 'text/plain; charset=utf-8' : 'application/octet-stream';
  if (text.startsWith('PK\x03\x04')) type = 'application/zip';
  if (/^\s*<(?:!doctype html|html|head|body)[ >]/i.test(text)) type = 'text/html; charset=utf-8';
  throw new HelmError(`file '${path}' does not appear to be a gzipped archive; got '${type}'`);
}
