/** How far the learner has come in each lesson, kept on this device. Other tabs write there too, so each change begins by reading. */
import { skipped } from '../passed-step.ts';
import type { PassedStep, YourTurnResult } from '../session-state.ts';
import { isRecord, problemOf, type ProgressStore } from './progress-store.ts';

/** The newest attempt at a lesson. */
export interface LessonProgress {
  readonly seed: number;
  readonly passed: readonly PassedStep[];
  /** The steps, from 0, in which a check has refused an answer of this attempt. */
  readonly refused?: readonly number[];
  /** The learner has come to its end, in this attempt or an earlier one. */
  readonly isDone: boolean;
  /** The best pass of "Your turn" in any attempt. */
  readonly yourTurn?: YourTurnResult;
  /** Real time of all attempts. */
  readonly spentMs: number;
  /** Real wall clock of the last change. */
  readonly atMs: number;
}

const FORMAT = 1;

const isStep = (step: unknown): boolean =>
  isRecord(step) && Array.isArray(step.outcomes) && step.outcomes.every(isRecord) && Array.isArray(step.checks) && isRecord(step.shown);
const isProgress = (kept: unknown): kept is LessonProgress =>
  isRecord(kept) &&
  [kept.seed, kept.spentMs, kept.atMs].every(Number.isFinite) &&
  Array.isArray(kept.passed) &&
  kept.passed.every(isStep) &&
  Array.isArray(kept.refused ?? []);

const ownSteps = ({ passed }: LessonProgress): number => passed.filter(({ isSkipped }) => !isSkipped).length;

/**
 * Nothing gets lower. The attempt in which the learner did more steps counts, and a tie goes to the one that is here. If the other attempt
 * got further by skipping, those steps are added. Returns `here` itself if `other` adds nothing.
 */
export function mergedProgress(here: LessonProgress | undefined, other: LessonProgress): LessonProgress {
  if (!here) return other;
  const [better, worse] = ownSteps(other) > ownSteps(here) ? [other, here] : [here, other];
  const [yourTurn] = [here.yourTurn, other.yourTurn].filter((each) => each !== undefined).sort((a, b) => a.hints - b.hints);
  const passed = [...better.passed, ...worse.passed.slice(better.passed.length).map(skipped)];
  const [isDone, spentMs] = [here.isDone || other.isDone, Math.max(here.spentMs, other.spentMs)];
  const isSameAttempt = better === here && passed.length === here.passed.length;
  if (isSameAttempt && yourTurn === here.yourTurn && isDone === here.isDone && spentMs === here.spentMs) return here;
  // Other tabs take a record only if it's newer than theirs.
  return { ...better, passed, isDone, ...(yourTurn && { yourTurn }), spentMs, atMs: Math.max(here.atMs + 1, other.atMs) };
}

/** The progress of one learner. */
export class Progress {
  readonly #store: ProgressStore;
  readonly #lessons = new Map<string, LessonProgress>();
  /** What other tabs have saved since this one began its attempt. This tab may lower its own results, as Undo does, but not these. */
  readonly #fromOtherTabs = new Map<string, LessonProgress>();
  /** Why progress lasts only as long as the page; empty while it is kept. */
  problem = '';

  constructor(store: ProgressStore) {
    this.#store = store;
    this.problem = problemOf(() => this.#read());
    this.#fromOtherTabs.clear();
  }

  /** By the ids of the lessons that were begun. */
  get lessons(): ReadonlyMap<string, LessonProgress> {
    return this.#lessons;
  }

  /** What cannot be read is not written over: it may be a later version's. */
  keep(id: string, progress: LessonProgress): void {
    this.problem = problemOf(() => this.#read());
    const other = this.#fromOtherTabs.get(id);
    this.#lessons.set(id, other ? mergedProgress(progress, other) : progress);
    if (this.problem === '') this.problem = problemOf(() => this.#write());
  }

  /** Lets a new attempt replace what this tab knew when the learner chose it. `leave` saves the lesson that was open until now. */
  beginAttempt(id: string, leave: () => void): void {
    const known = this.#fromOtherTabs.get(id);
    leave();
    if (known === this.#fromOtherTabs.get(id)) this.#fromOtherTabs.delete(id);
  }

  /** Combines progress from another device with what is here. */
  merge(entries: Iterable<readonly [string, LessonProgress]>): void {
    this.problem = problemOf(() => this.#read());
    for (const [id, progress] of entries) this.#lessons.set(id, mergedProgress(this.#lessons.get(id), progress));
    if (this.problem === '') this.problem = problemOf(() => this.#write());
  }

  /** Forgets every lesson, and whatever could not be read. */
  forget(): void {
    this.#lessons.clear();
    this.#fromOtherTabs.clear();
    this.problem = problemOf(() => this.#write());
  }

  #write(): void {
    this.#store.write(JSON.stringify({ format: FORMAT, lessons: Object.fromEntries(this.#lessons) }));
  }

  #read(): void {
    const text = this.#store.read();
    if (text === null) return;
    const kept: unknown = JSON.parse(text);
    if (!isRecord(kept) || kept.format !== FORMAT || !isRecord(kept.lessons))
      throw new Error(`the saved progress doesn't have format ${FORMAT}`);
    for (const [id, progress] of Object.entries(kept.lessons)) {
      if (!isProgress(progress)) throw new Error(`the saved progress of the lesson "${id}" is damaged`);
      if (progress.atMs <= (this.#lessons.get(id)?.atMs ?? -1)) continue;
      this.#lessons.set(id, progress);
      this.#fromOtherTabs.set(id, progress);
    }
  }
}
