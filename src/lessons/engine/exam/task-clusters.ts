/**
 * The clusters of an exam's tasks. One of them runs, and the others wait as stored attempts. A snapshot holds no running command, so a
 * task that is busy when the learner leaves it is also parked: its cluster stays in memory, with its clock stopped.
 */
import { ignoreFailure } from '#stdlib';
import type { Attempts } from '../attempts/attempts.ts';
import type { Task } from '../file/task.ts';
import type { Grade } from '../practice/grade.ts';
import { TaskLeft } from '../practice/open-task.ts';
import type { Practice } from '../practice/practice.ts';
import type { ExamRecord } from './exam-record.ts';
import { taskKeyOf, type ExamStore } from './exam-store.ts';

/** The most busy tasks whose clusters stay paused in memory ("parked"). Each one keeps its workers. */
export const PARKED_MAX = 3;

export interface ClusterOptions {
  readonly attempts: Attempts;
  readonly practice: Practice;
  onChange(): void;
}

export class TaskClusters {
  /** The index of the task whose cluster is ready for the learner. */
  readyAt: number | undefined;
  /** Counts the calls of `open` and `close`, so that a later call supersedes an earlier one. */
  #requests = 0;
  #isBeginning = false;
  #isInFront = false;
  #isClosed = true;
  #parking: Promise<void> = Promise.resolve();

  constructor(
    private readonly options: ClusterOptions,
    private readonly store: ExamStore,
    private readonly exam: { onSaved(at: number): void; onLeft(): void },
  ) {}

  /** Resolves to the indexes of the tasks in which a command is running, starting with the one that was left longest ago. */
  async busyTasks(): Promise<number[]> {
    const { attempts, practice } = this.options;
    const [at, attempt] = [this.readyAt, attempts.current];
    if (at !== undefined) await attempt?.save();
    return [...practice.parked.keys(), ...(at !== undefined && attempt?.isBusy ? [at] : [])];
  }

  /** Resolves to the paused task whose running commands would be killed to make room, if the learner switched to the task `at`. */
  async displacedBy(at: number): Promise<number | undefined> {
    // Wait for the task that was just left, because its paused cluster may be about to take the last free slot.
    if (this.options.practice.parked.size === PARKED_MAX - 1) await this.#parking;
    if (this.options.practice.parked.size < PARKED_MAX) return undefined;
    const waiting = (await this.busyTasks()).filter((each) => each !== at);
    return waiting.length > PARKED_MAX ? waiting[0] : undefined;
  }

  /** Saves the open cluster, and starts or resumes that of the exam's current task. */
  async open(exam: ExamRecord): Promise<void> {
    const { practice, onChange } = this.options;
    const { at } = exam;
    const { seed, isBegun } = exam.items[at]!;
    const request = ++this.#requests;
    await this.#detach();
    const [task, [read]] = await Promise.all([this.#task(exam, at), Promise.allSettled([this.store.readTask(exam, at)])]);
    if (request !== this.#requests) return;
    // If the stored work can't be read, fail instead of starting a new cluster, which would overwrite it.
    if (read.status === 'rejected' && isBegun) throw read.reason;
    const from = read.status === 'fulfilled' ? read.value : undefined;
    const parked = practice.parked.get(at);
    const loss = isBegun && !from && !parked ? 'gone' : undefined;
    this.#endParked([...practice.parked.keys()].filter((each) => each !== at).slice(0, -PARKED_MAX));
    [this.#isBeginning, this.#isClosed] = [true, false];
    const [begun] = await Promise.allSettled([practice.begin(task, seed, { examKey: taskKeyOf(exam, at), from, parked, loss })]);
    if (request !== this.#requests) return;
    this.#isBeginning = false;
    if (begun.status === 'rejected' && !(begun.reason instanceof TaskLeft)) throw begun.reason;
    if (!practice.present?.isExam) return this.exam.onLeft();
    practice.parked.delete(at);
    this.readyAt = at;
    void this.#save(at);
    onChange();
    await parked?.lab.time.setRate(1);
  }

  /** Saves the current task, then closes its cluster and all paused task clusters. */
  async close(): Promise<void> {
    const request = ++this.#requests;
    await this.#detach();
    if (request !== this.#requests) return;
    const { practice, attempts } = this.options;
    const isOurs = this.#isBeginning || practice.present?.isExam;
    [this.#isBeginning, this.#isClosed] = [false, true];
    this.#endParked([...practice.parked.keys()]);
    if (isOurs) await practice.close();
    await attempts.store.settled;
  }

  /** Notifies the exam if its cluster is no longer shown, because a lesson or practice task was opened or the lab has closed. */
  follow(): void {
    const wasInFront = this.#isInFront;
    this.#isInFront = this.options.practice.present?.isExam === true;
    if (this.#isClosed || !wasInFront || this.#isInFront) return;
    [this.#isBeginning, this.readyAt] = [false, undefined];
    this.exam.onLeft();
  }

  /** Grades a task from its stored cluster. Resolves to undefined for a task that was never opened. */
  async grade(exam: ExamRecord, at: number): Promise<Grade | undefined> {
    const { seed, isBegun } = exam.items[at]!;
    if (!isBegun) return undefined;
    const [task, from] = await Promise.all([this.#task(exam, at), this.store.readTask(exam, at)]);
    if (!from) throw new Error("its cluster is no longer in the browser's storage");
    return this.options.practice.gradeSaved(task, seed, from);
  }

  async #save(at: number): Promise<void> {
    const { current, store } = this.options.attempts;
    await current?.save();
    await store.settled;
    this.exam.onSaved(at);
  }

  #detach(): Promise<void> {
    const at = this.readyAt;
    this.readyAt = undefined;
    if (at !== undefined) this.#parking = this.#saveAndPark(at);
    return this.#parking;
  }

  async #saveAndPark(at: number): Promise<void> {
    const { practice, attempts, onChange } = this.options;
    const [session, attempt] = [practice.present!.session, attempts.current!];
    onChange();
    await this.#save(at);
    // Keep the cluster paused in memory if a command is running in it, or if it couldn't be saved.
    if (attempt !== attempts.current || !(attempt.isBusy || attempt.problem)) return;
    practice.parked.set(at, session);
    void ignoreFailure(session.lab.time.setRate(0), 'only a cluster that has been closed refuses');
  }

  #endParked(indexes: readonly number[]): void {
    const { parked, present } = this.options.practice;
    for (const at of indexes) {
      const session = parked.get(at)!;
      parked.delete(at);
      // Don't close the cluster that is being shown. It's closed when another cluster replaces it.
      if (session === present?.session) continue;
      session.close();
      session.lab.close({ isReplaced: true });
    }
  }

  async #task(exam: ExamRecord, at: number): Promise<Task> {
    const { id, seed, kubernetesVersion } = exam.items[at]!;
    const task = await this.options.practice.task(id, seed, kubernetesVersion);
    return { ...task, cluster: { ...task.cluster, kubernetesVersion } };
  }
}
