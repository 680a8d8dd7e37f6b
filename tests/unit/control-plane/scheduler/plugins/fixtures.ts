/** Runs the default profile's filters and scores. */
import type { Pod } from '#api';
import { fitMessage } from '../../../../../src/control-plane/scheduler/fit-message.ts';
import type { CycleState } from '../../../../../src/control-plane/scheduler/framework.ts';
import type { NodeInfo } from '../../../../../src/control-plane/scheduler/node-info.ts';
import { pod, profileOf } from '../world.ts';

export const rejection = (given: Pod, ...nodes: NodeInfo[]) => {
  const outcome = profileOf(nodes).filter(new Map(), given, nodes);
  return outcome.feasible.length ? undefined : fitMessage(nodes.length, outcome.rejected, outcome.preFilterMessage);
};
export const scoresOf = (given: Pod, plugin: string, ...nodes: NodeInfo[]) => {
  const profile = profileOf(nodes);
  const state: CycleState = new Map();
  profile.filter(state, given, nodes);
  return profile.score(state, given, nodes, nodes).map(({ byPlugin }) => byPlugin[plugin]);
};
export const spread = (whenUnsatisfiable: string) => ({
  topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable, labelSelector: { matchLabels: { app: 'a' } } }],
});
export const term = { labelSelector: { matchLabels: { app: 'a' } }, topologyKey: 'zone' };
export const labelled = pod({ nodeName: 'a' }, { name: 'other', labels: { app: 'a' } });
