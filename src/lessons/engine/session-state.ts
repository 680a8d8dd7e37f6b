/** What a session is made from, how it stands, and what is remembered of its steps. Types only. */
import type { Lab } from '#lab';
import type { CheckState } from './check-run.ts';
import type { Advice } from './coach/advice.ts';
import type { Lesson } from './file/lesson.ts';
import type { Answer, Outcome } from './outcomes.ts';

/** A step that has passed. */
export interface PassedStep {
  readonly answer?: Answer;
  readonly outcomes: readonly Outcome[];
  readonly checks: readonly string[];
  /** Lab seconds from its beginning. */
  readonly seconds: number;
  /** What its text showed of the cluster at its end, by expression. */
  readonly shown: Readonly<Record<string, string>>;
  /** Its solution was played for a learner who began further on. */
  readonly isSkipped?: true;
  /** Something outside the step affected its experiment, so its prediction isn't graded. */
  readonly isDisturbed?: true;
  /** How many answers it took, if the checks refused the first. Only a first answer counts as right. */
  readonly tries?: number;
}

/** How a learner passed "Your turn": after opening this many hints, and in this many lab seconds. */
export interface YourTurnResult {
  readonly hints: number;
  readonly seconds: number;
}

/** A lesson as it stands. */
export interface SessionState {
  readonly phase: 'preparing' | 'working' | 'finished' | 'failed';
  /** Why it cannot begin. */
  readonly problem: string;
  /** The open step, from 0; the number of steps when all are done. */
  readonly step: number;
  readonly passed: readonly PassedStep[];
  /** Of the open step. */
  readonly answer?: Answer;
  readonly isActing: boolean;
  readonly hasActed: boolean;
  /** While time passes fast: the lab's wall clock when that began. */
  readonly forwardSinceMs?: number;
  readonly checks: readonly CheckState[];
  /** How often the session has gone back to a snapshot. */
  readonly restores: number;
  /** While it's open or passed, `checks` are its checks. */
  readonly yourTurn: 'none' | 'closed' | 'preparing' | 'open' | 'passed';
  readonly yourTurnResult?: YourTurnResult;
  /** What the coach says. */
  readonly advice?: Advice;
  readonly isDisturbed: boolean;
}

/** The step to begin at, from 0. The ones before it are played by their solutions, and `passed` is what the learner did in them. */
export interface Beginning {
  readonly step: number;
  readonly passed: readonly PassedStep[];
  /** The steps in which a check has refused an answer of this attempt. */
  readonly refused?: readonly number[] | undefined;
  readonly hints?: readonly string[] | undefined;
}

/** What a session is made from. */
export interface SessionOptions {
  readonly lab: Lab;
  readonly lesson: Lesson;
  /** What the lesson's expressions know as `seed`. Default 0. */
  readonly seed?: number;
  /** After each change of the state; `check` names one that has just passed. */
  readonly onChange: (check?: string) => void;
  /** Calls back soon, once for many changes. */
  schedule(callback: () => void): void;
  /** The clock by which the coach sees that nothing happens. The default is the lab's. */
  readonly realNowMs?: () => number;
}
