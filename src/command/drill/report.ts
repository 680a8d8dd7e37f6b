/** The report of `tabernetes drill`, which --json prints, and its verdict. Pure. */
import { compareResults, type DrillReport, type DrillResult, type DrillTrial, type DrillWorkload } from '#lab';
import { rowKey } from '#lab/drill';
import type { SkippedFile } from './input.ts';
import type { ClusterOptions } from './options.ts';
import type { InertObject } from './selection.ts';
import type { AssumedClass } from './storage.ts';
import type { Supplied } from './supplies.ts';

export type Row = Omit<DrillWorkload, 'finding' | 'warnings'> & { readonly warnings: readonly string[] };
export type Trial = Omit<DrillTrial, 'finding' | 'foldKey' | 'workloads'> & { readonly workloads: readonly Row[] };

/** Something that fails a drill only with --strict. */
export interface Concern {
  readonly what: 'down' | 'outage' | 'unmeasured';
  /** Such as `Deployment default/web`. */
  readonly subject: string;
  readonly text: string;
}

export interface Report {
  readonly passed: boolean;
  /** The reason for the exit code 2. */
  readonly error?: string;
  /** The reasons for the exit code 1. */
  readonly failures: readonly string[];
  readonly concerns: readonly Concern[];
  readonly workloads: readonly Row[];
  readonly trials: readonly Trial[];
  readonly supplied: readonly Supplied[];
  readonly ignored: readonly string[];
  readonly cluster: ClusterOptions;
  readonly unmeasured: readonly Pick<DrillReport['unmeasured'][number], 'kind' | 'name' | 'reason' | 'isScaledToZero'>[];
  readonly notes: readonly { readonly kind: string; readonly name: string; readonly text: string }[];
  readonly standInImages: readonly string[];
  readonly inertObjects: readonly InertObject[];
  readonly storage: readonly AssumedClass[];
  readonly assumptions: readonly string[];
  readonly limits: readonly string[];
  readonly skippedFiles: readonly SkippedFile[];
  readonly warnings: readonly string[];
}

const LIMITS: readonly string[] = [
  'Nothing replaces a dead node, or gives it the out-of-service taint. A cloud or an administrator may do either.',
  'The drill tried one placement of the pods. Another --seed, or a rollout, can place them differently.',
];
const REPLICATION =
  "One ready pod counts as a StatefulSet's survival. That's true only if its pods replicate their data. Raising the replicas of a plain database gives you separate databases.";

export const limitsOf = (workloads: readonly Pick<Row, 'kind'>[]): readonly string[] =>
  workloads.some(({ kind }) => kind === 'StatefulSet') ? [REPLICATION, ...LIMITS] : LIMITS;

/** A trial's results, each with a label such as `Service default/web`. */
function resultsOf({ services, ingresses }: Pick<Trial, 'services' | 'ingresses'>): [label: string, result: DrillResult][] {
  const labeled = (kind: string, results: Trial['services']) =>
    Object.entries(results).map(([name, result]): [string, DrillResult] => [`${kind} ${name}`, result]);
  return [...labeled('Service', services), ...labeled('Ingress', ingresses)];
}

export function titleOf({ action, machine }: Pick<Trial, 'action' | 'machine'>): string {
  if (action === 'rolling-drain') return 'Rolling drain';
  return `${action === 'drain' ? 'Drain' : 'Power off'} ${machine}`;
}

export function plainRow({ finding: _finding, warnings, ...row }: DrillWorkload): Row {
  return { ...row, warnings: warnings.map(({ text, trial }) => (trial ? `${titleOf(trial)}: ${text}` : text)) };
}

export function verdictOf({ verdict, seconds, isBelowBudget, isScaledToZero }: Row): string {
  if (isScaledToZero) return 'nothing to measure';
  if (isBelowBudget) return 'stays below its budget';
  const survives = seconds > 0 ? `survives, partly failing for ${seconds} s` : 'survives';
  return { survives, outage: `outage of ${seconds} s`, down: 'stays down', unmeasured: 'not measured' }[verdict];
}

/** Returns the worst trial of each Service and Ingress, by its label. */
export function worstResults(trials: readonly Trial[]): Map<string, { trial: Trial; result: DrillResult }> {
  const worst = new Map<string, { trial: Trial; result: DrillResult }>();
  for (const trial of trials)
    for (const [label, result] of resultsOf(trial))
      if (!worst.has(label) || compareResults(result, worst.get(label)!.result) < 0) worst.set(label, { trial, result });
  return worst;
}

/** `unmeasured` also has the skipped webhooks, because losing their pods could block every write. */
export function concernsOf({ workloads, trials, unmeasured }: Pick<Report, 'workloads' | 'trials' | 'unmeasured'>): Concern[] {
  const concerns: Concern[] = [];
  for (const row of workloads) {
    const { verdict, trial } = row;
    const subject = rowKey(row);
    const text = trial ? `${titleOf(trial)}: ${subject}: ${verdictOf(row)}.` : `${subject} wasn't measured.`;
    if (verdict !== 'survives' && !row.isScaledToZero) concerns.push({ what: verdict, subject, text });
  }
  for (const [subject, { trial, result }] of worstResults(trials)) {
    const { outcome, seconds } = result;
    const lasting = trials.find((each) => resultsOf(each).some(([label, { isStillDegraded }]) => label === subject && isStillDegraded));
    if (lasting) concerns.push({ what: 'down', subject, text: `${titleOf(lasting)}: ${subject} keeps failing in part.` });
    // A Service's outage is in the row of its workload.
    else if (outcome === 'recovered' && subject.startsWith('Ingress'))
      concerns.push({ what: 'outage', subject, text: `${titleOf(trial)}: ${subject}: outage of ${seconds} s.` });
  }
  if (trials.some(({ dns }) => dns === null))
    concerns.push({ what: 'unmeasured', subject: 'DNS', text: "Name resolution wasn't measured." });
  for (const { kind, name } of unmeasured.filter(({ isScaledToZero }) => !isScaledToZero))
    concerns.push({ what: 'unmeasured', subject: `${kind} ${name}`, text: `${kind} ${name} wasn't measured.` });
  return [...new Map(concerns.map((each) => [each.text, each])).values()];
}

export function failuresOf(
  trial: Pick<Trial, 'action' | 'machine' | 'blocked' | 'services' | 'ingresses'>,
  maxSeconds = Infinity,
): string[] {
  const outages = resultsOf(trial).flatMap(([label, { outcome, seconds }]) => {
    if (outcome === 'down') return `${label} stays down`;
    return seconds > maxSeconds ? `${label} fails for ${seconds} s, and --max-outage is ${maxSeconds} s` : [];
  });
  return [...(trial.blocked ? ['the drain is blocked'] : []), ...outages].map((failure) => `${titleOf(trial)}: ${failure}.`);
}
