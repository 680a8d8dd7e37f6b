/** Explains why a workload lacks ready pods, why its autoscaler can't scale it, and why its budget allows no eviction. Pure. */
import {
  controllerOf,
  isConditionTrue,
  selectorFromLabelSelector,
  selectorFromMap,
  type Condition,
  type LabelSelector,
  type Selector,
} from '#apimachinery';
import { isPodTerminal } from '#rules';
import { failureTexts } from '#texts/en/failures.ts';
import type { KubeObject, PodObject } from '../objects.ts';
import { diagnosisOf, eventsOf, findNamed, knownKind, type Diagnosis, type Facts } from './diagnosis.ts';
import { explainBy, latestEvent, referenceRules } from './messages.ts';
import { isDownEverywhere } from './node.ts';
import { diagnosePods, selectedPods } from './pod.ts';

interface Workload extends KubeObject {
  readonly spec: {
    readonly replicas?: number;
    readonly paused?: boolean;
    readonly selector?: LabelSelector;
    readonly template: { readonly metadata?: Pick<KubeObject['metadata'], 'labels'> };
  };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly observedGeneration?: number;
    readonly updatedReplicas?: number;
    readonly desiredNumberScheduled?: number;
  };
}

interface Autoscaler extends KubeObject {
  readonly spec: { readonly scaleTargetRef: { readonly kind: string; readonly name: string } };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

interface Budget extends KubeObject {
  readonly spec: { readonly selector?: LabelSelector };
  readonly status?: Readonly<Record<'disruptionsAllowed' | 'currentHealthy' | 'desiredHealthy' | 'expectedPods', number>> & {
    readonly conditions?: readonly Condition[];
  };
}

const sceneOf = (kind: string, { metadata }: KubeObject): Diagnosis['scene'] => ({
  show: 'workloads',
  workload: `${metadata.namespace}/${kind}/${metadata.name}`,
});

/** Says why the API server rejects the pods that a controller creates. */
function explainAdmission(message: string | undefined): string {
  const texts = failureTexts().admission;
  const rules = [
    [/exceeded quota: (\S+), requested: (\S+), used: (\S+), limited: (\S+)/, texts.overQuota],
    [/failed quota: (.+?):/, texts.quotaNeeds],
    [/(usage|ratio) per (Container|Pod)/, texts.limitRange],
    [/violates PodSecurity "(\w+)/, texts.podSecurity],
    [/failed calling webhook "(.+?)"/, texts.webhookDown],
    [/(?:admission webhook|ValidatingAdmissionPolicy) ["'](.+?)["']/, texts.policy],
    [/privileged: Forbidden: disallowed by cluster policy/, texts.privileged],
    [/ is invalid: \[?(\S+): /, texts.invalid],
    [/policy ["'](.+?)["'] (?:with binding '.+?' )?denied request/, texts.policy],
    ...referenceRules(),
  ] as const;
  return explainBy(rules, message) ?? texts.other;
}

export function diagnoseWorkload(workload: Workload, facts: Facts, kind: string): Diagnosis[] {
  const texts = failureTexts();
  const { metadata, spec, status = {} } = workload;
  const { conditions = [], observedGeneration = 0, updatedReplicas = 0 } = status;
  if (isConditionTrue(conditions, 'Complete')) return [];
  const about = (text: string | false | undefined): Diagnosis[] =>
    text ? [diagnosisOf(text, kind, workload, metadata.ownerReferences ? undefined : sceneOf(kind, workload))] : [];
  const selector =
    kind === 'ReplicationController' ? selectorFromMap(spec.selector as Record<string, string>) : selectorFromLabelSelector(spec.selector);
  const pods = selectedPods(selector, metadata.namespace, facts).filter(
    (pod) => pod.metadata.ownerReferences?.[0]?.name.startsWith(metadata.name) && (kind === 'Job' || !isPodTerminal(pod)),
  );
  const wanted = spec.replicas ?? status.desiredNumberScheduled ?? 1;
  const lacksPods = pods.length < wanted;
  const isUnseen = kind !== 'Job' && observedGeneration < (metadata.generation ?? 0);
  if ((lacksPods || isUnseen) && isDownEverywhere('kube-controller-manager', facts))
    return about(texts.workload.noController(metadata.name));
  // A StatefulSet, a DaemonSet and a Job report rejected pods only as events.
  const events = lacksPods && ['StatefulSet', 'DaemonSet', 'Job'].includes(kind) ? eventsOf(workload, facts) : [];
  const refusal = [...conditions, latestEvent(events ?? [], /^(Failed|Successful)Create$/)].find((each) => each?.reason === 'FailedCreate');
  const endings = [
    [/\bBackoffLimitExceeded/, texts.object.backoffLimit],
    [/\bDeadlineExceeded/, texts.pod.deadline],
    [/\bProgressDeadlineExceeded/, texts.object.stalled],
  ] as const;
  return [
    ...about(spec.paused && updatedReplicas < wanted && texts.workload.paused(metadata.name)),
    ...about(refusal && explainAdmission(refusal.message)),
    ...diagnosePods(pods, facts),
    ...about(explainBy(endings, conditions.map(({ reason }) => reason).join())),
  ];
}

export function diagnoseAutoscaler(autoscaler: Autoscaler, facts: Facts): Diagnosis[] {
  const { workload: texts, object } = failureTexts();
  const { name, namespace } = autoscaler.metadata;
  const wanted = autoscaler.spec.scaleTargetRef;
  const failure = autoscaler.status?.conditions?.find(({ status, reason }) => status === 'False' && reason?.startsWith('FailedGet'));
  if (!failure) return [];
  const kind = /^(Deployment|StatefulSet|ReplicaSet)$/.test(wanted.kind) ? knownKind(wanted.kind) : undefined;
  const target = kind && findNamed(facts.list<Workload>(kind), wanted.name, namespace);
  const about = (text: string): Diagnosis =>
    diagnosisOf(text, 'HorizontalPodAutoscaler', autoscaler, target && sceneOf(wanted.kind, target));
  if (failure.reason === 'FailedGetScale') return target ? [] : [about(texts.noTarget(name, wanted.kind, wanted.name))];
  const rules = [
    [/missing request for (\S+) in container (\S+)/, (resource: string, container: string) => texts.noRequest(name, resource, container)],
    [/could not find the requested resource|unable to handle the request/, texts.noMetricsApi(name)],
  ] as const;
  const own = explainBy(rules, failure.message);
  return own ? [about(own)] : [...(target ? diagnoseWorkload(target, facts, wanted.kind) : []), about(object.noMetrics)];
}

const SCALABLE_KINDS = ['ReplicaSet', 'StatefulSet', 'ReplicationController'];

/** Returns the one of a budget's `pods` that keeps its controller from adding up their owners' replicas. */
export function uncountedPod(conditions: readonly Condition[] | undefined, pods: readonly PodObject[]): PodObject | undefined {
  if (!conditions?.some(({ reason }) => reason === 'SyncFailed')) return undefined;
  return pods.find((pod) => {
    const owner = controllerOf(pod);
    return owner && !SCALABLE_KINDS.includes(owner.kind);
  });
}

export function diagnoseBudget(budget: Budget, facts: Facts): Diagnosis[] {
  const { metadata, spec, status } = budget;
  const selector = selectorFromLabelSelector(spec.selector);
  const isSelected = (pod: PodObject): boolean => pod.metadata.namespace === metadata.namespace && selector.matches(pod.metadata.labels);
  const uncounted = uncountedPod(status?.conditions, (facts.list<PodObject>('Pod') ?? []).filter(isSelected));
  if (uncounted)
    return [diagnosisOf(failureTexts().workload.uncounted(metadata.name, uncounted.metadata.name), 'PodDisruptionBudget', budget)];
  if (!status?.expectedPods || status.disruptionsAllowed > 0 || status.currentHealthy > status.desiredHealthy) return [];
  const [owner] = workloadsSelected(selector, metadata.namespace, facts);
  const text = failureTexts().workload.noEviction(metadata.name, status.desiredHealthy, status.currentHealthy);
  return [
    diagnosisOf(text, 'PodDisruptionBudget', budget, owner && sceneOf(...owner)),
    ...diagnosePods(selectedPods(selector, metadata.namespace, facts), facts),
  ];
}

/** Lists the workloads whose pod template matches a selector, with their kinds. */
export const workloadsSelected = (selector: Selector, namespace: string | undefined, facts: Facts): (readonly [string, Workload])[] =>
  (['Deployment', 'StatefulSet', 'DaemonSet'] as const).flatMap((kind) =>
    (facts.list<Workload>(kind) ?? [])
      .filter(({ metadata, spec }) => metadata.namespace === namespace && selector.matches(spec.template.metadata?.labels))
      .map((workload) => [kind, workload] as const),
  );
