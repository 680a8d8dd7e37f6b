/** Explains why a workload is still short of pods at the end of a trial. Pure. */
import { controllerOf } from '#apimachinery';
import type { DrillCause } from '#lab';
import { hasSchedulerReason, schedulerVerdictOf, type SchedulerReasonType } from '#rules';
import type { PodObject } from '#diagnoses';
import { about, podsLeft, replacementsOf, subjectOf, volumesOf, type Explanation, type Surroundings, type Volume } from './surroundings.ts';
import type { Observed, ObservedWorkload } from './trial.ts';
import { webhookIn } from './webhooks.ts';
import { isOn, isWorking, workloadKeyOf, type Workload } from './workloads.ts';

/** The scheduler's reasons that have their own cure. */
const OBSTACLES: readonly (readonly [SchedulerReasonType, DrillCause])[] = [
  ['antiAffinity', 'antiAffinity'],
  ['insufficient', 'noCapacity'],
  ['spread', 'strictSpread'],
];
/** The last parts of the label keys that name one node, as in `kubernetes.io/hostname` and `topology.topolvm.io/node`. */
const NODE_KEYS: readonly string[] = ['hostname', 'node', 'nodename'];

/** Whether a short trial ended before the workload's lost pods were evicted, so that nothing could replace them yet. */
const awaitsEviction = ({ lost }: Workload, observed: Observed): boolean =>
  observed.isCutShort &&
  observed.trial.action === 'power-off' &&
  podsLeft(observed).some(({ metadata }) => !metadata.deletionTimestamp && lost.some((pod) => pod.metadata.uid === metadata.uid));

/** Whether a workload's lost pods weren't replaced, although the trial was long enough for that. */
export const staysShort = (workload: ObservedWorkload, observed: Observed): boolean =>
  workload.healing.outcome === 'down' && !awaitsEviction(workload, observed);

/** What a pod requires of its node's labels, in a few words each. */
export function nodeRulesOf({ spec: { nodeSelector = {}, affinity } }: PodObject): string[] {
  const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const requirements = terms.flatMap(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields]);
  return [
    ...Object.entries(nodeSelector).map(([key, value]) => `${key}: ${value}`),
    ...requirements.map(({ key, operator, values = [] }) => `${key} ${operator} ${values.join(', ')}`.trim()),
  ];
}

/** Whether a volume can be used on any node of its zone. One that also names its node can't. */
function isZonal({ spec }: Volume): boolean {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return terms.some(({ matchExpressions = [], matchFields = [] }) => {
    const keys = matchExpressions.filter(({ operator }) => operator === 'In').map(({ key }) => key.split('/').at(-1)!);
    const namesNode = matchFields.length > 0 || keys.some((key) => NODE_KEYS.includes(key));
    return keys.includes('zone') && !namesNode;
  });
}

export function explainMissing(workload: Workload, observed: Observed, around: Surroundings): Explanation {
  const facts = about(workload, observed);
  if (workload.kind === 'Pod') return { ...facts, what: 'barePod' };
  const replacement = replacementsOf(workload.key, observed).find((pod) => !isWorking(pod));
  const [old] = workload.lost.length > 0 ? workload.lost : workload.before;
  const tied = volumesOf(replacement ?? old!, around).find(({ spec }) => spec.nodeAffinity);
  const isLocal = tied !== undefined && !isZonal(tied);
  const volume = isLocal ? { claim: tied.spec.claimRef?.name ?? '', name: tied.metadata.name } : undefined;
  if (replacement) {
    const ask = [subjectOf('Pod', replacement)];
    const scheduled = replacement.status?.conditions?.find(({ type }) => type === 'PodScheduled');
    // Only the scheduler and a running kubelet set that condition.
    if (!scheduled && isOn(observed.nodeNames, replacement) && observed.trial.role !== 'zone') return { ...facts, what: 'nodeName' };
    const waitsForDisk = around.warnings.some(
      ({ involvedObject, message }) => involvedObject?.uid === replacement.metadata.uid && message?.startsWith('Multi-Attach error'),
    );
    if (replacement.spec.nodeName) return { ...facts, what: waitsForDisk ? 'diskAttached' : 'notReplaced', ask };
    const { reasons } = schedulerVerdictOf(replacement);
    const obstacle = OBSTACLES.find(([type]) => hasSchedulerReason(reasons, type))?.[1];
    const blamesVolume = hasSchedulerReason(reasons, 'volumeNode') || hasSchedulerReason(reasons, 'claimUnbound');
    // The scheduler checks a node's room before the volume, so full nodes hide that the data is on the lost one.
    const hasLostItsNode = isLocal && workload.lost.length > 0;
    const isVolumeTheCause = blamesVolume || hasLostItsNode || !obstacle;
    if (tied && isVolumeTheCause) return { ...facts, what: isLocal ? 'localVolume' : 'zonalVolume', volume, ask };
    const isSelectorTheCause = !obstacle && hasSchedulerReason(reasons, 'nodeSelector');
    const detail = isSelectorTheCause && nodeRulesOf(replacement).join(', ');
    if (detail) return { ...facts, what: 'nodeSelector', detail, ask };
    return { ...facts, what: obstacle ?? 'noOtherNode', ask };
  }
  const left = observed.trial.action === 'power-off' ? podsLeft(observed).filter((pod) => workloadKeyOf(pod) === workload.key) : [];
  if (left.some(({ metadata }) => !metadata.deletionTimestamp)) return { ...facts, what: 'notEvicted' };
  if (left[0] && workload.kind === 'StatefulSet')
    return { ...facts, what: 'stuckTerminating', name: left[0].metadata.name, ...(volume && { volume }) };
  const owner = controllerOf(old!)!;
  const webhook = around.warnings.map((event) => event.involvedObject?.uid === owner.uid && webhookIn(event.message)).findLast(Boolean);
  if (webhook) return { ...facts, what: 'webhookDown', name: webhook };
  return { ...facts, what: 'notReplaced', ask: [{ kind: owner.kind, name: owner.name, namespace: workload.namespace }] };
}
