/** Reports how far the learner is in the open lesson: to the progress store, and to scripts as a state and as events. */
import type { Lessons } from '#lab';
import type { Attempts } from '../attempts/attempts.ts';
import { latestOf } from '../progress/lessons.ts';
import type { ProgressStore } from '../progress/store.ts';
import type { Review } from '../review/review.ts';
import type { LessonSession } from '../session.ts';
import { isOwnLesson, type CourseOptions } from './course-options.ts';
import { progressOf, repairedFault } from './progress-of.ts';
import type { Attempt } from './standby.ts';
import { stepAt } from '../file/lesson.ts';
import { asStrings } from '../findings/explanation.ts';

type Present = Attempt & { readonly session: LessonSession };

const isInYourTurn = ({ state }: LessonSession): boolean => state.yourTurn === 'open' || state.yourTurn === 'passed';
const helpOf = ({ refused, hintsOpened }: LessonSession): number => refused.size + hintsOpened.size;

/** Returns the result of `lab.lessons.state()`. `yourTurn` is omitted until that task is opened, for scripts that don't know about it. */
export function publicStateOf({ session, lesson }: Present, language: string): Awaited<ReturnType<Lessons['state']>> {
  const { state } = session;
  const open = state.checks.map(({ id, passed }, at) => {
    const check = stepAt(lesson, state.step)?.checks[at];
    const explanation = check && session.explain(check, language);
    return { id, passed, ...(explanation && asStrings(explanation)) };
  });
  return {
    id: lesson.id,
    step: Math.min(state.step + 1, lesson.steps.length),
    checks: lesson.steps.flatMap(({ checks }, at) =>
      checks.map(({ id }) => open.find((check) => at === state.step && check.id === id) ?? { id, passed: at < state.step }),
    ),
    done: state.phase === 'finished',
    ...(isInYourTurn(session) && { yourTurn: { checks: open, passed: state.yourTurn === 'passed' } }),
  };
}

export class LessonReporter {
  #reportedStep = -1;
  #reportedRestores = 0;
  #savedMs = 0;
  /** The number of wrong answers and opened hints at the last save. */
  #savedHelp = 0;

  constructor(
    private readonly options: Pick<CourseOptions, 'classroom' | 'realWallMs'>,
    private readonly stores: { readonly progress: ProgressStore; readonly attempts: Attempts; readonly review: Review },
  ) {}

  /** Whether any progress has been reported for this lesson, which first happens when its setup ends. */
  get hasReported(): boolean {
    return this.#reportedStep >= 0;
  }

  /** Resets the reporter when another lesson opens. */
  begin(): void {
    [this.#reportedStep, this.#savedMs] = [-1, this.options.realWallMs()];
  }

  /** Reports the lesson's progress after a change. `check` is the ID of a check that has just passed, if any. */
  report(present: Present, check: string | undefined): void {
    const { session } = present;
    const { phase, step, yourTurn, restores } = session.state;
    // Don't emit `check` events for "Your turn", because a course page may be counting them for the guided steps.
    const guided = isInYourTurn(session) ? undefined : check;
    const reached = step + (yourTurn === 'passed' ? 1 : 0);
    const isNews = guided !== undefined || reached !== this.#reportedStep || restores !== this.#reportedRestores;
    if ((phase === 'finished' || phase === 'working') && isNews) {
      [this.#reportedStep, this.#reportedRestores] = [reached, restores];
      this.save(present);
      this.options.classroom.emit({
        id: session.lesson.id,
        step: Math.min(step + 1, session.lesson.steps.length),
        ...(guided !== undefined && { check: guided }),
        done: phase === 'finished',
        ...(yourTurn === 'passed' && { yourTurn }),
      });
    }
    // Save after each wrong answer or hint, so that a reload doesn't erase them.
    if (helpOf(session) !== this.#savedHelp) this.save(present);
  }

  /**
   * Saves the progress. A tab that is leaving the lesson or shows an unsaved copy keeps the stored position, because another tab may be
   * ahead.
   */
  save(present: Present, isLeaving = false): void {
    const { progress, attempts, review } = this.stores;
    if (!this.hasReported || !attempts.counts) return;
    const { lesson, session } = present;
    const [atMs, savedMs] = [this.options.realWallMs(), this.#savedMs];
    [this.#savedMs, this.#savedHelp] = [atMs, helpOf(session)];
    const mayBeBehind = isLeaving || attempts.current?.isCopy;
    progress.update('lessons', lesson.id, (kept) => ({
      ...progressOf(present, kept, atMs, atMs - savedMs),
      ...(kept && mayBeBehind && { latest: latestOf(kept) }),
    }));
    // Check again, because the update may have revealed that another tab reset the progress.
    if (!attempts.counts) return;
    const repaired = repairedFault(present);
    if (repaired) progress.merge({ faults: [repaired] });
    if (isOwnLesson(lesson.id)) review.collectOwn(lesson, progress.all.lessons.get(lesson.id)!);
  }
}
