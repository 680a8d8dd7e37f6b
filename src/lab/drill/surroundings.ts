/** What the explanations of a trial read besides its observations, and the readings that they share. Pure. */
import type { DrillFinding, WhyEvidence } from '#lab';
import { findUntoleratedTaint, isPodTerminal, matchesNodeAffinity, type matchesNodeSelector } from '#rules';
import { podStatusLabel, type EventObject, type KubeObject, type PodObject } from '#diagnoses';
import { covers, type Budget } from './budgets.ts';
import type { Autoscaler, Controller, Routes } from './services.ts';
import type { Observed } from './trial.ts';
import type { Webhook } from './webhooks.ts';
import { isOn, isWorking, staysOnNode, workloadKeyOf, type Workload } from './workloads.ts';

export interface Volume extends KubeObject {
  readonly spec: {
    readonly accessModes?: readonly string[];
    readonly hostPath?: object;
    readonly nodeAffinity?: { readonly required?: Parameters<typeof matchesNodeSelector>[0] };
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
  };
}

/** The copy's other objects at the end of the trial. */
export interface Surroundings extends Routes {
  readonly budgets: readonly Budget[];
  readonly volumes: readonly Volume[];
  readonly warnings: readonly EventObject[];
  readonly controllers: readonly Controller[];
  readonly autoscalers: readonly Autoscaler[];
  readonly webhooks: readonly Webhook[];
}

/** A finding, with the objects that Why? has more to say about, and the workload that its cure has to suit. */
export type Explanation = DrillFinding & { readonly ask?: WhyEvidence['subjects']; readonly workloadKey?: string | undefined };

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

/** Whether a pod's node selector or node affinity rules out every other node that it could use. */
export function isPinned(pod: PodObject, { before }: Observed): boolean {
  const others = before.nodes.filter(
    ({ metadata, spec }) =>
      metadata.name !== pod.spec.nodeName && !findUntoleratedTaint(spec?.taints, pod.spec.tolerations, ['NoSchedule']),
  );
  return others.length > 0 && !others.some((node) => matchesNodeAffinity(pod, node));
}

/** A workload's new pods, with those that don't work first. */
export function replacementsOf(key: string, { before, after }: Observed): PodObject[] {
  const known = new Set(before.pods.map(({ metadata }) => metadata.uid));
  return after.pods
    .filter((pod) => workloadKeyOf(pod) === key && !known.has(pod.metadata.uid) && !isPodTerminal(pod))
    .sort((a, b) => Number(isWorking(a)) - Number(isWorking(b)));
}

/** The facts about a workload that the page draws. */
export function about({ key, name, lost }: Workload, observed: Observed): Omit<Explanation, 'what'> {
  const [pod] = replacementsOf(key, observed);
  const afterMs = Date.parse(pod?.metadata.creationTimestamp ?? '') - observed.startMs;
  const replacement = pod && {
    name: pod.metadata.name,
    status: podStatusLabel(pod),
    createdAfterSeconds: Math.max(0, Math.round(afterMs / 1_000)),
  };
  return { workloadKey: key, name, lostPods: lost.map(({ metadata }) => metadata.name), ...(replacement && { replacement }) };
}

export function volumesOf({ metadata, spec }: PodObject, { volumes }: Pick<Surroundings, 'volumes'>): Volume[] {
  const claims = (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
  return volumes.filter(({ spec: { claimRef } }) => claimRef?.namespace === metadata.namespace && claims.includes(claimRef?.name ?? ''));
}

export const isOfOneNode = ({ spec }: Volume): boolean => spec.accessModes?.every((mode) => mode.startsWith('ReadWriteOnce')) === true;

export const budgetsOf = (pod: PodObject, { budgets }: Surroundings): Budget[] => budgets.filter((budget) => covers(budget, pod));
