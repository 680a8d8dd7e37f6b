/** The stored results of tasks, and of the faults in "Find the fault". */
import { isRecord, newer, type RecordKind } from './records.ts';

export interface Score {
  readonly points: number;
  readonly of: number;
}

export interface TaskResult {
  /** The latest attempt's seed. */
  readonly seed: number;
  /** How many attempts were graded. */
  readonly attempts: number;
  /** The first grade of the first attempt. */
  readonly first: Score;
  readonly best: Score;
  /** How many hints the learner had opened for the best grade. */
  readonly hints: number;
  /** The real time of the latest grade. */
  readonly atMs: number;
  /** The real time of the first grade. */
  readonly firstMs?: number;
}

const isScore = (value: unknown): boolean =>
  isRecord(value) && typeof value.points === 'number' && typeof value.of === 'number' && value.points >= 0 && value.of >= value.points;
const shareOf = ({ points, of }: Score): number => points / Math.max(of, 1);

export const TASKS: RecordKind<TaskResult> = {
  key: 'tabernetes-tasks',
  isValid: (value): value is TaskResult =>
    isRecord(value) &&
    [value.seed, value.attempts, value.hints, value.atMs, value.firstMs ?? 0].every(Number.isFinite) &&
    [value.first, value.best].every(isScore),
  combine(one, other) {
    const { seed, atMs } = newer(one, other);
    const firstMsOf = (result: TaskResult): number => result.firstMs ?? result.atMs;
    const earliest = firstMsOf(other) < firstMsOf(one) ? other : one;
    const { best, hints } = (shareOf(other.best) - shareOf(one.best) || one.hints - other.hints) > 0 ? other : one;
    return {
      seed,
      attempts: Math.max(one.attempts, other.attempts),
      first: earliest.first,
      best,
      hints,
      atMs,
      firstMs: firstMsOf(earliest),
    };
  },
};

/**
 * The hints and solution that the learner has seen for one variant of a task. The record is kept after the attempt's cluster is deleted.
 */
export interface TaskHelp {
  readonly hints: number;
  readonly isRevealed: boolean;
  readonly atMs: number;
}

/** The help records, keyed by `ID/SEED`. A variant gets a record as soon as the learner has worked on it. */
export const HELP: RecordKind<TaskHelp> = {
  key: 'tabernetes-help',
  isValid: (value): value is TaskHelp => isRecord(value) && [value.hints, value.atMs].every(Number.isFinite),
  combine: (one, other) => ({
    hints: Math.max(one.hints, other.hints),
    isRevealed: one.isRevealed || other.isRevealed,
    atMs: Math.max(one.atMs, other.atMs),
  }),
  limit: { count: 100, timeOf: ({ atMs }) => atMs },
};

/** The result for one variant of the "Find the fault" lesson that the learner has finished. */
export interface FaultResult {
  /** Whether the learner's first diagnosis was right in at least one attempt. */
  readonly isSolved: boolean;
}

/** The results of the "Find the fault" lesson, keyed by variant ID. */
export const FAULTS: RecordKind<FaultResult> = {
  key: 'tabernetes-faults',
  isValid: (value): value is FaultResult => isRecord(value) && typeof value.isSolved === 'boolean',
  combine: (one, other) => ({ isSolved: one.isSolved || other.isSolved }),
};
