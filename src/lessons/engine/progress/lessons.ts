/** The stored progress of each lesson: the best attempt, and the learner's position in the latest one. */
import { skipped } from '../passed-step.ts';
import type { PassedStep, YourTurnResult } from '../session-state.ts';
import { isRecord, newer, type RecordKind } from './records.ts';

/** The data needed to replay an attempt. */
export interface AttemptSteps {
  readonly seed: number;
  readonly passed: readonly PassedStep[];
  /** The indexes of the steps in which a check rejected the learner's answer. */
  readonly refused?: readonly number[];
  /** The hints that were opened, as `step/hint`. */
  readonly hints?: readonly string[];
}

/** A lesson's saved progress. The fields from `AttemptSteps` describe the best attempt. */
export interface LessonProgress extends AttemptSteps {
  /** The latest attempt. It's omitted if that is also the best attempt. */
  readonly latest?: AttemptSteps;
  /** Whether the learner has finished the lesson in any attempt. */
  readonly isDone: boolean;
  /** The best result of the final "Your turn" exercise in any attempt. */
  readonly yourTurn?: YourTurnResult;
  /** The real time spent on all attempts together. */
  readonly spentMs: number;
  /** Real wall clock of the last change. */
  readonly atMs: number;
}

const isStep = (step: unknown): boolean =>
  isRecord(step) && Array.isArray(step.outcomes) && step.outcomes.every(isRecord) && Array.isArray(step.checks) && isRecord(step.shown);

const hasSteps = (value: unknown): value is Record<string, unknown> =>
  isRecord(value) &&
  Number.isFinite(value.seed) &&
  Array.isArray(value.passed) &&
  value.passed.every(isStep) &&
  [value.refused ?? [], value.hints ?? []].every(Array.isArray);

const stepsOf = ({ seed, passed, refused, hints }: AttemptSteps): AttemptSteps => ({
  seed,
  passed,
  ...(refused?.length && { refused }),
  ...(hints?.length && { hints }),
});

export const latestOf = (progress: LessonProgress): AttemptSteps => stepsOf(progress.latest ?? progress);

/** Returns an attempt's sort key: the steps that the learner did, then their right predictions, then all their predictions. */
function rankOf({ passed }: AttemptSteps): number[] {
  const own = passed.filter(({ isSkipped }) => !isSkipped);
  const guessed = own.flatMap(({ outcomes, isDisturbed }) => (isDisturbed ? [] : outcomes)).filter(({ said }) => said !== '');
  return [own.length, guessed.filter(({ isRight }) => isRight).length, guessed.length];
}

/** Returns a positive number if `one` is the better attempt. */
export function compareAttempts(one: AttemptSteps, other: AttemptSteps): number {
  const otherRank = rankOf(other);
  return (
    rankOf(one)
      .map((value, at) => value - otherRank[at]!)
      .find(Boolean) ?? 0
  );
}

export const LESSONS: RecordKind<LessonProgress> = {
  key: 'tabernetes-progress',
  isValid: (value): value is LessonProgress =>
    hasSteps(value) && [value.spentMs, value.atMs].every(Number.isFinite) && (value.latest === undefined || hasSteps(value.latest)),
  combine(stored, other) {
    const [recent, older] = newer(stored, other) === stored ? [stored, other] : [other, stored];
    const [better, worse] = compareAttempts(older, recent) > 0 ? [older, recent] : [recent, older];
    // If the worse attempt got further by skipping steps, append those steps as skipped.
    const best = stepsOf({ ...better, passed: [...better.passed, ...worse.passed.slice(better.passed.length).map(skipped)] });
    const latest = latestOf(recent);
    const [yourTurn] = [stored.yourTurn, other.yourTurn].filter((each) => each !== undefined).sort((a, b) => a.hints - b.hints);
    return {
      ...best,
      ...(JSON.stringify(latest) !== JSON.stringify(best) && { latest }),
      isDone: stored.isDone || other.isDone,
      ...(yourTurn && { yourTurn }),
      spentMs: Math.max(stored.spentMs, other.spentMs),
      atMs: recent.atMs,
    };
  },
};
