/** The learner's record that a SCORM learning platform stores, and the score that is computed from it. */
import type { LessonProgress, TaskResult } from '#lessons';
import type { StepCounts } from '#course';
import { migrate, type Migration } from '#stdlib';

/** A score from 0 to 100, and progress from 0 to 1. */
export interface ScoreAndProgress {
  readonly score: number;
  readonly progress: number;
}

/** One learner's progress in one SCORM package. */
export interface LearnerRecord {
  /** Lesson progress in the lab's storage format. It's undefined until the lab first writes it. */
  readonly progress?: { readonly lessons: Readonly<Record<string, LessonProgress>> };
  readonly practice?: { readonly tasks: Readonly<Record<string, TaskResult>> };
  /**
   * The best step counts for each graded lesson and task. `own` counts the steps that the learner did, and `passed` includes skipped ones.
   * Neither ever decreases.
   */
  readonly best: Readonly<Record<string, readonly [own: number, passed: number]>>;
  /** The highest score and progress so far. They don't drop if a later version of the package has more lessons. */
  readonly reached?: ScoreAndProgress;
  /** The quiz results, as the lab stores them. */
  readonly quizzes?: string;
  /** The text of every other store, such as the review cards, by its key. */
  readonly others?: Readonly<Record<string, string>>;
}

const TASK = 'task:';
/** The number of lesson steps that a task with full points is worth. It matches a typical lesson. */
const TASK_STEPS = 4;
const KEYS = { progress: 'tabernetes-progress', practice: 'tabernetes-tasks', quizzes: 'tabernetes-quizzes' } as const;

export const taskKey = (id: string): string => TASK + id;

export const stepCountsOf = (steps: StepCounts, tasks: readonly string[]): StepCounts => ({
  ...steps,
  ...Object.fromEntries(tasks.map((id) => [taskKey(id), TASK_STEPS])),
});

/** Computes the step counts of one lesson or task from its stored progress, ignoring `record.best`. */
export function stepsIn({ progress, practice }: LearnerRecord, key: string): readonly [own: number, passed: number] {
  const task = key.startsWith(TASK) ? practice?.tasks[key.slice(TASK.length)] : undefined;
  if (task) {
    const worth = Math.floor((100 * TASK_STEPS * task.best.points) / task.best.of) / 100 || 0;
    return [worth, worth];
  }
  const steps = progress?.lessons[key]?.passed ?? [];
  return [steps.filter(({ isSkipped }) => !isSkipped).length, steps.length];
}

function withBest(record: LearnerRecord, counted: StepCounts, other = record): LearnerRecord {
  const best = Object.keys(counted).map((key) => {
    const most = (kind: 0 | 1): number => Math.max(stepsIn(record, key)[kind], record.best[key]?.[kind] ?? 0, other.best[key]?.[kind] ?? 0);
    return [key, [most(0), most(1)]] as const;
  });
  const updated = { ...record, best: Object.fromEntries(best) };
  return { ...updated, reached: scoreAndProgressOf(updated, counted) };
}

/** Reads a storage key from the record, like `localStorage.getItem`. */
export function storedIn(record: LearnerRecord, key: string): string | null {
  if (key === KEYS.quizzes) return record.quizzes ?? null;
  if (key !== KEYS.progress && key !== KEYS.practice) return record.others?.[key] ?? null;
  const stored = key === KEYS.progress ? record.progress : record.practice;
  return stored ? JSON.stringify(stored) : null;
}

/** Returns a copy of the record with `text` stored under a storage key, and with the best scores updated. */
export function withStored(record: LearnerRecord, key: string, text: string, counted: StepCounts): LearnerRecord {
  if (key === KEYS.quizzes) return { ...record, quizzes: text };
  if (key !== KEYS.progress && key !== KEYS.practice) return { ...record, others: { ...record.others, [key]: text } };
  return withBest({ ...record, [key === KEYS.progress ? 'progress' : 'practice']: JSON.parse(text) as unknown }, counted);
}

/**
 * Merges another window's changes into `record`. That window changed the platform's copy from `before` to `after`. Each changed store is
 * copied over, and the score never drops.
 */
export function withChanges(record: LearnerRecord, before: LearnerRecord, after: LearnerRecord, counted: StepCounts): LearnerRecord {
  return [...Object.values(KEYS), ...Object.keys(after.others ?? {})].reduce(
    (merged, key) => {
      const text = storedIn(after, key);
      return text === null || text === storedIn(before, key) ? merged : withStored(merged, key, text, counted);
    },
    withBest(record, counted, after),
  );
}

/** Computes a missing highest score from the lessons that are listed in `best`. */
function addHighestScore(record: LearnerRecord, counted: StepCounts): LearnerRecord {
  const earlier = Object.entries(counted).filter(([id]) => id in record.best);
  return record.reached || earlier.length === 0 ? record : { ...record, reached: scoreAndProgressOf(record, Object.fromEntries(earlier)) };
}

const MIGRATIONS: readonly Migration<LearnerRecord, StepCounts>[] = [{ format: 2, convert: addHighestScore }];

/** Migrates a stored record, and adapts it to this package, which may grade more lessons than the package that wrote it. */
export const resumed = (record: LearnerRecord, counted: StepCounts): LearnerRecord =>
  withBest(migrate(MIGRATIONS, record, counted), counted);

/**
 * Computes score and progress, with all steps weighted equally. Predictions and quizzes aren't graded, and a skipped step adds progress but
 * no points.
 */
export function scoreAndProgressOf({ best, reached }: LearnerRecord, counted: StepCounts): ScoreAndProgress {
  const lessons = Object.entries(counted);
  const all = lessons.reduce((sum, [, steps]) => sum + steps, 0);
  const stepsOf = (kind: 0 | 1): number => lessons.reduce((sum, [id, steps]) => sum + Math.min(steps, best[id]?.[kind] ?? 0), 0);
  return {
    score: Math.max(Math.floor((100 * stepsOf(0)) / all), reached?.score ?? 0),
    progress: Math.max(stepsOf(1) / all, reached?.progress ?? 0),
  };
}

export const oldestFirst = <T extends { readonly atMs: number }>(byId: Readonly<Record<string, T>> = {}): [string, T][] =>
  Object.entries(byId).sort(([, a], [, b]) => a.atMs - b.atMs);

/** Returns the last lesson if it's unfinished, unless it came from a local file or isn't in this package. */
export function unfinishedLessonOf(record: LearnerRecord): string | undefined {
  const [id = '', last] = oldestFirst(record.progress?.lessons).at(-1) ?? [];
  return !last || last.isDone || /[:#]/.test(id) ? undefined : id;
}
