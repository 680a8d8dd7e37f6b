/** The stored record of a running or finished exam, and its scoring. */
import { without } from '#stdlib';
import { isRecord } from '../progress/records.ts';
import type { Grade } from '../practice/grade.ts';

/** How long each kind of exam lasts. */
export const EXAM_MINUTES = { full: 120, short: 20, architecture: 30 } as const;
export type ExamKind = keyof typeof EXAM_MINUTES;

/** The CKA's pass mark, in percent. */
export const PASS_MARK = 66;

/** A task, or a question of the multiple-choice test. */
export interface ExamItem {
  readonly id: string;
  /** A task's domain, or the quiz that a question comes from. */
  readonly group: string;
  /** The item's share of the exam's score, in percent. */
  readonly weight: number;
  readonly of: number;
  /** The points earned, or undefined until the item is graded. */
  readonly points?: number;
  readonly isFlagged?: boolean;
  /** Whether the task's cluster has been saved, or the question has been answered. */
  readonly isBegun?: boolean;
  /** The seed that selects the task's variant. */
  readonly seed: number;
  /** The Kubernetes version that the task had when the exam was drawn. Questions have none. */
  readonly kubernetesVersion?: string | undefined;
  /** The task's detailed grade. It's missing if the task was never opened or couldn't be graded. */
  readonly grade?: Grade;
  /** For a question, `answer` is the right choice and `choice` is the learner's. */
  readonly answer?: string;
  readonly choice?: string;
}

/** One sitting of an exam, identified by its start time. All times are real wall clock times. */
export interface ExamRecord {
  readonly kind: ExamKind;
  readonly startedMs: number;
  /** When the learner ended the exam, or its time ran out. */
  readonly endedMs?: number;
  /** The index of the current item. */
  readonly at: number;
  readonly items: readonly ExamItem[];
}

/** An exam's score. Each group's `points` and `of` are in percent of the whole exam. */
export interface ExamScore {
  readonly percent: number;
  readonly isPassed: boolean;
  /** The scores per domain or quiz, highest weight first. */
  readonly groups: readonly { readonly group: string; readonly points: number; readonly of: number }[];
}

/** A tolerance for floating-point error in sums of weights. */
const ROUNDING_ERROR = 1e-9;

export const sumOf = <T>(all: readonly T[], value: (each: T) => number): number => all.reduce((sum, each) => sum + value(each), 0);

/** Scores an exam. The percentage is rounded down, so that a failed exam never displays the pass mark. */
export function examScore({ items }: Pick<ExamRecord, 'items'>): ExamScore {
  const groups = [...new Set(items.map(({ group }) => group))].map((group) => {
    const own = items.filter((item) => item.group === group);
    return { group, points: sumOf(own, ({ weight, points = 0, of }) => (weight * points) / of), of: sumOf(own, ({ weight }) => weight) };
  });
  const percent = Math.floor(sumOf(groups, ({ points }) => points) + ROUNDING_ERROR);
  return { percent, isPassed: percent >= PASS_MARK, groups: groups.sort((a, b) => b.of - a.of) };
}

export const deadlineOf = ({ kind, startedMs }: ExamRecord): number => startedMs + EXAM_MINUTES[kind] * 60_000;

const isAmount = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value) && value >= 0;

const isListOf = (list: unknown, isValid: (each: Record<string, unknown>) => boolean): boolean =>
  Array.isArray(list) && list.every((each) => isRecord(each) && isValid(each));

const isExplanation = (value: unknown): boolean =>
  isRecord(value) && [value.found, value.expected, value.where ?? ''].every((text) => typeof text === 'string');

const isGrade = (value: unknown): boolean =>
  isRecord(value) &&
  isListOf(Object.values(value.details ?? {}), ({ explanation }) => explanation === undefined || isExplanation(explanation)) &&
  isListOf(
    value.checks,
    ({ id, text, found = '', expected = '', points, of }) =>
      [id, text, found, expected].every((each) => typeof each === 'string') && [points, of].every(Number.isFinite),
  ) &&
  isListOf(value.damage, ({ what, name }) => ['deleted', 'unavailable', 'stopped'].includes(what as string) && typeof name === 'string');

function isItem(value: unknown): boolean {
  if (!isRecord(value) || (value.grade !== undefined && !isGrade(value.grade))) return false;
  const { id, group, answer = '', choice = '', kubernetesVersion = '', weight, seed, of, points = 0 } = value;
  const hasTexts = [id, group, answer, choice, kubernetesVersion].every((text) => typeof text === 'string');
  return hasTexts && isAmount(weight) && isAmount(seed) && isAmount(of) && isAmount(points) && of > 0 && points <= of;
}

/** Checks a record from storage or from a file. */
export function isExamRecord(value: unknown): value is ExamRecord {
  if (!isRecord(value) || !Array.isArray(value.items) || !value.items.every(isItem)) return false;
  const { kind, startedMs, endedMs = 0, at, items } = value;
  return Object.keys(EXAM_MINUTES).includes(kind as string) && [startedMs, endedMs, at].every(isAmount) && (at as number) in items;
}

/** Drops the field with which a stored exam's tasks asked for a lenient cluster. */
export const withoutLeniency = (exam: ExamRecord): ExamRecord => ({
  ...exam,
  items: exam.items.map((item) => without(item, 'keepsRemoved')),
});
