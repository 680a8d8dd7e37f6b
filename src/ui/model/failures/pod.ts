/** Explains what's wrong with a pod and what to check next. It doesn't quote error messages, because the pod's events show them. Pure. */
import { failureTexts } from '../../i18n/en/failures.ts';
import { conditionHolds, type EventObject, type NodeObject, type PodObject } from '../objects.ts';
import { explainContainers } from './container.ts';
import { explainBy, eventsOf, latestEvent, referenceRules } from './messages.ts';
import { explainScheduling } from './scheduling.ts';

/** Why the kubelet failed the pod as a whole. */
function explainFailed(reason: string): string {
  const texts = failureTexts().pod;
  if (reason === 'Evicted') return texts.evicted;
  return reason === 'DeadlineExceeded' ? texts.deadline : texts.rejected(reason);
}

/** Why the kubelet can't prepare the pod's volumes or its sandbox. */
function explainSetup(events: readonly EventObject[]): string[] {
  const { config, pod } = failureTexts();
  const event = latestEvent(events, /^(FailedMount|FailedAttachVolume|NetworkNotReady|FailedCreatePodSandBox)$/);
  if (!event) return [];
  if (event.reason === 'NetworkNotReady') return [pod.noNetwork];
  if (event.reason === 'FailedCreatePodSandBox') return [pod.sandbox];
  return [explainBy([...referenceRules(), [/hostPath type check/, config.hostPath]], event.message) ?? config.mount];
}

/** One explanation for each of the pod's problems. `allEvents` may include those of other objects. */
export function explainPod(pod: PodObject, allEvents: readonly EventObject[], nodes: readonly NodeObject[] = []): string[] {
  const texts = failureTexts().pod;
  const { metadata, spec, status = {} } = pod;
  const events = eventsOf(allEvents, metadata.uid);
  if (!spec.nodeName) return explainScheduling(pod, nodes);
  if (status.phase === 'Failed' && /^(Evicted|DeadlineExceeded|OutOf.*|Node(Affinity|Ports|Name))$/.test(status.reason ?? ''))
    return [explainFailed(status.reason!)];
  const isReady = conditionHolds(status.conditions, 'Ready');
  // The node controller changes only the Ready condition, so the containers still look ready.
  if (!isReady && conditionHolds(status.conditions, 'ContainersReady') && latestEvent(events, /^NodeNotReady$/))
    return [texts.nodeLost(spec.nodeName)];
  if (metadata.deletionTimestamp) return [];
  // A notice about a field doesn't explain why a pod isn't ready.
  const aboutFailures = events.filter(({ message = '' }) => !/^The field\b/.test(message));
  const isPrepared = status.phase !== 'Pending' || conditionHolds(status.conditions, 'PodReadyToStartContainers');
  return [
    ...(isPrepared ? [] : explainSetup(events)),
    ...explainContainers(pod, events),
    ...(!isReady && latestEvent(aboutFailures, /^LabLimitation$/) ? [texts.labLimit] : []),
  ];
}
