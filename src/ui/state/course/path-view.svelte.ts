/** The lesson list in the current language, with the learner's progress. */
import {
  coreLessons,
  FIND_THE_FAULT,
  lessonAfter,
  trackOf,
  TRACKS,
  type LessonHead,
  type LessonProgress,
  type QuizResult,
  type Track,
} from '#lessons';
import { activeLanguage } from '#texts/active-language.svelte.ts';
import type { Views } from '../context.ts';

const NO_QUIZZES: ReadonlyMap<string, QuizResult> = new Map();

/** The lessons' metadata and the learner's progress. It lives as long as the component that creates it. */
export class PathView {
  readonly #views: Views;
  heads = $state.raw<readonly LessonHead[]>([]);
  failure = $state.raw<unknown>();
  readonly parts = $derived(this.heads.map(({ part }) => part).filter((part, at, all) => all.indexOf(part) === at));
  readonly tracks = $derived(TRACKS.filter((track) => this.parts.some((part) => trackOf(part) === track)));
  readonly core = $derived(coreLessons(this.heads));
  readonly deeper = $derived(this.heads.filter(({ core }) => !core));

  constructor(views: Views) {
    this.#views = views;
    $effect(() => {
      if (views.lab.lab) void this.load();
    });
  }

  async load(): Promise<void> {
    const language = activeLanguage();
    this.failure = undefined;
    const { lab, learning } = this.#views;
    try {
      // The first call to `lab.lessons` loads the course and the progress.
      if (!learning.course) return void (await lab.lab?.lessons.list());
      const heads = await learning.course.heads(language);
      if (language === activeLanguage()) this.heads = heads;
    } catch (error) {
      this.failure = error;
    }
  }

  get #progress() {
    const { learning } = this.#views;
    return learning.watch(learning.course)?.progress;
  }

  /** Why progress is not stored; empty while it is. */
  get problem(): string {
    return this.#progress?.problem ?? '';
  }

  /** The quiz results, keyed by the part of the course. */
  get quizzes(): ReadonlyMap<string, QuizResult> {
    return this.#progress?.all.quizzes ?? NO_QUIZZES;
  }

  /** The progress of every started lesson. */
  get begun(): readonly LessonProgress[] {
    return [...(this.#progress?.all.lessons.values() ?? [])];
  }

  progressOf(id: string): LessonProgress | undefined {
    return this.#progress?.all.lessons.get(id);
  }

  isDone(id: string): boolean {
    return this.progressOf(id)?.isDone === true;
  }

  /** Whether all lessons of the first chapter are done. It's false until the list has loaded. */
  get isChapterDone(): boolean {
    const chapter = this.coreOf('first-chapter');
    return chapter.length > 0 && chapter.every(({ id }) => this.isDone(id));
  }

  coreOf(track: Track): readonly LessonHead[] {
    return this.core.filter(({ part }) => trackOf(part) === track);
  }

  advancedOf(track: Track): readonly LessonHead[] {
    return this.deeper.filter(({ id, part }) => id !== FIND_THE_FAULT && trackOf(part) === track);
  }

  /** A core lesson's position in its track, counted from 1. Undefined for any other lesson. */
  placeOf(id: string): { readonly place: number; readonly count: number } | undefined {
    const head = this.core.find((each) => each.id === id);
    const core = head && this.coreOf(trackOf(head.part));
    return core && { place: core.indexOf(head) + 1, count: core.length };
  }

  /** The lesson that was last worked on, or the next unfinished one if that's done. Core lessons come before advanced ones. */
  get next(): LessonHead | undefined {
    return this.nextIn(undefined);
  }

  /** Like `next`, within one track. */
  nextIn(track: Track | undefined): LessonHead | undefined {
    const heads = this.heads.filter(({ id, part }) => id !== FIND_THE_FAULT && (!track || trackOf(part) === track));
    const lastMs = Math.max(...heads.map(({ id }) => this.progressOf(id)?.atMs ?? -1));
    const last = heads.find(({ id }) => this.progressOf(id)?.atMs === lastMs);
    return last && !this.isDone(last.id) ? last : lessonAfter(heads, last?.id, (id) => this.isDone(id));
  }
}
