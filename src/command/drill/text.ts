/** Prints a report for a person, in 100 columns. Pure. */
import { formatQuantity, quantityFromUnits } from '#apimachinery';
import type { DrillResult } from '#lab';
import { rowKey, unmeasuredLine } from '#lab/drill';
import { titleOf, verdictOf, worstResults, type Concern, type Report, type Row, type Trial } from './report.ts';

const WIDTH = 100;
const LISTED_MAX = 8;
const COLUMNS = { subjectMax: 42, result: 35 } as const;
const CONCERNS: Readonly<Record<Concern['what'], string>> = { down: 'Not back', outage: 'Total outage', unmeasured: 'Not measured' };
/** Control characters other than the line break, and those that reorder text. */
const UNSAFE = /(?!\n)[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;

/** Writes characters that a terminal would act on as escapes, in the form that JSON has too. */
export const printable = (text: string): string => text.replace(UNSAFE, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Breaks a text into lines. The first starts with `prefix`, and the others are indented to match. */
function wrap(prefix: string, text: string): string[] {
  const room = WIDTH - prefix.length;
  const words = printable(text.replaceAll('\n', ' ')).match(new RegExp(`\\S{1,${room}}`, 'gu')) ?? [];
  const lines: string[] = [];
  for (const word of words)
    if (lines.length > 0 && lines.at(-1)!.length + word.length < room) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  return lines.map((line, index) => (index === 0 ? prefix : ' '.repeat(prefix.length)) + line);
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

const listed = (items: readonly string[]): string =>
  items.slice(0, LISTED_MAX).join(', ') + (items.length > LISTED_MAX ? ` and ${items.length - LISTED_MAX} more` : '');

/** Returns one sentence for each reason, with the items that it applies to. */
export function byReason<T extends { readonly reason: string }>(items: readonly T[], labelOf: (item: T) => string): string[] {
  const reasons = [...new Set(items.map(({ reason }) => reason))];
  return reasons.map((reason) => `${reason}: ${listed(items.filter((item) => item.reason === reason).map(labelOf))}.`);
}

function wordResult({ outcome, seconds, isStillDegraded }: DrillResult): string {
  if (isStillDegraded) return 'still partly failing at the end';
  return { ok: 'survives', degraded: `survives, partly failing for ${seconds} s`, recovered: `outage of ${seconds} s`, down: 'stays down' }[
    outcome
  ];
}

/** Returns the last line. It isn't wrapped, so that it's whole where only the end of the output is shown. */
function lastLine({ concerns, trials, inertObjects, ignored, workloads, notes, warnings }: Report): string {
  const remarkCount = workloads.flatMap((row) => row.warnings).length + notes.length + warnings.length;
  const groups = Object.entries(CONCERNS).flatMap(([what, title]) => {
    const subjects = new Set(concerns.filter((each) => each.what === what).map(({ subject }) => subject));
    return subjects.size > 0 ? `${title}: ${listed([...subjects])}.` : [];
  });
  const sentences = [
    groups.length > 0
      ? 'The exit code is 0, but --strict would fail.'
      : `Passed ${counted(trials.length, 'trial')}: every workload survives.`,
    ...groups,
    groups.length === 0 && remarkCount > 0 && `The report has ${counted(remarkCount, 'remark')}.`,
    !trials.some(({ action }) => action === 'rolling-drain') && 'No rolling drain was tried.',
    ignored.length > 0 && `--ignore left out ${counted(ignored.length, 'object')}.`,
    inertObjects.length > 0 && `Nothing acted on ${counted(inertObjects.length, 'object')}.`,
  ];
  return printable(sentences.filter(Boolean).join(' '));
}

/** Returns a line for each workload and Ingress, with its warnings below it. */
function tableOf({ workloads, trials }: Report): string[] {
  const ofWorkloads = workloads.map((row) => ({
    subject: rowKey(row),
    result: verdictOf(row),
    title: row.trial && row.cause !== null ? titleOf(row.trial) : '',
    remarks: [...(row.cause === null ? [row.summary] : []), ...row.warnings],
  }));
  const ofIngresses = [...worstResults(trials)]
    .filter(([subject]) => subject.startsWith('Ingress'))
    .map(([subject, { trial, result }]) => ({
      subject,
      result: wordResult(result),
      title: result.seconds > 0 ? titleOf(trial) : '',
      remarks: [],
    }));
  const rows = [{ subject: 'WORKLOAD', result: 'RESULT', title: 'WORST TRIAL', remarks: [] }, ...ofWorkloads, ...ofIngresses];
  const width = Math.min(COLUMNS.subjectMax, Math.max(...rows.map(({ subject }) => subject.length)));
  return rows.flatMap(({ subject, result, title, remarks }) => {
    const isShort = subject.length <= width;
    const line = `${(isShort ? printable(subject) : '').padEnd(width)}  ${result.padEnd(COLUMNS.result)}  ${title}`.trimEnd();
    return [...(isShort ? [] : wrap('', subject)), line, ...remarks.flatMap((remark) => wrap('  - ', remark))];
  });
}

function explanation(title: string, { cause, cure }: Pick<Row, 'cause' | 'cure'>): string[] {
  return [...wrap('', title), ...wrap('  Cause: ', cause ?? ''), ...wrap('  Cure:  ', cure ?? '')];
}

/** Workloads with the same verdict and cure share the explanation of the worst one. */
function causesOf(workloads: readonly Row[]): string[][] {
  const groups = new Map<string, Row[]>();
  for (const row of workloads.filter(({ cause }) => cause !== null)) {
    const key = `${row.verdict} ${row.cure}`;
    groups.set(key, [...(groups.get(key) ?? []), row]);
  }
  return [...groups.values()].map(([worst, ...others]) => {
    const likewise = others.length > 0 ? ` (and likewise ${listed(others.map(({ name }) => name))})` : '';
    return explanation(`${worst!.kind} ${worst!.name}${likewise}`, worst!);
  });
}

/** Explains the blocked drains whose cure no workload's row has. */
function blockedOf(trials: readonly Trial[], workloads: readonly Row[]): string[][] {
  const unexplained = trials.filter(({ blocked, cure }) => blocked && !workloads.some((row) => row.cure === cure));
  return [...new Map(unexplained.reverse().map((trial) => [trial.summary, trial])).values()].map((trial) =>
    explanation(`${titleOf(trial)} is blocked`, trial),
  );
}

const section = (title: string, items: readonly string[]): string[] =>
  items.length > 0 ? [title, ...items.flatMap((item) => wrap('  - ', item))] : [];

const capped = (items: readonly string[]): readonly string[] =>
  items.length > LISTED_MAX ? [...items.slice(0, LISTED_MAX), `${items.length - LISTED_MAX} more, which --json lists.`] : items;

function verdictLines(report: Report): string[] {
  const { error, failures } = report;
  if (failures.length > 0) return section('Failed', capped(failures));
  return error === undefined ? [lastLine(report)] : ['Incomplete: the exit code is 2, for the reason on standard error.'];
}

export function formatReport(report: Report): string {
  const { cluster, standInImages, inertObjects, unmeasured, skippedFiles, workloads, trials } = report;
  const size = `${counted(cluster.cpus, 'CPU')} and ${formatQuantity(quantityFromUnits(cluster.memoryBytes, 'BinarySI'))} each`;
  const nodes = `${counted(cluster.workers, 'worker node')} with ${size}, in ${counted(cluster.zones, 'zone')}`;
  const standIns =
    standInImages.length > 0 ? `Stand-ins ran in place of these images, so none of their code did: ${listed(standInImages)}.` : [];
  const blocks = [
    wrap('', `Kubernetes ${cluster.kubernetesVersion}, ${nodes}, seed ${cluster.seed}`),
    tableOf(report),
    ...causesOf(workloads),
    ...blockedOf(trials, workloads),
    section('Not measured', unmeasured.map(unmeasuredLine)),
    section(
      'Notes',
      report.notes.map(({ kind, name, text }) => `${kind} ${name}: ${text}`),
    ),
    section('Missing from the manifests, and supplied', report.supplied.map(rowKey)),
    section('Ignored', report.ignored),
    section('Objects that nothing acts on', byReason(inertObjects, rowKey)),
    section(
      'Skipped files',
      byReason(skippedFiles, ({ path }) => path),
    ),
    section('Warnings', capped(report.warnings)),
    section('What the drill assumed', report.assumptions),
    section("What the drill can't know", [standIns, report.limits].flat()),
    verdictLines(report),
  ];
  return blocks.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n');
}
