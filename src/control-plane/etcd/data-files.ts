/**
 * Parses `member/wal` and `member/snap/db` from their text, which is necessary once they have been copied or edited. Real etcd writes
 * each change to both files. Here the database file holds the newest snapshot and the log entries after it, so it's just as up to date
 * without the second write. Damaged files cause etcd's error messages.
 */
import { parseStore, type LogBatch, type StoreContents, type Telemetry } from '#host';
import { logAfter } from './bootstrap.ts';
import { EntryApplier } from './entry-applier.ts';
import { snapshotIn } from './snapshot.ts';
import { firstStalledIndex } from './stalled-entries.ts';
import { StartError } from './start-error.ts';
import { decodeState, SnapshotCorruptError } from './state-image.ts';
import type { StateMachine } from './state-machine.ts';
import { WalCorruptError, walOf } from './wal.ts';

/**
 * Rebuilds a stopped member's state from its log.
 *
 * With `committed`, it stops at the stored commit index. That may omit acknowledged writes, because the index is only stored with the next
 * write. With `applied`, it includes them, and stops before the first entry that the member recorded as waiting for a commit. If the
 * cluster has only one voter, the whole log is applied either way.
 */
export function replay({ batches, records }: StoreContents, extent: 'applied' | 'committed'): EntryApplier {
  const { snapshot, entries, hardState } = logAfter(snapshotIn(records), walOf(batches));
  const ignore = (): void => undefined;
  const listener = { requestApplied: ignore, changeApplied: ignore, stateReplaced: ignore };
  const applier = new EntryApplier((revision) => ({ clusterId: '0', memberId: '0', revision, raftTerm: 0 }), listener);
  if (snapshot) applier.restore(snapshot);
  const stalled = firstStalledIndex(records);
  const last = extent === 'committed' ? hardState.commit : stalled > hardState.commit ? stalled - 1 : Infinity;
  for (const entry of entries) {
    if (entry.index > last && applier.state.membership.voters().length > 1) break;
    applier.apply(entry);
  }
  return applier;
}

/** Returns the state in a database file, or in a file from `snapshot save`. Throws SnapshotCorruptError. */
export function stateInFile(text: string, checksHash = true): StateMachine {
  const parsed = parseStore(text);
  if (parsed.damage === 'foreign') return decodeState(text, checksHash);
  if (parsed.damage || parsed.batches.length === 0) throw new SnapshotCorruptError();
  return replay(parsed, 'applied').state;
}

/** A data file's path and content. `text` is '' if the file is missing. */
interface DataFile {
  readonly path: string;
  readonly text: string;
}

/** Like `stateInFile`, but fails with the error that etcd logs at startup. */
export function openDatabase({ path, text }: DataFile): StateMachine {
  try {
    return stateInFile(text);
  } catch (error) {
    if (error instanceof SnapshotCorruptError)
      throw new StartError('panic', 'failed to open database', { path, error: 'invalid database' });
    throw error;
  }
}

const endOf = (batches: readonly LogBatch[]): number => (batches.at(-1)?.firstIndex ?? 0) + (batches.at(-1)?.entries.length ?? 0);

/** Returns the log and snapshot that a member can start with, given a WAL file and a database file that may date from different moments. */
export function recoverContents(walFile: DataFile, databaseFile: DataFile, telemetry: Telemetry): StoreContents {
  const [wal, database] = [parseStore(walFile.text), parseStore(databaseFile.text)];
  if (database.damage && databaseFile.text !== '') {
    openDatabase(databaseFile);
    telemetry.log('warning', 'the lab rebuilds the database from the WAL; to use this backup instead, run etcdutl snapshot restore');
  }
  if (wal.damage === 'checksum') throw new WalCorruptError('walpb: crc mismatch');
  if (wal.damage === 'foreign' && /[^\0]/.test(walFile.text)) throw new WalCorruptError('wal: max entry size limit exceeded');
  const [own, other] = [walOf(wal.batches), walOf(database.batches)];
  if (!own.identity) throw new StartError('panic', 'cannot use none as id', { path: walFile.path });
  if (wal.damage) telemetry.log('info', 'repaired WAL', { error: 'unexpected EOF' });
  if (other.identity && other.identity.clusterId !== own.identity.clusterId)
    throw new StartError('fatal', 'failed to open database', {
      path: databaseFile.path,
      error: 'it belongs to another cluster than the WAL',
    });
  const isDatabaseAhead =
    other.identity?.memberId === own.identity.memberId &&
    (other.hardState.term - own.hardState.term || endOf(database.batches) - endOf(wal.batches)) > 0;
  if (isDatabaseAhead) return database;
  if ((own.entries[0]?.index ?? endOf(wal.batches)) > (snapshotIn(database.records)?.snapshot.index ?? 0) + 1) {
    const error = "failed to find database snapshot file (snap: snapshot file doesn't exist)";
    throw new StartError('panic', 'failed to recover v3 backend from snapshot', { error });
  }
  return { batches: wal.batches, records: database.records };
}
