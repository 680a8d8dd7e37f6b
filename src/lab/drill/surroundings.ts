/** What the explanations of a trial read besides its observations, and the readings that they share. Pure. */
import { selectorFromLabelSelector, type LabelSelector } from '#apimachinery';
import type { DrillFinding, WhyEvidence } from '#lab';
import { isPodTerminal, type matchesNodeSelector } from '#rules';
import { podStatusLabel, type EventObject, type KubeObject, type PodObject } from '#diagnoses';
import type { Routes } from './services.ts';
import type { Observed } from './trial.ts';
import { isOn, isWorking, staysOnNode, workloadKeyOf, type Workload } from './workloads.ts';

export interface Budget extends KubeObject {
  readonly spec: { readonly selector?: LabelSelector; readonly minAvailable?: number | string; readonly maxUnavailable?: number | string };
  readonly status?: { readonly currentHealthy?: number; readonly desiredHealthy?: number };
}

export interface Volume extends KubeObject {
  readonly spec: {
    readonly accessModes?: readonly string[];
    readonly nodeAffinity?: { readonly required?: Parameters<typeof matchesNodeSelector>[0] };
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
  };
}

/** The copy's other objects at the end of the trial. */
export interface Surroundings extends Routes {
  readonly budgets: readonly Budget[];
  readonly volumes: readonly Volume[];
  readonly warnings: readonly EventObject[];
}

/** A finding, with the objects that Why? has more to say about. */
export type Explanation = DrillFinding & { readonly ask?: WhyEvidence['subjects'] };

export const subjectOf = (kind: string, { metadata: { name, namespace } }: KubeObject): WhyEvidence['subjects'][number] => ({
  kind,
  name,
  namespace,
});

/** The pods that a drain has to evict and that are still on the node. A finalizer can hold one whose containers have ended. */
export function podsLeft({ after, nodeNames, lastDrained }: Observed): PodObject[] {
  const onNode = after.pods.filter((pod) => isOn(lastDrained ? [lastDrained] : nodeNames, pod) && !staysOnNode(pod));
  return onNode.filter((pod) => !isPodTerminal(pod) || pod.metadata.deletionTimestamp);
}

/** A workload's new pods, with those that don't work first. */
export function replacementsOf(key: string, { before, after }: Observed): PodObject[] {
  const known = new Set(before.pods.map(({ metadata }) => metadata.uid));
  return after.pods
    .filter((pod) => workloadKeyOf(pod) === key && !known.has(pod.metadata.uid) && !isPodTerminal(pod))
    .sort((a, b) => Number(isWorking(a)) - Number(isWorking(b)));
}

/** The facts about a workload that the page draws. */
export function about({ key, name, lost }: Workload, observed: Observed): Omit<DrillFinding, 'what'> {
  const [pod] = replacementsOf(key, observed);
  const afterMs = Date.parse(pod?.metadata.creationTimestamp ?? '') - observed.startMs;
  const replacement = pod && {
    name: pod.metadata.name,
    status: podStatusLabel(pod),
    createdAfterSeconds: Math.max(0, Math.round(afterMs / 1_000)),
  };
  return { name, lostPods: lost.map(({ metadata }) => metadata.name), ...(replacement && { replacement }) };
}

export function volumesOf({ metadata, spec }: PodObject, { volumes }: Surroundings): Volume[] {
  const claims = (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
  return volumes.filter(({ spec: { claimRef } }) => claimRef?.namespace === metadata.namespace && claims.includes(claimRef?.name ?? ''));
}

export const isOfOneNode = ({ spec }: Volume): boolean => spec.accessModes?.every((mode) => mode.startsWith('ReadWriteOnce')) === true;

export const budgetsOf = ({ metadata: { namespace, labels } }: PodObject, { budgets }: Surroundings): Budget[] =>
  budgets.filter(
    ({ metadata, spec }) => metadata.namespace === namespace && spec.selector && selectorFromLabelSelector(spec.selector).matches(labels),
  );
