/**
 * Takes a snapshot of the nodes' taints, labels and resources when a pod is scheduled. The page's Scheduling scene explains the decision
 * from this snapshot, because the nodes may have changed by the time a user opens the scene.
 */
import type { Pod } from '#api';
import type { decisions } from '#contracts';
import type { NodeInfo, PodSums, Resources } from './node-info.ts';

const amountsOf = ({ cpu = 0, memory = 0 }: Resources, more: Resources = {}): [number, number] => [
  cpu + (more['cpu'] ?? 0),
  memory + (more['memory'] ?? 0),
];

/** Returns the strings in every field with this name, at any depth. */
const fieldsNamed = (name: string, value: unknown): string[] =>
  Object.entries(typeof value === 'object' ? (value ?? {}) : {}).flatMap(([key, inner]) =>
    key === name && typeof inner === 'string' ? inner : fieldsNamed(name, inner),
  );

export function seenNodes(pod: Pod, sums: PodSums, nodes: readonly NodeInfo[]): Pick<decisions.Scheduling, 'wanted' | 'nodes'> {
  const { nodeSelector, affinity, topologySpreadConstraints } = pod.spec ?? {};
  const keys = [
    ...Object.keys(nodeSelector ?? {}),
    ...fieldsNamed('key', affinity?.nodeAffinity),
    ...fieldsNamed('topologyKey', [affinity, topologySpreadConstraints]),
  ];
  const describe = ({ node, allocatable, requested, nonZeroRequested }: NodeInfo): decisions.NodeSnapshot => ({
    taints: node.spec?.taints,
    labels: Object.fromEntries(keys.map((key) => [key, node.metadata.labels?.[key]])),
    allocatable: amountsOf(allocatable),
    requested: amountsOf(requested),
    scored: amountsOf(nonZeroRequested, sums.nonZeroRequested),
  });
  return { wanted: amountsOf(sums.requested), nodes: Object.fromEntries(nodes.map((info) => [info.name, describe(info)])) };
}
