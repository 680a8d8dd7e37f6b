/** Pods and nodes as the scheduler sees them, and a profile of all plugins over them. */
import type { Node, Pod } from '#api';
import type { KubeObject } from '#apimachinery';
import { createStore } from '#client';
import { CURRENT, releaseNamed } from '#releases';
import type { Handle, Plugin, PluginRegistration } from '../../../../src/control-plane/scheduler/framework.ts';
import { nodeInfoOf, type NodeInfo } from '../../../../src/control-plane/scheduler/node-info.ts';
import { plugins } from '../../../../src/control-plane/scheduler/plugins/index.ts';
import { createProfile, type Profile } from '../../../../src/control-plane/scheduler/profile.ts';
import { podOf } from '../../kubernetes/client/fake-api.ts';

/** A pod named `p`. */
export const pod = (spec: object = {}, metadata: object = {}, status: object = {}): Pod =>
  ({ ...podOf('p', spec as never, metadata as never), status }) as unknown as Pod;
/** A node with the pods on it. */
export const info = (node: object, ...pods: Pod[]): NodeInfo => nodeInfoOf(node as Node, pods);

export function storeOf(...objects: object[]) {
  const store = createStore<KubeObject>();
  for (const object of objects) store.put(object as KubeObject);
  return store;
}

/** A profile over these nodes. `more` replaces parts of the plugins' handle. */
export function profileOf(nodes: readonly NodeInfo[], more: object = {}, registry = plugins): Profile {
  const handle = {
    release: releaseNamed(CURRENT),
    wallMs: () => Date.parse('2026-01-01T00:10:00Z'),
    nodes: () => nodes,
    services: storeOf(),
    ownerSelectorOf: () => undefined,
    namespaces: storeOf({ metadata: { name: 'default', labels: { team: 'blue' } } }),
    budgets: storeOf(),
    nominated: () => [],
    storage: { claims: storeOf(), volumes: storeOf(), classes: storeOf() },
    ...more,
  };
  return createProfile('default-scheduler', registry, handle as unknown as Handle);
}

/** The default plugins, after some more. */
export const withPlugins = (...more: Plugin[]): PluginRegistration[] => [
  ...more.map((plugin) => ({ name: plugin.name, build: () => plugin })),
  ...plugins,
];

/** A spec with these requests. */
export const requests = (cpu: string, memory = '0') => ({
  containers: [{ name: 'c', image: 'x', resources: { requests: { cpu, memory } } }],
});
