/** Explains why a drain didn't finish. Pure. */
import { controllerOf } from '#apimachinery';
import { uncountedPod, workloadNameOf, type PodObject } from '#diagnoses';
import { covers, settingOf } from './budgets.ts';
import { budgetsOf, podsLeft, replacementsOf, subjectOf, type Explanation, type Surroundings } from './surroundings.ts';
import type { Observed } from './trial.ts';
import { webhookIn } from './webhooks.ts';
import { isWorking, workloadKeyOf } from './workloads.ts';

/** Returns undefined if none of the pods that are `left` is in the way. */
export function explainBlocking(left: readonly PodObject[], observed: Observed, around: Surroundings): Explanation | undefined {
  const detail = observed.drainError ?? '';
  const bare = left.find((pod) => !controllerOf(pod));
  if (bare && detail.includes('declare no controller')) return { what: 'barePodBlocks', name: bare.metadata.name };
  const staying = left.filter(({ metadata }) => !metadata.deletionTimestamp);
  // kubectl can retry for minutes without a message if such a budget never had a status.
  for (const budget of new Set(staying.flatMap((pod) => budgetsOf(pod, around)))) {
    const selected = observed.after.pods.filter((pod) => covers(budget, pod));
    const uncounted = uncountedPod(budget.status?.conditions, selected);
    if (uncounted) return { what: 'uncountedPod', name: uncounted.metadata.name, detail: budget.metadata.name };
  }
  for (const pod of /disruption ?budget/i.test(detail) ? staying : []) {
    const budgets = budgetsOf(pod, around);
    const [budget] = budgets;
    const name = workloadNameOf(pod);
    if (budgets.length > 1) return { what: 'twoBudgets', name, detail: budgets.map(({ metadata }) => metadata.name).join(', ') };
    if (!budget) continue;
    const workloadKey = workloadKeyOf(pod);
    const { minAvailable, maxUnavailable } = budget.spec;
    if (minAvailable === undefined && maxUnavailable === undefined)
      return { what: 'emptyBudget', workloadKey, name, detail: budget.metadata.name };
    const waiting = replacementsOf(workloadKey, observed).filter((each) => !isWorking(each));
    const ask = [subjectOf('PodDisruptionBudget', budget), ...waiting.slice(0, 1).map((each) => subjectOf('Pod', each))];
    return { what: 'budget', workloadKey, name, detail: settingOf(budget), ask };
  }
  const terminating = left.find(({ metadata }) => metadata.deletionTimestamp);
  if (!terminating || webhookIn(detail)) return undefined;
  return { what: 'slowTermination', name: terminating.metadata.name, ask: [subjectOf('Pod', terminating)] };
}

export function explainBlocked(observed: Observed, around: Surroundings): Explanation {
  const detail = observed.drainError ?? '';
  const webhook = webhookIn(detail);
  return (
    explainBlocking(podsLeft(observed), observed, around) ??
    (webhook ? { what: 'webhookDown', name: webhook } : { what: 'drainFailed', detail })
  );
}
