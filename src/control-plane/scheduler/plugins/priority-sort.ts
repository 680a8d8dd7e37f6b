/** PrioritySort: orders the queue by priority, highest first. Among pods of equal priority, the one that has waited longest goes first. */
import type { Plugin } from '../framework.ts';

export function prioritySort(): Plugin {
  return {
    name: 'PrioritySort',
    compare: (a, b) => (b.pod.spec?.priority ?? 0) - (a.pod.spec?.priority ?? 0) || a.queuedMs - b.queuedMs,
  };
}
