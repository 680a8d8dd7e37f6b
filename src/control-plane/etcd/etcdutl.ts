/** etcdutl inspects and restores backups, and defragments a data directory, without a running etcd. It lacks `backup` and `migrate`. */
import type { etcd } from '#contracts';
import { FileError, type Process, type Program } from '#host';
import { etcdVersionOf, releaseOf, type Release } from '#releases';
import { declareFlags, parseFlags, type FlagNames, type Flags } from '#stdlib';
import { absolutePath, dataPathsOf, openDataDirectory } from './data-directory.ts';
import { replay, stateInFile } from './data-files.ts';
import { saveSnapshot, snapshotIn } from './snapshot.ts';
import { restoreSnapshot, snapshotStatus, type SnapshotStatus } from './restore.ts';
import { hasHash, SnapshotCorruptError } from './state-image.ts';

/** Returns the printer for a `--write-out` format, and throws for an unknown format. */
type PrinterOf = (
  format: string,
  isHex: boolean,
  release: Release,
) => {
  databaseStatus(status: SnapshotStatus): string;
  databaseHash(hash: Omit<etcd.HashKvResponse, 'header'>): string;
};

const DEFAULT_PEER_URL = 'http://localhost:2380';

class UsageError extends Error {
  constructor(
    message: string,
    readonly exitCode = 128,
  ) {
    super(message);
  }
}

function read({ files, cwd }: Process, path: string, call: 'open' | 'stat' = 'open'): string {
  try {
    return files.readText(absolutePath(cwd, path));
  } catch (error) {
    if (error instanceof FileError) throw new UsageError(`${call} ${path}: ${error.message}`, 1);
    throw error;
  }
}

/** Runs `act`, and replaces a SnapshotCorruptError with the command's own message. */
function withCorruptionMessage<Result>(message: string, act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    if (error instanceof SnapshotCorruptError) throw new UsageError(message, 1);
    throw error;
  }
}

/** Logs a line in the format of zap's console encoder, which the real etcdutl uses. */
const log = (process: Process, caller: string, message: string, fields: Readonly<Record<string, unknown>>): Promise<void> => {
  const inner = Object.entries(fields)
    .map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`)
    .join(', ');
  return process.stderr.write(`${new Date(process.clock.wallMs()).toISOString()}\tinfo\t${caller}\t${message}\t{${inner}}\n`);
};

/** Reads `--bump-revision`, which requires `--mark-compacted`. */
function bumpOf(flags: Flags): number {
  const by = flags.number('bump-revision', 0);
  if (!Number.isSafeInteger(by)) throw new UsageError(`invalid argument "${by}" for "--bump-revision" flag`, 1);
  const isMarked = flags.on('mark-compacted', false);
  // The real etcdutl prints this message whichever of the two flags is missing.
  if (isMarked ? by === 0 : by > 0) throw new UsageError('--mark-compacted required if --revision-bump > 0');
  return by;
}

async function restore(process: Process, flags: Flags, path: string): Promise<number> {
  const bumpRevision = bumpOf(flags);
  const name = flags.text('name') || 'default';
  const dataDir = absolutePath(process.cwd, flags.text('data-dir') || `${name}.etcd`);
  const text = read(process, path);
  const walDir = flags.text('wal-dir') || `${dataDir}/member/wal`;
  if (flags.given('initial-memory-map-size')) await process.stderr.write('Warning: --initial-memory-map-size has no effect in this lab\n');
  const described = { path, 'wal-dir': walDir, 'data-dir': dataDir, 'snap-dir': `${dataDir}/member/snap` };
  await log(process, 'snapshot/v3_snapshot.go:265', 'restoring snapshot', { ...described, 'initial-memory-map-size': 0 });
  const checksHash = !flags.on('skip-hash-check', false);
  if (checksHash && !hasHash(text)) throw new UsageError('snapshot missing hash but --skip-hash-check=false', 1);
  const state = withCorruptionMessage(checksHash ? 'snap: crc mismatch' : 'invalid database', () => stateInFile(text, checksHash));
  const { clusterId, members, revision } = await restoreSnapshot(
    state,
    {
      dataDir,
      walDir,
      name,
      initialCluster: flags.get('initial-cluster') ?? `${name}=${DEFAULT_PEER_URL}`,
      initialClusterToken: flags.get('initial-cluster-token') ?? 'etcd-cluster',
      initialAdvertisePeerUrls:
        flags.list('initial-advertise-peer-urls').length > 0 ? flags.list('initial-advertise-peer-urls') : [DEFAULT_PEER_URL],
      bumpRevision,
    },
    process,
  );
  if (bumpRevision > 0) {
    await log(process, 'snapshot/v3_snapshot.go:344', 'bumping latest revision', {
      'latest-revision': revision - bumpRevision,
      'bump-amount': bumpRevision,
      'new-latest-revision': revision,
    });
    await log(process, 'snapshot/v3_snapshot.go:362', 'marking revision compacted', { revision });
  }
  await log(process, 'membership/store.go:141', 'Trimming membership information from the backend...', {});
  for (const { id, peerUrls } of members)
    await log(process, 'membership/cluster.go:421', 'added member', {
      'cluster-id': clusterId,
      'local-member-id': '0',
      'added-peer-id': id,
      'added-peer-peer-urls': peerUrls,
    });
  await log(process, 'snapshot/v3_snapshot.go:293', 'restored snapshot', described);
  return 0;
}

/** The commands and their help summaries. */
const commandsOf = (release: Release): Readonly<Record<string, string>> => ({
  defrag: "Reclaim free space in a stopped member's data directory",
  ...(release.has('etcdutlHashKv') && { hashkv: 'Compute a checksum of the keys and revisions in a file' }),
  snapshot: 'Inspect or restore a backup',
  version: 'Show which etcdutl release is installed',
  'snapshot restore': 'Turn a backup into a new data directory',
  'snapshot status': "Show a backup's hash, revision, key count and size",
});
const RESTORE_FLAGS = `      --bump-revision uint                   add this to the revision, so that clients never see it go backward
      --data-dir string                      the directory to create
      --initial-advertise-peer-urls string   where the other members will reach this one (default "${DEFAULT_PEER_URL}")
      --initial-cluster string               all members of the restored cluster, as NAME=PEER_URL (default "default=${DEFAULT_PEER_URL}")
      --initial-cluster-token string         a word that all restored members share, and that goes into the cluster's ID (default "etcd-cluster")
      --mark-compacted                       make watchers list again; use it together with --bump-revision
      --name string                          which member of --initial-cluster this one is (default "default")
      --skip-hash-check                      accept a file whose checksum is missing or wrong
      --wal-dir string                       where the write-ahead log goes, if not into the data directory
`;
const FLAG_HELP: Readonly<Record<string, string>> = {
  hashkv: '      --rev int            stop at this revision instead of the latest\n',
  'snapshot restore': RESTORE_FLAGS,
};

/** Returns the help text of a command or a group of commands. The name '' gives the top-level help. */
function helpOf(commands: Readonly<Record<string, string>>, name: string): string {
  const below = Object.entries(commands).filter(([command]) => command.slice(0, Math.max(0, command.lastIndexOf(' '))) === name);
  const own = name === '' ? '' : ` ${name}`;
  const flags = `Flags:\n${FLAG_HELP[name] ?? ''}  -h, --help               help for ${name.split(' ').at(-1) || 'etcdutl'}\n  -w, --write-out string   print as simple, table, json or fields (default "simple")\n`;
  if (below.length === 0)
    return `${commands[name]!}\n\nUsage:\n  etcdutl${own}${/^(snapshot|hashkv)/.test(name) ? ' <filename>' : ''} [flags]\n\n${flags}`;
  const rows = below.map(([command, about]) => `  ${command.split(' ').at(-1)!.padEnd(12)}${about}\n`);
  return `Usage:\n  etcdutl${own} [command]\n\nAvailable Commands:\n${rows.join('')}\n${flags}\nUse "etcdutl${own} [command] --help" for more information about a command.\n`;
}

async function defrag(process: Process, flags: Flags): Promise<number> {
  const dataDir = flags.get('data-dir');
  if (dataDir === undefined) throw new UsageError('required flag(s) "data-dir" not set', 1);
  const paths = dataPathsOf(process.cwd, { dataDir, walDir: '' });
  const missing = !process.files.stat(paths.database) ? 'snap/db' : !process.files.stat(paths.wal) && 'wal';
  if (missing)
    throw new UsageError(`Failed to defragment etcd data[${dataDir}] (open ${dataDir}/member/${missing}: no such file or directory)`, 1);
  const opening = openDataDirectory(process, paths);
  if (!(await Promise.race([opening, process.clock.sleep(1_000)])))
    await process.stderr.write(
      `waiting for etcd to close and release its lock on "${paths.database}". To defrag a running etcd instance, use \`etcdctl defrag\` instead.\n`,
    );
  const directory = await opening;
  const contents = directory.store.contents();
  const snapshot = replay(contents, 'committed').snapshot();
  if (snapshot.index === (snapshotIn(contents.records)?.snapshot.index ?? 0)) return 0;
  await saveSnapshot(directory.snapshots, snapshot, false, () => process.yield());
  await directory.log.compactTo(snapshot.index + 1);
  return 0;
}

function hashKv(process: Process, flags: Flags): Omit<etcd.HashKvResponse, 'header'> {
  const paths = flags.args.slice(1);
  if (paths.length !== 1) throw new UsageError(`accepts 1 arg(s), received ${paths.length}`, 1);
  const { store } = withCorruptionMessage('invalid database', () => stateInFile(read(process, paths[0]!)));
  const revision = flags.number('rev');
  return { hash: store.hashAt(revision), hashRevision: revision > 0 ? revision : store.revision, compactRevision: store.compactRevision };
}

const GLOBAL_FLAGS: FlagNames = Object.freeze({ bool: 'help,h', string: 'write-out,w' });
const COMMAND_FLAGS: Readonly<Record<string, FlagNames>> = Object.freeze({
  defrag: { string: 'data-dir' },
  hashkv: { int: 'rev' },
  'snapshot restore': {
    bool: 'mark-compacted skip-hash-check',
    uint: 'bump-revision initial-memory-map-size',
    string: 'data-dir initial-advertise-peer-urls initial-cluster initial-cluster-token name wal-dir',
  },
});

/** Parses twice: with all flags to find the command, then with only that command's flags. Throws FlagError. */
function readFlags(argv: readonly string[]): Flags {
  const { args } = parseFlags(argv, [GLOBAL_FLAGS, ...Object.values(COMMAND_FLAGS)].flatMap(declareFlags));
  const own = Object.entries(COMMAND_FLAGS).find(([name]) => name.split(' ').every((word, at) => args[at] === word));
  return parseFlags(argv, [GLOBAL_FLAGS, own?.[1] ?? {}].flatMap(declareFlags));
}

async function run(process: Process, printerOf: PrinterOf): Promise<number> {
  const flags = readFlags(process.argv);
  const release = releaseOf(process);
  const commands = commandsOf(release);
  const format = flags.get('write-out') ?? 'simple';
  const commandName = (flags.args[0] === 'help' ? flags.args.slice(1) : flags.args)
    .slice(0, flags.args[0] === 'snapshot' ? 2 : 1)
    .join(' ');
  const isIncomplete = commandName === '' || commandName === 'snapshot';
  if ((isIncomplete || flags.on('help', false) || flags.args[0] === 'help') && (commandName === '' || commands[commandName])) {
    await process.stdout.write(helpOf(commands, commandName));
    return 0;
  }
  const [group, verb, path] = flags.args;
  if (group === 'defrag') return defrag(process, flags);
  if (group === 'hashkv' && commands[group]) {
    await process.stdout.write(printerOf(format, false, release).databaseHash(hashKv(process, flags)));
    return 0;
  }
  if (group === 'version') {
    const { version, minor } = etcdVersionOf(release);
    await process.stdout.write(`etcdutl version: ${version}\nAPI version: ${minor}\n`);
    return 0;
  }
  if (group !== 'snapshot' || (verb !== 'status' && verb !== 'restore'))
    throw new UsageError(
      `unknown command "${group === 'snapshot' ? verb! : group!}" for "etcdutl${group === 'snapshot' ? ' snapshot' : ''}"`,
      1,
    );
  if (path === undefined || flags.args.length > 3) throw new UsageError(`snapshot ${verb} requires exactly one argument`);
  if (verb === 'restore') return restore(process, flags, path);
  const text = read(process, path, 'stat');
  const status = withCorruptionMessage('invalid database', () => snapshotStatus(text, release));
  await process.stdout.write(printerOf(format, false, release).databaseStatus(status));
  return 0;
}

export const etcdutl =
  (printerOf: PrinterOf): Program =>
  async (process) => {
    try {
      return await run(process, printerOf);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      await process.stderr.write(`Error: ${error.message}\n`);
      return error instanceof UsageError ? error.exitCode : 1;
    }
  };
