/** NodeResourcesFit: rejects nodes without room for a pod's requests, and scores the others by their free CPU and memory. */
import type { Node } from '#api';
import { MAX_NODE_SCORE, unresolvable, unschedulable, type CycleState, type Handle, type Plugin } from '../framework.ts';
import { podRequests, resourcesOf, type NodeInfo, type Resources } from '../node-info.ts';

const NAME = 'NodeResourcesFit';
/** The resources that come first in rejection reasons, in this order. Others follow alphabetically. */
const FIRST = ['cpu', 'memory', 'ephemeral-storage'];

const byReason = (a: string, b: string): number => {
  const [left, right] = [FIRST.indexOf(a), FIRST.indexOf(b)];
  if (left >= 0 || right >= 0) return (left < 0 ? FIRST.length : left) - (right < 0 ? FIRST.length : right);
  return a < b ? -1 : 1;
};

/** Returns a rejection reason for each resource that the node is short of. */
function insufficientResources(requests: Resources, node: Pick<NodeInfo, 'allocatable' | 'requested' | 'pods'>): string[] {
  const reasons: string[] = [];
  if (node.pods.length + 1 > (node.allocatable['pods'] ?? 0)) reasons.push('Too many pods');
  for (const name of Object.keys(requests).sort(byReason)) {
    const wanted = requests[name]!;
    const allocatable = node.allocatable[name] ?? 0;
    if (wanted === 0 || wanted <= allocatable - (node.requested[name] ?? 0)) continue;
    reasons.push(`Insufficient ${name}`);
  }
  return reasons;
}

const requestsOf = (state: CycleState): Resources => state.get(NAME) as Resources;

/** Creates the plugin. The strategy LeastAllocated prefers emptier nodes, and MostAllocated prefers fuller ones. */
export function nodeResourcesFit({ release }: Handle, strategy: 'LeastAllocated' | 'MostAllocated'): Plugin {
  return {
    name: NAME,
    interests: [
      { resource: 'AssignedPod', actions: ['Delete', 'Update'] },
      {
        resource: 'Node',
        actions: ['Add', 'Update'],
        hint(pod, event) {
          const allocatable = resourcesOf((event.object as Node).status?.allocatable as Record<string, string> | undefined);
          return !insufficientResources(podRequests(pod), { allocatable, requested: {}, pods: [] }).length;
        },
      },
    ],
    preFilter(state, pod) {
      state.set(NAME, podRequests(pod));
      return undefined;
    },
    filter(state, _pod, node) {
      const reasons = insufficientResources(requestsOf(state), node);
      if (reasons.length === 0) return undefined;
      const isTooSmall = Object.entries(requestsOf(state)).some(([name, wanted]) => wanted > (node.allocatable[name] ?? 0));
      return isTooSmall && release.has('preemptionSkipsSmallNodes') ? unresolvable(...reasons) : unschedulable(...reasons);
    },
    preScore: (state, pod) => void state.set(`${NAME}/score`, podRequests(pod, true)),
    score(state, _pod, node) {
      const requests = state.get(`${NAME}/score`) as Resources;
      let sum = 0;
      let weights = 0;
      for (const name of ['cpu', 'memory']) {
        const allocatable = node.allocatable[name] ?? 0;
        if (allocatable === 0) continue;
        const requested = (node.nonZeroRequested[name] ?? 0) + (requests[name] ?? 0);
        const taken = Math.min(requested, allocatable);
        sum += Math.floor(((strategy === 'MostAllocated' ? taken : allocatable - taken) * MAX_NODE_SCORE) / allocatable);
        weights++;
      }
      return weights === 0 ? 0 : Math.floor(sum / weights);
    },
  };
}
