/** Checks a cause's usual cure against the workload, so that it advises nothing that is in place already or that would do harm. Pure. */
import type { DrillCause, DrillRemedy } from '#lab';
import { toleratesTaint } from '#rules';
import { allowedBy, podsUnder } from './budgets.ts';
import { hostPathsOf, needsOneNode, separatePathsOf } from './own-data.ts';
import {
  budgetRemedies,
  dataCautions,
  HOST_KEY,
  isAttracted,
  redundancyRemedies,
  replicasOf,
  spreadRemedies,
  unpinRemedies,
  ZONE_KEY,
  type Case,
} from './redundancy.ts';
import { selects } from './services.ts';
import { budgetsOf, isPinned, type Explanation, type Surroundings } from './surroundings.ts';
import type { Observed } from './trial.ts';

const UNREACHABLE = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' } as const;
const DEFAULT_TOLERATION_SECONDS = 300;

/** An empty list leaves the usual cure as it is. */
type Cure = (given: Case, finding: Explanation) => DrillRemedy[];

const when = (holds: boolean, what: DrillRemedy['what']): DrillRemedy[] => (holds ? [{ what }] : []);
const orElse = (remedies: DrillRemedy[], what: DrillRemedy['what']): DrillRemedy[] => (remedies.length > 0 ? remedies : [{ what }]);

/** How long the pod stays on an unreachable node. */
function tolerationSecondsOf({ pod }: Case): number {
  const tolerations = (pod.spec.tolerations ?? []).filter((each) => toleratesTaint(each, UNREACHABLE));
  return Math.min(...tolerations.map(({ tolerationSeconds = Infinity }) => tolerationSeconds));
}

/** Once the data of a `hostPath` has moved, what more replicas need depends on where it went. */
function unpinning(given: Case, what: 'widenSelector' | 'removeNodeName'): DrillRemedy[] {
  const unpin = unpinRemedies(given, what);
  if (hostPathsOf(given.pod, given.around).length > 0) return unpin;
  return [...unpin, ...redundancyRemedies(given).filter((each) => each.what !== what)];
}

/** A budget can't help pods that can't run on a second node. */
function forDrain(given: Case): DrillRemedy[] {
  const canMove = given.workload.kind !== 'Pod' && !needsOneNode(given.pod, given.around);
  return orElse([...redundancyRemedies(given), ...(canMove ? budgetRemedies(given) : [])], 'shortenStart');
}

const forAction = (given: Case): DrillRemedy[] =>
  given.observed.trial.action === 'power-off' ? redundancyRemedies(given) : forDrain(given);

/** The budget is right, and waits for a replacement. Another node doesn't help a pod whose own rules keep it off that node. */
function forWaitingPod(given: Case): DrillRemedy[] {
  if (isAttracted(given.pod)) return [{ what: 'relaxPodAffinity' }];
  return isPinned(given.pod, given.observed) ? unpinning(given, 'widenSelector') : [{ what: 'readyForBudget' }];
}

const forBlockingBudget: Cure = (given) => {
  const [budget] = budgetsOf(given.pod, given.around);
  if (!budget) return [];
  if (allowedBy(budget, podsUnder(budget, given.observed.before.pods).length) > 0) return forWaitingPod(given);
  if (replicasOf(given) > 1) return budgetRemedies(given);
  return [...redundancyRemedies(given), ...budgetRemedies(given), { what: 'acceptOutage' }];
};

const forWebhook = (name: string | undefined, observed: Observed, around: Surroundings): DrillRemedy[] => {
  const webhook = around.webhooks.find((each) => each.name === name);
  const workload = webhook && observed.workloads.find(({ before }) => before.some((pod) => selects(webhook.service, pod)));
  if (!workload) return [];
  const remedies = forAction({ workload, pod: workload.before[0]!, observed, around });
  return [
    { what: 'keepWebhook', name: workload.name },
    ...remedies.filter(({ what }) => what !== 'possibleData'),
    ...when(!webhook.exemptsItself, 'exemptNamespace'),
    { what: 'ignoreWebhook' },
  ];
};

const CURES: Partial<Record<DrillCause, Cure>> = {
  onlyPod: redundancyRemedies,
  allPods: redundancyRemedies,
  onlyIngressController: forAction,
  onlyDns: (given) => when(replicasOf(given) > 1, 'rescheduleDns'),
  onlyPodEvicted: forDrain,
  evictedTogether: forDrain,
  drainedInTurn: forDrain,
  wideBudget: forDrain,
  budget: forBlockingBudget,
  emptyBudget: (given) => (replicasOf(given) === 1 ? [{ what: 'completeBudget' }, ...redundancyRemedies(given)] : []),
  pinned: (given) => unpinning(given, 'widenSelector'),
  nodeSelector: (given) => unpinning(given, 'widenSelector'),
  nodeName: (given) => unpinning(given, 'removeNodeName'),
  diskAttached: (given) => [{ what: 'outOfService' }, ...redundancyRemedies(given)],
  stuckTerminating: (given, { volume }) => [{ what: volume ? 'moveVolume' : 'outOfService' }, ...redundancyRemedies(given)],
  localVolume: (given) => [{ what: 'moveVolume' }, ...redundancyRemedies(given)],
  zonalVolume: (given) =>
    orElse([...when(given.observed.trial.role !== 'zone', 'spareInZone'), ...redundancyRemedies(given)], 'awaitReturn'),
  notEvicted: (given) =>
    orElse([...when(tolerationSecondsOf(given) === Infinity, 'limitToleration'), ...redundancyRemedies(given)], 'awaitReturn'),
  targetFails: (given) => [...(given.workload.lost.length > 0 ? redundancyRemedies(given) : []), { what: 'spreadDependencies' }],
  slowStart: (given) => [{ what: 'shortenStart' }, ...(replicasOf(given) > 1 ? budgetRemedies(given) : [])],
  evictionWait: (given) => [
    { what: 'spareReplicas' },
    ...(separatePathsOf(given.pod, given.around).length > 0 ? dataCautions(given) : []),
    ...when(tolerationSecondsOf(given) >= DEFAULT_TOLERATION_SECONDS, 'lowerToleration'),
  ],
  abruptHandover: ({ pod: { spec } }) => [
    ...when(!spec.containers.some(({ readinessProbe }) => readinessProbe), 'addProbe'),
    { what: spec.containers.some(({ lifecycle }) => lifecycle?.preStop) ? 'longerPause' : 'addPause' },
  ],
  noOtherNode: ({ pod, around }) => {
    const terms = pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    return terms.length > 0 ? [...when(needsOneNode(pod, around), 'ownVolumes'), { what: 'relaxPodAffinity' }] : [];
  },
  antiAffinity: ({ pod }) => {
    const terms = pod.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    return when(
      terms.some(({ topologyKey }) => topologyKey === ZONE_KEY),
      'spareZone',
    );
  },
  strictSpread: ({ pod }) => {
    const required = (pod.spec.topologySpreadConstraints ?? []).filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule');
    const ignoresTaints = required.some(({ nodeTaintsPolicy }) => nodeTaintsPolicy !== 'Honor');
    const hasMinimum = required.some(({ minDomains = 1 }) => minDomains > 1);
    if (!hasMinimum && ignoresTaints && required.every(({ topologyKey }) => topologyKey === HOST_KEY)) return [];
    return orElse([...when(hasMinimum, 'removeMinDomains'), ...when(ignoresTaints, 'honorTaints')], 'scheduleAnyway');
  },
  majorityLost: (given) => {
    const { workload, observed } = given;
    const majority = Math.floor(workload.before.length / 2) + 1;
    if (workload.before.length === 2) return [{ what: 'threeMembers' }];
    if (observed.trial.action === 'power-off') return spreadRemedies(given, true);
    return budgetRemedies(given, workload.before.length - majority + 1);
  },
};

/** Adds the remedies that replace the usual cure. */
export function withCure({ workloadKey, ...finding }: Explanation, observed: Observed, around: Surroundings): Explanation {
  const workload = observed.workloads.find(({ key }) => key === workloadKey);
  const ofWorkload = workload && CURES[finding.what]?.({ workload, pod: workload.before[0]!, observed, around }, finding);
  const remedies = finding.what === 'webhookDown' ? forWebhook(finding.name, observed, around) : ofWorkload;
  return remedies?.length ? { ...finding, remedies } : finding;
}
