/**
 * Stores the latest snapshot as chunked records in `member/snap/db`, like etcd's snap package. Chunks are written one at a time so that
 * they don't block the WAL. A record that describes the snapshot is written last, and makes it the current one.
 */
import { hashText, type Records } from '#host';
import type { Configuration, Snapshot } from '#raft';
import { SnapshotCorruptError } from './state-image.ts';

/** The size of each record of a snapshot. Larger records are faster, but each must fit in whatever storage backs the simulated disk. */
const CHUNK_CHARACTERS = 256 * 1024;

interface Description {
  readonly index: number;
  readonly term: number;
  readonly conf: Configuration;
  readonly chunks: number;
  readonly hash: number;
  /** Whether a leader sent it. If so, a WAL that predates it is obsolete. */
  readonly isReceived: boolean;
}

const chunkKey = (index: number, at: number): string => `chunk/${index}/${at}`;

export interface StoredSnapshot {
  readonly snapshot: Snapshot;
  readonly isReceived: boolean;
}

export function chunksOf(text: string, size: number = CHUNK_CHARACTERS): string[] {
  const chunks: string[] = [];
  for (let at = 0; at < text.length; at += size) chunks.push(text.slice(at, at + size));
  return chunks;
}

/** Durably replaces the previous snapshot. It awaits `pause` between chunks so that other tasks can run. */
export async function saveSnapshot(records: Records, snapshot: Snapshot, isReceived: boolean, pause: () => Promise<void>): Promise<void> {
  const { index, term, conf, data } = snapshot;
  const chunks = chunksOf(data);
  let hash = hashText('');
  for (const [at, chunk] of chunks.entries()) {
    hash = hashText(chunk, hash);
    await records.put({ [chunkKey(index, at)]: chunk });
    await pause();
  }
  const own = new Set(chunks.map((_, at) => chunkKey(index, at)));
  const changes: Record<string, string | undefined> = {
    current: JSON.stringify({ index, term, conf, chunks: chunks.length, hash, isReceived } satisfies Description),
  };
  // Delete the chunks of the previous snapshot, and any left by a crash.
  for (const key of await records.keys('chunk/')) if (!own.has(key)) changes[key] = undefined;
  await records.put(changes);
}

/** Reads the newest snapshot from the records, or returns undefined if there is none. Throws SnapshotCorruptError. */
export function snapshotIn(records: ReadonlyMap<string, string>): StoredSnapshot | undefined {
  const current = records.get('current');
  if (current === undefined) return undefined;
  const { index, term, conf, chunks, hash, isReceived } = JSON.parse(current) as Description;
  const parts: string[] = [];
  for (let at = 0; at < chunks; at++) {
    const chunk = records.get(chunkKey(index, at));
    if (chunk === undefined) throw new SnapshotCorruptError();
    parts.push(chunk);
  }
  const data = parts.join('');
  if (hashText(data) !== hash) throw new SnapshotCorruptError();
  return { snapshot: { index, term, conf, data }, isReceived };
}
