/** A read-only view of a member's log, disk, watchers, leases and clients, for the lab to display. */
import type { etcd, etcdInside } from '#contracts';
import type { Entry } from '#raft';
import { decodeChange, decodeRequest } from './requests.ts';
import type { ClientTracker } from './server/client-tracker.ts';
import type { WatchServer } from './server/watch.ts';
import type { StartedMember } from './start-member.ts';

/** Limits on the length of lists and request summaries. */
const LISTED_MAX = 200;
const REQUEST_LETTERS_MAX = 300;

interface InsideParts extends StartedMember {
  readonly watch: WatchServer;
  readonly register: ClientTracker;
  readonly snapshotCount: number;
}

function stepText(step: etcd.RequestOp): string {
  if ('put' in step) return `put ${step.put.key}`;
  if ('deleteRange' in step) return `del ${step.deleteRange.key}`;
  if ('range' in step) return `get ${step.range.key}`;
  if (step.txn.skipToRevision) return `skip to revision ${step.txn.skipToRevision}`;
  return `txn ${step.txn.success.map(stepText).join(', ')}`;
}

function requestText({ kind, data }: Entry): string {
  if (data === '') return '';
  if (kind === 'conf') {
    const change = decodeChange(data);
    return `member ${change.kind} ${change.member.id}`;
  }
  const request = decodeRequest(data);
  if ('compaction' in request) return `compaction ${request.compaction.revision}`;
  if ('leaseGrant' in request) return `lease grant ${request.leaseGrant.ttl}`;
  if ('leaseRevoke' in request) return `lease revoke ${request.leaseRevoke.id}`;
  if ('alarm' in request) return `alarm ${request.alarm.action} ${request.alarm.alarm}`;
  if ('memberAttributes' in request) return `member publish ${request.memberAttributes.name}`;
  return 'auth' in request ? 'auth' : stepText(request);
}

function entriesAt({ member: { raft } }: InsideParts, indexes: readonly number[]): etcdInside.Entry[] {
  return indexes.slice(0, LISTED_MAX).flatMap((index) => {
    const entry = raft.entryAt(index);
    if (!entry) return [];
    const isOnDisk = index <= raft.durableIndex;
    return { index, term: entry.term, isOnDisk, request: requestText(entry).slice(0, REQUEST_LETTERS_MAX) };
  });
}

export function insideOf(parts: InsideParts, { indexes = [] }: etcdInside.Question = {}): etcdInside.Member {
  const { member, loop, watch, register, snapshotCount } = parts;
  const { role, term, commit, firstIndex, lastIndex } = member.raft;
  const { store, lessor } = member.state;
  const watched = watch.watchedKeys;
  const leases = lessor.list().slice(0, LISTED_MAX);
  return {
    role,
    term,
    commit,
    applied: member.applier.appliedIndex,
    firstIndex,
    lastIndex,
    entries: entriesAt(parts, indexes),
    walIndex: member.raft.durableIndex,
    snapshotIndex: loop.snapshotIndex,
    snapshotCount,
    sizeBytes: store.size,
    sizeInUseBytes: store.sizeInUse,
    revision: store.revision,
    compactRevision: store.compactRevision,
    watched: watched.slice(0, LISTED_MAX),
    watcherCount: watched.length,
    leases: leases.map(({ id, ttlSeconds, keys }) => {
      const [firstKey] = keys;
      return {
        id,
        ttlSeconds,
        remainingSeconds: member.leadership.expiry.remainingSeconds(id, member.clock.monotonicMs()),
        keys: keys.size,
        firstKey,
      };
    }),
    leaseCount: lessor.size,
    clients: register.list(),
  };
}
