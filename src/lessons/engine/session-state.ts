/** The types of a lesson session's options, state and passed steps. */
import type { Lab } from '#lab';
import type { CheckState } from './check-run.ts';
import type { Advice } from './coach/advice.ts';
import type { Lesson } from './file/lesson.ts';
import type { Answer, Outcome } from './outcomes.ts';

export interface PassedStep {
  readonly answer?: Answer;
  readonly outcomes: readonly Outcome[];
  readonly checks: readonly string[];
  /** The step's duration in lab seconds. */
  readonly seconds: number;
  /** Maps each expression in the step's text to the value it displayed when the step passed. */
  readonly shown: Readonly<Record<string, string>>;
  /** Set if the lab ran the solution instead of the learner. */
  readonly isSkipped?: true;
  /** Set if an unplanned outage or deletion may have changed the step's outcome, so its prediction isn't graded. */
  readonly isDisturbed?: true;
  /** The number of answers given, if the checks rejected the first. Only a first answer counts as right. */
  readonly tries?: number;
}

/** How a learner passed "Your turn": after opening this many hints, and in this many lab seconds. */
export interface YourTurnResult {
  readonly hints: number;
  readonly seconds: number;
}

export interface SessionState {
  readonly phase: 'preparing' | 'working' | 'finished' | 'failed';
  /** The setup error, if `phase` is `failed`. */
  readonly problem: string;
  /** The index of the open step, or the number of steps when all are done. */
  readonly step: number;
  readonly passed: readonly PassedStep[];
  /** The learner's answer in the open step. */
  readonly answer?: Answer;
  readonly isActing: boolean;
  readonly hasActed: boolean;
  /** The step whose button the learner has clicked last. Unlike `hasActed`, it stays when that step passes. */
  readonly clickedStep?: number;
  /** The lab's wall clock time when the current fast-forward began, if one is running. */
  readonly forwardSinceMs?: number;
  readonly checks: readonly CheckState[];
  /** How often the session has gone back to a snapshot. */
  readonly restores: number;
  /** The state of the final "Your turn" exercise. While it's open or passed, `checks` holds that exercise's checks. */
  readonly yourTurn: 'none' | 'closed' | 'preparing' | 'open' | 'passed';
  readonly yourTurnResult?: YourTurnResult;
  readonly advice?: Advice;
  readonly isDisturbed: boolean;
}

/**
 * Where a session starts. The steps before the index `step` are replayed from their solutions, and `passed` has the learner's results for
 * them.
 */
export interface Beginning {
  readonly step: number;
  readonly passed: readonly PassedStep[];
  /** The indexes of the steps in which a check has rejected an answer in this attempt. */
  readonly refused?: readonly number[] | undefined;
  readonly hints?: readonly string[] | undefined;
}

export interface SessionOptions {
  readonly lab: Lab;
  readonly lesson: Lesson;
  /** The value of `seed` in the lesson's expressions. The default is 0. */
  readonly seed?: number;
  /** Whether to take no snapshots, because the session never goes back. */
  readonly isOneWay?: boolean;
  /** Called after each state change. `check` is the ID of a check that has just passed. */
  readonly onChange: (check?: string) => void;
  /** Called when a line that may have changed the cluster has ended and is in the command log. */
  readonly onChangingLine?: () => void;
  /** Runs `callback` after a short delay, so that many changes cause only one evaluation. */
  schedule(callback: () => void): void;
  /** The clock for the coach's idle detection. The default is the lab's. */
  readonly realNowMs?: () => number;
}
