/**
 * What the lab installs in place of software that it doesn't have. A kubeadm, kubectl or kubelet of the nearest release knows which
 * version it replaces, so that the rest of a guide for that version can continue. Other container runtimes are links to containerd's
 * socket.
 */
import { minorNumber } from './versions.ts';

/** The environment variable that names the minor version which a program replaces, such as `1.29`. Its executable file sets it. */
export const REPLACED_VARIABLE = 'TABERNETES_REPLACES';
/** Stands for whichever version was the newest at apt.kubernetes.io when a guide was written. */
export const ANY_RETIRED_VERSION = '1.x';
/** The last minor version at apt.kubernetes.io. */
export const LAST_RETIRED_MINOR = 28;

/** The key of a control plane node's label and taint. */
export const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane';
/** The earlier name of the control plane's taint and label, and the last minor version whose kubeadm set that taint. */
export const MASTER_ROLE = 'node-role.kubernetes.io/master';
export const LAST_WITH_MASTER_ROLE = 24;

interface WithEnvironment {
  readonly env: Readonly<Record<string, string>>;
}

/** Whether the program replaces version 1.`minor` or an older one. */
export function replacesUpTo({ env }: WithEnvironment, minor: number): boolean {
  const replaced = env[REPLACED_VARIABLE];
  return replaced === ANY_RETIRED_VERSION || (replaced !== undefined && minorNumber(replaced) <= minor);
}

/** Whether the kubeadm that this program replaces could have deployed `version`: its own minor version, or the one before. */
export function replacesKubeadmFor({ env }: WithEnvironment, version: string): boolean {
  const replaced = env[REPLACED_VARIABLE];
  if (replaced === ANY_RETIRED_VERSION) return minorNumber(version) <= LAST_RETIRED_MINOR;
  return replaced !== undefined && [0, 1].includes(minorNumber(replaced) - minorNumber(version));
}

export const CONTAINERD_SOCKET = '/run/containerd/containerd.sock';

interface Links {
  stat(path: string, options: { follow: boolean }): { readonly kind: string } | undefined;
  readLink(path: string): string;
}

/** Whether a CRI endpoint is containerd's socket or a link to it. */
export function leadsToContainerd(files: Links, endpoint: string): boolean {
  const path = endpoint.replace(/^(?:unix:\/\/)?(?:\/var(?=\/run\/))?/, '');
  if (path === CONTAINERD_SOCKET) return true;
  return path.startsWith('/run/') && files.stat(path, { follow: false })?.kind === 'symlink' && files.readLink(path) === CONTAINERD_SOCKET;
}
