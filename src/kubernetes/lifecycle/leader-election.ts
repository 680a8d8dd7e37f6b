/**
 * The lifecycle of one candidate in a leader election by Lease, as in client-go's `tools/leaderelection`. The machine decides when the
 * Lease is read, taken and renewed. Polls and renewals don't change the state, so the history shows only real changes.
 */
import { assign, raise, setup } from 'xstate';

/** The effects and settings of an election candidate. `check`, `acquire` and `renew` each report their result by sending an event. */
export interface LeaseCandidate {
  /** Reads the Lease, then sends `LEASE_FREE` or `LEASE_UNAVAILABLE`. */
  check(): void;
  /** Writes the candidate into the Lease, then sends `ACQUIRED` or `LEASE_UNAVAILABLE`. */
  acquire(): void;
  /** Renews the Lease, then sends `RENEWED` or `RENEWAL_FAILED`. */
  renew(): void;
  startLeading(): void;
  stopLeading(): void;
  monotonicMs(): number;
  /** Returns the factor that stretches a standby's retry period, so that candidates don't all poll at the same time. */
  jitter(): number;
  readonly retryPeriodMs: number;
  readonly renewDeadlineMs: number;
}

export type LeaderElectionEvent =
  | { type: 'RETRY' | 'LEASE_FREE' | 'LEASE_UNAVAILABLE' | 'RENEWED' | 'RENEWAL_FAILED' | 'EXITED' | 'RESTARTED' }
  | { type: 'ACQUIRED'; detail: { holder: string } };

interface ElectionContext {
  readonly candidate: LeaseCandidate;
  readonly renewedMs: number;
}

/** The election's state machine. A process that loses the Lease exits, and the next process starts as a standby. */
export const leaderElectionMachine = setup({
  types: { context: {} as ElectionContext, input: {} as LeaseCandidate, events: {} as LeaderElectionEvent },
  delays: {
    retryPeriod: ({ context: { candidate }, event }) =>
      candidate.retryPeriodMs * (event.type === 'LEASE_UNAVAILABLE' ? candidate.jitter() : 1),
    renewDeadline: ({ context }) => context.candidate.renewDeadlineMs,
  },
  guards: {
    // Check the clock directly. After a freeze, an overdue retry or response arrives before the overdue deadline event, and it must not
    // extend the leadership.
    isWithinDeadline: ({ context: { candidate, renewedMs } }) => candidate.monotonicMs() - renewedMs < candidate.renewDeadlineMs,
  },
  actions: {
    check: ({ context }) => context.candidate.check(),
    acquire: ({ context }) => context.candidate.acquire(),
    renew: ({ context }) => context.candidate.renew(),
    startLeading: ({ context }) => context.candidate.startLeading(),
    stopLeading: ({ context }) => context.candidate.stopLeading(),
    recordRenewal: assign({ renewedMs: ({ context }) => context.candidate.monotonicMs() }),
    // The retry period starts when a request ends, so requests never overlap.
    scheduleRetry: raise({ type: 'RETRY' }, { id: 'retry', delay: 'retryPeriod' }),
  },
}).createMachine({
  id: 'leader-election',
  context: ({ input }) => ({ candidate: input, renewedMs: 0 }),
  initial: 'standby',
  states: {
    standby: { on: { RETRY: { actions: 'check' }, LEASE_UNAVAILABLE: { actions: 'scheduleRetry' }, LEASE_FREE: 'acquiring' } },
    acquiring: {
      entry: 'acquire',
      on: {
        ACQUIRED: { target: 'leading', actions: ['startLeading', 'renew'] },
        LEASE_UNAVAILABLE: { target: 'standby', actions: 'scheduleRetry' },
      },
    },
    leading: {
      entry: 'recordRenewal',
      after: { renewDeadline: { target: 'lost', actions: 'stopLeading' } },
      on: {
        RETRY: { guard: 'isWithinDeadline', actions: 'renew' },
        // Entering the state again restarts the deadline.
        RENEWED: { guard: 'isWithinDeadline', target: 'leading', reenter: true, actions: 'scheduleRetry' },
        RENEWAL_FAILED: { actions: 'scheduleRetry' },
        EXITED: 'lost',
      },
    },
    lost: { on: { RESTARTED: 'standby' } },
  },
});
