/** How a lesson stands, and what is remembered of its steps. Types only. */
import type { CheckState } from './check-run.ts';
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
}
