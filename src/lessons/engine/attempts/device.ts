/** The storage, locks and timers that a course uses. Any store can fail or return malformed data. */
import type { HomeFile } from '#lab';
import type { TextStore } from '../progress/records.ts';

/** Holds large values by key. */
export interface ValueStore {
  read(key: string): Promise<unknown>;
  list(prefix: string): Promise<unknown[]>;
  /** Applies all changes atomically. A value of undefined deletes its key. */
  write(changes: Readonly<Record<string, unknown>>): Promise<void>;
}

/** A lock that one tab holds at a time. */
export interface Claim {
  readonly isOwner: boolean;
  takeOver(): Promise<void>;
  /** Registers a listener for when another tab takes the lock. That tab waits until the listener has finished. */
  onTakenOver(listener: () => Promise<void>): void;
  release(): Promise<void>;
}

export interface Device {
  /** Whether attempts at lessons and tasks are stored. Exam tasks always are. */
  readonly keepsAttempts: boolean;
  /** `ID~VALUE` for an embedded frame whose URL names a step or seed. Such a frame gets a separate stored attempt under this name. */
  readonly link?: string | undefined;
  /** Asks whether a link to another step or seed may replace the learner's work. Without this function, the answer is always yes. */
  readonly mayReplace?: ((title: string) => Promise<boolean>) | undefined;
  readonly values: ValueStore;
  /** Stores a lesson's command log between the end of a command and the next save. Its writes are synchronous. */
  readonly lateLog: TextStore;
  /** Stores the running exam's record. Its writes are synchronous, so a reload can't interrupt one. */
  readonly runningExam: TextStore;
  /**
   * The storage of format 1 exams, which was shared by the whole site. `needsQuestion` is true if such an exam may be another student's.
   */
  readonly oldExam: { readonly record: TextStore; readonly clusters: ValueStore; readonly needsQuestion: boolean };
  claim(key: string): Promise<Claim>;
  /** Copies the learner's files to the page's "Recovered files". It reports its own failures. */
  recover(files: readonly HomeFile[], origin: string): Promise<void>;
  /** Returns the serialized map of the visible cluster, which the page draws while that cluster resumes. */
  picture?(): string | undefined;
  /** Starts a timer in real time, and returns a function that cancels it. */
  after(ms: number, callback: () => void): () => void;
}
