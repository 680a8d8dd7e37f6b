/**
 * Enforces a load balancer's timeouts on the client's machine, and reports the connection's end to the load balancer, which doesn't see the
 * data itself.
 */
import type { Stop } from '../../machine/clock.ts';
import type { RunQueue } from '../../machine/run-queue.ts';
import type { TimerHeap } from '../../machine/timers.ts';
import type { SessionEnd, SessionLimits } from '../network.ts';

export interface RelayedSession {
  readonly idleMs: number;
  /** Cancels the connect timeout. Call it when the backend has answered. */
  readonly stopConnectTimer: Stop;
  /** Tells the load balancer how the connection ended. Later calls do nothing. */
  end(how: SessionEnd): void;
}

export function startRelayedSession(
  { timers, queue }: { readonly timers: TimerHeap; readonly queue: RunQueue },
  { connectMs, idleMs }: SessionLimits,
  report: (how: SessionEnd) => void,
  onUnanswered: () => void,
): RelayedSession {
  let hasEnded = false;
  const stopConnectTimer = connectMs === Infinity ? () => undefined : timers.set(connectMs, () => queue.enqueue(onUnanswered));
  return {
    idleMs,
    stopConnectTimer,
    end(how) {
      stopConnectTimer();
      if (!hasEnded) report(how);
      hasEnded = true;
    },
  };
}
