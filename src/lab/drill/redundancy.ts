/** Works out what a workload still lacks to outlast a machine: a second pod, a rule that keeps its pods apart, and a budget. Pure. */
import { selectorFromLabelSelector, type LabelSelector } from '#apimachinery';
import type { DrillRemedy } from '#lab';
import { isPodTerminal, isSystemObject } from '#rules';
import { keyOf, type PodObject } from '#diagnoses';
import { allowedBy, covers, othersUnder, podsUnder, settingOf } from './budgets.ts';
import { commonVolumesOf, hostPathsOf, needsOneNode, separatePathsOf } from './own-data.ts';
import { budgetsOf, isPinned, type Surroundings } from './surroundings.ts';
import type { Observed } from './trial.ts';
import { workloadKeyOf, type Workload } from './workloads.ts';

export const HOST_KEY = 'kubernetes.io/hostname';
export const ZONE_KEY = 'topology.kubernetes.io/zone';

/** A workload to find a cure for. */
export interface Case {
  readonly workload: Workload;
  /** One of its pods, from before the trial. */
  readonly pod: PodObject;
  readonly observed: Observed;
  readonly around: Surroundings;
}

interface SpreadRule {
  readonly topologyKey?: string | undefined;
  readonly labelSelector?: LabelSelector | undefined;
  readonly isRequired: boolean;
  readonly maxSkew?: number | undefined;
}

/** It includes the pods that weren't ready. */
export const replicasOf = ({ workload, observed }: Case): number =>
  observed.before.pods.filter((pod) => workloadKeyOf(pod) === workload.key && !isPodTerminal(pod) && !pod.metadata.deletionTimestamp)
    .length;

const isSelectedBy = ({ metadata }: PodObject, { labelSelector }: Pick<SpreadRule, 'labelSelector'>): boolean =>
  !!labelSelector && selectorFromLabelSelector(labelSelector).matches(metadata.labels);

function antiAffinityOf({ spec: { affinity } }: PodObject): SpreadRule[] {
  const required = affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const preferred = affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return [
    ...required.map((term) => ({ ...term, isRequired: true })),
    ...preferred.map(({ podAffinityTerm }) => ({ ...podAffinityTerm, isRequired: false })),
  ];
}

const constraintsOf = ({ spec: { topologySpreadConstraints = [] } }: PodObject): SpreadRule[] =>
  topologySpreadConstraints.map((each) => ({ ...each, isRequired: each.whenUnsatisfiable === 'DoNotSchedule' }));

/** Anti-affinity to other pods has another purpose, so it's left out. */
const spreadRulesOf = (pod: PodObject): SpreadRule[] => [
  ...constraintsOf(pod),
  ...antiAffinityOf(pod).filter((term) => isSelectedBy(pod, term)),
];

/** Whether one of a pod's anti-affinity terms or spread constraints selects no pod at all. */
export const hasIdleSpreadRule = (pod: PodObject, allPods: readonly PodObject[]): boolean =>
  [...constraintsOf(pod), ...antiAffinityOf(pod)].some((rule) => !allPods.some((each) => isSelectedBy(each, rule)));

/** Whether a pod's required affinity keeps it on the machines that share the label `key` with another pod. */
export function isAttracted({ spec }: PodObject, key = HOST_KEY): boolean {
  const terms = spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return terms.some(({ topologyKey }) => topologyKey === key || topologyKey === HOST_KEY);
}

/** `areTogether` says that the machine had too many of the pods. Otherwise, any rule will do. */
export function spreadRemedies({ pod, observed }: Case, areTogether: boolean): DrillRemedy[] {
  const detail = observed.trial.role === 'zone' ? ZONE_KEY : HOST_KEY;
  if (isAttracted(pod, detail)) return [{ what: 'relaxPodAffinity' }];
  const keys: (string | undefined)[] = areTogether ? [detail] : [detail, ZONE_KEY];
  const rules = spreadRulesOf(pod).filter(({ topologyKey }) => keys.includes(topologyKey));
  const own = rules.filter((rule) => isSelectedBy(pod, rule));
  if (own.length === 0) return [{ what: rules.length > 0 ? 'correctSpread' : 'spread', detail }];
  if (!areTogether) return [];
  const required = own.filter(({ isRequired }) => isRequired);
  if (required.length === 0) return [{ what: 'requireSpread', detail }];
  return [{ what: required.every(({ maxSkew = 1 }) => maxSkew > 1) ? 'lowerSkew' : 'reschedule', detail }];
}

/** Says what more replicas would do to the workload's data. */
export function dataCautions({ workload, pod, around }: Case): DrillRemedy[] {
  const paths = separatePathsOf(pod, around);
  if (paths.length > 0) return [{ what: 'separateData', detail: paths.join(', ') }];
  if (commonVolumesOf(pod, around).length > 0) return [{ what: 'commonData' }];
  // A database can run without any volume.
  return isSystemObject(workload) ? [] : [{ what: 'possibleData' }];
}

function replicaRemedies(given: Case): DrillRemedy[] {
  const { workload, around } = given;
  const isOwn = ({ namespace }: { readonly namespace?: string | undefined }, kind: string, name: string): boolean =>
    namespace === workload.namespace && kind === workload.kind && name === workload.name;
  const autoscaler = around.autoscalers.find(({ metadata, spec }) => isOwn(metadata, spec.scaleTargetRef.kind, spec.scaleTargetRef.name));
  const controller = around.controllers.find(({ metadata, kind }) => isOwn(metadata, kind, metadata.name));
  const detail = autoscaler?.spec.maxReplicas === 1 ? 'minReplicas: 2, maxReplicas: 2' : 'minReplicas: 2';
  const remedies: DrillRemedy[] = [autoscaler ? { what: 'raiseMinimum', name: autoscaler.metadata.name, detail } : { what: 'addReplica' }];
  remedies.push(...spreadRemedies(given, false));
  if (controller?.spec.strategy?.type === 'Recreate') remedies.push({ what: 'mayBeSingleton' });
  remedies.push(...dataCautions(given));
  if (hostPathsOf(given.pod, around).length > 0) remedies.push({ what: 'keepOneReplica' });
  return remedies;
}

/** A pod is often pinned because its data is on that node. */
export function unpinRemedies({ pod, around }: Case, what: 'widenSelector' | 'removeNodeName'): DrillRemedy[] {
  const paths = hostPathsOf(pod, around);
  return paths.length > 0 ? [{ what: 'moveHostPath', detail: paths.join(', ') }, { what }] : [{ what }];
}

/** What it takes to have a ready pod on another machine. It's empty if the workload has one. */
export function redundancyRemedies(given: Case): DrillRemedy[] {
  const { workload, pod, observed, around } = given;
  const { kind, before, lost } = workload;
  const isOnOneNode = before.every(({ spec }) => spec.nodeName === pod.spec.nodeName);
  const isZoneLost = observed.trial.role === 'zone' && lost.length === before.length;
  if (!isOnOneNode && !isZoneLost) return [];
  if (kind === 'DaemonSet') return [{ what: 'addDaemonNode' }];
  if (kind === 'Pod') return [{ what: 'addController' }, ...dataCautions(given)];
  if (needsOneNode(pod, around)) return [{ what: 'ownVolumes' }];
  const unpinning = isPinned(pod, observed) ? unpinRemedies(given, 'widenSelector') : [];
  if (replicasOf(given) === 1) return [...unpinning, ...replicaRemedies(given)];
  if (before.length === 1) return [{ what: 'readyReplicas' }];
  const paths = separatePathsOf(pod, around);
  const spreading = spreadRemedies(given, true).filter(({ what }) => what !== 'reschedule' || unpinning.length === 0);
  return [...unpinning, ...spreading, ...(paths.length > 0 ? dataCautions(given) : [])];
}

/** What it takes for one budget to let a drain evict some of the pods, but fewer than `tooMany`. It counts on at least two replicas. */
export function budgetRemedies(given: Case, tooMany = Math.max(2, replicasOf(given))): DrillRemedy[] {
  const { workload, pod, observed, around } = given;
  const { pods } = observed.before;
  const budgets = budgetsOf(pod, around);
  const [budget] = budgets;
  if (budgets.length > 1) return [{ what: 'oneBudget', detail: budgets.map(({ metadata }) => metadata.name).join(', ') }];
  if (!budget) {
    const idle = around.budgets.filter((each) => !pods.some((other) => covers(each, other)));
    const misplaced = idle.find((each) => covers(each, { metadata: { ...pod.metadata, namespace: each.metadata.namespace } }));
    const meant = misplaced ?? idle.find(({ metadata }) => metadata.namespace === workload.namespace);
    return [meant ? { what: 'correctBudget', name: keyOf(meant) } : { what: 'addBudget' }];
  }
  const added = replicasOf(given) === 1 ? 1 : 0;
  const allowed = allowedBy(budget, podsUnder(budget, pods).length + added);
  if (allowed > 0 && allowed < tooMany) return [];
  const isTooWide = allowed > 0 && othersUnder(budget, workload, pods).length > 0;
  return [{ what: isTooWide ? 'narrowBudget' : 'changeBudget', name: budget.metadata.name, detail: settingOf(budget) }];
}
