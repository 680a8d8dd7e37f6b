/** The tasks of one lab, which `lab.practice` and the page share. It opens one at a time on a cluster of its own, and saves the grades. */
import type { ClusterSnapshot, Tasks } from '#lab';
import { errorMessage, ignoreFailure } from '#stdlib';
import { taskHeads, taskOf } from '../../content/tasks/library.ts';
import { cachedByLanguage } from '../course/by-language.ts';
import { isOwnLesson, type CourseOptions } from '../course/course-options.ts';
import { blocksText } from '../file/plain-text.ts';
import { readTask } from '../file/read-task.ts';
import type { Task, TaskHead } from '../file/task.ts';
import { rankOf } from '../file/variants.ts';
import type { Grade } from './grade.ts';
import { TaskResults } from './task-results.ts';
import { TaskSession, type Baseline } from './task-session.ts';

export interface OpenTask {
  /** In the language of the moment. */
  readonly task: Task;
  readonly seed: number;
  readonly session: TaskSession;
  readonly phase: 'preparing' | 'working' | 'grading' | 'solving' | 'failed';
  /** Why it couldn't be set up. */
  readonly problem: string;
  /** The latest grade. */
  readonly grade?: Grade;
  /** How many hints are shown. */
  readonly hints: number;
  /** The learner has seen the model solution, so later grades of this attempt aren't saved. */
  readonly isRevealed: boolean;
  readonly isExam: boolean;
}

export interface TaskBeginning {
  /** An exam saves its own results. */
  readonly isExam?: boolean;
  /** Continues earlier work instead of running the setup. */
  readonly from?: { readonly snapshot: ClusterSnapshot; readonly baseline: Baseline } | undefined;
}

/** What practice needs from its course. */
export interface PracticeHost {
  language(): string;
  /** Leaves the open lesson, and gives up one that is being opened. */
  leaveLesson(): void;
  onChange(): void;
}

export class Practice implements Tasks {
  readonly results: TaskResults;
  readonly #heads = cachedByLanguage(taskHeads);
  /** The seed with which each task was last opened. */
  readonly #seeds = new Map<string, number>();
  #present: OpenTask | undefined;
  /** Counts the calls that open or close a task. An earlier one gives way. */
  #requests = 0;
  /** Opening, grading and solving take turns. */
  #turn: Promise<unknown> = Promise.resolve();
  /** Rejects when the open task is left. A cluster that is closed in the middle of a call never answers it. */
  #left: Promise<never> = new Promise(() => undefined);
  #onLeft: (() => void) | undefined;

  constructor(
    private readonly options: CourseOptions,
    private readonly host: PracticeHost,
  ) {
    this.results = new TaskResults(options.taskStore, () => host.onChange());
  }

  /** It's there from the moment its cluster begins to start. */
  get present(): OpenTask | undefined {
    return this.#present;
  }

  /** Resolves when the opening, grading and solving that have begun are over, however they end. */
  get settled(): Promise<unknown> {
    return this.#turn;
  }

  heads(language = this.host.language()): Promise<readonly TaskHead[]> {
    return this.#heads(language);
  }

  /** A task without its cluster. A teacher's own is read again, and is named by where it comes from. */
  async task(id: string, seed = 0): Promise<Task> {
    const { ownText } = this.options;
    if (ownText && isOwnLesson(id)) return { ...readTask(await ownText(id), id, seed), id };
    const task = await taskOf(id, this.host.language(), seed);
    if (!task) throw new Error(`there is no task "${String(id).slice(0, 80)}"`);
    return task;
  }

  /** Reads the open task again in the course's language. */
  async translate(): Promise<void> {
    const [present, language] = [this.#present, this.host.language()];
    if (!present || isOwnLesson(present.task.id)) return;
    const task = await this.task(present.task.id, present.seed);
    if (language === this.host.language()) this.#update(present.session, { task });
  }

  async list(): ReturnType<Tasks['list']> {
    return (await this.heads()).map(({ id, title, domain, competencies, minutes }) => ({
      id,
      title,
      domain,
      competencies: [...competencies],
      minutes,
    }));
  }

  async open(id: string, seed: number | string = this.#nextSeed(id)): ReturnType<Tasks['open']> {
    const number = seedNumber(seed);
    const { task, session } = await this.#open(() => this.task(id, number), number, {});
    return { text: blocksText(task.text, session.textOf) };
  }

  async begin(task: Task, seed: number, beginning: TaskBeginning = {}): Promise<void> {
    await this.#open(() => Promise.resolve(task), seed, beginning);
  }

  #nextSeed(id: string): number {
    const last = this.#seeds.get(id) ?? this.results.tasks.get(id)?.seed;
    return last === undefined ? Math.floor(this.options.realWallMs()) % 1_000_000 : last + 1;
  }

  /** Rejects if a later call takes its place. */
  #open(read: () => Promise<Task>, seed: number, beginning: TaskBeginning): Promise<OpenTask> {
    const request = ++this.#requests;
    const opening = read().then((task) => this.#start(task, seed, beginning, request));
    // The results are dropped, because they would keep every earlier task's cluster in memory.
    this.#turn = Promise.allSettled([this.#turn, opening]).then(() => undefined);
    return opening;
  }

  async #start(task: Task, seed: number, { isExam = false, from }: TaskBeginning, request: number): Promise<OpenTask> {
    const { classroom, openLab } = this.options;
    if (request !== this.#requests) throw new TaskLeft();
    let onWorkersFree = (): void => undefined;
    const lab = await openLab(task.cluster, new Promise<void>((resolve) => (onWorkersFree = resolve)), from?.snapshot);
    if (request !== this.#requests) {
      lab.close({ isReplaced: true });
      throw new TaskLeft();
    }
    this.host.leaveLesson();
    this.#leave();
    const session = new TaskSession(lab, task, seed, from?.baseline);
    this.#seeds.set(task.id, seed);
    this.#present = { task, seed, session, phase: 'preparing', problem: '', hints: 0, isRevealed: false, isExam };
    this.#left = new Promise((_resolve, reject) => (this.#onLeft = () => reject(new TaskLeft())));
    const begun = Promise.race([Promise.all([classroom.show(lab).finally(onWorkersFree), session.setUp()]), this.#left]);
    this.host.onChange();
    try {
      await begun;
    } catch (error) {
      this.#update(session, { phase: 'failed', problem: errorMessage(error) });
      throw error;
    }
    this.#update(session, { phase: 'working' });
    return this.#present;
  }

  grade(): Promise<Grade> {
    return this.#during('grading', async ({ session }) => {
      const grade = await session.grade();
      this.#save(session, grade);
      this.#update(session, { grade });
      return grade;
    });
  }

  /** Grades earlier work on a cluster that never comes to the front, so nothing can change it meanwhile. */
  async gradeSaved(task: Task, seed: number, { snapshot, baseline }: NonNullable<TaskBeginning['from']>): Promise<Grade> {
    const lab = await this.options.openLab(task.cluster, undefined, snapshot);
    const session = new TaskSession(lab, task, seed, baseline);
    try {
      await session.setUp();
      return await session.grade();
    } finally {
      session.close();
      lab.close({ isReplaced: true });
    }
  }

  /** Plays the model solution. If the learner's own work is in its way, it's played again on a new cluster. */
  async solve(): Promise<void> {
    const play = ({ session, task }: OpenTask): Promise<void> => {
      this.reveal();
      return session.play(task.solutions[0]!);
    };
    const [played] = await Promise.allSettled([this.#during('solving', play)]);
    if (played.status === 'fulfilled') return;
    const present = this.#present;
    if (played.reason instanceof TaskLeft || !present || present.isExam || present.phase === 'failed') throw played.reason;
    await this.begin(present.task, present.seed);
    await this.#during('solving', play);
  }

  #during<T>(phase: 'grading' | 'solving', work: (present: OpenTask) => Promise<T>): Promise<T> {
    const done = this.#turn.then(async () => {
      const present = this.#present;
      if (!present) throw new Error('no task is open');
      if (present.phase === 'failed') throw new Error(present.problem);
      if (present.isExam) throw new Error("grades and model solutions aren't available during an exam");
      this.#update(present.session, { phase });
      return Promise.race([work(present), this.#left]).finally(() => this.#update(present.session, { phase: 'working' }));
    });
    this.#turn = ignoreFailure(done, 'the caller gets the error');
    return done;
  }

  #save(session: TaskSession, { points, of }: Grade): void {
    const present = this.#present;
    if (present?.session !== session || present.isExam || present.isRevealed) return;
    const { task, seed, hints, grade } = present;
    // This reads the attempts that other tabs have graded.
    this.results.merge([]);
    const attempts = (this.results.tasks.get(task.id)?.attempts ?? 0) + (grade ? 0 : 1);
    const atMs = this.options.realWallMs();
    this.results.merge([[task.id, { seed, attempts, first: { points, of }, best: { points, of }, hints, atMs, firstMs: atMs }]]);
  }

  showHint(): void {
    const present = this.#present;
    if (present) this.#update(present.session, { hints: Math.min(present.hints + 1, present.task.hints.length) });
  }

  reveal(): void {
    if (this.#present) this.#update(this.#present.session, { isRevealed: true });
  }

  async close(): Promise<void> {
    const wasOpen = this.#present !== undefined;
    this.leave();
    if (!wasOpen) return;
    const shown = this.options.classroom.show(undefined);
    this.host.onChange();
    await shown;
  }

  /** Gives up the open task, and one that is being opened. The caller puts another cluster in front. */
  leave(): void {
    this.#requests++;
    this.#leave();
  }

  #leave(): void {
    this.#present?.session.close();
    this.#present = undefined;
    this.#onLeft?.();
  }

  #update(session: TaskSession, change: Partial<OpenTask>): void {
    if (this.#present?.session !== session) return;
    this.#present = { ...this.#present, ...change };
    this.host.onChange();
  }
}

/** A call was interrupted because the task was closed, or because something else was opened. */
export class TaskLeft extends Error {
  constructor() {
    super('the task was closed');
  }
}

/** Any text is a seed too, as it is for a cluster. */
function seedNumber(seed: number | string): number {
  if (typeof seed === 'string') return /^\d{1,15}$/.test(seed) ? Number(seed) : rankOf(seed);
  if (!Number.isSafeInteger(seed) || seed < 0) throw new RangeError(`a seed is a text or a whole number from 0, not ${String(seed)}`);
  return seed;
}
