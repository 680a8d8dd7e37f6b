/** Spaced repetition: keeps a card for each question that the learner answered wrongly, with the time at which it's asked again. */
import { originOf } from '../../content/long-versions.ts';
import { isOwnLesson } from '../course/course-options.ts';
import { FIND_THE_FAULT } from '../course/progress-of.ts';
import type { QuestionTexts, ReviewCard } from '../progress/cards.ts';
import { latestOf, type LessonProgress } from '../progress/lessons.ts';
import type { ProgressStore } from '../progress/store.ts';
import type { Lesson, ReviewQuestion } from '../file/lesson.ts';
import { lineText } from '../file/plain-text.ts';

/** The delay before a missed question first returns, so that its answer isn't still fresh in the learner's mind. */
const FIRST_AFTER_MS = 10 * 60_000;

type Miss = readonly [key: string, atMs: number, question?: QuestionTexts];

export const questionTexts = ({ ask, right, wrong, why }: ReviewQuestion, lesson: string): QuestionTexts => ({
  ask: lineText(ask),
  right: lineText(right),
  wrong: wrong.map((each) => lineText(each)),
  why: lineText(why),
  lesson,
});

const missedSteps = (progress: LessonProgress): number[] =>
  latestOf(progress).passed.flatMap(({ outcomes, isSkipped, isDisturbed }, at) =>
    !isSkipped && !isDisturbed && outcomes.some(({ said, isRight }) => said !== '' && !isRight) ? [at] : [],
  );

/** A prediction that two lessons ask for has one card. */
function stepKey(id: string, at: number): string {
  const { lesson, step } = originOf({ lesson: id, step: at + 1 });
  return `lesson/${lesson}/${step}`;
}

/** Manages the review cards. A card's key is `lesson/ID/STEP`, with steps from 1, or `quiz/QUESTION`. */
export class Review {
  constructor(
    private readonly progress: ProgressStore,
    readonly nowMs: () => number,
    private readonly hasBuiltIn = true,
  ) {}

  get cards(): ReadonlyMap<string, ReviewCard> {
    const { cards } = this.progress.all;
    return this.hasBuiltIn ? cards : new Map([...cards].filter(([, { question }]) => question));
  }

  /** Adds a card for each missed prediction of a built-in lesson, and for each missed quiz question. */
  collect(): void {
    const { lessons, quizzes } = this.progress.all;
    const predictions = [...lessons]
      .filter(([id]) => !isOwnLesson(id) && id !== FIND_THE_FAULT)
      .flatMap(([id, progress]) => missedSteps(progress).map((at): Miss => [stepKey(id, at), progress.atMs]));
    const answers = [...quizzes.values()].flatMap(({ first }) => Object.entries(first));
    this.add([...predictions, ...answers.filter(([, { isRight }]) => !isRight).map(([id]): Miss => [`quiz/${id}`, this.nowMs()])]);
  }

  /**
   * Adds cards for the missed predictions of a teacher's lesson. Each card stores its question, because the file may be gone when it's due.
   */
  collectOwn({ id, title, steps }: Lesson, progress: LessonProgress): void {
    const missOf = (at: number): Miss[] => {
      const review = steps[at]?.review;
      return review ? [[stepKey(id, at), progress.atMs, questionTexts(review, title)]] : [];
    };
    this.add(missedSteps(progress).flatMap(missOf));
  }

  /** Adds a card for each missed question. One that already has a card keeps its schedule. */
  add(misses: readonly Miss[]): void {
    const added = misses.filter(([key]) => !this.progress.all.cards.has(key));
    if (added.length > 0)
      this.progress.merge({
        cards: added.map(([key, atMs, question]) => [key, { atMs, dueMs: atMs + FIRST_AFTER_MS, ...(question && { question }) }]),
      });
  }

  /** Records a question that was missed outside of Review. If it has been reviewed and isn't due yet, this counts as a wrong review. */
  async miss(key: string): Promise<void> {
    const card = this.cards.get(key);
    if (card?.memory && card.dueMs > this.nowMs()) await this.answer(key, false);
    else this.add([[key, this.nowMs()]]);
  }

  async answer(key: string, isRight: boolean): Promise<ReviewCard> {
    const { nextCard } = await import('./schedule.ts');
    const card = this.cards.get(key);
    if (!card) throw new Error(`there is no question "${key}" to review`);
    const next = { ...card, ...nextCard(card, isRight, Math.max(this.nowMs(), card.atMs + 1)) };
    this.progress.update('cards', key, () => next);
    return next;
  }
}
