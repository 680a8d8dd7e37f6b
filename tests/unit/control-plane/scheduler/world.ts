/** Pods and nodes as the scheduler sees them, and a profile of all plugins over them. */
import type { Namespace, Node, Pod } from '#api';
import { createStore } from '#client';
import { CURRENT, releaseNamed } from '#releases';
import { plugins } from '../../../../src/control-plane/scheduler/plugins/index.ts';
import type { Handle } from '../../../../src/control-plane/scheduler/framework.ts';
import { nodeInfoOf, type NodeInfo } from '../../../../src/control-plane/scheduler/node-info.ts';
import { createProfile, type Profile } from '../../../../src/control-plane/scheduler/profile.ts';
import { podOf } from '../../kubernetes/client/fake-api.ts';

/** A pod named `p`. */
export const pod = (spec: object = {}, metadata: object = {}): Pod => podOf('p', spec as never, metadata as never) as unknown as Pod;
/** A node with the pods on it. */
export const info = (node: object, ...pods: Pod[]): NodeInfo => nodeInfoOf(node as Node, pods);
const namespaces = createStore<Namespace>();
namespaces.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels: { team: 'blue' } } });
/** The default profile over these nodes, of which some may be kept for pods that wait for them. */
export const profileOf = (
  nodes: readonly NodeInfo[],
  claims: object = createStore(),
  nominated: Readonly<Record<string, readonly Pod[]>> = {},
  release = releaseNamed(CURRENT),
): Profile => {
  const handle = {
    release,
    nodes: () => nodes,
    services: createStore(),
    replicasets: createStore(),
    namespaces,
    budgets: createStore(),
    nominated: (name: string) => nominated[name] ?? [],
    storage: { claims, volumes: createStore(), classes: createStore(), untilClaims: () => Promise.resolve(true) },
    preempted: () => undefined,
  } as unknown as Handle;
  return createProfile('default-scheduler', plugins, handle);
};
/** A spec that requests so much. */
export const requests = (cpu: string, memory = '0') => ({
  containers: [{ name: 'c', image: 'x', resources: { requests: { cpu, memory } } }],
});
