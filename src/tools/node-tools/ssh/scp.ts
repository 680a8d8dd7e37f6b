/** scp copies files between any two machines. On another machine, it runs `scp -f` to pack them or `scp -t` to unpack them. */
import { readerOf, type ByteReader, type Process, type Program } from '#host';
import { archiveOf, baseName, entriesOf, readOptions, resolvePath, treeOf, UsageError, type ArchiveEntry, type GivenOptions } from '#shell';
import { directoryName } from '#stdlib';
import { FAILED, sshCommand } from './command.ts';
import { RemoteError, runRemotely } from './ssh.ts';

const USAGE = 'usage: scp [-346ABCOpqRrsTv] [-F ssh_config] [-i identity_file] [-o ssh_option] [-P port] source ... target';
const SSH_OPTIONS: Readonly<Record<string, string>> = { P: '-p', i: '-i', o: '-o', F: '-F', J: '-J' };
const UMASK = 0o022;

/** Parses `host:path`, or a path on this machine. */
function parseLocation(word: string): { readonly host: string | undefined; readonly path: string } {
  const [, host, path] = /^([^/:]+):(.*)$/.exec(word) ?? [];
  return { host, path: host === undefined ? word : path || '.' };
}

/** Escapes a path for the remote shell, so that it expands only `~`, globs and braces. */
const remoteWord = (path: string): string => path.replace(/\\.|[^\w/.~*?[\]{},-]/gu, (text) => (/^\\./.test(text) ? text : `\\${text}`));

/** Packs the sources into archive entries, each under its base name. A source that can't be copied is reported and skipped. */
async function pack(
  { files, cwd, stderr }: Process,
  options: GivenOptions,
  sources: readonly string[],
): Promise<[ArchiveEntry[], status: number]> {
  const trees: ArchiveEntry[][] = [];
  for (const source of sources) {
    const path = resolvePath(cwd, source);
    const kind = files.stat(path)?.kind;
    if (!kind) await stderr.write(`scp: ${options.has('f') ? source : `stat local "${source}"`}: No such file or directory\n`);
    else if (kind === 'directory' && !options.has('r'))
      await stderr.write(`scp: ${options.has('f') ? `download ${source}:` : `local "${source}" is`} not a regular file\n`);
    else trees.push([...treeOf(files, path, /(^|\/)\.\/?$/.test(source) || path === '/' ? '.' : baseName(path), true)]);
  }
  const broken = trees.flat().filter(({ kind }) => kind === 'link');
  for (const { name } of broken)
    await stderr.write(`scp: ${options.has('f') ? name : `open local "${name}"`}: No such file or directory\n`);
  return [trees.flat().filter(({ kind }) => kind !== 'link'), trees.length < sources.length || broken.length > 0 ? 1 : 0];
}

async function readEntries(archive: ByteReader): Promise<ArchiveEntry[]> {
  const entries: ArchiveEntry[] = [];
  for await (const entry of entriesOf(archive)) entries.push(entry);
  return entries;
}

function unpack({ files, cwd }: Process, options: GivenOptions, entries: readonly ArchiveEntry[], target: string): void {
  const root = resolvePath(cwd, target);
  const areSeveral = options.has('d') || entries.filter(({ name }) => !/\/./.test(name)).length > 1;
  // When several files are copied, create the target directory if it's missing. As in OpenSSH 9, that happens only on a remote target (-t).
  if (areSeveral && options.has('t') && !files.stat(root)) files.makeDirectory(root);
  const isDirectory = files.stat(root)?.kind === 'directory';
  if (!isDirectory && (areSeveral || options.operands.length > 2)) throw new UsageError(`scp: ${target}: Not a directory`);
  const isFile = entries[0]?.kind === 'file';
  if (!files.stat(directoryName(root)) || (!isDirectory && target.endsWith('/') && isFile)) {
    const action = options.has('t') ? (isFile ? 'dest open' : 'remote mkdir') : isFile ? 'open local' : 'local mkdir';
    throw new UsageError(`scp: ${action} "${target}": No such file or directory`);
  }
  for (const { name, kind, mode, content, modifiedSeconds } of entries) {
    if (name.split('/').includes('..')) throw new UsageError(`scp: unexpected filename: ${name}`);
    const path = resolvePath(root, isDirectory ? `./${name}` : name.replace(/^[^/]*/, '.'));
    const newMode = options.has('p') ? mode : (files.stat(path)?.mode ?? mode & ~UMASK);
    if (kind === 'directory') files.makeDirectory(path, { recursive: true, mode: newMode });
    else files.write(path, content, { mode: newMode });
    if (options.has('p')) files.changeTime(path, modifiedSeconds * 1_000);
  }
}

async function copy(process: Process, options: GivenOptions): Promise<number> {
  const sources = options.operands.map(parseLocation);
  const target = sources.pop();
  if (!target || sources.length === 0) throw new UsageError(USAGE);
  const forSsh = options.sequence.flatMap(({ name = '', value }) => (name in SSH_OPTIONS ? [SSH_OPTIONS[name]!, value] : []));
  const flags = [...'rp'].filter((letter) => options.has(letter)).join('');
  const remotely = (host: string, mode: string, path: string, input?: ByteReader): Promise<Uint8Array> =>
    runRemotely(process, [...forSsh, '--', host], `scp -${mode}${flags} -- ${remoteWord(path)}`, input);
  const download = async (host: string, path: string): ReturnType<typeof pack> => {
    try {
      return [await readEntries(readerOf(await remotely(host, 'f', path))), 0];
    } catch (error) {
      if (!(error instanceof RemoteError) || error.exitCode === FAILED || error.output.length === 0) throw error;
      return [await readEntries(readerOf(error.output)), 1];
    }
  };
  const packed: Awaited<ReturnType<typeof pack>>[] = [];
  for (const { host, path } of sources) packed.push(await (host === undefined ? pack(process, options, [path]) : download(host, path)));
  const entries = packed.flatMap(([tree]) => tree);
  if (entries.length === 0) return 1;
  if (target.host === undefined) unpack(process, options, entries, target.path);
  else await remotely(target.host, sources.length > 1 ? 'td' : 't', target.path, readerOf(archiveOf(entries)));
  return Math.max(...packed.map(([, status]) => status));
}

export const scp: Program = sshCommand(async (process) => {
  const options = readOptions(process.argv, { flags: '346ABCOpqRrsTvftd', values: 'PiocFJ' });
  if (options.operands.includes('')) throw new UsageError('scp: a file name may not be empty');
  if (options.has('f')) {
    const [entries, status] = await pack(process, options, options.operands);
    await process.stdout.write(archiveOf(entries));
    return status;
  }
  if (!options.has('t')) return copy(process, options);
  if (options.operands.length !== 1) throw new UsageError('scp: ambiguous target');
  unpack(process, options, await readEntries(process.stdin), options.operands[0]!);
  return 0;
});
