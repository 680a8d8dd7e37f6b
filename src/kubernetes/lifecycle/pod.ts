/**
 * A pod's lifecycle on its node. The state decides the pod worker's next action and the phase that the kubelet reports. A kubelet knows
 * only the pods that are bound to its node, so there is no state for an unscheduled pod or an unreachable node.
 */
import { assign, setup } from 'xstate';
import type { management } from '#contracts';

/** Why the kubelet itself fails a pod: it rejected or evicted the pod, or the pod's deadline passed. */
export interface PodFailure {
  readonly reason: string;
  readonly message: string;
  /** The pod gets the DisruptionTarget condition. */
  readonly isDisruption?: boolean;
}

export type PodEvent = { readonly detail?: management.TransitionDetail } & (
  | { readonly type: 'ADMITTED' }
  | { readonly type: 'NETWORK_NOT_READY' } // The node has no CNI configuration yet.
  | { readonly type: 'NETWORK_READY' }
  | { readonly type: 'VOLUMES_READY' }
  | { readonly type: 'SANDBOX_READY' }
  | { readonly type: 'SANDBOX_LOST' }
  | { readonly type: 'INITIALIZED' } // Every init container has completed, and every sidecar has started.
  | { readonly type: 'STARTED' } // At least one app container has started.
  | { readonly type: 'CONTAINERS_LOST' } // The runtime no longer has any app container, as after `crictl rmp`.
  | { readonly type: 'READY' }
  | { readonly type: 'UNREADY' }
  | { readonly type: 'SUCCEEDED' }
  | { readonly type: 'FAILED'; readonly failure?: PodFailure }
  | { readonly type: 'TERMINATE' } // The pod was deleted, or its manifest was removed.
);

interface PodInput {
  readonly hasInitContainers: boolean;
}

interface PodContext extends PodInput {
  /** The final phase. It never changes once it is set, and a terminating pod keeps it. */
  readonly outcome?: 'Succeeded' | 'Failed';
  readonly failure?: PodFailure | undefined;
}

const ENDINGS = {
  SUCCEEDED: { target: 'succeeded', actions: 'rememberOutcome' },
  FAILED: { target: 'failed', actions: 'rememberOutcome' },
  TERMINATE: 'terminating',
} as const;

/** The pod's state machine. The kubelet stops its actor when a terminating pod has been cleaned up. */
export const podMachine = setup({
  types: { events: {} as PodEvent, input: {} as PodInput, context: {} as PodContext },
  guards: { hasInitContainers: ({ context }) => context.hasInitContainers },
  actions: {
    rememberOutcome: assign(({ context, event }) => {
      if (context.outcome) return {};
      return event.type === 'FAILED' ? { outcome: 'Failed', failure: event.failure } : { outcome: 'Succeeded' };
    }),
  },
}).createMachine({
  id: 'pod',
  context: ({ input }) => input,
  initial: 'pending',
  states: {
    pending: {
      initial: 'admitting',
      states: {
        admitting: { on: { ADMITTED: 'mounting' } },
        network: { on: { NETWORK_READY: 'mounting' } },
        mounting: { on: { VOLUMES_READY: 'sandbox', NETWORK_NOT_READY: 'network' } },
        sandbox: { on: { SANDBOX_READY: [{ guard: 'hasInitContainers', target: 'initializing' }, { target: 'starting' }] } },
        initializing: { on: { INITIALIZED: 'starting', SANDBOX_LOST: 'sandbox' } },
        starting: { on: { SANDBOX_LOST: 'sandbox' } },
      },
      // Accept STARTED in any of these child states, because a kubelet that has just started may find the containers already running.
      on: { STARTED: 'running', ...ENDINGS },
    },
    running: {
      initial: 'unready',
      states: {
        unready: { on: { READY: 'ready' } },
        ready: { on: { UNREADY: 'unready' } },
      },
      on: { CONTAINERS_LOST: 'pending.sandbox', ...ENDINGS },
    },
    succeeded: { on: { TERMINATE: 'terminating' } },
    failed: { on: { TERMINATE: 'terminating' } },
    terminating: { on: { SUCCEEDED: { actions: 'rememberOutcome' }, FAILED: { actions: 'rememberOutcome' } } },
  },
});
