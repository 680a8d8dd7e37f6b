/** Explains what's wrong with a pod and what to check next. It doesn't quote error messages, because the pod's events show them. Pure. */
import { isConditionTrue } from '#apimachinery';
import type { Selector } from '#apimachinery';
import { initAndAppStatuses, isPodReady, isPodTerminal } from '#rules';
import { failureTexts } from '#texts/en/failures.ts';
import { keyOf, podTone } from '../objects.ts';
import type { EventObject, KubeObject, NodeObject, PodObject } from '../objects.ts';
import { explainContainers } from './container.ts';
import { diagnosisOf, eventsOf, findNamed, newestFirst, type Diagnosis, type Facts } from './diagnosis.ts';
import { explainAttachment } from './disk.ts';
import { explainBy, latestEvent, referenceRules } from './messages.ts';
import { diagnoseNode, explainCgroupDrivers, explainMachine } from './node.ts';
import { diagnoseUnscheduled } from './scheduling.ts';

/** The most pods to diagnose. Replicas usually fail for the same reason. */
const REPLICAS_MAX = 10;

/** Why the kubelet failed the pod as a whole. */
function explainFailed(reason: string): string {
  const texts = failureTexts().pod;
  if (reason === 'Evicted') return texts.evicted;
  return reason === 'DeadlineExceeded' ? texts.deadline : texts.rejected(reason);
}

/** Why the kubelet can't prepare the pod's volumes or its sandbox. */
function explainSetup(waiting: PodObject, events: readonly EventObject[], facts: Facts): string[] {
  const disk = explainAttachment(waiting, events, facts);
  if (disk) return [disk];
  const { config, pod } = failureTexts();
  const event = latestEvent(events, /^(FailedMount|NetworkNotReady|FailedCreatePodSandBox)$/);
  if (!event) return [];
  if (event.reason === 'NetworkNotReady') return [pod.noNetwork];
  if (event.reason === 'FailedCreatePodSandBox') return [pod.sandbox];
  return [explainBy([...referenceRules(), [/hostPath type check/, config.hostPath]], event.message) ?? config.mount];
}

function explainOnNode(pod: PodObject, facts: Facts): string[] {
  const { phase, conditions, containerStatuses = [] } = pod.status ?? {};
  const hasExited =
    containerStatuses.some(({ state }) => state?.terminated) ||
    initAndAppStatuses(pod.status).some(({ lastState }) => lastState?.terminated);
  const isReady = isPodReady(pod);
  if (isReady && !hasExited) return [];
  // After an exit, read all events and not only warnings. The one that says why the kubelet stopped a container is a normal event.
  const events = eventsOf(pod, facts, hasExited ? 'Event' : 'Warning');
  if (!events) return [];
  const mismatch = latestEvent(events, /^(SandboxChanged|FailedCreatePodSandBox)$/) && explainCgroupDrivers(pod.spec.nodeName!, facts);
  if (mismatch) return [mismatch];
  // Skip the warnings that begin with "The field", which are notices about the spec and don't explain why a pod isn't ready.
  const aboutFailures = events.filter(({ message = '' }) => !/^The field\b/.test(message));
  const isPrepared = phase !== 'Pending' || isConditionTrue(conditions, 'PodReadyToStartContainers');
  const texts = [...(isPrepared ? [] : explainSetup(pod, events, facts)), ...explainContainers(pod, events, facts)];
  const isLimited = !isReady && latestEvent(aboutFailures, /^LabLimitation$/);
  return isLimited ? texts.map((text) => `${text} ${failureTexts().pod.labLimit}`) : texts;
}

export function diagnosePod(pod: PodObject, facts: Facts): Diagnosis[] {
  const { metadata, spec, status = {} } = pod;
  if (status.phase === 'Succeeded') return [];
  if (!spec.nodeName) return metadata.deletionTimestamp ? [] : diagnoseUnscheduled(pod, facts);
  if (status.phase === 'Failed' && /^(Evicted|DeadlineExceeded|OutOf.*|Node(Affinity|Ports|Name))$/.test(status.reason ?? ''))
    return [diagnosisOf(explainFailed(status.reason!), 'Pod', pod)];
  const nodes = facts.list<NodeObject>('Node');
  const node = findNamed(nodes, spec.nodeName);
  if (nodes && !node) return [diagnosisOf(failureTexts().pod.noSuchNode(metadata.name, spec.nodeName), 'Pod', pod)];
  if (node && isTroubled(pod) && !isPodTerminal(pod)) {
    const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')?.status;
    // If the node is NotReady but the pod's containers still look ready, blame the node. The node controller changes only the pod's Ready
    // condition.
    const isLost = ready === 'Unknown' || (ready === 'False' && isConditionTrue(status.conditions, 'ContainersReady'));
    if (isLost || explainMachine(facts.machines.get(spec.nodeName))) return diagnoseNode(node, facts).slice(0, 1);
  }
  if (metadata.deletionTimestamp) return [];
  const scene = isPodTerminal(pod) ? undefined : ({ show: 'node', node: spec.nodeName, pod: keyOf(pod) } as const);
  return explainOnNode(pod, facts).map((text) => diagnosisOf(text, 'Pod', pod, scene));
}

export const isTroubled = (pod: PodObject): boolean =>
  pod.status?.phase !== 'Succeeded' && (podTone(pod) !== 'ready' || pod.metadata.deletionTimestamp !== undefined);

export const selectedPods = (selector: Selector, namespace: string | undefined, facts: Facts): PodObject[] =>
  (facts.list<PodObject>('Pod') ?? []).filter(({ metadata }) => metadata.namespace === namespace && selector.matches(metadata.labels));

const revisionOf = ({ metadata }: KubeObject): number => Number(metadata.annotations?.['deployment.kubernetes.io/revision']);

/**
 * Whether a pod belongs to its Deployment's current revision. An older pod isn't diagnosed, because its mistake may already be fixed.
 */
function isCurrent({ metadata: { ownerReferences, namespace } }: PodObject, facts: Facts): boolean {
  const owner = ownerReferences?.find(({ kind }) => kind === 'ReplicaSet');
  if (!owner) return true;
  const set = findNamed(facts.list('ReplicaSet'), owner.name, namespace);
  const deployment = findNamed(facts.list('Deployment'), set?.metadata.ownerReferences?.[0]?.name ?? '', namespace);
  return set !== undefined && !(deployment && revisionOf(set) < revisionOf(deployment));
}

/** Diagnoses the newest of these pods that isn't ready for a known reason. */
export function diagnosePods(pods: readonly PodObject[], facts: Facts): Diagnosis[] {
  for (const pod of pods.filter(isTroubled).sort(newestFirst).slice(0, REPLICAS_MAX)) {
    const diagnoses = diagnosePod(pod, facts);
    if (diagnoses.length > 0 && isCurrent(pod, facts)) return diagnoses;
  }
  return [];
}
