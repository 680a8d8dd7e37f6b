/** Selects the preemption victims on each node, and the least disruptive node (SelectVictimsOnNode, pickOneNodeForPreemption). */
import type { Pod, PodDisruptionBudget } from '#api';
import { selectorFromLabelSelector, type LabelSelector } from '#apimachinery';
import { unresolvable, type PluginStatus } from '../../framework.ts';
import { nodeInfoOf, type NodeInfo } from '../../node-info.ts';

/** A node and the pods to preempt on it. `violations` counts the victims whose deletion would violate a disruption budget. */
export interface Candidate {
  readonly node: NodeInfo;
  readonly victims: readonly Pod[];
  readonly violations: number;
}

export const priorityOf = (pod: Pod): number => pod.spec?.priority ?? 0;
/** Sorts the more important pod first: the one with the higher priority, or else the one that started earlier. */
const byImportance = (a: Pod, b: Pod): number =>
  priorityOf(b) - priorityOf(a) || ((a.status?.startTime ?? '') < (b.status?.startTime ?? '') ? -1 : 1);

/** Charges the pods to their disruption budgets in order, and returns those that exceed one. */
function violating(pods: readonly Pod[], budgets: readonly PodDisruptionBudget[]): Set<Pod> {
  const left = new Map(budgets.map((budget) => [budget, budget.status?.disruptionsAllowed ?? 0]));
  const found = new Set<Pod>();
  for (const pod of pods) {
    for (const budget of budgets) {
      const selector = budget.spec?.selector as LabelSelector | undefined;
      const isCovered =
        selector &&
        budget.metadata.namespace === pod.metadata.namespace &&
        Object.keys(pod.metadata.labels ?? {}).length > 0 &&
        selectorFromLabelSelector(selector).matches(pod.metadata.labels);
      // Skip a pod in `disruptedPods`, because its eviction has already been deducted from the budget.
      if (!isCovered || pod.metadata.name in (budget.status?.disruptedPods ?? {})) continue;
      left.set(budget, left.get(budget)! - 1);
      if (left.get(budget)! < 0) found.add(pod);
    }
  }
  return found;
}

/**
 * Chooses the pods to preempt on one node. It removes all lower-priority pods, then adds back each one that still fits, starting with those
 * that a budget protects. Returns a rejection if preemption can't help.
 */
export function selectVictims(
  pod: Pod,
  node: NodeInfo,
  budgets: readonly PodDisruptionBudget[],
  check: (node: NodeInfo) => PluginStatus | undefined,
): Candidate | PluginStatus {
  const lower = node.pods.filter((other) => priorityOf(other) < priorityOf(pod)).sort(byImportance);
  if (!lower.length) return unresolvable('No preemption victims found for incoming pod');
  let kept = node.pods.filter((other) => !lower.includes(other));
  const refused = check(nodeInfoOf(node.node, kept));
  if (refused) return refused;
  const guarded = violating(lower, budgets);
  const victims: Pod[] = [];
  let violations = 0;
  for (const other of [...lower.filter((each) => guarded.has(each)), ...lower.filter((each) => !guarded.has(each))]) {
    if (!check(nodeInfoOf(node.node, [...kept, other]))) kept = [...kept, other];
    else {
      victims.push(other);
      if (guarded.has(other)) violations++;
    }
  }
  return { node, victims, violations };
}

/**
 * Picks the node to preempt on. It prefers, in order: fewer budget violations, a lower top victim priority, a lower priority sum, fewer
 * victims, and a later start time.
 */
export function bestCandidate(candidates: readonly Candidate[]): Candidate | undefined {
  const sum = ({ victims }: Candidate): number => victims.reduce((total, victim) => total + priorityOf(victim) + 2 ** 31, 0);
  const highest = ({ victims }: Candidate): number => Math.max(...victims.map(priorityOf));
  const started = ({ victims }: Candidate): string =>
    victims
      .filter((victim) => priorityOf(victim) === Math.max(...victims.map(priorityOf)))
      .map((victim) => String(victim.status?.startTime ?? ''))
      .sort()[0] ?? '';
  return [...candidates].sort(
    (a, b) =>
      a.violations - b.violations ||
      highest(a) - highest(b) ||
      sum(a) - sum(b) ||
      a.victims.length - b.victims.length ||
      (started(a) > started(b) ? -1 : 1),
  )[0];
}
