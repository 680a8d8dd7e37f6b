/** Formats the results of the generated requests, and checks them against the targets. */
import { describeCase, operationOf } from './cases.ts';
import type { Difference } from './json.ts';
import { differingLevels, isOwnServerError, LEVELS, type Level, type Result } from './levels.ts';
import { isSuccess } from './server.ts';

/** The lowest share of equal cases that passes, in percent. The other levels are only reported. */
const TARGETS: Partial<Record<Level, number>> = { status: 99, causes: 99, objects: 99, text: 94 };
const SHOWN_LENGTH_MAX = 300;
const SHOWN_CONTEXT = 80;
const SHOWN_PER_CASE = 2;

export interface Report {
  readonly lines: readonly string[];
  readonly isPassed: boolean;
}

function tally(results: readonly Result[], level: Level): { readonly counts: string; readonly percent: number } {
  const judged = results.flatMap(({ levels }) => (levels[level] ? [levels[level]] : []));
  const equal = judged.filter((found) => found.length === 0).length;
  return { counts: `${equal}/${judged.length}`, percent: judged.length === 0 ? 100 : Math.floor((1000 * equal) / judged.length) / 10 };
}

function groupBy(results: readonly Result[], keyOf: (result: Result) => string): [string, Result[]][] {
  const groups = new Map<string, Result[]>();
  for (const result of results) {
    const key = keyOf(result);
    if (!groups.get(key)?.push(result)) groups.set(key, [result]);
  }
  return [...groups];
}

function table(title: string, results: readonly Result[], keyOf: (result: Result) => string): string[] {
  const row = (name: string, cells: readonly string[]): string => name.padEnd(26) + cells.map((cell) => cell.padStart(15)).join('');
  const countsOf = (group: readonly Result[]): string[] => LEVELS.map((level) => tally(group, level).counts);
  const rows = groupBy(results, keyOf).map(([key, group]) => row(key, countsOf(group)));
  return [row(title, LEVELS), ...rows.sort(), ''];
}

function commonPrefixLength(one: string, other: string): number {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return length;
}

/** Long values are cut to the place where they begin to differ. */
export function formatDifference({ at, real, lab }: Difference): string[] {
  const [realText, labText] = [JSON.stringify(real) ?? '(nothing)', JSON.stringify(lab) ?? '(nothing)'];
  const start = Math.max(0, commonPrefixLength(realText, labText) - SHOWN_CONTEXT);
  const cut = (text: string): string => `${start > 0 ? '…' : ''}${text.slice(start, start + SHOWN_LENGTH_MAX)}`;
  return [`    ${at}`, `      real: ${cut(realText)}`, `      lab:  ${cut(labText)}`];
}

/** Describes a result's first difference without names, numbers and the path to a pod's spec, so that one cause forms one group. */
function signatureOf(result: Result): string {
  const level = differingLevels(result)[0]!;
  const { at, real, lab } = result.levels[level]![0]!;
  const general = (text: unknown): string =>
    String(text ?? '')
      .replace(/^.*? is invalid: \[?/, '')
      .replace(/"(?:[^"\\]|\\.)*"/g, '"…"')
      .replace(/(spec\.jobTemplate\.)?(spec\.)?template\./g, '')
      .replace(/-?\d+/g, 'N')
      .replace(/\s+/g, ' ');
  if (level === 'objects' || level === 'managedFields') return `${level}: ${general(at).split('.').slice(-2).join('.')}`;
  if (level !== 'text') return `${level}: ${at}: ${general(real ?? lab).slice(0, 90)}`;
  const texts = [general(real), general(lab)] as const;
  const start = texts[0].lastIndexOf(' ', commonPrefixLength(...texts)) + 1;
  return `text: ${texts.map((text) => text.slice(start, start + 30)).join(' ≠ ')}`;
}

function largestGroups(results: readonly Result[], count: number): string[] {
  const rankOf = ([first]: readonly Result[]): number => LEVELS.indexOf(differingLevels(first!)[0]!);
  const differing = results.filter((result) => differingLevels(result).length > 0);
  const groups = groupBy(differing, signatureOf).sort(([, one], [, other]) => rankOf(one) - rankOf(other) || other.length - one.length);
  const lines = groups.slice(0, count).flatMap(([signature, group]) => {
    const sizeOf = ({ testCase }: Result): number => JSON.stringify(testCase).length;
    const example = group.reduce((smallest, result) => (sizeOf(result) < sizeOf(smallest) ? result : smallest));
    const found = example.levels[differingLevels(example)[0]!]!.slice(0, SHOWN_PER_CASE);
    return [`${group.length} × ${signature}`, `    ${describeCase(example.testCase)}`, ...found.flatMap(formatDifference)];
  });
  return [...lines, `${Math.min(count, groups.length)} of ${groups.length} groups of differences are shown.`, ''];
}

export function reportRequests(results: readonly Result[], shownGroups: number): Report {
  const verdict = (target: string, isMet: boolean): string => `target ${target}: ${isMet ? 'met' : 'MISSED'}`;
  const isMet = (level: Level): boolean => tally(results, level).percent >= (TARGETS[level] ?? 0);
  const levelLines = LEVELS.filter((level) => results.some(({ levels }) => levels[level])).map((level) => {
    const { counts, percent } = tally(results, level);
    const target = TARGETS[level] === undefined ? 'no target' : verdict(`${TARGETS[level]} %`, isMet(level));
    return `${level.padEnd(14)}${percent.toFixed(1).padStart(6)} %${counts.padStart(12)}  ${target}`;
  });
  const serverErrors = results.filter(isOwnServerError).length;
  const accepted = results.filter(({ real, lab }) => !isSuccess(real) && isSuccess(lab)).length;
  const refused = results.filter(({ real, lab }) => isSuccess(real) && !isSuccess(lab)).length;
  return {
    isPassed: serverErrors === 0 && LEVELS.every(isMet),
    lines: [
      ...table('base', results, ({ testCase }) => testCase.base),
      ...table('operation', results, ({ testCase }) => operationOf(testCase)),
      ...largestGroups(results, shownGroups),
      `The lab accepts ${accepted} requests that the real server refuses, and refuses ${refused} that it accepts.`,
      ...levelLines,
      `${'own 500s'.padEnd(14)}${String(serverErrors).padStart(6)}${''.padEnd(16)}${verdict('0', serverErrors === 0)}`,
    ],
  };
}
