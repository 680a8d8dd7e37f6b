/**
 * The mock exams of one learner, as `course.exam`. One exam runs at a time, and one tab has it open. Its clock is the real one, so it
 * keeps running while the exam isn't open. Every change of the record is saved at once, including each grade.
 */
import { errorMessage, ignoreFailure } from '#stdlib';
import { isRecord, problemOf } from '../course/progress-store.ts';
import type { QuizResults } from '../course/quiz-results.ts';
import type { Review } from '../review/review.ts';
import { questionItems, taskItems, type ExamQuestion } from './draw.ts';
import type { ExamDevice } from './exam-device.ts';
import { deadlineOf, isExamRecord, type ExamItem, type ExamKind, type ExamRecord } from './exam-record.ts';
import { ExamResults } from './exam-results.ts';
import { TaskClusters, type ExamPractice } from './task-clusters.ts';

const FORMAT = 1;
/** A single long timer would be late after the device has slept. */
const CLOCK_EVERY_MS = 1_000;

interface ExamOptions {
  readonly device: ExamDevice;
  readonly practice: ExamPractice;
  readonly quizzes: Pick<QuizResults, 'add'>;
  readonly review: Pick<Review, 'add'>;
  realWallMs(): number;
  onChange(): void;
}

export class Exam {
  readonly results: ExamResults;
  /** The exam that has no result yet. It's being graded if it has ended and is open. */
  running: ExamRecord | undefined;
  /** Why the current task can't be opened, or the next one can't be graded. */
  failure = '';
  /** Another tab has taken the exam from this one. */
  hasMoved = false;
  /** The exam stays open until the learner's own cluster is back, which can take seconds. */
  isLeaving = false;
  readonly clusters: TaskClusters;
  readonly #options: ExamOptions;
  #recordProblem = '';
  /** The store is behind this tab, so reading it would lose work. */
  #isRecordUnsaved = false;
  /** It's set while the exam is open in this tab. */
  #claim: { release(): void } | undefined;
  #cancelTimer: (() => void) | undefined;
  #isGrading = false;
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(options: ExamOptions) {
    this.#options = options;
    this.results = new ExamResults(options.device.finished, options.onChange);
    this.clusters = new TaskClusters(options, {
      onSaved: (at) => {
        if (this.#isRecordUnsaved || !this.running?.items[at]?.isBegun) this.#changeItem(at, { isBegun: true });
      },
      onLeft: () => void this.leave(),
    });
    this.#read();
  }

  get isOpen(): boolean {
    return this.#claim !== undefined;
  }

  /** Why a reload would lose work. It's empty while everything is saved. */
  get problem(): string {
    return this.#recordProblem || this.clusters.problem;
  }

  /** Setting the device's clock back never gives more than the whole time. */
  get leftMs(): number {
    const { running } = this;
    if (!running || running.endedMs !== undefined) return 0;
    return Math.max(0, deadlineOf(running) - Math.max(running.startedMs, this.#options.realWallMs()));
  }

  /** Looks at what other tabs have saved. */
  refresh(): void {
    if (!this.isOpen) this.#read();
    this.results.refresh();
  }

  /** Draws an exam and opens it. If one is running, as in another tab, it opens that one. Only the architecture test needs `questions`. */
  async start(kind: ExamKind, questions: readonly ExamQuestion[] = []): Promise<void> {
    const { practice, realWallMs } = this.#options;
    const seed = Math.floor(realWallMs());
    const items = kind === 'architecture' ? questionItems(questions, seed) : await taskItems(kind, practice, seed);
    if (items.length === 0) throw new Error('there is nothing to draw this exam from');
    await this.#inTurn(async () => {
      await this.#take();
      if (this.running) return;
      await this.clusters.clear();
      this.#keep({ kind, startedMs: Math.floor(realWallMs()), at: 0, items });
    });
    await this.#show();
  }

  /** Opens the running exam where it was, or continues to grade it. It also retries after a failure. */
  async resume(): Promise<void> {
    await this.#inTurn(async () => {
      if (!this.isOpen) this.#read();
      if (this.running) await this.#take();
      if (!this.running) this.#release();
    });
    await this.#show();
  }

  async go(at: number): Promise<void> {
    const exam = this.#working();
    if (!exam?.items[at] || at === exam.at) return;
    this.#keep({ ...exam, at });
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
    this.#keep({ ...exam, endedMs: deadlineOf(exam) - this.leftMs });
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
    return this.#inTurn(async () => {
      this.isLeaving = true;
      await this.clusters.close().finally(() => (this.isLeaving = false));
      if (this.isOpen) this.#release();
    });
  }

  /** Deletes the running exam and its clusters, without a result. */
  discard(): Promise<void> {
    return this.#inTurn(async () => {
      if (!this.isOpen) this.#read();
      if (!this.running && !this.#recordProblem) return;
      await this.#take();
      await this.clusters.close();
      this.#keep(undefined);
      await this.clusters.clear();
      this.#release();
    });
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const turn = this.#lastTurn.then(work);
    this.#lastTurn = ignoreFailure(turn, 'the caller gets the error');
    return turn;
  }

  async #take(): Promise<void> {
    if (this.isOpen) return;
    const release = await this.#options.device.claim(() => {
      this.hasMoved = true;
      return this.leave();
    });
    this.#claim = { release };
    this.hasMoved = false;
    this.#read();
    this.#watchClock();
  }

  #release(): void {
    this.#cancelTimer?.();
    this.#claim?.release();
    this.#claim = undefined;
    this.failure = '';
    this.#options.onChange();
  }

  #watchClock(): void {
    this.#cancelTimer = this.#options.device.after(CLOCK_EVERY_MS, () => {
      this.#working();
      this.#watchClock();
    });
  }

  /** Returns the exam while the learner may work on it, and ends it when the time is up. */
  #working(): ExamRecord | undefined {
    if (this.leftMs === 0) void this.end();
    return this.isOpen && this.leftMs > 0 ? this.running : undefined;
  }

  /** Brings the current task's cluster to the front, or grades. It reports what goes wrong in `failure`. */
  async #show(): Promise<void> {
    const exam = this.running;
    if (!exam || !this.isOpen) return;
    if (exam.endedMs === undefined && this.leftMs === 0) return this.end();
    this.failure = '';
    this.#options.onChange();
    try {
      if (exam.endedMs !== undefined) await this.#grade();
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
        if (at < 0) return await this.#inTurn(() => this.#finish(exam));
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
    // The clusters go first, which makes room for the result.
    await this.clusters.clear();
    const { quizzes, review, realWallMs } = this.#options;
    for (const { group, id, choice, answer } of exam.items) {
      if (choice === undefined) continue;
      quizzes.add(group, { first: { [id]: { choice, isRight: choice === answer } } });
      // The quiz results keep only the first answer, which may have been right.
      if (choice !== answer) review.add([[`quiz/${id}`, realWallMs()]]);
    }
    this.results.merge([exam]);
    // If the result isn't saved, the graded record stays in its store and gives the same result after a reload.
    if (this.results.problem === '') this.#keep(undefined);
    this.running = undefined;
    this.#release();
  }

  #changeItem(at: number, change: Partial<ExamItem>): void {
    const exam = this.running;
    if (exam?.items[at]) this.#keep({ ...exam, items: exam.items.with(at, { ...exam.items[at], ...change }) });
  }

  #keep(exam: ExamRecord | undefined): void {
    this.running = exam;
    this.#recordProblem = problemOf(() => this.#options.device.running.write(JSON.stringify({ format: FORMAT, exam })));
    this.#isRecordUnsaved = this.#recordProblem !== '';
    this.#options.onChange();
  }

  #read(): void {
    if (this.#isRecordUnsaved) return;
    this.#recordProblem = problemOf(() => {
      const stored: unknown = JSON.parse(this.#options.device.running.read() ?? `{"format":${FORMAT}}`);
      if (!isRecord(stored) || stored.format !== FORMAT || (stored.exam !== undefined && !isExamRecord(stored.exam)))
        throw new Error(`the saved exam doesn't have format ${FORMAT}`);
      const { exam } = stored;
      this.running = this.results.all.some(({ startedMs }) => startedMs === exam?.startedMs) ? undefined : exam;
    });
  }
}

const isUngraded = ({ points }: ExamItem): boolean => points === undefined;
