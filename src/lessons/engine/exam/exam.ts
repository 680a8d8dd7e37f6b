/**
 * The mock exams of one learner, as `course.exam`. One exam runs at a time, and one tab has it open. It's timed in real time, so its clock
 * keeps running while the exam isn't open. Every change of the record is saved at once, including each grade.
 */
import { errorMessage, ignoreFailure } from '#stdlib';
import type { Claim, Device } from '../attempts/device.ts';
import { problemOf } from '../progress/records.ts';
import { examEntries, type ProgressStore } from '../progress/store.ts';
import type { Review } from '../review/review.ts';
import { questionItems, taskItems, type ExamQuestion } from './draw.ts';
import { deadlineOf, type ExamItem, type ExamKind, type ExamRecord } from './exam-record.ts';
import { ExamStore } from './exam-store.ts';
import { TaskClusters, type ClusterOptions } from './task-clusters.ts';

/** How often the deadline is checked. A single long timer would be late after the device has slept. */
const CLOCK_EVERY_MS = 1_000;
/** An exam ends by itself only if the clock's previous reading was at most this long before the deadline. */
const COUNTDOWN_MS = 5_000;

interface ExamOptions extends ClusterOptions {
  readonly device: Device;
  readonly progress: ProgressStore;
  readonly review: Review;
  realWallMs(): number;
}

export class Exam {
  /** A stored exam that may belong to another student. It's neither opened nor deleted until `answerOffer` is called. */
  offered: ExamRecord | undefined;
  /** The exam that has no result yet, because it's either in progress or still being graded. */
  running: ExamRecord | undefined;
  /** Why the current task can't be opened, or the next one can't be graded. */
  failure = '';
  /** Whether another tab has taken the exam over from this one. */
  hasMoved = false;
  /** True while leaving the exam, which lasts until the learner's own cluster is back and can take seconds. */
  isLeaving = false;
  readonly clusters: TaskClusters;
  readonly #options: ExamOptions;
  readonly #store: ExamStore;
  #recordProblem = '';
  /** Whether the exam record has changes that couldn't be stored. Reading it from storage again would lose them. */
  #isRecordUnsaved = false;
  /** The exam's cross-tab lock, held while the exam is open in this tab. */
  #claim: Claim | undefined;
  #cancelTimer: (() => void) | undefined;
  #isGrading = false;
  /** The time that was left when the clock was last read with the exam open. */
  #lastLeftMs = Infinity;
  #isOverdue = false;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: ExamOptions) {
    this.#options = options;
    this.#store = new ExamStore(options.device, options.attempts.store);
    this.clusters = new TaskClusters(options, this.#store, {
      onSaved: (at) => {
        if (this.#isRecordUnsaved || !this.running?.items[at]?.isBegun) this.#changeItem(at, { isBegun: true });
      },
      onLeft: () => void this.leave(),
    });
    this.#read();
  }

  /** The finished exams, newest first. */
  get results(): ExamRecord[] {
    return [...this.#options.progress.all.exams.values()];
  }

  get isOpen(): boolean {
    return this.#claim !== undefined;
  }

  /** The reason why the exam's record can't be read or saved. */
  get problem(): string {
    return this.#recordProblem;
  }

  get isUnsaved(): boolean {
    return this.#isRecordUnsaved && this.running !== undefined;
  }

  /** The remaining time. It never exceeds the exam's full duration, even if the device's clock is set back. */
  get leftMs(): number {
    const { running } = this;
    if (!running || running.endedMs !== undefined) return 0;
    return Math.max(0, deadlineOf(running) - Math.max(running.startedMs, this.#options.realWallMs()));
  }

  /**
   * Whether the clock is past the deadline without having counted down to it, as after sleep or when it's wrong. The work is saved and
   * closed, but only `end` grades it. If the clock is corrected first, the exam continues.
   */
  get isOverdue(): boolean {
    return this.isOpen && this.#isOverdue;
  }

  /** Loads changes that other tabs have saved. */
  refresh(): void {
    if (!this.isOpen) this.#read();
    this.#options.onChange();
  }

  /**
   * Answers whether the `offered` exam is this student's. If so, it becomes the running exam. Otherwise it stays in storage for its owner.
   */
  answerOffer(isOwn: boolean): void {
    this.#read();
    if (this.offered) this.#save(isOwn ? this.offered : undefined);
    else this.#options.onChange();
  }

  /**
   * Draws a new exam and opens it, or opens the running exam if there is one. Only the multiple-choice architecture test needs `questions`.
   */
  async start(kind: ExamKind, questions: readonly ExamQuestion[] = []): Promise<void> {
    const { practice, realWallMs } = this.#options;
    const seed = Math.floor(realWallMs());
    const items = kind === 'architecture' ? questionItems(questions, seed) : await taskItems(kind, practice, seed);
    if (items.length === 0) throw new Error('there is nothing to draw this exam from');
    await this.#enqueue(async () => {
      await this.#acquireLock();
      if (this.running) return;
      await this.#store.deleteTasks();
      this.#save({ kind, startedMs: Math.floor(realWallMs()), at: 0, items });
    });
    await this.#show();
  }

  /** Opens the running exam where it was, or continues to grade it. It also retries after a failure. */
  async resume(): Promise<void> {
    await this.#enqueue(async () => {
      if (!this.isOpen) this.#read();
      if (this.running) await this.#acquireLock();
      if (!this.running) this.#release();
    });
    await this.#show();
  }

  async go(at: number): Promise<void> {
    const exam = this.#working();
    if (!exam?.items[at] || at === exam.at) return;
    this.#save({ ...exam, at });
    await this.#show();
  }

  toggleFlag(): void {
    const exam = this.#working();
    if (exam) this.#changeItem(exam.at, { isFlagged: !exam.items[exam.at]!.isFlagged });
  }

  answer(choice: string): void {
    const exam = this.#working();
    if (exam) this.#changeItem(exam.at, { choice, isBegun: true });
  }

  /** Stops the clock and grades the exam. */
  async end(): Promise<void> {
    const exam = this.running;
    if (!exam || !this.isOpen || exam.endedMs !== undefined) return;
    this.#isOverdue = false;
    this.#save({ ...exam, endedMs: deadlineOf(exam) - this.leftMs });
    await this.#show();
  }

  /** Gives no points for the task that couldn't be graded, and continues with the next one. */
  async skip(): Promise<void> {
    if (!this.failure || this.running?.endedMs === undefined) return;
    this.#changeItem(this.running.items.findIndex(isUngraded), { points: 0 });
    await this.#show();
  }

  /** Saves the work and closes the exam in this tab. The clock keeps running. */
  leave(): Promise<void> {
    return this.#enqueue(async () => {
      this.isLeaving = true;
      await this.clusters.close().finally(() => (this.isLeaving = false));
      if (this.isOpen) this.#release();
    });
  }

  /** Deletes the running exam and its clusters, without a result. */
  discard(): Promise<void> {
    return this.#enqueue(async () => {
      if (!this.isOpen) this.#read();
      if (!this.running && !this.#recordProblem) return;
      await this.#acquireLock();
      await this.clusters.close();
      const exam = this.running;
      this.#save(undefined);
      await this.#store.deleteTasks(exam);
      this.#release();
    });
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const turn = this.#queue.then(work);
    this.#queue = ignoreFailure(turn, 'the caller gets the error');
    return turn;
  }

  async #acquireLock(): Promise<void> {
    if (this.isOpen) return;
    const claim = await this.#options.device.claim('exam');
    await claim.takeOver();
    claim.onTakenOver(() => {
      this.hasMoved = true;
      return this.leave();
    });
    this.#claim = claim;
    this.hasMoved = false;
    [this.#lastLeftMs, this.#isOverdue] = [Infinity, false];
    this.#read();
    // Save at once, so that a migrated record is stored in the current format.
    if (this.running) this.#save(this.running);
    this.#watchClock();
  }

  #release(): void {
    this.#cancelTimer?.();
    void this.#claim?.release();
    this.#claim = undefined;
    this.failure = '';
    this.#options.onChange();
  }

  #watchClock(): void {
    this.#cancelTimer = this.#options.device.after(CLOCK_EVERY_MS, () => {
      if (this.#isRecordUnsaved) this.#save(this.running);
      this.#working();
      this.#watchClock();
    });
  }

  /** Returns the exam while the learner may work on it. It also reacts when the time is up, or no longer is. */
  #working(): ExamRecord | undefined {
    const { running, leftMs } = this;
    if (!running || !this.isOpen || running.endedMs !== undefined) return undefined;
    if ((leftMs === 0) !== this.#isOverdue) void this.#show();
    this.#lastLeftMs = leftMs || Infinity;
    return leftMs > 0 ? running : undefined;
  }

  /** Shows the current task's cluster, or grades the exam if it has ended. Errors are stored in `failure`. */
  async #show(): Promise<void> {
    const exam = this.running;
    if (!exam || !this.isOpen) return;
    this.#isOverdue = exam.endedMs === undefined && this.leftMs === 0;
    if (this.#isOverdue && this.#lastLeftMs <= COUNTDOWN_MS) return this.end();
    this.failure = '';
    this.#options.onChange();
    try {
      if (exam.endedMs !== undefined) await this.#grade();
      else if (this.#isOverdue) await this.clusters.close();
      else if (exam.kind !== 'architecture') await this.clusters.open(exam);
    } catch (error) {
      if (this.isOpen) this.failure = errorMessage(error);
      this.#options.onChange();
    }
  }

  async #grade(): Promise<void> {
    if (this.#isGrading) return;
    this.#isGrading = true;
    try {
      await this.clusters.close();
      while (this.isOpen && this.running?.endedMs !== undefined) {
        const exam = this.running;
        const at = exam.items.findIndex(isUngraded);
        if (at < 0) return await this.#enqueue(() => this.#finish(exam));
        const { answer, choice } = exam.items[at]!;
        const grade = exam.kind === 'architecture' ? undefined : await this.clusters.grade(exam, at);
        if (this.isOpen && this.running?.startedMs === exam.startedMs)
          this.#changeItem(
            at,
            grade ? { grade, points: grade.points, of: grade.of } : { points: Number(choice !== undefined && choice === answer) },
          );
      }
    } finally {
      this.#isGrading = false;
    }
  }

  async #finish(exam: ExamRecord): Promise<void> {
    if (!this.isOpen) return;
    // Delete the tasks' clusters first, to free storage for the result.
    await this.#store.deleteTasks(exam);
    const { progress, review } = this.#options;
    const answered = exam.items.flatMap(({ choice, ...item }) =>
      choice === undefined ? [] : { ...item, choice, isRight: choice === item.answer },
    );
    // Add wrong answers to Review directly, because the quiz results keep only a question's first answer, which may have been right.
    for (const { id, isRight } of answered) if (!isRight) await review.miss(`quiz/${id}`);
    progress.merge({
      quizzes: answered.map(({ group, id, choice, isRight }) => [group, { first: { [id]: { choice, isRight } } }]),
      exams: examEntries([exam]),
    });
    // Delete the exam's record only if its result was saved. Otherwise a reload can still get the result from that record.
    if (!progress.isUnsaved) this.#save(undefined);
    this.running = undefined;
    this.#release();
  }

  #changeItem(at: number, change: Partial<ExamItem>): void {
    const exam = this.running;
    if (exam?.items[at]) this.#save({ ...exam, items: exam.items.with(at, { ...exam.items[at], ...change }) });
  }

  #save(exam: ExamRecord | undefined): void {
    [this.running, this.offered] = [exam, undefined];
    this.#recordProblem = problemOf(() => this.#store.write(exam));
    this.#isRecordUnsaved = this.#recordProblem !== '';
    this.#options.onChange();
  }

  #read(): void {
    if (this.#isRecordUnsaved) return;
    this.#recordProblem = problemOf(() => {
      const { exam: stored, isOwnerUnknown } = this.#store.read();
      const exam = this.#options.progress.all.exams.has(`${stored?.startedMs}`) ? undefined : stored;
      [this.running, this.offered] = isOwnerUnknown ? [undefined, exam] : [exam, undefined];
    });
  }
}

const isUngraded = ({ points }: ExamItem): boolean => points === undefined;
