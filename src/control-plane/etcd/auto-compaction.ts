/** etcd's auto-compaction (`--auto-compaction-*`). It's off by default, because Kubernetes' API servers compact etcd themselves. */
import { isEtcdError } from '#etcd/errors';
import { errorMessage } from '#stdlib';
import type { EtcdConfig } from './config.ts';
import type { EtcdMember } from './member.ts';

/** The revision compactor's check interval (etcd's revInterval). */
const REVISION_CHECK_MS = 5 * 60_000;
const HOUR_MS = 3_600_000;

function compact(member: EtcdMember, revision: number): void {
  if (!member.isLeader || revision <= member.state.store.compactRevision || revision < 1) return;
  member.propose({ compaction: { revision } }).then(
    () => member.telemetry.log('info', 'completed auto compaction', { revision }),
    (error: unknown) => {
      if (!isEtcdError(error, 'compacted'))
        member.telemetry.log('warning', 'failed auto compaction', {
          revision,
          error: errorMessage(error),
        });
    },
  );
}

/** Starts the auto-compaction timer. Every member runs it, but only the leader proposes compactions. */
export function startAutoCompaction(member: EtcdMember, { mode, retention }: EtcdConfig['autoCompaction']): void {
  if (retention <= 0) return;
  if (mode === 'revision') {
    member.clock.every(REVISION_CHECK_MS, () => compact(member, member.state.store.revision - retention));
    return;
  }
  const plan = periodicCompaction(retention, member.clock.monotonicMs());
  member.clock.every(plan.checkIntervalMs, () => {
    const revision = plan.check(member.state.store.revision, member.clock.monotonicMs());
    if (revision !== undefined) compact(member, revision);
  });
}

const CHECKS_PER_PERIOD = 10;

interface PeriodicCompaction {
  readonly checkIntervalMs: number;
  /** Takes the current revision, and returns the revision to compact to if a compaction is due. */
  check(revision: number, nowMs: number): number | undefined;
}

/**
 * Schedules compactions that keep `retentionMs` of history. Revisions have no timestamps, so each check saves the current revision in a
 * ring buffer, whose oldest entry is then the revision from `retentionMs` ago.
 */
export function periodicCompaction(retentionMs: number, startedMs: number): PeriodicCompaction {
  const periodMs = Math.min(retentionMs, HOUR_MS);
  const checkIntervalMs = Math.max(1, periodMs / CHECKS_PER_PERIOD);
  const slots = Math.floor(retentionMs / checkIntervalMs) + 1;
  const ring: number[] = [];
  let cursor = 0;
  let next = { dueMs: startedMs + retentionMs, above: 0 };
  return {
    checkIntervalMs,
    check(revision, nowMs) {
      ring[cursor] = revision;
      cursor = (cursor + 1) % slots;
      const oldest = ring[cursor] ?? ring[0]!;
      if (nowMs < next.dueMs || oldest <= next.above) return undefined;
      next = { dueMs: nowMs + periodMs, above: oldest };
      return oldest;
    },
  };
}
