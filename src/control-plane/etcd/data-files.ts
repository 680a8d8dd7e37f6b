/**
 * Reads `member/wal` and `member/snap/db` as plain files, which they are once they have been copied or changed. The database holds the
 * newest snapshot and the entries after it, so it's as current as bbolt's file without a second write. Damage gives etcd's messages.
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
 * Applies a stopped member's log. The log learns of a commit only with its next write, so `committed` may lack acknowledged
 * writes. `applied` has them, and stops where the member was waiting for a commit. A single voter has committed whatever it has written.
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

/** A missing file has no text. */
interface DataFile {
  readonly path: string;
  readonly text: string;
}

/** Like `stateInFile`, for a member that is starting. */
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

/** Returns what a member can start with. The two files may be from different moments. */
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
