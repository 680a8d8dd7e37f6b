/** The list of add-ons, and how to determine their status. */
import type { AnyObject } from '../context.ts';

/**
 * Each add-on's main object, whose status is shown as the add-on's. It's never a DaemonSet, so that one dead node can't make the add-on
 * look unready and hide the other nodes' data.
 */
export const ADDONS = {
  'metrics-server': { plural: 'deployments', namespace: 'kube-system', name: 'metrics-server' },
  monitoring: { plural: 'deployments', namespace: 'monitoring', name: 'prometheus' },
  ingress: { plural: 'deployments', namespace: 'ingress-nginx', name: 'ingress-nginx-controller' },
  gateway: { plural: 'deployments', namespace: 'gateway-system', name: 'gateway-controller' },
  logging: { plural: 'deployments', namespace: 'logging', name: 'log-store' },
  dashboard: { plural: 'serviceaccounts', namespace: 'dashboard', name: 'viewer' },
  storage: { plural: 'deployments', namespace: 'storage', name: 'file-server' },
  disks: { plural: 'deployments', namespace: 'disks', name: 'disk-server' },
} as const;

/** An add-on's name, as in ~/addons/NAME.yaml. */
export type AddonName = keyof typeof ADDONS;

/** An add-on's status. It's `unknown` until the API server has responded. */
export type AddonPhase = 'unknown' | 'absent' | 'unready' | 'ready';

/** Derives an add-on's status from its main object. One without a status, such as a ServiceAccount, is ready as soon as it exists. */
export function phaseOf(object: AnyObject | undefined): AddonPhase {
  if (!object) return 'absent';
  return !object.status || object.status.readyReplicas || object.status.numberReady ? 'ready' : 'unready';
}
