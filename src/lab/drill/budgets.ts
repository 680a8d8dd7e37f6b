/** Works out what a PodDisruptionBudget allows. Pure. */
import { scaledValue, selectorFromLabelSelector, type Condition, type LabelSelector } from '#apimachinery';
import { isPodTerminal } from '#rules';
import type { KubeObject, PodObject } from '#diagnoses';
import { workloadKeyOf, type Workload } from './workloads.ts';

export interface Budget extends KubeObject {
  readonly spec: { readonly selector?: LabelSelector; readonly minAvailable?: number | string; readonly maxUnavailable?: number | string };
  readonly status?: { readonly currentHealthy?: number; readonly desiredHealthy?: number; readonly conditions?: readonly Condition[] };
}

export interface Labeled {
  readonly metadata: Partial<Pick<PodObject['metadata'], 'namespace' | 'labels'>>;
}

export const covers = ({ metadata, spec }: Budget, pod: Labeled): boolean =>
  metadata.namespace === pod.metadata.namespace && !!spec.selector && selectorFromLabelSelector(spec.selector).matches(pod.metadata.labels);

export const settingOf = ({ spec: { minAvailable, maxUnavailable } }: Budget): string =>
  minAvailable === undefined ? `maxUnavailable: ${maxUnavailable}` : `minAvailable: ${minAvailable}`;

export const podsUnder = (budget: Budget, pods: readonly PodObject[]): PodObject[] =>
  pods.filter((pod) => covers(budget, pod) && !isPodTerminal(pod) && !pod.metadata.deletionTimestamp);

/** How many evictions a budget allows while all of its `total` pods are ready. */
export function allowedBy({ spec: { minAvailable, maxUnavailable } }: Budget, total: number): number {
  if (maxUnavailable !== undefined) return scaledValue(maxUnavailable, total, true);
  return minAvailable === undefined ? 0 : Math.max(0, total - scaledValue(minAvailable, total, true));
}

/** Whether a drain has to leave one of the workload's pods. `pods` are all of the cluster's. */
export const protects = (budget: Budget, { before }: Workload, pods: readonly PodObject[]): boolean =>
  allowedBy(budget, podsUnder(budget, pods).length) < before.length;

/** The pods of other workloads that count toward a budget. */
export const othersUnder = (budget: Budget, { key }: Workload, pods: readonly PodObject[]): PodObject[] =>
  podsUnder(budget, pods).filter((pod) => workloadKeyOf(pod) !== key);
