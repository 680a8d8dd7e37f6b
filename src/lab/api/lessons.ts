/** The types of `lab.lessons`, the lesson API for scripts and course pages. Step numbers start at 1. */

export interface CheckResult {
  readonly id: string;
  readonly passed: boolean;
  /** Why the check fails, as text in the page's language. `found` and `expected` are set once the learner has made an attempt. */
  readonly found?: string;
  readonly expected?: string;
}

interface LessonListed {
  readonly id: string;
  readonly number: number;
  readonly title: string;
  readonly minutes: number;
  readonly part: string;
}

/** The progress in the open lesson. */
interface LessonState {
  readonly id: string;
  /** The number of the open step, or of the last step when all are done. */
  readonly step: number;
  /** The checks of all steps. They test the cluster's state, never the typed text. */
  readonly checks: readonly CheckResult[];
  /** Whether all guided steps have passed. The final "Your turn" exercise doesn't count. */
  readonly done: boolean;
  /** The results of the final "Your turn" exercise, once it has been opened. */
  readonly yourTurn?: { readonly checks: readonly CheckResult[]; readonly passed: boolean };
}

/** Emitted when a step opens, one of its checks passes, the lesson is completed, or the "Your turn" exercise passes. */
export interface LessonEvent {
  readonly id: string;
  readonly step: number;
  readonly check?: string;
  readonly done: boolean;
  readonly yourTurn?: 'passed';
}

/** The type of `lab.lessons`. Methods that need an open lesson reject if there is none, and wait if it's still being prepared. */
export interface Lessons {
  list(): Promise<LessonListed[]>;
  /**
   * Starts the lesson's cluster, and resolves when the lesson can begin. Without `step`, it resumes where the learner left off. Earlier
   * steps are replayed from their solutions. The whole API then acts on that cluster, and the learner's own is paused. `id` can be the URL
   * of a lesson file on the lab's site, such as `my/lesson.md`.
   */
  open(id: string, step?: number): Promise<void>;
  state(): Promise<LessonState>;
  /** Answers the open step's question, which completes a step without checks. Scripts can act and pass checks without answering. */
  guess(answer: string | number | readonly string[]): Promise<void>;
  /** Presses the open step's action button. */
  act(): Promise<void>;
  /** Continues from a step that has no checks. */
  next(): Promise<void>;
  /** Runs the first solution of the open step or of "Your turn", and resolves when the checks pass. The step is recorded as skipped. */
  solve(): Promise<void>;
  /** Goes back to the first step, and to the cluster as it was then. A lesson with variants gets a new cluster and the next variant. */
  reset(): Promise<void>;
  /** Restarts the open step, or an earlier one, with the cluster as it was when that step began. */
  resetStep(step?: number): Promise<void>;
  /** Opens "Your turn" of the open lesson, or of the finished lesson `id`. */
  yourTurn(id?: string): Promise<void>;
  /** Returns to the learner's own cluster, in the state that it was left in. */
  close(): Promise<void>;
}
