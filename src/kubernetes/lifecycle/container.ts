/**
 * A container's lifecycle in its kubelet. One actor lasts across all restarts of the container.
 *
 * The state machine owns the crash and pull back-offs. The kubelet pulls an image and creates a container only when it accepts `PULL`, and
 * the end of a back-off triggers the next sync. As in the real kubelet, the delays are in memory, so a kubelet restart resets them.
 */
import { assign, setup } from 'xstate';
import type { management } from '#contracts';

export type ContainerEvent = { readonly detail?: management.TransitionDetail } & (
  | { readonly type: 'PULL' } // The kubelet makes sure that the image is on the node, and pulls it if needed.
  | { readonly type: 'PULL_FAILED'; readonly atMs: number; readonly message: string }
  | { readonly type: 'IMAGE_FOUND' } // Something else has brought the image to the node.
  | { readonly type: 'IMAGE_CHANGED'; readonly image: string }
  | { readonly type: 'CREATED'; readonly containerId: string }
  | { readonly type: 'CREATE_FAILED' }
  | { readonly type: 'STARTED'; readonly containerId: string }
  | { readonly type: 'STOP' }
  | { readonly type: 'STOP_FAILED' }
  | { readonly type: 'EXITED'; readonly containerId: string; readonly ranMs: number }
  // `sinceKnownExitMs` decides whether the restart must back off. It equals `sinceExitMs`, unless the kubelet has just killed the container
  // for a failed probe: then it's the time since the previous attempt exited, or Infinity (no back-off) if there was no previous attempt.
  | { readonly type: 'RESTART'; readonly sinceExitMs: number; readonly sinceKnownExitMs?: number }
  | { readonly type: 'REMOVED' } // The runtime no longer has the latest attempt, as after `crictl rm`.
  | { readonly type: 'POD_ENDED' } // The pod has finished or is terminating, so nothing restarts.
);

interface ContainerInput {
  readonly image: string;
  /** Requests a sync of the container's pod. */
  readonly requestSync: () => void;
  /** The longest crash back-off, if the kubelet's configuration shortens it. */
  readonly maxRestartDelayMs?: number | undefined;
}

interface ContainerContext extends ContainerInput {
  /** The runtime's ID of the latest attempt. */
  readonly containerId: string | undefined;
  /** How long after an exit the next restart is due. It is 0 at first, so the first restart happens at once. */
  readonly restartDelayMs: number;
  /** How much of `restartDelayMs` had already passed when the kubelet noticed the exit. */
  readonly sinceExitMs: number;
  readonly failedPull: { readonly atMs: number; readonly message: string; readonly delayMs: number } | undefined;
}

const INITIAL_BACK_OFF_MS = 10_000;
const MAX_BACK_OFF_MS = 300_000;
/** The time without a failure after which a back-off starts over. */
const BACK_OFF_RESET_MS = 600_000;

const doubled = (delayMs: number): number => Math.min(delayMs * 2 || INITIAL_BACK_OFF_MS, MAX_BACK_OFF_MS);

/** Lists the delays that a back-off goes through, from the first to the longest. */
export const backOffStepsMs = (delayMs = INITIAL_BACK_OFF_MS): number[] =>
  delayMs === MAX_BACK_OFF_MS ? [delayMs] : [delayMs, ...backOffStepsMs(doubled(delayMs))];

/** Returns how long the container waits if a pull fails at `atMs`. */
export const nextPullDelayMs = ({ failedPull }: ContainerContext, atMs: number): number =>
  doubled(failedPull && atMs - failedPull.atMs <= BACK_OFF_RESET_MS ? failedPull.delayMs : 0);

const CREATED = { target: 'created', actions: 'rememberAttempt' } as const;
const STARTED = { target: 'running', actions: 'rememberAttempt' } as const;
const EXITED = { target: 'exited', actions: 'rememberExit' } as const;

/** The container's state machine. Its delays are `crashBackOff` (CrashLoopBackOff) and `pullBackOff` (ImagePullBackOff). */
export const containerMachine = setup({
  types: { events: {} as ContainerEvent, input: {} as ContainerInput, context: {} as ContainerContext },
  delays: {
    crashBackOff: ({ context }) => context.restartDelayMs - context.sinceExitMs,
    pullBackOff: ({ context }) => context.failedPull!.delayMs,
  },
  guards: {
    hasAttempt: ({ context }) => context.containerId !== undefined,
    isTooSoon: ({ context, event }) => event.type === 'RESTART' && (event.sinceKnownExitMs ?? event.sinceExitMs) < context.restartDelayMs,
  },
  actions: {
    requestSync: ({ context }) => context.requestSync(),
    rememberAttempt: assign(({ event }) => ('containerId' in event ? { containerId: event.containerId } : {})),
    forgetAttempt: assign({ containerId: undefined }),
    rememberExit: assign(({ context, event }) =>
      event.type === 'EXITED'
        ? { containerId: event.containerId, restartDelayMs: event.ranMs > BACK_OFF_RESET_MS ? 0 : context.restartDelayMs }
        : {},
    ),
    countFromExit: assign(({ event }) => (event.type === 'RESTART' ? { sinceExitMs: event.sinceExitMs } : {})),
    doubleRestartDelay: assign({
      restartDelayMs: ({ context, event }) =>
        event.type === 'RESTART' && event.sinceKnownExitMs === Infinity
          ? context.restartDelayMs
          : Math.min(doubled(context.restartDelayMs), context.maxRestartDelayMs ?? Infinity),
    }),
    doublePullDelay: assign(({ context, event }) =>
      event.type === 'PULL_FAILED'
        ? { failedPull: { atMs: event.atMs, message: event.message, delayMs: nextPullDelayMs(context, event.atMs) } }
        : {},
    ),
    resetBackOffs: assign(({ event }) =>
      event.type === 'IMAGE_CHANGED' ? { image: event.image, restartDelayMs: 0, failedPull: undefined } : {},
    ),
  },
}).createMachine({
  id: 'container',
  context: ({ input }) => ({ ...input, containerId: undefined, restartDelayMs: 0, sinceExitMs: 0, failedPull: undefined }),
  initial: 'waiting',
  states: {
    // CREATED, STARTED and EXITED skip ahead, because a kubelet that has just started may find the container already in the runtime.
    waiting: { on: { PULL: 'pulling', CREATED, STARTED, EXITED } },
    pulling: {
      on: { CREATED, PULL_FAILED: { target: 'pull-back-off', actions: 'doublePullDelay' }, CREATE_FAILED: 'waiting' },
    },
    'pull-back-off': {
      after: {
        pullBackOff: [
          // If the container has run before, return to `exited`. The failed pull counts as a restart, so the next try waits for the crash
          // back-off again.
          { guard: 'hasAttempt', target: 'exited', actions: 'requestSync' },
          { target: 'waiting', actions: 'requestSync' },
        ],
      },
      on: { IMAGE_FOUND: 'waiting', IMAGE_CHANGED: { target: 'waiting', actions: 'resetBackOffs' }, POD_ENDED: 'waiting' },
    },
    // The kubelet replaces a container that was created but never started.
    created: { on: { STARTED, EXITED, RESTART: 'waiting' } },
    running: { on: { STOP: 'stopping', EXITED } },
    stopping: { on: { EXITED, STOP_FAILED: 'running' } },
    exited: {
      on: {
        RESTART: [
          { guard: 'isTooSoon', target: 'back-off', actions: 'countFromExit' },
          { target: 'waiting', actions: 'doubleRestartDelay' },
        ],
        REMOVED: { target: 'waiting', actions: 'forgetAttempt' },
      },
    },
    'back-off': {
      after: { crashBackOff: { target: 'waiting', actions: ['doubleRestartDelay', 'requestSync'] } },
      on: {
        IMAGE_CHANGED: { target: 'waiting', actions: ['resetBackOffs', 'doubleRestartDelay'] },
        REMOVED: { target: 'waiting', actions: 'forgetAttempt' },
        POD_ENDED: 'exited',
      },
    },
  },
  // States that don't handle these events themselves only update the context.
  on: { IMAGE_CHANGED: { actions: 'resetBackOffs' }, REMOVED: { actions: 'forgetAttempt' } },
});
