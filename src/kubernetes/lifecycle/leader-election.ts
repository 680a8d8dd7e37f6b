/**
 * The lifecycle of one candidate in a leader election by Lease, as in client-go's `tools/leaderelection`. The machine decides when the
 * Lease is read, taken and renewed. Polls and renewals don't change the state, so the history shows only real changes.
 *
 * A leader renews in rounds. A round begins one retry period after the last success, and the renew deadline counts from its beginning.
 * Only that deadline ends the leadership, even if the Lease names another holder. So a process that was frozen between two rounds works
 * for one more deadline when it resumes, and keeps leading if no other candidate has taken the Lease.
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
  /** Whether a round of renewal has begun and not yet succeeded. */
  readonly isRenewing: boolean;
}

/** The election's state machine. A process that loses the Lease exits, and the next process starts as a standby. */
export const leaderElectionMachine = setup({
  types: { context: {} as ElectionContext, input: {} as LeaseCandidate, events: {} as LeaderElectionEvent },
  delays: {
    retryPeriod: ({ context: { candidate }, event }) =>
      candidate.retryPeriodMs * (event.type === 'LEASE_UNAVAILABLE' ? candidate.jitter() : 1),
    // Between rounds, this only predicts the next round's deadline. The retry is due first, even after a freeze, and replaces it.
    renewDeadline: ({ context: { candidate, isRenewing } }) => candidate.renewDeadlineMs + (isRenewing ? 0 : candidate.retryPeriodMs),
  },
  guards: {
    isRenewing: ({ context }) => context.isRenewing,
  },
  actions: {
    check: ({ context }) => context.candidate.check(),
    acquire: ({ context }) => context.candidate.acquire(),
    renew: ({ context }) => context.candidate.renew(),
    startLeading: ({ context }) => context.candidate.startLeading(),
    stopLeading: ({ context }) => context.candidate.stopLeading(),
    beginRound: assign({ isRenewing: true }),
    endRound: assign({ isRenewing: false }),
    // The retry period starts when a request ends, so requests never overlap.
    scheduleRetry: raise({ type: 'RETRY' }, { id: 'retry', delay: 'retryPeriod' }),
  },
}).createMachine({
  id: 'leader-election',
  context: ({ input }) => ({ candidate: input, isRenewing: false }),
  initial: 'standby',
  states: {
    standby: { on: { RETRY: { actions: 'check' }, LEASE_UNAVAILABLE: { actions: 'scheduleRetry' }, LEASE_FREE: 'acquiring' } },
    acquiring: {
      entry: 'acquire',
      on: {
        ACQUIRED: { target: 'leading', actions: ['startLeading', 'beginRound', 'renew'] },
        LEASE_UNAVAILABLE: { target: 'standby', actions: 'scheduleRetry' },
      },
    },
    leading: {
      after: { renewDeadline: { target: 'lost', actions: 'stopLeading' } },
      on: {
        // Entering the state again restarts the deadline.
        RETRY: [
          { guard: 'isRenewing', actions: 'renew' },
          { target: 'leading', reenter: true, actions: ['beginRound', 'renew'] },
        ],
        RENEWED: { target: 'leading', reenter: true, actions: ['endRound', 'scheduleRetry'] },
        RENEWAL_FAILED: { actions: 'scheduleRetry' },
        EXITED: 'lost',
      },
    },
    lost: { on: { RESTARTED: 'standby' } },
  },
});
