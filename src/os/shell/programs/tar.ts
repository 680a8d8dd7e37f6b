/** tar creates, lists and extracts archives in the ustar format (POSIX.1-1988). It understands GNU and pax long names. */
import { isCapable, readerOf, type ByteReader, type Files, type Process } from '#host';
import { concatBytes } from '#stdlib';
import { applet, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { GzipError, isGzip } from '../gzip-format.ts';
import { readBytes } from '../input.ts';
import { directoryName, joinPath, resolvePath } from '../paths.ts';
import { matchesPattern } from '../pattern.ts';
import { loadGzip } from './files/compression.ts';

const BLOCK = 512;
const encoder = (): TextEncoder => new TextEncoder();

export interface ArchiveEntry {
  readonly name: string;
  readonly kind: 'file' | 'directory' | 'link';
  readonly mode: number;
  readonly modifiedSeconds: number;
  readonly target: string;
  /** Whether this is a hard link to the earlier member named `target`. */
  readonly isHardLink?: true;
  readonly content: Uint8Array;
}

const octal = (value: number, digits: number): string => `${Math.max(0, Math.floor(value)).toString(8).padStart(digits, '0')}\0`;

/** One header block: name 100, mode 8, uid 8, gid 8, size 12, mtime 12, checksum 8, type 1, link 100, magic, user, group … */
function headerBlock(
  name: string,
  type: string,
  entry: Pick<ArchiveEntry, 'mode' | 'modifiedSeconds' | 'target'>,
  size: number,
): Uint8Array {
  const block = new Uint8Array(BLOCK);
  const put = (at: number, text: string, limit: number): void => block.set(encoder().encode(text).subarray(0, limit), at);
  put(0, name, 100);
  put(100, octal(entry.mode, 7), 8);
  put(108, octal(0, 7), 8);
  put(116, octal(0, 7), 8);
  put(124, octal(size, 11), 12);
  put(136, octal(entry.modifiedSeconds, 11), 12);
  put(148, ' '.repeat(8), 8);
  put(156, type, 1);
  put(157, entry.target, 100);
  put(257, 'ustar\u000000', 8);
  put(265, 'root', 32);
  put(297, 'root', 32);
  put(
    148,
    `${octal(
      block.reduce((sum, byte) => sum + byte, 0),
      6,
    )} `,
    8,
  );
  return block;
}

const padded = (size: number): number => Math.ceil(size / BLOCK) * BLOCK;

function* blocksOf(entry: ArchiveEntry): Generator<Uint8Array> {
  const name = encoder().encode(entry.name);
  if (name.length > 100) {
    const long = new Uint8Array(padded(name.length + 1));
    long.set(name);
    yield headerBlock('././@LongLink', 'L', { mode: 0, modifiedSeconds: 0, target: '' }, name.length + 1);
    yield long;
  }
  yield headerBlock(entry.name, { file: '0', link: '2', directory: '5' }[entry.kind], entry, entry.content.length);
  const content = new Uint8Array(padded(entry.content.length));
  content.set(entry.content);
  if (content.length > 0) yield content;
}

/** Reads an exact number of bytes at a time. */
class Blocks {
  #rest = new Uint8Array(0);

  constructor(private readonly reader: ByteReader) {}

  async take(size: number): Promise<Uint8Array | undefined> {
    const chunks: Uint8Array[] = [this.#rest];
    for (let length = this.#rest.length; length < size;) {
      const chunk = await this.reader.read();
      if (!chunk) return undefined;
      chunks.push(chunk);
      length += chunk.length;
    }
    if (chunks.length > 1) this.#rest = concatBytes(chunks);
    const taken = this.#rest.slice(0, size);
    this.#rest = this.#rest.subarray(size);
    return taken;
  }
}

const textAt = (block: Uint8Array, at: number, length: number): string => {
  const field = block.subarray(at, at + length);
  const end = field.indexOf(0);
  return new TextDecoder().decode(end < 0 ? field : field.subarray(0, end));
};
const numberAt = (block: Uint8Array, at: number, length: number): number => parseInt(textAt(block, at, length).trim() || '0', 8);

/** A value in a pax header's records, each `length key=value` and a newline. */
const paxValue = (records: Uint8Array, key: 'path' | 'linkpath'): string | undefined =>
  [...new TextDecoder().decode(records).matchAll(/(?:^|\n)\d+ (\w+)=([^\n]*)/g)].find(([, name]) => name === key)?.[2];

/** The archive ends in the middle of a member. */
export class TruncatedArchiveError extends UsageError {}

/** Yields an archive's members. Throws UsageError if the input isn't a valid archive. */
export async function* entriesOf(reader: ByteReader): AsyncGenerator<ArchiveEntry> {
  const blocks = new Blocks(reader);
  let longName: string | undefined;
  let longTarget: string | undefined;
  for (let count = 0; ; count++) {
    const header = await blocks.take(BLOCK);
    if (!header && count === 0) throw new UsageError('This does not look like a tar archive');
    if (!header || header.every((byte) => byte === 0)) return;
    if (!textAt(header, 257, 6).startsWith('ustar')) throw new UsageError('This does not look like a tar archive');
    const size = numberAt(header, 124, 12);
    const padding = await blocks.take(padded(size));
    if (!padding) throw new TruncatedArchiveError('Unexpected EOF in archive');
    const content = padding.subarray(0, size);
    const type = textAt(header, 156, 1) || '0';
    if (type === 'L') longName = textAt(content, 0, size);
    else if (type === 'K') longTarget = textAt(content, 0, size);
    else if (type === 'x') {
      longName = paxValue(content, 'path') ?? longName;
      longTarget = paxValue(content, 'linkpath') ?? longTarget;
    } else if (type !== 'g') {
      const prefix = textAt(header, 345, 155);
      const name = longName ?? (prefix ? `${prefix}/${textAt(header, 0, 100)}` : textAt(header, 0, 100));
      const target = longTarget ?? textAt(header, 157, 100);
      longName = longTarget = undefined;
      const kind = type === '5' ? 'directory' : type === '2' ? 'link' : 'file';
      yield {
        name,
        kind,
        mode: numberAt(header, 100, 8) & 0o7777,
        modifiedSeconds: numberAt(header, 136, 12),
        target,
        ...(type === '1' && { isHardLink: true }),
        content,
      };
    }
  }
}

/** Yields the archive entries for the file or tree at `path`, stored as `name`. Throws UsageError if it doesn't exist. */
export function* treeOf(files: Files, path: string, name: string, follow = false): Generator<ArchiveEntry> {
  // If a symbolic link is broken, archive the link itself even with `follow`.
  const stat = files.stat(path, { follow }) ?? files.stat(path, { follow: false });
  if (!stat) throw new UsageError(`${name}: Cannot stat: No such file or directory`, 2);
  const common = { mode: stat.mode & 0o7777, modifiedSeconds: stat.modifiedMs / 1_000, target: '', content: new Uint8Array(0) };
  if (stat.kind === 'directory') {
    yield { ...common, name: `${name.replace(/\/$/, '')}/`, kind: 'directory' };
    for (const child of files.list(path)) yield* treeOf(files, joinPath(path, child), joinPath(name, child), follow);
  } else if (stat.kind === 'file') yield { ...common, name, kind: 'file', content: files.readBytes(path) };
  else yield { ...common, name, kind: 'link', target: files.readLink(path) };
}

export const archiveOf = (entries: Iterable<ArchiveEntry>): Uint8Array =>
  concatBytes([...[...entries].flatMap((entry) => [...blocksOf(entry)]), new Uint8Array(2 * BLOCK)]);

/** Whether an --exclude pattern matches any consecutive components of a name. */
const isExcluded = (options: GivenOptions, name: string): boolean =>
  options.values('exclude').some((pattern) => matchesPattern(`//${name}/`, `*/${pattern}/*`));

/** A file name on the command line, and the directory that it's relative to after the preceding -C options. */
interface Member {
  readonly name: string;
  readonly directory: string;
}

/**
 * Reads the file names and the -C options in their order. If no name follows any -C, the last directory applies to all names. Throws
 * UsageError.
 */
function readMembers({ files, cwd }: Process, { sequence }: GivenOptions): { members: Member[]; directory: string } {
  const members: Member[] = [];
  let directory = cwd;
  for (const { name, value } of sequence) {
    if (name === undefined) members.push({ name: value, directory });
    if (name !== 'C') continue;
    directory = resolvePath(directory, value);
    if (files.stat(directory)?.kind !== 'directory') throw new UsageError(`${value}: Cannot open: No such file or directory`, 2);
  }
  const isPositional = sequence.findLastIndex(({ name }) => name === undefined) > sequence.findIndex(({ name }) => name === 'C');
  return { members: isPositional ? members : members.map(({ name }) => ({ name, directory })), directory };
}

async function create(process: Process, archive: string, members: readonly Member[], options: GivenOptions): Promise<number> {
  const [isVerbose, isGzipped] = [options.has('v'), options.has('z')];
  if (members.length === 0) throw new UsageError('Cowardly refusing to create an empty archive', 2);
  const chunks: Uint8Array[] = [];
  const write = async (block: Uint8Array): Promise<void> => {
    if (archive === '-' && !isGzipped) await process.stdout.write(block);
    else chunks.push(block);
  };
  let status = 0;
  let isStripped = false;
  for (const { name, directory } of members) {
    try {
      for (const entry of treeOf(process.files, resolvePath(directory, name), name, options.has('h'))) {
        if (isExcluded(options, entry.name)) continue;
        if (entry.name.startsWith('/') && !isStripped) {
          isStripped = true;
          await process.stderr.write("tar: Removing leading `/' from member names\n");
        }
        if (isVerbose) await (archive === '-' ? process.stderr : process.stdout).write(`${entry.name}\n`);
        for (const block of blocksOf({ ...entry, name: entry.name.replace(/^\/+/, '') || './' })) await write(block);
      }
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      await process.stderr.write(`tar: ${error.message}\n`);
      status = 2;
    }
  }
  await write(new Uint8Array(2 * BLOCK));
  const whole = isGzipped ? (await process.load(loadGzip)).gzip(concatBytes(chunks)) : concatBytes(chunks);
  if (archive !== '-') process.files.write(resolvePath(process.cwd, archive), whole);
  else if (isGzipped) await process.stdout.write(whole);
  if (status !== 0) await process.stderr.write('tar: Exiting with failure status due to previous errors\n');
  return status;
}

/**
 * Extracts one entry. A symbolic link that could lead out of the directory is added to `lateLinks` and created at the end, so that no later
 * entry is written through it. `times` collects the modification times to set at the end.
 */
function unpackEntry(
  process: Tool,
  directory: string,
  entry: ArchiveEntry,
  options: GivenOptions,
  lateLinks: Map<string, string>,
  times: Map<string, number>,
): void {
  const { files, isBusybox } = process;
  const path = resolvePath(directory, entry.name.replace(/^\/+/, '') || '.');
  if (entry.name.split('/').includes('..')) throw new UsageError(`${entry.name}: Member name contains '..'`, 2);
  const mode = options.has('no-same-permissions') ? entry.mode & 0o755 : entry.mode;
  const isKept = options.has('skip-old-files') || (entry.kind === 'directory' && options.has('no-overwrite-dir'));
  if (isKept && files.stat(path, { follow: false })) return;
  if (entry.kind === 'file' || (entry.kind === 'directory' && !isBusybox)) times.set(path, entry.modifiedSeconds * 1_000);
  if (entry.kind === 'directory') {
    files.makeDirectory(directoryName(path), { recursive: true });
    // Keep the directory writable for its owner, so that its entries can be extracted.
    files.makeDirectory(path, { recursive: true, mode: mode | 0o700 });
    return;
  }
  files.makeDirectory(directoryName(path), { recursive: true });
  const existing = files.stat(path, { follow: false })?.kind;
  if (existing === 'symlink' || (existing === 'file' && entry.kind === 'link')) files.remove(path);
  lateLinks.delete(path);
  if (entry.kind === 'file') files.write(path, entry.content, { mode });
  else if (entry.target.startsWith('/') || entry.target.split('/').includes('..')) lateLinks.set(path, entry.target);
  else files.symlink(entry.target, path);
}

/**
 * Turns a hard link into a copy of its target, because the lab has no hard links. Returns undefined if the target isn't in the directory.
 */
function copyOfTarget(
  files: Files,
  directory: string,
  entry: ArchiveEntry,
  lateLinks: ReadonlyMap<string, string>,
): ArchiveEntry | undefined {
  const parts = entry.target.split('/');
  const path = resolvePath(directory, ['.', ...parts.slice(parts.lastIndexOf('..') + 1)].join('/'));
  const kind = files.stat(path, { follow: false })?.kind;
  if (kind === 'file') return { ...entry, content: files.readBytes(path) };
  const target = kind === 'symlink' ? files.readLink(path) : lateLinks.get(path);
  return target === undefined ? undefined : { ...entry, kind: 'link', target };
}

/** Decompresses an archive. For a damaged one, GNU tar prints gzip's error as well as its own, because it runs gzip as a child process. */
async function decompress(process: Tool, bytes: Uint8Array): Promise<Uint8Array> {
  const { gunzip } = await process.load(loadGzip);
  try {
    return gunzip(bytes);
  } catch (error) {
    if (!(error instanceof GzipError)) throw error;
    if (process.isBusybox) throw new UsageError(isGzip(bytes) ? error.message : 'invalid magic');
    await process.stderr.write(`\ngzip: stdin: ${error.message}\ntar: Child returned status 1\n`);
    throw new UsageError('Error is not recoverable: exiting now', 2);
  }
}

/**
 * Sets the extracted files' modification times, where the user is allowed to. It runs last, because adding files to a directory changes its
 * time.
 */
function restoreTimes({ files, credentials }: Process, times: ReadonlyMap<string, number>): void {
  for (const [path, timeMs] of times) {
    const stat = files.stat(path, { follow: false });
    if (stat && stat.kind !== 'symlink' && (stat.uid === credentials.uid || isCapable(credentials, 'FOWNER')))
      files.changeTime(path, timeMs);
  }
}

function longListing({ kind, mode, content, modifiedSeconds, name, target, isHardLink }: ArchiveEntry): string {
  const permissions = [...'rwxrwxrwx'].map((letter, at) => (mode & (0o400 >> at) ? letter : '-')).join('');
  const time = new Date(modifiedSeconds * 1_000).toISOString().slice(0, 16).replace('T', ' ');
  const [type, arrow] = isHardLink ? ['h', 'link to'] : [kind === 'file' ? '-' : kind[0], '->'];
  return `${type}${permissions} root/root ${String(content.length).padStart(9)} ${time} ${name}${target && ` ${arrow} ${target}`}`;
}

async function listOrExtract(process: Tool, reader: ByteReader, options: GivenOptions): Promise<number> {
  const { members, directory } = readMembers(process, options);
  const strip = options.value('strip-components') ?? '0';
  if (!/^\d+$/.test(strip)) throw new UsageError(`${strip}: Invalid number of elements`, 2);
  const covers = (given: string, name: string): boolean =>
    options.has('wildcards') || process.isBusybox ? matchesPattern(`${name}/`, `${given}/*`) : `${name}/`.startsWith(`${given}/`);
  const stripped = (name: string): string => name.split('/').slice(Number(strip)).join('/');
  const missing = new Set(members);
  const failures: string[] = [];
  const lateLinks = new Map<string, string>();
  const times = new Map<string, number>();
  for await (const entry of entriesOf(reader)) {
    const wanted = members.filter(({ name }) => covers(name.replace(/\/$/, ''), entry.name));
    for (const member of wanted) missing.delete(member);
    if ((members.length > 0 && wanted.length === 0) || isExcluded(options, entry.name)) continue;
    if (options.has('t')) await process.stdout.write(`${options.has('v') ? longListing(entry) : entry.name}\n`);
    const name = stripped(entry.name);
    if (options.has('t') || name === '') continue;
    if (options.has('v')) await (options.has('O') ? process.stderr : process.stdout).write(`${entry.name}\n`);
    if (options.has('O')) await process.stdout.write(entry.content);
    else {
      const into = wanted[0]?.directory ?? directory;
      const target = stripped(entry.target);
      const source = entry.isHardLink ? copyOfTarget(process.files, into, { ...entry, target }, lateLinks) : entry;
      if (source) unpackEntry(process, into, { ...source, name }, options, lateLinks, times);
      else failures.push(`${name}: Cannot hard link to '${target}': No such file or directory`);
    }
  }
  for (const [path, target] of lateLinks) process.files.symlink(target, path);
  if (!options.has('m')) restoreTimes(process, times);
  for (const { name } of missing) failures.push(`${name}: Not found in archive`);
  for (const failure of failures) await process.stderr.write(`tar: ${failure}\n`);
  if (failures.length > 0) throw new UsageError('Exiting with failure status due to previous errors');
  return 0;
}

/** The tar program. The first group of options may omit its dash, as in `tar xzf FILE`. */
export const tar = applet(
  {
    flags: 'cxtvmOphoz',
    values: 'fC',
    long: {
      create: 'c',
      gzip: 'z',
      extract: 'x',
      get: 'x',
      list: 't',
      verbose: 'v',
      touch: 'm',
      file: 'f',
      directory: 'C',
      'to-stdout': 'O',
      'no-same-owner': 'o',
      dereference: 'h',
      gunzip: 'z',
      'preserve-permissions': 'p',
      strip: 'strip-components',
    },
    longValues: ['strip-components', 'exclude'],
    longFlags: ['wildcards', 'skip-old-files', 'overwrite', 'no-overwrite-dir', 'no-same-permissions'],
    bundle: true,
  },
  async (process, options) => {
    const verbs = ['c', 'x', 't'].filter((verb) => options.has(verb));
    if (verbs.length !== 1) throw new UsageError("You must specify one of the '-Acdtrux', '--delete' or '--test-label' options", 2);
    if (options.values('f').length > 1) throw new UsageError("Multiple archive files require '-M' option", 2);
    if (options.operands.includes('')) throw new UsageError('a member name may not be empty', 2);
    const archive = options.value('f') ?? '-';
    if (options.has('c')) return create(process, archive, readMembers(process, options).members, options);
    const given = archive === '-' ? process.stdin : readerOf(process.files.readBytes(resolvePath(process.cwd, archive)));
    // tar detects a compressed file by itself, but a compressed stream needs -z.
    const isGzipped = options.has('z') || (archive !== '-' && isGzip(process.files.readBytes(resolvePath(process.cwd, archive))));
    const reader = isGzipped ? readerOf(await decompress(process, await readBytes(given))) : given;
    return listOrExtract(process, reader, options);
  },
  2,
);
