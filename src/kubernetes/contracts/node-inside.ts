/** A node's internal state, read over the management channel for the Node scene. Reading it causes no request, span or log line. */

/**
 * One run (attempt) of a container. Its state comes from the process table, so it's accurate even if containerd hasn't noticed a change.
 */
export interface Container {
  readonly id: string;
  readonly name: string;
  readonly image: string;
  /** How many attempts came before this one. */
  readonly attempt: number;
  readonly state: 'created' | 'running' | 'frozen' | 'exited';
  /** How the container exited. Undefined until containerd has recorded the exit. */
  readonly exit?: { readonly code: number; readonly reason: string };
}

/** A pod's sandbox. `inspect(node, 'containerd/detached')` lists them, oldest first, even while containerd is stopped. */
export interface Sandbox {
  readonly namespace: string;
  readonly name: string;
  readonly isRunning: boolean;
  readonly isOnHostNetwork: boolean;
  /** The pod's IP address. Empty with host networking. */
  readonly ip: string;
  readonly containers: readonly Container[];
}

/** The result of `inspect(node, 'containerd')`. */
export interface Runtime {
  /** Why there is no usable CNI configuration, if there is none. */
  readonly networkProblem: string | undefined;
}

/** The current result of a running container's probe. */
export interface Probe {
  readonly containerId: string;
  readonly kind: 'startup' | 'readiness' | 'liveness';
  readonly isPassing: boolean;
  /** Failures in a row. */
  readonly failures: number;
}

/** The result of `inspect(node, 'kubelet')`. */
export interface Kubelet<Pod> {
  /** The kubelet's pods, including static ones, each with its locally computed status. The API server may not have that status yet. */
  readonly pods: readonly Pod[];
  readonly probes: readonly Probe[];
}
