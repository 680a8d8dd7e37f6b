/** The lessons as scripts and course pages see them. Types only. Steps count from 1. */

export interface CheckResult {
  readonly id: string;
  readonly passed: boolean;
  /** After an attempt, these say why the check hasn't passed. They're text for people, in the page's language. */
  readonly found?: string;
  readonly expected?: string;
}

/** A lesson of the path. */
interface LessonListed {
  readonly id: string;
  readonly number: number;
  readonly title: string;
  readonly minutes: number;
  readonly part: string;
}

/** The open lesson as it stands. */
interface LessonState {
  readonly id: string;
  /** The open step; the last one when all are done. */
  readonly step: number;
  /** Of all steps. Passed: by the cluster's state, never by typed text. */
  readonly checks: readonly CheckResult[];
  /** The guided steps have passed. "Your turn" isn't needed for that. */
  readonly done: boolean;
  /** It's there once "Your turn" has been opened. */
  readonly yourTurn?: { readonly checks: readonly CheckResult[]; readonly passed: boolean };
}

/** A step has opened, a `check` of it has passed, the lesson is done, or "Your turn" has passed. */
export interface LessonEvent {
  readonly id: string;
  readonly step: number;
  readonly check?: string;
  readonly done: boolean;
  readonly yourTurn?: 'passed';
}

/** `lab.lessons`. What needs an open lesson rejects without one, and waits for one that is being prepared. */
export interface Lessons {
  list(): Promise<LessonListed[]>;
  /**
   * Brings the cluster that the lesson needs, and resolves when it can begin. Without `step` it goes on where the learner was; the steps
   * before are played by their solutions. From then on all of the lab acts on that cluster; the learner's own is paused and kept.
   * `id` may be the address of a lesson's file on the lab's own site: `my/lesson.md`.
   */
  open(id: string, step?: number): Promise<void>;
  state(): Promise<LessonState>;
  /** Answers the question of the open step; a step without checks ends with it. Act and checks need no guess here. */
  guess(answer: string | number | readonly string[]): Promise<void>;
  /** Presses the button of the open step. */
  act(): Promise<void>;
  /** Goes on from a step without checks. */
  next(): Promise<void>;
  /** Plays the first solution of the open step or of "Your turn", and resolves when it has passed. A step counts as skipped. */
  solve(): Promise<void>;
  /** Goes back to the first step, and to the cluster as it was then. A lesson with variants gets a new cluster and the next variant. */
  reset(): Promise<void>;
  /** Puts the open step, or an earlier one, back to how it began. */
  resetStep(step?: number): Promise<void>;
  /** Opens "Your turn" of the open lesson, or of the finished lesson `id`. */
  yourTurn(id?: string): Promise<void>;
  /** Back to the learner's own cluster, as it was. */
  close(): Promise<void>;
}
