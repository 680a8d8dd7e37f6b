/**
 * The rules about pods and nodes that the page, kubectl and the cluster's components must agree on. They're pure, and load none of the
 * API's schemas. Start with containers.ts, then read resources.ts and displayed-status.ts.
 */
export * from './containers.ts';
export * from './conditions.ts';
export * from './resources.ts';
export * from './restart-policy.ts';
export * from './displayed-status.ts';
export * from './field-managers.ts';
export * from './ingress-paths.ts';
export * from './node-role.ts';
export * from './placement.ts';
export * from './pod-networks.ts';
export * from './safe-sysctls.ts';
export * from './scheduler-message.ts';
export * from './system-objects.ts';
