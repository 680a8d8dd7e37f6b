/** A practice task as data. Its file is a lesson with `kind: task` and one step. */
import type { ClusterSpec } from '#spec';
import type { Domain } from './curriculum.ts';
import type { Block, Hint, Inline, LessonHead, Play, Variant } from './lesson.ts';
import type { CommonCheck } from './checks.ts';
import type { Problem } from './lesson-error.ts';

/** The metadata that the task list shows. */
export interface TaskHead extends Pick<LessonHead, 'id' | 'title' | 'minutes' | 'ownPart' | 'lang'> {
  readonly domain: Domain;
  readonly competencies: readonly string[];
  /** The ID of the lesson to revisit. */
  readonly lesson?: string;
  /** Mock exams never draw it. */
  readonly isPracticeOnly?: boolean;
  readonly isIncident?: boolean;
}

/** A goal, which earns `points`, or a guard, which is true from the start and costs `penalty` when it's false. */
export interface TaskCheck extends CommonCheck {
  readonly points: number;
  readonly penalty: number;
  /** How long it has to stay true while the task is graded. */
  readonly holdsMs?: number;
  /** An explanation for a learner who has failed it. */
  readonly missed?: readonly Inline[];
  /** The lines of the model solution that contain this text would have passed it. */
  readonly mark?: string;
}

/** An outage that begins after the setup, on a healthy cluster. */
export interface Incident {
  /** The cause in one sentence, which starts the timeline. */
  readonly summary: readonly Inline[];
  readonly cause: readonly Play[];
}

export interface Task extends TaskHead {
  readonly cluster: Partial<ClusterSpec>;
  readonly setup: readonly Play[];
  readonly incident?: Incident;
  readonly text: readonly Block[];
  readonly checks: readonly TaskCheck[];
  readonly hints: readonly Hint[];
  readonly why: readonly Block[];
  /** The first is the model solution. */
  readonly solutions: readonly (readonly Play[])[];
  readonly tricks: readonly (readonly Play[])[];
  /** Patterns for the objects and machines that a solution may remove or stop. */
  readonly expendable: readonly string[];
  /** The plurals of the custom resources that its expressions may name. */
  readonly resources: readonly string[];
  readonly warnings: readonly Problem[];
  /** An earlier release parsed its text differently. See `matchesFingerprint`. */
  readonly hasLaterSyntax?: true;
  readonly variant?: Variant;
}

/** The ID of the guard that every task has. */
export const COLLATERAL = 'collateral';
