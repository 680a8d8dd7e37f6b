/** The add-ons as the page knows them. Pure. */
import type { AnyObject } from '../context.ts';

/** Each with the object that tells how it does: the one that answers, since an agent on a dead node must not hide what the others report. */
export const ADDONS = {
  'metrics-server': { plural: 'deployments', namespace: 'kube-system', name: 'metrics-server' },
  monitoring: { plural: 'deployments', namespace: 'monitoring', name: 'prometheus' },
  ingress: { plural: 'deployments', namespace: 'ingress-nginx', name: 'ingress-nginx-controller' },
  gateway: { plural: 'deployments', namespace: 'gateway-system', name: 'gateway-controller' },
  logging: { plural: 'deployments', namespace: 'logging', name: 'log-store' },
  dashboard: { plural: 'serviceaccounts', namespace: 'dashboard', name: 'viewer' },
  storage: { plural: 'deployments', namespace: 'storage', name: 'file-server' },
} as const;

/** As in ~/addons/NAME.yaml. */
export type AddonName = keyof typeof ADDONS;

/** `unknown` until the API server has answered. */
export type AddonPhase = 'unknown' | 'absent' | 'unready' | 'ready';

/** An object without a status runs nothing, and is ready by being there. */
export function phaseOf(object: AnyObject | undefined): AddonPhase {
  if (!object) return 'absent';
  return !object.status || object.status.readyReplicas || object.status.numberReady ? 'ready' : 'unready';
}
