/**
 * Runs a lab's practice tasks, for both `lab.practice` and the page. The Practice class opens one task at a time, each on its own cluster,
 * and saves the grades.
 */
import type { Tasks, TimelineEntry } from '#lab';
import { errorMessage, fnv1a, ignoreFailure } from '#stdlib';
import { matchesVersion, neededVersion, withExplicitVersion } from '#spec';
import { unescapeMarkup } from '#texts/markup.ts';
import { startingRelease } from '../../content/earlier-releases.ts';
import { taskHeads, taskOf } from '../../content/tasks/library.ts';
import { cachedByLanguage } from '../course/by-language.ts';
import { isOwnLesson, type CourseOptions } from '../course/course-options.ts';
import { blocksText } from '../file/plain-text.ts';
import { coursePaths, hasBuiltIn, ownTask, ownTaskHead, readableHeads } from '../course/own-content.ts';
import type { Task, TaskHead } from '../file/task.ts';
import { shownIncident } from '../incident/shown-timeline.ts';
import type { Grade } from './grade.ts';
import { TaskLeft, type Opening, type OpenTask, type StoredTask, type TaskBeginning, type TaskState } from './open-task.ts';
import { TaskSession } from './task-session.ts';
import { type Attempts } from '../attempts/attempts.ts';
import type { AttemptSubject } from '../attempts/open-attempt.ts';
import type { ProgressStore } from '../progress/store.ts';
import { timeAfter } from '../progress/records.ts';
import { fingerprintOf, matchesFingerprint } from '../attempts/fingerprint.ts';

export interface PracticeHost {
  readonly progress: ProgressStore;
  readonly attempts: Attempts;
  language(): string;
  /** Closes the open lesson, and cancels one that is still opening. */
  leaveLesson(): void;
  /** Shows the learner's own cluster, or the page's scenario. */
  showOwn(): Promise<void>;
  onChange(): void;
}

export class Practice implements Tasks {
  /** The paused sessions of an exam's busy tasks, by task index. Their clusters stay in memory when another task opens. */
  readonly parked = new Map<number, TaskSession>();
  readonly #heads = cachedByLanguage(taskHeads);
  /** The seed with which each task was last opened. */
  readonly #seeds = new Map<string, number>();
  #present: OpenTask | undefined;
  /** Counts the calls that open or close a task, so that a later call supersedes an earlier one. */
  #requests = 0;
  /** Serializes opening, grading and solving. */
  #queue: Promise<unknown> = Promise.resolve();
  /**
   * Rejects when the learner leaves the open task. Calls to its cluster are raced against it, because they never settle once the cluster
   * closes.
   */
  #left: Promise<never> = new Promise(() => undefined);
  #onLeft: (() => void) | undefined;

  constructor(
    private readonly options: CourseOptions,
    private readonly host: PracticeHost,
  ) {}

  /** The open task, available as soon as its cluster starts booting. */
  get present(): OpenTask | undefined {
    return this.#present;
  }

  /** Resolves when all pending open, grade and solve calls have settled. */
  get settled(): Promise<unknown> {
    return this.#queue;
  }

  heads(language = this.host.language()): Promise<readonly TaskHead[]> {
    return hasBuiltIn(this.options) ? this.#heads(language) : Promise.resolve([]);
  }

  ownHead(id: string, language = this.host.language()): Promise<TaskHead> {
    return ownTaskHead(this.options, id, language);
  }

  /** Loads a task without starting a cluster. A teacher's task is read again each time, and its path or URL is its ID. */
  async task(id: string, seed = 0, release = this.options.kubernetesVersion): Promise<Task> {
    if (isOwnLesson(id)) return ownTask(this.options, id, this.host.language(), seed);
    const task = hasBuiltIn(this.options) && (await taskOf(id, this.host.language(), seed, release));
    if (!task) throw new Error(`there is no task "${String(id).slice(0, 80)}"`);
    return task;
  }

  /**
   * Lists the tasks that an exam may draw, leaving out practice-only tasks and those that need another Kubernetes version than the URL's.
   */
  async examHeads(): Promise<readonly TaskHead[]> {
    const heads = (await this.heads()).filter(({ isPracticeOnly }) => !isPracticeOnly);
    if (this.options.kubernetesVersion === undefined) return heads;
    const tasks = await Promise.all(heads.map(({ id }) => this.task(id)));
    return tasks.filter((task) => !neededVersion(task.cluster, this.clusterOf(task)));
  }

  clusterOf(task: Task): Task['cluster'] {
    return withExplicitVersion(task.cluster, startingRelease(task.id, this.options.kubernetesVersion));
  }

  /** Reads the open task again in the course's language. */
  async translate(): Promise<void> {
    const [present, language] = [this.#present, this.host.language()];
    if (!present || (isOwnLesson(present.task.id) && !coursePaths(this.options, 'task').includes(present.task.id))) return;
    const task = await this.task(present.task.id, present.seed, present.task.cluster.kubernetesVersion);
    if (language === this.host.language()) this.#update(present.session, { task });
  }

  async list(): ReturnType<Tasks['list']> {
    const own = await readableHeads(this.options, 'task', (id) => this.ownHead(id));
    return [...own, ...(await this.heads())].map(({ id, title, domain, competencies, minutes, isIncident }) => ({
      id,
      title,
      domain,
      competencies: [...competencies],
      minutes,
      ...(isIncident && { isIncident }),
    }));
  }

  async open(id: string, seed: number | string = this.#nextSeed(id)): ReturnType<Tasks['open']> {
    const number = seedNumber(seed);
    const { task, session } = await this.#open(async () => [await this.task(id, number), number, {}]);
    return { text: blocksText(task.text, session.textOf) };
  }

  async begin(task: Task, seed: number, beginning: TaskBeginning = {}): Promise<void> {
    await this.#open(() => Promise.resolve([task, seed, beginning]));
  }

  /**
   * Resumes the stored attempt. `unless` says when to start over instead: if its seed differs from `seed`, if it's already solved, or
   * never.
   */
  async resume(id: string, seed?: number | string, unless: 'other-seed' | 'solved' | 'never' = 'other-seed'): Promise<void> {
    const choose = async (replaces: typeof unless): Promise<Opening> => {
      const { attempts, progress } = this.host;
      const from = await attempts.find<TaskState>(attempts.keyOf('task', id));
      const wanted = seed === undefined ? undefined : seedNumber(seed);
      const isSolved = from?.state.grade && from.state.grade.points === from.state.grade.of;
      const isOtherSeed = wanted !== undefined && wanted !== from?.head.seed && !attempts.isLink(id, seed);
      if (from && replaces === 'other-seed' && isOtherSeed && !isSolved && !(await attempts.mayReplace(from))) return choose('never');
      if (from && !{ 'other-seed': isOtherSeed, solved: isSolved, never: false }[replaces]) {
        const { spec } = from.snapshot.state;
        const task = await this.task(id, from.head.seed, spec.kubernetesVersion);
        const hasChanged = !matchesFingerprint(task, from.head.fingerprint);
        const linked = startingRelease(id, this.options.kubernetesVersion);
        if (!hasChanged && matchesVersion(spec, linked)) return [task, from.head.seed, { from }];
        return [await this.task(id, from.head.seed), from.head.seed, { loss: hasChanged ? 'changed' : 'version' }];
      }
      const number = wanted ?? (from ? from.head.seed + 1 : (this.#unfinishedSeed(id) ?? this.#nextSeed(id)));
      const isGone = this.options.device.keepsAttempts && progress.all.help.has(`${id}/${number}`);
      return [await this.task(id, number), number, { loss: isGone ? 'gone' : undefined }];
    };
    await this.#open(() => choose(unless));
  }

  /** Returns the seed of the variant that the learner last worked on, if they have neither solved the task nor seen that solution. */
  #unfinishedSeed(id: string): number | undefined {
    const { help, tasks } = this.host.progress.all;
    const [key, last] = [...help].find(([each]) => each.startsWith(`${id}/`)) ?? [];
    const { points = 0, of } = tasks.get(id)?.best ?? {};
    return this.options.device.keepsAttempts && key && !last?.isRevealed && points !== of ? Number(key.slice(id.length + 1)) : undefined;
  }

  /** Supersedes earlier calls that open or close a task. The returned function is true until this call is superseded too. */
  request(): () => boolean {
    const request = ++this.#requests;
    return () => request === this.#requests;
  }

  #nextSeed(id: string): number {
    const last = this.#seeds.get(id) ?? this.host.progress.all.tasks.get(id)?.seed;
    return last === undefined ? Math.floor(this.options.realWallMs()) % 1_000_000 : last + 1;
  }

  /** Opens the task that `read` returns. Rejects if a later call supersedes this one. */
  #open(read: () => Promise<Opening>): Promise<OpenTask> {
    const isLatest = this.request();
    const opening = read().then((found) => this.#start(found, isLatest));
    // Discard the results, or the promise chain would keep every earlier task's cluster in memory.
    this.#queue = Promise.allSettled([this.#queue, opening]).then(() => undefined);
    return opening;
  }

  async #start([task, seed, beginning]: Opening, isLatest: () => boolean): Promise<OpenTask> {
    const { classroom, openLab } = this.options;
    const { examKey, from, parked } = beginning;
    if (!isLatest()) throw new TaskLeft();
    let onWorkersFree = (): void => undefined;
    const lab =
      parked?.lab ??
      (await openLab(
        this.clusterOf(task),
        new Promise<void>((resolve) => (onWorkersFree = resolve)),
        from?.snapshot,
        isOwnLesson(task.id),
      ));
    await this.host.attempts.current?.save('leaving');
    if (!isLatest()) {
      if (!parked) lab.close({ isReplaced: true });
      throw new TaskLeft();
    }
    const keepsPrevious = this.#isParked;
    this.host.leaveLesson();
    this.#leave();
    const session = parked ?? new TaskSession(lab, task, seed, from?.state.baseline, from?.state.events);
    this.#seeds.set(task.id, seed);
    const { hints = 0, isRevealed = false } = examKey ? {} : (this.host.progress.all.help.get(`${task.id}/${seed}`) ?? from?.state ?? {});
    const isExam = examKey !== undefined;
    this.#present = { task, seed, session, phase: 'preparing', problem: '', grade: from?.state.grade, hints, isRevealed, isExam };
    const attempt = this.host.attempts.open(this.#subjectOf(this.#present, beginning));
    this.#left = new Promise((_resolve, reject) => (this.#onLeft = () => reject(new TaskLeft())));
    const begun = Promise.race([Promise.all([classroom.show(lab, keepsPrevious).finally(onWorkersFree), session.setUp()]), this.#left]);
    this.host.onChange();
    try {
      await begun;
    } catch (error) {
      this.#update(session, { phase: 'failed', problem: errorMessage(error) });
      throw error;
    }
    attempt.start();
    this.#update(session, { phase: 'working' });
    return this.#present;
  }

  #subjectOf({ task, seed, session }: OpenTask, { examKey, from, loss }: TaskBeginning): AttemptSubject {
    const key = examKey ?? this.host.attempts.keyOf('task', task.id);
    const summary = (): Omit<TaskState, 'baseline'> => {
      const { grade, hints, isRevealed } = this.#present!;
      return { grade, hints, isRevealed };
    };
    const state = (): TaskState => ({ ...summary(), baseline: session.baseline!, events: session.events });
    return {
      key,
      title: task.title,
      seed,
      fingerprint: fingerprintOf(task),
      lab: session.lab,
      neededVersion: neededVersion(task.cluster, session.lab.spec),
      from: from?.head,
      picture: from?.picture,
      isResumed: from !== undefined,
      loss,
      state,
      summary,
    };
  }

  get #isParked(): boolean {
    return [...this.parked.values()].some((session) => session === this.#present?.session);
  }

  grade(): Promise<Grade> {
    return this.#during('grading', async ({ session }) => {
      const aborter = new AbortController();
      const grade = await session.grade(this.#present?.session === session ? this.#present.task : session.task, this.host.language(), {
        signal: aborter.signal,
        onProgress: (progress) => this.#update(session, { drill: { progress, cancel: () => aborter.abort() } }),
      });
      this.#save(session, grade);
      this.#update(session, { grade, hasNewGrade: true });
      return grade;
    });
  }

  async timeline(): Promise<TimelineEntry[]> {
    await this.#queue;
    if (!this.#present?.task.incident) throw new Error('no incident is open');
    const timeline = shownIncident(this.#present, this.host.language())?.entries;
    if (!timeline) throw new Error('the timeline names the cause, so it needs full points or a revealed solution');
    return timeline.map((entry) => ({ ...entry, text: unescapeMarkup(entry.text) }));
  }

  /** Grades a stored attempt on a hidden cluster, so that the learner can't change it during grading. */
  async gradeSaved(task: Task, seed: number, { snapshot, state }: StoredTask): Promise<Grade> {
    const lab = await this.options.openLab(this.clusterOf(task), undefined, snapshot, isOwnLesson(task.id));
    const session = new TaskSession(lab, task, seed, state.baseline);
    try {
      await session.setUp();
      return await session.grade(task, this.host.language());
    } finally {
      session.close();
      lab.close({ isReplaced: true });
    }
  }

  /** Runs the model solution. If it fails because of the learner's own changes, it's run again on a new cluster. */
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
    const done = this.#queue.then(async () => {
      const present = this.#present;
      if (!present) throw new Error('no task is open');
      if (present.phase === 'failed') throw new Error(present.problem);
      if (present.isExam) throw new Error("grades and model solutions aren't available during an exam");
      this.#update(present.session, { phase });
      return Promise.race([work(present), this.#left]).finally(() => this.#update(present.session, { phase: 'working', drill: undefined }));
    });
    this.#queue = ignoreFailure(done, 'the caller gets the error');
    return done;
  }

  #save(session: TaskSession, { points, of }: Grade): void {
    const present = this.#present;
    if (present?.session !== session || present.isExam || present.isRevealed || !this.host.attempts.counts) return;
    const { task, seed, hints, grade } = present;
    this.host.progress.update('tasks', task.id, (kept) => {
      const atMs = timeAfter(kept, this.options.realWallMs());
      const attempts = Math.max(1, (kept?.attempts ?? 0) + (grade ? 0 : 1));
      return { seed, attempts, first: { points, of }, best: { points, of }, hints, atMs, firstMs: atMs };
    });
  }

  /**
   * Saves how many hints the learner has opened and whether they saw the solution, merged with what other tabs have saved for this variant.
   */
  keepHelp(): void {
    const { progress, attempts } = this.host;
    if (!this.#present || this.#present.isExam || !attempts.counts) return;
    const { task, seed, hints, isRevealed } = this.#present;
    const key = `${task.id}/${seed}`;
    const kept = progress.all.help.get(key);
    if (hints > (kept?.hints ?? 0) || (isRevealed && !kept?.isRevealed) || (!kept && attempts.current?.head.hasWork)) {
      const [newest] = progress.all.help.values();
      progress.update('help', key, () => ({ hints, isRevealed, atMs: timeAfter(newest, this.options.realWallMs()) }));
    } else if (kept && (kept.hints !== hints || kept.isRevealed !== isRevealed))
      this.#present = { ...this.#present, hints: kept.hints, isRevealed: kept.isRevealed };
  }

  showHint(): void {
    const present = this.#present;
    if (present) this.#update(present.session, { hints: Math.min(present.hints + 1, present.task.hints.length) });
  }

  reveal(): void {
    if (this.#present) this.#update(this.#present.session, { isRevealed: true });
  }

  async close(): Promise<void> {
    const isLatest = this.request();
    if (this.#present) await this.host.attempts.current?.save();
    if (!isLatest()) return;
    const wasOpen = this.#present !== undefined;
    this.leave();
    if (!wasOpen) return;
    const shown = this.host.showOwn();
    this.host.onChange();
    await shown;
  }

  /** Closes the open task, and cancels one that is still opening. The caller must then show another cluster. */
  leave(): void {
    this.#requests++;
    this.#leave();
  }

  #leave(): void {
    if (this.#present) this.host.attempts.end();
    if (!this.#isParked) this.#present?.session.close();
    this.#present = undefined;
    this.#onLeft?.();
  }

  #update(session: TaskSession, change: Partial<OpenTask>): void {
    if (this.#present?.session !== session) return;
    this.#present = { ...this.#present, ...change };
    this.host.onChange();
  }
}

/** Converts a seed to a number. A string that isn't numeric is hashed. */
function seedNumber(seed: number | string): number {
  if (typeof seed === 'string') return /^\d{1,15}$/.test(seed) ? Number(seed) : fnv1a(seed);
  if (!Number.isSafeInteger(seed) || seed < 0) throw new RangeError(`a seed is a text or a whole number from 0, not ${String(seed)}`);
  return seed;
}
