/**
 * Prepares the next lesson while the learner reads the end of this one. If memory and the machine limit allow, it starts that lesson's
 * cluster, runs the setup and pauses it. Otherwise it only downloads the cluster's files. Errors aren't reported here, because opening
 * the lesson then starts a new cluster and reports its errors.
 */
import type { Classroom, Lab } from '#lab';
import { completeSpec, MAX_MACHINES, planMachines, type ClusterSpec } from '#spec';
import type { Lesson } from '../file/lesson.ts';
import type { LessonSession } from '../session.ts';

/** The delay before preparing, so that the step that has just passed is drawn and saved first. */
const BEGIN_AFTER_MS = 1_000;
/**
 * How long an unused prepared cluster is kept. The limit frees memory, and ensures that the cluster's one-hour tokens are still valid when
 * its clock catches up.
 */
const KEPT_FOR_MS = 30 * 60_000;
/**
 * The most machines that may be on, including those of the prepared cluster. It's half of the tab's limit, which leaves room for machines
 * that the learner adds or compares.
 */
const MACHINES_MAX = MAX_MACHINES / 2;

export interface StandbyOptions {
  /** Whether the device has memory to spare. If not, the next lesson's cluster is downloaded but not started. */
  readonly hasMemory: boolean;
  download(spec: Partial<ClusterSpec>): Promise<unknown>;
  /** Sets the clocks of a paused lab to the device's time. */
  catchUp(lab: Lab): Promise<void>;
  /** A timer in real time. Returns a function that cancels it. */
  after(ms: number, callback: () => void): () => void;
}

export interface Attempt {
  readonly lesson: Lesson;
  readonly seed: number;
}

/** Whether two parsed copies of a lesson have the same setup and steps. A teacher's file may have changed between two loads. */
export function isSameAttempt(one: Attempt, other: Attempt): boolean {
  if (one.lesson.id !== other.lesson.id) return false;
  const text = JSON.stringify(one.lesson);
  const dependsOnSeed = one.lesson.variant !== undefined || /\bseed\b/.test(JSON.stringify([one.lesson.setup, one.lesson.steps]));
  return (one.seed === other.seed || !dependsOnSeed) && text === JSON.stringify(other.lesson);
}

/** A lesson's cluster, and its session before the first step has opened. */
export interface StartedLesson {
  readonly lab: Lab;
  readonly session: LessonSession;
}

interface Waiting extends Attempt, StartedLesson {}

/** Holds the prepared cluster of at most one lesson. */
export class Standby {
  #waiting: Waiting | undefined;
  /** Incremented to cancel a preparation that is in progress. */
  #generation = 0;
  #cancelTimer: (() => void) | undefined;

  constructor(
    private readonly options: StandbyOptions,
    private readonly classroom: Classroom,
    private readonly start: (attempt: Attempt) => Promise<StartedLesson>,
  ) {}

  /** Returns the prepared attempt's seed, if it's for this lesson. */
  seedOf(id: string): number | undefined {
    return this.#waiting?.lesson.id === id ? this.#waiting.seed : undefined;
  }

  /** After a short delay, prepares the cluster for the attempt that `find` returns. */
  prepare(find: () => Promise<Attempt | undefined>): void {
    this.drop();
    const generation = this.#generation;
    const isWanted = (): boolean => generation === this.#generation;
    this.#cancelTimer = this.options.after(BEGIN_AFTER_MS, () => {
      this.#prepare(find, isWanted).catch(() => isWanted() && this.drop());
    });
  }

  async #prepare(find: () => Promise<Attempt | undefined>, isWanted: () => boolean): Promise<void> {
    const attempt = await find();
    if (!attempt || !isWanted()) return;
    if (!this.options.hasMemory || !(await this.#hasRoomFor(attempt))) return void (await this.options.download(attempt.lesson.cluster));
    const { lab, session } = await this.start(attempt);
    if (!isWanted()) return lab.close({ isReplaced: true });
    this.#waiting = { ...attempt, lab, session };
    this.#cancelTimer = this.options.after(KEPT_FOR_MS, () => this.drop());
    await session.setUp();
    if (isWanted()) await lab.time.setRate(0);
  }

  async #hasRoomFor({ lesson }: Attempt): Promise<boolean> {
    return (await this.classroom.countMachines()) + planMachines(completeSpec(lesson.cluster)).length <= MACHINES_MAX;
  }

  /** Drops the prepared cluster if the learner's clusters need its machines. */
  async checkRoom(): Promise<void> {
    const waiting = this.#waiting;
    if (waiting && !(await this.#hasRoomFor(waiting)) && waiting === this.#waiting) this.drop();
  }

  /** Hands over the prepared cluster if it's for this attempt. Otherwise it closes that cluster, to free its workers. */
  async take({ lesson, seed }: Attempt): Promise<StartedLesson | undefined> {
    if (this.seedOf(lesson.id) !== seed) return void this.drop();
    const waiting = this.#release()!;
    const { lab, session } = waiting;
    // If the cluster is still being set up, it hasn't been paused, so there is nothing to wake.
    if (lab.time.rate > 0) return waiting;
    const [woken] = await Promise.allSettled([this.options.catchUp(lab).then(() => lab.time.setRate(1))]);
    if (woken.status === 'fulfilled' && (await lab.machines.list()).every(({ state }) => state !== 'down' && state !== 'stuck'))
      return waiting;
    session.close();
    return void lab.close({ isReplaced: true });
  }

  drop(): void {
    const waiting = this.#release();
    waiting?.session.close();
    waiting?.lab.close({ isReplaced: true });
  }

  #release(): Waiting | undefined {
    const waiting = this.#waiting;
    this.#generation++;
    this.#cancelTimer?.();
    this.#waiting = undefined;
    return waiting;
  }
}
