/**
 * Manages a lab's lessons for both `lab.lessons` and the page. It opens one at a time, on its own cluster, and saves the learner's
 * progress. An earlier step of the open lesson is restored from its snapshot. Any other step is reached by playing the ones before it.
 */
import type { ClusterSnapshot, Lessons } from '#lab';
import { withExplicitVersion } from '#spec';
import type { Answer } from '../outcomes.ts';
import { Exam } from '../exam/exam.ts';
import { LessonSession } from '../session.ts';
import type { Lesson, LessonHead } from '../file/lesson.ts';
import { startingRelease } from '../../content/earlier-releases.ts';
import { lessonHeads } from '../../content/library.ts';
import { Practice } from '../practice/practice.ts';
import { Review } from '../review/review.ts';
import { ScenarioAttempts } from '../scenarios/scenario-attempts.ts';
import { cachedByLanguage } from './by-language.ts';
import { isOwnLesson, type CourseOptions } from './course-options.ts';
import { coursePaths, hasBuiltIn, hasOwnWork, ownLesson, ownLessonHead, readableHeads } from './own-content.ts';
import { lessonAfter } from './next-lesson.ts';
import { isSameAttempt, Standby, type Attempt, type StartedLesson } from './standby.ts';
import { Attempts } from '../attempts/attempts.ts';
import { ProgressStore } from '../progress/store.ts';
import { LessonAttempts, subjectOf, type Opening } from './lesson-attempts.ts';
import { LessonReporter, publicStateOf } from './lesson-reporter.ts';
import { recentLessons } from './recent-lessons.ts';

/**
 * How a lesson gets its cluster. `new` starts one. `reopen` restores a snapshot if there is one. `reset` does too, but only if the coach
 * considers that snapshot free of mistakes.
 */
type ClusterUse = 'new' | 'reopen' | 'reset';

export interface OpenLesson {
  /** The lesson in the current language. */
  readonly lesson: Lesson;
  readonly session: LessonSession;
  readonly seed: number;
  /** How many times the lesson was restarted or reopened on the same cluster. */
  readonly reopenings: number;
}

export class Course implements Lessons {
  readonly progress: ProgressStore;
  readonly attempts: Attempts;
  readonly practice: Practice;
  readonly review: Review;
  readonly exam: Exam;
  readonly scenario: ScenarioAttempts | undefined;
  readonly #options: CourseOptions;
  readonly #listeners = new Set<() => void>();
  readonly #standby: Standby | undefined;
  readonly #openings: LessonAttempts;
  readonly #reporter: LessonReporter;
  readonly #heads = cachedByLanguage(lessonHeads);
  readonly #builtIn = recentLessons();
  #language: string;
  #present: OpenLesson | undefined;
  /** Whether the standby has been asked for the lesson after the open one. */
  #isNextRequested = false;
  /** Counts the calls that open or close a lesson, so that a call can detect that a later one has superseded it. */
  #requests = 0;
  #opening: Promise<unknown> = Promise.resolve();
  /**
   * Resolves when the learner leaves the open lesson. Calls to its cluster are raced against it, because they never settle once the cluster
   * closes.
   */
  #left: Promise<void> = Promise.resolve();
  #onLeft: (() => void) | undefined;

  constructor(options: CourseOptions) {
    this.#options = options;
    this.#language = options.language;
    const { device, realWallMs } = options;
    const onChange = (): void => this.#changed();
    const progress = (this.progress = new ProgressStore(options.storeOf, (wasReset) => this.#onProgress(wasReset)));
    const attempts = (this.attempts = new Attempts({ device, realWallMs, onChange }, progress, (work) => hasOwnWork(options, work)));
    this.#openings = new LessonAttempts({
      kubernetesVersion: options.kubernetesVersion,
      attempts,
      progress,
      keepsAttempts: device.keepsAttempts,
      lesson: (id, seed, release) => this.lesson(id, seed, release),
      newSeed: (id) => this.#standby?.seedOf(id) ?? Math.floor(realWallMs()) % 1_000_000,
    });
    this.practice = new Practice(options, {
      progress,
      attempts,
      language: () => this.#language,
      leaveLesson: () => this.#cancelLesson(),
      showOwn: () => this.#showOwn(),
      onChange,
    });
    const request = (): (() => boolean) => this.practice.request();
    this.scenario = options.scenario && new ScenarioAttempts(options.scenario, options, { attempts, progress, request, onChange });
    this.review = new Review(progress, realWallMs, hasBuiltIn(options));
    this.#reporter = new LessonReporter(options, this);
    this.exam = new Exam({ device, progress, attempts, practice: this.practice, review: this.review, realWallMs, onChange });
    // Do this last, because it can call the change listeners, which use the fields above.
    progress.refresh();
    this.review.collect();
    this.#standby = options.standby && new Standby(options.standby, options.classroom, (attempt) => this.#start(attempt));
    void options.classroom.closed.then(() => {
      this.#requests++;
      this.#standby?.drop();
      attempts.end();
      this.practice.leave();
      this.exam.clusters.follow();
      void this.exam.leave();
    });
  }

  /** The open lesson, available as soon as its cluster starts booting. */
  get present(): OpenLesson | undefined {
    return this.#present;
  }

  /** Calls back after each change of the open lesson or of the progress. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Translates the open lesson or task without restarting it. */
  async setLanguage(language: string): Promise<void> {
    this.#language = language;
    await this.practice.translate();
    const present = this.#present;
    if (!present || (isOwnLesson(present.lesson.id) && !coursePaths(this.#options, 'lesson').includes(present.lesson.id))) return;
    const lesson = await this.lesson(present.lesson.id, present.seed, present.lesson.cluster.kubernetesVersion);
    if (present.session !== this.#present?.session || language !== this.#language) return;
    this.#present = { ...present, lesson };
    this.#changed();
  }

  /** Deletes all progress. The open lesson is closed first, or it would save its progress again. */
  async forget(): Promise<void> {
    await this.exam.discard();
    await this.close();
    this.progress.reset();
    await this.scenario?.open();
    await this.attempts.deleteReset();
  }

  /** Loads changes that other tabs have saved. */
  refresh(): void {
    this.progress.refresh();
    this.exam.refresh();
  }

  /** Whether a reload at this instant would lose work. */
  get isUnsaved(): boolean {
    return this.attempts.isUnsaved || this.exam.isUnsaved || this.progress.isUnsaved;
  }

  /** If another tab has reset the progress, closes the open attempt, which would otherwise save its results again. */
  #onProgress(wasReset: boolean): void {
    if (wasReset && this.attempts.current) void this.close().then(() => this.attempts.deleteReset());
    this.#changed();
  }

  /** Saves the open attempt. If that fails, it still resolves, and `attempts.problem` has the reason. */
  async save(): Promise<void> {
    if (this.attempts.current?.status === 'kept') await this.attempts.current.saveFiles();
    await this.attempts.store.settled;
  }

  /** Takes the open attempt over from another tab, and resumes from that tab's last save. */
  async takeOver(): Promise<void> {
    const { current } = this.attempts;
    await current?.takeOver();
    if (current !== this.attempts.current) return;
    if (this.#present) await this.resume(this.#present.lesson.id);
    else if (this.practice.present) await this.practice.resume(this.practice.present.task.id);
    else await this.scenario?.open();
  }

  /** Lists the built-in lessons. */
  heads(language = this.#language): Promise<readonly LessonHead[]> {
    return hasBuiltIn(this.#options) ? this.#heads(language) : Promise.resolve([]);
  }

  ownHead(id: string, language = this.#language): Promise<LessonHead> {
    return ownLessonHead(this.#options, id, language);
  }

  async list(): ReturnType<Lessons['list']> {
    const heads = [...(await readableHeads(this.#options, 'lesson', (id) => this.ownHead(id))), ...(await this.heads())];
    return heads.map(({ id, number, title, minutes, part, ownPart }) => ({ id, number, title, minutes, part: ownPart ?? part }));
  }

  open(id: string, step?: number): Promise<void> {
    // Reopening the open lesson restarts its step, unless its attempt was resumed. A resumed attempt has no snapshot of the step, so a
    // restart would discard its cluster.
    const isReplayed = step !== undefined || (id === this.#present?.lesson.id && !this.attempts.current?.subject.isResumed);
    return this.#begin(
      () => (isReplayed ? this.#openings.replay(id, step) : this.#openings.resume(id, 'after-steps')),
      isReplayed ? 'reopen' : 'new',
    );
  }

  /** Opens a lesson that the learner has clicked. Unlike `open`, it shows a finished lesson's end instead of starting over. */
  choose(id: string): Promise<void> {
    return this.#begin(() => this.#openings.resume(id, 'with-next-variant'), 'new');
  }

  /** Opens a lesson where the learner left off. If `showsEnd` is false, a finished lesson without a stored cluster starts over instead. */
  resume(id: string, step?: number, showsEnd = true): Promise<void> {
    return this.#begin(() => this.#openings.resume(id, 'never', step, showsEnd), 'new');
  }

  #begin(choose: () => Promise<Opening>, cluster: ClusterUse = 'reopen'): Promise<void> {
    const opening = this.#open(choose, cluster);
    this.#opening = Promise.allSettled([this.#opening, opening]).then(() => undefined);
    return opening;
  }

  async state(): ReturnType<Lessons['state']> {
    await this.#session();
    return publicStateOf(this.#requireOpen(), this.#language);
  }

  async guess(answer: Answer): Promise<void> {
    const session = await this.#session();
    const step = session.lesson.steps[session.state.step];
    await session.guess(answer);
    if (step?.checks.length === 0 && !step.act) await session.next();
  }

  async act(): Promise<void> {
    await (await this.#session()).act();
  }

  async next(): Promise<void> {
    await (await this.#session()).next();
  }

  async solve(): Promise<void> {
    const session = await this.#session();
    const { phase, yourTurn } = session.state;
    if (phase !== 'working' && yourTurn !== 'open') throw new Error('the lesson has no open step');
    await session.skip();
  }

  async reset(): Promise<void> {
    await this.open(this.#requireOpen().lesson.id, 1);
  }

  /** Resets a step, by default the open one. Step numbers start at 1, and "Your turn" counts as the step after the last. */
  async resetStep(step?: number): Promise<void> {
    const { lesson, seed, session } = this.#requireOpen();
    const { passed, yourTurn } = session.state;
    const last = passed.length + (passed.length < lesson.steps.length || !['none', 'closed'].includes(yourTurn) ? 1 : 0);
    const at = (step ?? last) - 1;
    if (!Number.isInteger(at) || at < 0 || at >= last) throw new RangeError(`only the steps 1 to ${last} can be reset, not ${step}`);
    await this.#begin(
      () => Promise.resolve({ lesson, seed, from: { step: at, passed, refused: [...session.refused], hints: [...session.hintsOpened] } }),
      'reset',
    );
  }

  /** Opens "Your turn". If the lesson `id` isn't open, its guided steps are replayed first, and the learner's results in them are kept. */
  async yourTurn(id = this.#requireOpen().lesson.id): Promise<void> {
    const kept = this.progress.all.lessons.get(id);
    const lesson = id === this.#present?.lesson.id ? this.#present.lesson : await this.lesson(id, kept?.seed);
    if (!lesson.yourTurn) throw new Error(`the lesson "${id}" has no "Your turn"`);
    if (lesson === this.#present?.lesson && (await this.#session()).state.phase === 'finished')
      return (await this.#session()).beginYourTurn();
    if (kept?.passed.length !== lesson.steps.length) throw new Error('"Your turn" opens after the last step');
    await this.#begin(() =>
      Promise.resolve({ lesson, seed: kept.seed, from: { step: lesson.steps.length, passed: kept.passed, hints: kept.hints } }),
    );
  }

  #cancelLesson(): void {
    this.#requests++;
    this.#leave();
    this.#standby?.drop();
  }

  /** Returns from a lesson or a task to the learner's own cluster, or to the page's scenario. */
  async close(): Promise<void> {
    const request = ++this.#requests;
    const isLatest = this.practice.request();
    if (this.attempts.current) await this.attempts.current.save();
    if (request !== this.#requests || !isLatest()) return;
    this.#cancelLesson();
    this.practice.leave();
    const shown = this.#showOwn();
    this.#changed();
    await shown;
  }

  #showOwn(): Promise<void> {
    if (!this.scenario) return this.#options.classroom.show(undefined);
    return this.scenario.present && this.attempts.counts ? Promise.resolve() : this.scenario.open();
  }

  /** Loads a lesson without starting a cluster. A teacher's lesson is read again each time, and its path or URL is its ID. */
  async lesson(id: string, seed = 0, release = this.#options.kubernetesVersion): Promise<Lesson> {
    if (isOwnLesson(id)) return ownLesson(this.#options, id, this.#language, seed);
    const lesson = hasBuiltIn(this.#options) && (await this.#builtIn(id, this.#language, seed, release));
    if (!lesson) throw new Error(`there is no lesson "${String(id).slice(0, 80)}"`);
    return lesson;
  }

  async #start({ lesson, seed }: Attempt, mayStart?: Promise<void>, from?: ClusterSnapshot): Promise<StartedLesson> {
    const { openLab, schedule, kubernetesVersion } = this.#options;
    const spec = withExplicitVersion(lesson.cluster, startingRelease(lesson.id, kubernetesVersion));
    const lab = await openLab(spec, mayStart, from, isOwnLesson(lesson.id));
    const session: LessonSession = new LessonSession({
      lab,
      lesson,
      seed,
      schedule,
      realNowMs: () => this.#options.realWallMs(),
      onChange: (check) => this.#onSessionChange(session, check),
      onChangingLine: () => session === this.#present?.session && this.attempts.current?.completeSave(session.log),
    });
    lab.on('change', () => void this.#standby?.checkRoom());
    return { lab, session };
  }

  /** Opens the lesson that `choose` returns. If a later call supersedes this one, it resolves without opening anything. */
  async #open(choose: () => Promise<Opening>, cluster: ClusterUse): Promise<void> {
    const { classroom } = this.#options;
    const request = ++this.#requests;
    const opening = await choose();
    const { lesson, seed, from, stored } = opening;
    const { id, steps } = lesson;
    if (request !== this.#requests || (await this.#reopen(opening, from.step, cluster)) || request !== this.#requests) return;
    if (stored) this.#standby?.drop();
    let onWorkersFree = (): void => undefined;
    const mayStart = new Promise<void>((resolve) => (onWorkersFree = resolve));
    const { lab, session } = (await this.#standby?.take(opening)) ?? (await this.#start(opening, mayStart, stored?.snapshot));
    await this.attempts.current?.save('leaving');
    if (request !== this.#requests) {
      session.close();
      return lab.close({ isReplaced: true });
    }
    this.#leave();
    this.practice.leave();
    this.#present = { lesson, seed, session, reopenings: 0 };
    const attempt = this.attempts.open(subjectOf(this.attempts.keyOf('lesson', id), opening, { lab, session }));
    this.#reporter.begin();
    this.#left = new Promise((resolve) => (this.#onLeft = resolve));
    const begun = Promise.all([classroom.show(lab).finally(onWorkersFree), session.begin(from, stored?.state)]);
    this.#changed();
    await Promise.race([begun, this.#left]);
    attempt.start();
    if (from.step === steps.length) await Promise.race([session.beginYourTurn(), this.#left]);
  }

  /** Restores the open lesson to an earlier step from that step's snapshot. Resolves to false if a new cluster is needed instead. */
  async #reopen(attempt: Attempt, step: number, cluster: ClusterUse): Promise<boolean> {
    const present = this.#present;
    if (!present || cluster === 'new' || !this.#reporter.hasReported || !isSameAttempt(present, attempt)) return false;
    const { session } = present;
    const isReopened = await Promise.race([session.reopen(step, cluster === 'reset'), this.#left.then(() => true)]).catch(
      (error: unknown) => {
        // Ignore the error if the learner has left the lesson, which interrupts the restore.
        if (session === this.#present?.session) throw error;
        return true;
      },
    );
    if (!isReopened || session !== this.#present?.session) return isReopened;
    this.#present = { ...this.#present, reopenings: this.#present.reopenings + 1 };
    this.#changed();
    return true;
  }

  /** A second cluster takes much memory, so it exists only after the last step has passed, while the learner reads the summary. */
  #prepareNextAtEnd({ lesson, session }: OpenLesson): void {
    const isWanted = session.state.phase === 'finished' && !isOwnLesson(lesson.id);
    if (isWanted === this.#isNextRequested) return;
    this.#isNextRequested = isWanted;
    if (isWanted) this.#standby?.prepare(() => this.#attemptAfter(lesson.id));
    else this.#standby?.drop();
  }

  async #attemptAfter(id: string): Promise<Attempt | undefined> {
    const next = lessonAfter(await this.heads(), id, (each) => this.progress.all.lessons.get(each)?.isDone === true);
    return next && this.#openings.replay(next.id);
  }

  #leave(): void {
    if (this.#present) this.#reporter.save(this.#present, true);
    if (this.#present) this.attempts.end();
    this.#present?.session.close();
    this.#present = undefined;
    this.#isNextRequested = false;
    this.#onLeft?.();
  }

  #requireOpen(): OpenLesson {
    if (!this.#present) throw new Error('no lesson is open');
    return this.#present;
  }

  async #session(): Promise<LessonSession> {
    await this.#opening;
    const { session } = this.#requireOpen();
    if (session.state.phase === 'failed') throw new Error(session.state.problem);
    return session;
  }

  #onSessionChange(session: LessonSession, check: string | undefined): void {
    if (session !== this.#present?.session) return;
    this.#reporter.report(this.#present, check);
    this.#prepareNextAtEnd(this.#present);
    this.#changed();
  }

  #changed(): void {
    this.attempts.current?.follow();
    this.practice.keepHelp();
    this.scenario?.follow();
    this.exam.clusters.follow();
    this.review.collect();
    for (const listener of [...this.#listeners]) listener();
  }
}
