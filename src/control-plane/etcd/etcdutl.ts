/** etcdutl inspects and restores backups, and defragments a data directory, without a running etcd. It lacks `backup` and `migrate`. */
import type { etcd } from '#contracts';
import { FileError, type Process, type Program } from '#host';
import { etcdVersionOf, releaseOf, type Release } from '#releases';
import type { Flags } from '#stdlib';
import { absolutePath, dataPathsOf, openDataDirectory } from './data-directory.ts';
import { replay, stateInFile } from './data-files.ts';
import { DEFAULT_PEER_URL, readCommandLine } from './etcdutl-commands.ts';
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
const log = (
  process: Process,
  caller: string,
  message: string,
  fields: Readonly<Record<string, unknown>>,
  level = 'info',
): Promise<void> => {
  const inner = Object.entries(fields)
    .map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`)
    .join(', ');
  return process.stderr.write(`${new Date(process.clock.wallMs()).toISOString()}\t${level}\t${caller}\t${message}\t{${inner}}\n`);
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
      initialClusterToken: flags.text('initial-cluster-token'),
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

async function defrag(process: Process, flags: Flags): Promise<number> {
  const dataDir = flags.get('data-dir');
  if (dataDir === undefined) throw new UsageError('required flag(s) "data-dir" not set', 1);
  const paths = dataPathsOf(process.cwd, { dataDir, walDir: '' });
  const missing = !process.files.stat(paths.database) ? 'snap/db' : !process.files.stat(paths.wal) && 'wal';
  if (missing)
    throw new UsageError(`Failed to defragment etcd data[${dataDir}] (open ${dataDir}/member/${missing}: no such file or directory)`, 1);
  const opening = openDataDirectory(process, paths);
  const hasTimeout = releaseOf(process).has('etcdutlLockTimeout');
  const waitMs = hasTimeout ? flags.durationMs('timeout') : 1_000;
  if (waitMs > 0 && !(await Promise.race([opening, process.clock.sleep(waitMs)]))) {
    if (hasTimeout) {
      await log(process, 'backend/backend.go:215', 'failed to open database', { path: paths.database, error: 'timeout' }, 'panic');
      await process.stderr.write('panic: failed to open database\n');
      return 2;
    }
    await process.stderr.write(
      `waiting for etcd to close and release its lock on "${paths.database}". To defrag a running etcd instance, use \`etcdctl defrag\` instead.\n`,
    );
  }
  const directory = await opening;
  const contents = directory.store.contents();
  const snapshot = replay(contents, 'committed').snapshot();
  if (snapshot.index === (snapshotIn(contents.records)?.snapshot.index ?? 0)) return 0;
  await saveSnapshot(directory.snapshots, snapshot, false, () => process.yield());
  await directory.log.compactTo(snapshot.index + 1);
  return 0;
}

function hashKv(process: Process, flags: Flags): Omit<etcd.HashKvResponse, 'header'> {
  const paths = flags.args;
  if (paths.length !== 1) throw new UsageError(`accepts 1 arg(s), received ${paths.length}`, 1);
  const { store } = withCorruptionMessage('invalid database', () => stateInFile(read(process, paths[0]!)));
  const revision = flags.number('rev');
  return { hash: store.hashAt(revision), hashRevision: revision > 0 ? revision : store.revision, compactRevision: store.compactRevision };
}

async function run(process: Process, printerOf: PrinterOf): Promise<number> {
  const release = releaseOf(process);
  const commandLine = readCommandLine(release, process.argv);
  if (commandLine.warning) await process.stderr.write(commandLine.warning);
  const { name, flags, help } = commandLine;
  if (help !== undefined) {
    await process.stdout.write(help);
    return 0;
  }
  const format = flags.text('write-out');
  if (name === 'defrag') return defrag(process, flags);
  if (name === 'hashkv') {
    await process.stdout.write(printerOf(format, false, release).databaseHash(hashKv(process, flags)));
    return 0;
  }
  if (name === 'version') {
    const { version, minor } = etcdVersionOf(release);
    await process.stdout.write(`etcdutl version: ${version}\nAPI version: ${minor}\n`);
    return 0;
  }
  if (name === 'snapshot restore' && !flags.given('data-dir') && !release.has('etcdutlDefaultDataDir'))
    throw new UsageError('required flag(s) "data-dir" not set', 1);
  const [path] = flags.args;
  if (path === undefined || flags.args.length > 1) throw new UsageError(`${name} requires exactly one argument`);
  if (name === 'snapshot restore') return restore(process, flags, path);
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
