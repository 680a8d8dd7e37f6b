/** NodeResourcesBalancedAllocation: prefers nodes where similar fractions of CPU and memory would be requested. */
import { MAX_NODE_SCORE, type Plugin } from '../framework.ts';
import { podRequests, type Resources } from '../node-info.ts';

const NAME = 'NodeResourcesBalancedAllocation';

/** Scores a node by the requested fractions of its CPU and memory: 100 if they're equal, down to 50 if one is 1 and the other is 0. */
export function balancedScore([cpu, memory]: readonly number[]): number {
  if (cpu === undefined || memory === undefined) return MAX_NODE_SCORE;
  const distance = Math.abs(Math.min(cpu, 1) - Math.min(memory, 1));
  return Math.floor((1 - distance / 2) * MAX_NODE_SCORE);
}

export function nodeResourcesBalancedAllocation(): Plugin {
  return {
    name: NAME,
    /** Skips scoring for a pod without requests, because it doesn't affect the balance. */
    preScore(state, pod) {
      const requests = podRequests(pod);
      state.set(NAME, requests);
      return Object.keys(requests).length ? undefined : { code: 'Skip', reasons: [] };
    },
    score(state, _pod, node) {
      const requests = state.get(NAME) as Resources;
      const fractions: number[] = [];
      for (const name of ['cpu', 'memory']) {
        const allocatable = node.allocatable[name] ?? 0;
        if (allocatable > 0) fractions.push(((node.requested[name] ?? 0) + (requests[name] ?? 0)) / allocatable);
      }
      return balancedScore(fractions);
    },
  };
}
