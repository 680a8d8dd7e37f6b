/** Gives each workload its verdict in a trial, and picks its worst one over all trials. Pure. */
import { compareResults, worstOf, type DrillFinding, type DrillResult, type DrillWarning, type DrillWorkload } from '#lab';
import { isSystemObject } from '#rules';
import { reportedWords } from '#diagnoses';
import { explainBlocking } from './blocked-drains.ts';
import { protects } from './budgets.ts';
import { explainWorkload } from './causes.ts';
import { withCure } from './cures.ts';
import { staysShort } from './missing-pods.ts';
import { isOutage } from './results.ts';
import { kindOf, selects, servicesOf, type Routes } from './services.ts';
import type { Subject } from './subjects.ts';
import { budgetsOf, isOfOneNode, podsLeft, volumesOf, type Explanation, type Surroundings } from './surroundings.ts';
import { textOf } from './targets.ts';
import type { Observed, ObservedVisit, ObservedWorkload } from './trial.ts';
import { ownerKey, rowKey, workloadKeyOf } from './workloads.ts';

const VERDICTS = { ok: 'survives', degraded: 'survives', recovered: 'outage', down: 'down' } as const;
const WORST_FIRST: readonly DrillWorkload['verdict'][] = ['down', 'outage', 'unmeasured', 'survives'];

export interface Judged extends Pick<DrillWorkload, 'verdict' | 'seconds' | 'isBelowBudget' | 'trial'> {
  readonly explanation: Explanation;
  readonly warnings: readonly DrillFinding[];
}

/** Returns each workload's worst visit. If some of a Service's workloads lost pods, the others aren't to blame for its failures. */
export function visitsByWorkload({ visits, dns, workloads }: Observed, routes: Routes): Map<ObservedWorkload, ObservedVisit> {
  const found = new Map<ObservedWorkload, ObservedVisit>();
  const ofServices = [...visits, ...(dns ? [dns] : [])].filter(({ target }) => kindOf(target) === 'Service');
  for (const visit of ofServices.sort((a, b) => compareResults(a.result, b.result))) {
    const [service] = servicesOf(visit.target, routes);
    const behind = workloads.filter(({ before }) => service && before.some((pod) => selects(service, pod)));
    const hit = behind.filter(({ fewest, before }) => fewest < before.length);
    for (const workload of hit.length > 0 ? hit : behind) if (!found.has(workload)) found.set(workload, visit);
  }
  return found;
}

/** Returns the paths at which the pods that are gone had an `emptyDir` volume. */
function lostDirectories({ lost, kind }: ObservedWorkload, { after, trial }: Observed): string[] {
  const isGone = trial.action === 'power-off' && kind !== 'DaemonSet';
  const pod = lost.find(({ metadata }) => isGone || !after.pods.some((each) => each.metadata.uid === metadata.uid));
  const names = (pod?.spec.volumes ?? []).filter(({ emptyDir }) => emptyDir).map(({ name }) => name);
  const mounts = (pod?.spec.containers ?? []).flatMap(({ volumeMounts = [] }) => volumeMounts);
  return [...new Set(mounts.filter(({ name }) => names.includes(name)).map(({ mountPath }) => mountPath))];
}

/** Warns if a drain took all of a workload's pods, and nothing but the quick start of the new ones prevented an outage. */
function startWarning(workload: ObservedWorkload, observed: Observed, around: Surroundings): DrillFinding | false {
  const { before, fewest, firstEvictedMs, lastStoppedMs } = workload;
  const pod = before[0]!;
  const wasDrained = observed.trial.action !== 'power-off' && firstEvictedMs !== undefined && lastStoppedMs !== undefined;
  if (!wasDrained || fewest === 0 || isSystemObject(workload)) return false;
  const isProtected = budgetsOf(pod, around).some((budget) => protects(budget, workload, observed.before.pods));
  if (!isProtected) return { what: 'quickStart', count: Math.ceil((lastStoppedMs - firstEvictedMs) / 1_000) };
  const isProbed = pod.spec.containers.some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe);
  return !isProbed && around.services.some((service) => selects(service, pod)) && { what: 'unprobedStart' };
}

function warningsOf(workload: ObservedWorkload, observed: Observed, around: Surroundings, required: number): DrillFinding[] {
  const { kind, before, serving, fewest, healing, refusingWebhook } = workload;
  const total = before.length;
  const directories = lostDirectories(workload, observed);
  const hasLeftDeadNode = observed.trial.action === 'power-off' && healing.outcome === 'recovered';
  const warnings: (DrillFinding | false)[] = [
    serving > 0 && staysShort(workload, observed) && { what: 'staysShort', count: serving, total },
    fewest > 0 && fewest < required && required <= total && { what: 'belowBudget', count: fewest, total: required },
    kind === 'StatefulSet' &&
      fewest > 0 &&
      2 * fewest <= total &&
      withCure({ what: 'majorityLost', workloadKey: workload.key, count: fewest, total }, observed, around),
    directories.length > 0 && { what: 'dataLost', detail: directories.join(', ') },
    hasLeftDeadNode && workload.lost.some((pod) => volumesOf(pod, around).some(isOfOneNode)) && { what: 'volumeMoved' },
    refusingWebhook !== undefined && { what: 'podsRefused', name: refusingWebhook },
    startWarning(workload, observed, around),
  ];
  return warnings.filter((each) => each !== false);
}

export function judgeWorkload(
  workload: ObservedWorkload,
  visit: ObservedVisit | undefined,
  observed: Observed,
  around: Surroundings,
): Judged {
  const result = worstOf(visit ? [workload.own, visit.result] : [workload.own]);
  const { currentHealthy = 0, desiredHealthy = 0 } = budgetsOf(workload.before[0]!, around)[0]?.status ?? {};
  const isBelowBudget = staysShort(workload, observed) && currentHealthy < desiredHealthy && result.outcome !== 'down';
  const left = observed.drainError === undefined ? [] : podsLeft(observed).filter((pod) => workloadKeyOf(pod) === workload.key);
  const blocking = explainBlocking(left, observed, around);
  const warnings = warningsOf(workload, observed, around, desiredHealthy);
  if (blocking) warnings.unshift({ what: 'blocksDrain', machine: observed.lastDrained ?? observed.trial.machine });
  const isFailing = isOutage(result) || isBelowBudget;
  return {
    ...(isBelowBudget
      ? { verdict: 'down', seconds: workload.healing.seconds, isBelowBudget }
      : { verdict: VERDICTS[result.outcome], seconds: result.seconds }),
    trial: observed.trial,
    explanation: blocking && !isFailing ? blocking : explainWorkload(workload, result, visit, observed, around),
    warnings,
  };
}

/** Mentions the Services that a workload names and that failed entirely. */
export function namedOutages({ named }: Subject, services: Readonly<Record<string, DrillResult>>): DrillFinding[] {
  return named.flatMap((name) => {
    const result = services[name];
    return result && isOutage(result) ? { what: result.outcome === 'down' ? 'namedDown' : 'namedOutage', name, count: result.seconds } : [];
  });
}

export function rowOf(subject: Subject, judged: Omit<Judged, 'explanation'>, finding: DrillFinding): DrillWorkload {
  const warnings = [...judged.warnings, ...subject.warnings].map((each): DrillWarning => ({ text: textOf(each), finding: each }));
  const words = reportedWords(finding);
  const idle = finding.what === 'noReplicas' && { isScaledToZero: true as const };
  return { kind: subject.kind, name: `${subject.namespace}/${subject.name}`, ...judged, ...idle, ...words, warnings, finding };
}

const warns = ({ warnings }: DrillWorkload, what: DrillFinding['what']): number =>
  Number(warnings.some(({ finding }) => finding.what === what));

/** The numbers to sort by, the most important first. */
function badnessOf(row: DrillWorkload): number[] {
  const ofSurvivor = row.verdict === 'survives' ? [warns(row, 'blocksDrain'), warns(row, 'staysShort')] : [Number(!row.isBelowBudget), 0];
  const { verdict, seconds, cause, finding } = row;
  return [-WORST_FIRST.indexOf(verdict), ...ofSurvivor, seconds, Number(cause !== null), Number(finding.what !== 'untouched')];
}

function worstFirst(a: DrillWorkload, b: DrillWorkload): number {
  const other = badnessOf(b);
  const differences = badnessOf(a).map((value, at) => other[at]! - value);
  return differences.find((difference) => difference !== 0) ?? 0;
}

/** Keeps one warning of each kind: that of the longest outage, or else with the fewest pods. */
function gravestOf(warnings: readonly DrillWarning[]): DrillWarning[] {
  const gravest = new Map<string, DrillWarning>();
  const weightOf = ({ finding: { what, count = 0 } }: DrillWarning): number => (what.startsWith('named') ? count : -count);
  for (const warning of warnings) {
    const key = warning.finding.name ?? warning.finding.what;
    const known = gravest.get(key);
    if (!known || weightOf(warning) > weightOf(known)) gravest.set(key, warning);
  }
  return [...gravest.values()];
}

/** Returns each workload's worst row, with the warnings of all its rows. One that no trial has touched wasn't measured. */
export function worstRows(subjects: readonly Subject[], rows: readonly DrillWorkload[]): DrillWorkload[] {
  const byKey = new Map<string, DrillWorkload[]>();
  for (const row of rows) byKey.set(rowKey(row), [...(byKey.get(rowKey(row)) ?? []), row]);
  const worst = subjects.map((subject) => {
    const own = byKey.get(ownerKey(subject))?.sort(worstFirst);
    if (own) {
      const ofOthers = own.slice(1).flatMap(({ warnings, trial }) => warnings.map((each) => ({ ...each, ...(trial && { trial }) })));
      const row = { ...own[0]!, warnings: gravestOf([...own[0]!.warnings, ...ofOthers]) };
      return row.finding.what === 'untouched' ? { ...row, verdict: 'unmeasured' as const, trial: null } : row;
    }
    return rowOf(subject, { verdict: 'unmeasured', seconds: 0, trial: null, warnings: [] }, subject.unmeasured ?? { what: 'notTried' });
  });
  return worst.sort(worstFirst);
}
