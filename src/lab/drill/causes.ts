/**
 * Explains a trial's worst result, and each workload's, from what was observed in the copy. It names only what a drill alone can know, such
 * as where the pods were, and leaves the state of single objects to the code behind Why?. Pure.
 */
import { compareResults, type DrillResult } from '#lab';
import { isSystemObject } from '#rules';
import { dnsPods } from '#diagnoses';
import { explainBlocked } from './blocked-drains.ts';
import { othersUnder, protects } from './budgets.ts';
import { explainControlPlaneDown, explainControlPlanePause } from './control-plane-causes.ts';
import { explainMissing, nodeRulesOf, staysShort } from './missing-pods.ts';
import { isOutage } from './results.ts';
import { kindOf, selects, servicesOf } from './services.ts';
import { about, budgetsOf, isOfOneNode, isPinned, volumesOf, type Explanation, type Surroundings } from './surroundings.ts';
import type { Observed, ObservedVisit, ObservedWorkload } from './trial.ts';
import type { Workload } from './workloads.ts';

/** Whether visitors connected to a workload's pods. For an Ingress, that makes it the ingress controller. */
const isEntryOf = (visit: ObservedVisit | undefined, { before }: Workload): boolean =>
  before.some(({ status }) => visit?.backends.includes(status?.podIP ?? ''));
const isDns = ({ before }: Workload): boolean => dnsPods(before).length > 0;
const isControlPlaneDown = ({ changes, canary }: Observed): boolean => changes.outcome === 'down' || canary.outcome === 'down';

/** The workloads whose pods have to be replaced. On a control plane node, the canary stands for the cluster's own, such as CoreDNS. */
export const healingWorkloads = ({ trial, workloads }: Observed): ObservedWorkload[] =>
  workloads.filter((workload) => trial.role !== 'control-plane' || !isSystemObject(workload));

/** Sorts workloads by how likely they are to explain a target's failure: its own pods, its ingress controller, the learner's others, DNS. */
function suspectsFor<T extends Workload>(visit: ObservedVisit | undefined, workloads: readonly T[], around: Surroundings): T[] {
  const services = visit ? servicesOf(visit.target, around) : [];
  const rankOf = (workload: Workload): number =>
    [
      services.some((service) => workload.before.some((pod) => selects(service, pod))),
      isEntryOf(visit, workload),
      !isSystemObject(workload),
      isDns(workload),
      true,
    ].indexOf(true);
  return workloads.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Explains why none of a workload's pods was serving for a time. */
function explainWiped(workload: Workload, observed: Observed, around: Surroundings): Explanation {
  const { kind, before } = workload;
  const { action } = observed.trial;
  const facts = about(workload, observed);
  const pod = before[0]!;
  if (isDns(workload)) return { ...facts, what: 'onlyDns' };
  if (observed.visits.some((visit) => kindOf(visit.target) === 'Ingress' && isEntryOf(visit, workload)))
    return { ...facts, what: 'onlyIngressController' };
  if (kind === 'DaemonSet') return { ...facts, what: 'onlyNode' };
  if (isPinned(pod, observed)) return { ...facts, what: 'pinned', detail: nodeRulesOf(pod).join(', ') };
  const hasOwnDisk = volumesOf(pod, around).some(isOfOneNode);
  if (before.length === 1 && hasOwnDisk && kind !== 'StatefulSet') return { ...facts, what: 'onlyPodWithDisk' };
  if (action === 'power-off') return { ...facts, what: before.length === 1 ? 'onlyPod' : 'allPods', count: before.length };
  if (before.length === 1) return { ...facts, what: 'onlyPodEvicted' };
  const { pods } = observed.before;
  const wide = budgetsOf(pod, around).find((each) => !protects(each, workload, pods) && othersUnder(each, workload, pods).length > 0);
  if (wide) return { ...facts, what: 'wideBudget', detail: wide.metadata.name };
  return { ...facts, what: before.every(({ spec }) => spec.nodeName === pod.spec.nodeName) ? 'evictedTogether' : 'drainedInTurn' };
}

/** Explains an outage of a Service that selects only one of a workload's pods, if that pod was lost. */
function explainOnePod(visit: ObservedVisit | undefined, { workloads }: Observed, around: Surroundings): Explanation | undefined {
  for (const service of visit && isOutage(visit.result) ? servicesOf(visit.target, around) : []) {
    const [pod, ...others] = workloads.flatMap(({ before }) => before.filter((each) => selects(service, each)));
    const hasSurvivors = workloads.some(({ lost, fewest }) => pod && lost.includes(pod) && fewest > 0);
    if (pod && others.length === 0 && hasSurvivors)
      return { what: 'onePodService', name: service.metadata.name, detail: pod.metadata.name };
  }
  return undefined;
}

function targetFails({ target }: ObservedVisit): Explanation {
  return { what: 'targetFails', name: target.name, ask: [{ kind: kindOf(target), name: target.name, namespace: target.namespace }] };
}

/** Whether losing its pods explains a result. What stays down after every pod was replaced fails for another reason. */
function isWipedOut(workload: Workload, { outcome, isStillDegraded }: DrillResult, { trial }: Observed): boolean {
  const hasLostAll = trial.action === 'rolling-drain' ? workload.fewest === 0 : workload.lost.length === workload.before.length;
  return hasLostAll && ((outcome !== 'down' && !isStillDegraded) || workload.gaps.isOpen || workload.outages.isOpen);
}

/** Explains why a target failed entirely, or kept failing in part, although its pods may have been replaced since. */
function explainOutage(visit: ObservedVisit, observed: Observed, around: Surroundings): Explanation {
  const mayMatter = (each: Workload): boolean => !isSystemObject(each) || isDns(each) || isEntryOf(visit, each);
  const wiped = observed.workloads.filter((each) => mayMatter(each) && isWipedOut(each, visit.result, observed));
  const [workload] = suspectsFor(visit, wiped, around);
  return workload ? explainWiped(workload, observed, around) : targetFails(visit);
}

function explainDelay(late: ObservedWorkload | undefined, isDegraded: boolean, observed: Observed): Explanation | undefined {
  const isOff = observed.trial.action === 'power-off';
  const facts = late && about(late, observed);
  if (isDegraded) return { ...facts, what: isOff ? 'untilNotReady' : 'abruptHandover' };
  return late && { ...facts, what: isOff ? 'evictionWait' : 'slowStart', count: late.healing.seconds };
}

/** Explains a workload's `result`. `visit` is the worst of those to its own Services. */
export function explainWorkload(
  workload: ObservedWorkload,
  result: DrillResult,
  visit: ObservedVisit | undefined,
  observed: Observed,
  around: Surroundings,
): Explanation {
  const { healing, lost, fewest, before } = workload;
  const isFailing = isOutage(result) || result.isStillDegraded;
  if (isControlPlaneDown(observed) && (isFailing || healing.outcome === 'down')) return explainControlPlaneDown(observed);
  const onePod = explainOnePod(visit, observed, around);
  if (onePod) return onePod;
  if (staysShort(workload, observed)) return explainMissing(workload, observed, around);
  if (isFailing && isWipedOut(workload, result, observed)) return explainWiped(workload, observed, around);
  if (isFailing) return visit ? { ...targetFails(visit), workloadKey: workload.key } : { ...about(workload, observed), what: 'displaced' };
  const delay = explainDelay(healing.outcome === 'ok' ? undefined : workload, result.outcome === 'degraded', observed);
  if (delay) return { ...delay, workloadKey: workload.key };
  return { what: lost.length > 0 || fewest < before.length ? 'othersServe' : 'untouched' };
}

export function explainTrial(observed: Observed, around: Surroundings): Explanation {
  const { trial, workloads, changes, canary, dns } = observed;
  const [visit] = observed.visits.toSorted((a, b) => compareResults(a.result, b.result));
  const withOutcome = (outcome: string): ObservedWorkload[] =>
    suspectsFor(
      visit,
      healingWorkloads(observed).filter(({ healing }) => healing.outcome === outcome),
      around,
    );
  if (observed.drainError !== undefined) return explainBlocked(observed, around);
  if (isControlPlaneDown(observed)) return explainControlPlaneDown(observed);
  const onePod = explainOnePod(visit, observed, around);
  if (onePod) return onePod;
  const missing = withOutcome('down').find((workload) => staysShort(workload, observed));
  if (missing) return explainMissing(missing, observed, around);
  const webhook = workloads.find(({ refusingWebhook }) => refusingWebhook)?.refusingWebhook;
  if (webhook) return { what: 'webhookDown', name: webhook };
  if (visit && (isOutage(visit.result) || visit.result.isStillDegraded)) return explainOutage(visit, observed, around);
  if (dns && isOutage(dns.result)) return explainOutage(dns, observed, around);
  const wiped = workloads.find((each) => !isSystemObject(each) && isOutage(each.own) && isWipedOut(each, each.own, observed));
  if (wiped) return explainWiped(wiped, observed, around);
  // A workload that lost no pod here was only preempted by another's replacement.
  const [late] = [...withOutcome('recovered'), ...withOutcome('down')].sort(
    (a, b) => Number(a.lost.length === 0) - Number(b.lost.length === 0),
  );
  const delay = explainDelay(late, visit?.result.outcome === 'degraded', observed);
  const [hit] = suspectsFor(
    visit,
    workloads.filter(({ lost }) => lost.length > 0),
    around,
  );
  if (delay) return { ...delay, workloadKey: (delay.what === 'abruptHandover' ? hit : late)?.key };
  if (changes.outcome !== 'ok' || canary.outcome !== 'ok') return explainControlPlanePause(observed);
  if (trial.action === 'power-off') return { what: dns?.result.outcome === 'degraded' ? 'someLookupsFail' : 'unaffected' };
  return { what: workloads.some(({ lost }) => lost.length > 0) ? 'drained' : 'nothingToEvict' };
}
