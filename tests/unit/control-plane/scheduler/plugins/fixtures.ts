/** Runs the default profile's filters, scores and queueing hints. */
import type { Pod } from '#api';
import type { ClusterEvent } from '../../../../../src/control-plane/scheduler/cluster-event.ts';
import { fitMessage } from '../../../../../src/control-plane/scheduler/fit-message.ts';
import type { NodeInfo } from '../../../../../src/control-plane/scheduler/node-info.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod, profileOf } from '../world.ts';

export const rejection = (given: Pod, ...nodes: NodeInfo[]) => {
  const outcome = profileOf(nodes).filter(new Map(), given, nodes);
  return outcome.feasible.length ? undefined : fitMessage(nodes.length, outcome.rejected, outcome.preFilterMessage);
};
/** The names of the nodes that fit, separated by spaces. */
export const feasible = (given: Pod, ...nodes: NodeInfo[]): string =>
  profileOf(nodes)
    .filter(new Map(), given, nodes)
    .feasible.map(({ name }) => name)
    .join(' ');
export const scoresOf = (given: Pod, plugin: string, ...nodes: NodeInfo[]) =>
  profileOf(nodes)
    .score(new Map(), given, nodes, nodes)
    .map(({ byPlugin }) => byPlugin[plugin]);

/** Whether an event, such as `Node/Add`, requeues a pod that `plugin` has rejected. */
export function requeues(plugin: string, given: Pod, kind: string, object: object, old?: object): boolean {
  const [resource, action] = kind.split('/');
  const event = { resource, action, object, old } as ClusterEvent;
  return profileOf([])
    .interestsOf(plugin)
    .some((each) => each.resource === resource && each.actions.includes(event.action) && (each.hint?.(given, event) ?? true));
}

export const inZone = (name: string, zone: string, ...pods: Pod[]): NodeInfo => info(nodeOf(name, {}, { zone }), ...pods);
export const term = { labelSelector: { matchLabels: { app: 'a' } }, topologyKey: 'zone' };
export const spread = (whenUnsatisfiable: string, more: object = {}) => ({
  topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable, ...more }],
});
export const labeled = pod({ nodeName: 'a' }, { name: 'other', labels: { app: 'a' } });
