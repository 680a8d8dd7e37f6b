/** The additional API of a lab from `tabernetes/simulated`. */
import type { Lab } from '#lab';

export interface ListenOptions {
  /** The port on 127.0.0.1. By default, a free port is picked. */
  readonly port?: number;
}

/** A port on which real clients reach the cluster. Every request needs a token or a client certificate. */
export interface LabListener {
  /** The server's URL, `https://127.0.0.1:PORT`. Its TLS certificate is in the kubeconfig. */
  readonly url: string;
  /** The text of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  /** Returns the kubeconfig of another user, who has only the permissions that RBAC grants. */
  kubeconfigFor(user: string, groups?: readonly string[]): Promise<string>;
  /** Ends all connections and frees the port. The lab stays open. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface SimulatedLab extends Lab {
  /** Waits until the cluster is ready, and serves it to real clients. Until the last listener closes, lab time follows real time. */
  listen(options?: ListenOptions): Promise<LabListener>;
}
