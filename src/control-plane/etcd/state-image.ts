/**
 * The snapshot format for the replicated state. It's deterministic JSON lines: a header, each key with its versions in key order, and
 * finally a hash.
 */
import type { etcd } from '#contracts';
import { hashText } from '#host';
import type { AuthImage } from './auth/auth-store.ts';
import type { ClusterVersionImage } from './cluster-version.ts';
import { Lessor } from './lease/lessor.ts';
import { Membership } from './membership.ts';
import { Store, type KeyImage, type StoreImage } from './mvcc/store.ts';
import { NO_LEASE } from './mvcc/version.ts';
import { StateMachine } from './state-machine.ts';

interface Head {
  readonly format: 'etcd-state/1';
  readonly store: StoreImage;
  readonly leases: readonly (readonly [id: string, ttlSeconds: number])[];
  readonly alarms: readonly etcd.AlarmMember[];
  readonly members: readonly etcd.Member[];
  readonly removed: readonly string[];
  /** Left out while there are no users and roles. */
  readonly auth?: AuthImage;
  /** The cluster version, which etcd 3.5 doesn't write. */
  readonly clusterVersion?: ClusterVersionImage | undefined;
}

/** Thrown if a snapshot doesn't match its hash or has an unknown format. */
export class SnapshotCorruptError extends Error {
  constructor() {
    super('snap: crc mismatch');
    this.name = 'SnapshotCorruptError';
  }
}

/** The size of a chunk, chosen so that encoding one takes about a millisecond. */
const PIECE_CHARACTERS = 128 * 1024;

/** Captures the state immediately and encodes it lazily, so later writes don't affect the chunks. */
function piecesOf(state: StateMachine): Generator<string> {
  const auth = state.auth.image();
  const head: Head = {
    format: 'etcd-state/1',
    store: state.store.image(),
    leases: state.lessor.list().map(({ id, ttlSeconds }) => [id, ttlSeconds]),
    alarms: state.alarms(),
    members: state.membership.list(),
    removed: state.membership.removed,
    ...(auth && { auth }),
    clusterVersion: state.clusterVersion.image(),
  };
  const keys = [...state.store.keyImages()];
  return (function* () {
    let piece = JSON.stringify(head);
    let hash = hashText('');
    for (const key of keys) {
      if (piece.length >= PIECE_CHARACTERS) {
        hash = hashText(piece, hash);
        yield piece;
        piece = '';
      }
      piece += `\n${JSON.stringify(key)}`;
    }
    yield `${piece}\n${JSON.stringify({ hash: hashText(piece, hash) })}`;
  })();
}

export const encodeState = (state: StateMachine): string => [...piecesOf(state)].join('');

/** Like `encodeState`, but awaits `pause` between chunks so that other tasks can run. */
export async function encodeStateInChunks(state: StateMachine, pause: () => Promise<void>): Promise<string> {
  const pieces: string[] = [];
  for (const piece of piecesOf(state)) {
    pieces.push(piece);
    await pause();
  }
  return pieces.join('');
}

/** Whether a text ends with a snapshot's hash line, which means that it's complete. */
export const hasHash = (text: string): boolean => /\n\{"hash":-?\d+\}$/.test(text.slice(-32));

function parseLine(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch (error) {
    throw error instanceof SyntaxError ? new SnapshotCorruptError() : error;
  }
}

/** Rebuilds the replicated state from a snapshot's text. Throws SnapshotCorruptError. */
export function decodeState(text: string, checksHash = true): StateMachine {
  const bodyEnd = text.lastIndexOf('\n');
  const body = text.slice(0, Math.max(0, bodyEnd));
  if (checksHash ? text.slice(bodyEnd + 1) !== JSON.stringify({ hash: hashText(body) }) : !hasHash(text)) throw new SnapshotCorruptError();
  const lines = body.split('\n');
  const head = parseLine(lines[0]!) as Head;
  if (head.format !== 'etcd-state/1') throw new SnapshotCorruptError();
  const keys = lines.slice(1).map((line) => parseLine(line) as KeyImage);
  const store = Store.restore(head.store, keys);
  const lessor = new Lessor();
  for (const [id, ttlSeconds] of head.leases) lessor.grant(id, ttlSeconds);
  for (const [key] of keys) {
    const lease = store.current(key)?.lease ?? NO_LEASE;
    if (lease !== NO_LEASE) lessor.attach(key, lease);
  }
  const membership = new Membership();
  for (const member of head.members) membership.put(member);
  for (const id of head.removed) membership.remove(id);
  const state = new StateMachine(store, lessor, membership);
  for (const { memberId, alarm } of head.alarms) state.setAlarm(memberId, alarm, true);
  if (head.auth) state.auth.restore(head.auth);
  if (head.clusterVersion) state.clusterVersion.restore(head.clusterVersion);
  return state;
}
