/** etcd's log warnings about slow operations. */
import type { Attributes, Counter, Process } from '#host';
import { formatDuration } from '#stdlib';
import { RETRY_MS, type ReadIndexProblem } from './linearizable-reads.ts';
import type { MemberCore } from './member-core.ts';

/** The shortest interval between two warnings of the same kind. They're limited because the log is on the same slow disk. */
const QUIET_MS = 5_000;

/** etcd's --warning-apply-duration. */
const APPLY_EXPECTED_MS = 100;

type Logger = Pick<Process, 'clock' | 'telemetry'>;
type DurationWarning = (tookMs: number, details?: () => Attributes) => void;

/** Returns a function that logs `message` as a warning, at most once every QUIET_MS. */
function limitedWarning({ clock, telemetry }: Logger, message: string): (details: () => Attributes) => void {
  let quietUntilMs = 0;
  return (details) => {
    if (clock.monotonicMs() < quietUntilMs) return;
    quietUntilMs = clock.monotonicMs() + QUIET_MS;
    telemetry.log('warning', message, details());
  };
}

/** Returns a function that counts and warns of work that took longer than `expectedMs`. */
export function slowWorkWarning(logger: Logger, message: string, expectedMs: number, counter?: Counter): DurationWarning {
  const warn = limitedWarning(logger, message);
  return (tookMs, details) => {
    if (tookMs <= expectedMs) return;
    counter?.add();
    warn(() => ({ took: formatDuration(tookMs), 'expected-duration': formatDuration(expectedMs), ...details?.() }));
  };
}

export const slowApplyWarning = (member: MemberCore): DurationWarning =>
  slowWorkWarning(member, 'apply request took too long', APPLY_EXPECTED_MS, member.metrics.slowApplies);

/** Returns a function that takes the time between two of a leader's heartbeats, and warns if that's more than two heartbeat intervals. */
export function heartbeatWarning(member: MemberCore): (gapMs: number) => void {
  const warn = limitedWarning(
    member,
    'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
  );
  return (gapMs) => {
    const { heartbeatMs, memberId } = member.settings;
    if (gapMs <= 2 * heartbeatMs) return;
    for (const { id } of member.state.membership.list()) {
      if (id === memberId) continue;
      member.metrics.heartbeatFailures.add();
      warn(() => ({
        to: id,
        'heartbeat-interval': formatDuration(heartbeatMs),
        'expected-duration': formatDuration(2 * heartbeatMs),
        'exceeded-duration': formatDuration(gapMs - 2 * heartbeatMs),
      }));
    }
  };
}

/** Returns a function that counts and logs the linearizable reads that the leader hasn't confirmed. */
export function readIndexWarning(member: MemberCore): (trouble: ReadIndexProblem, round: number) => void {
  const warnOfRetry = limitedWarning(member, 'waiting for ReadIndex response took too long, retrying');
  const warnOfTimeout = limitedWarning(member, 'timed out waiting for read index response (local node might have slow network)');
  return (trouble, round) => {
    if (trouble === 'retry') return warnOfRetry(() => ({ 'sent-request-id': round, 'retry-timeout': formatDuration(RETRY_MS) }));
    if (trouble === 'leaderChanged') return member.metrics.failedReadIndexes.add();
    member.metrics.slowReadIndexes.add();
    warnOfTimeout(() => ({ timeout: formatDuration(member.settings.requestTimeoutMs) }));
  };
}
