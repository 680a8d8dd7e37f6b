/** One run through a quiz: the current question, the answers so far, and saving them. */
import { timeAfter, type Course, type QuizSitting } from '#lessons';
import { QUIZ_QUESTIONS } from '#texts/en/quiz-questions.ts';
import { inActiveLanguage } from '#texts/languages.ts';
import { QUESTIONS, type Question, type QuizPart } from './questions.ts';

interface QuestionTexts {
  readonly ask: string;
  readonly choices: Readonly<Record<string, string>>;
  readonly why: string;
}

export const textsOf = ({ id }: Question): QuestionTexts => inActiveLanguage(QUIZ_QUESTIONS, 'quizQuestions')[id];

/** Returns a question's choices, rotated by `places` positions. */
export function rotated(question: Question, places: number): readonly (readonly [id: string, text: string])[] {
  const choices = Object.entries(textsOf(question).choices);
  const shift = places % choices.length;
  return [...choices.slice(shift), ...choices.slice(0, shift)];
}

const NEW_SITTING: QuizSitting = { answers: {}, at: 0, retries: 0, atMs: 0 };

/** A run through a quiz. Its state is stored with the learner's progress, so it continues after a reload and in another tab. */
export class QuizRun {
  readonly #part: QuizPart;
  readonly #course: () => Pick<Course, 'progress' | 'review'>;
  readonly questions: readonly Question[];

  constructor(part: QuizPart, course: () => Pick<Course, 'progress' | 'review'>) {
    this.#part = part;
    this.#course = course;
    this.questions = QUESTIONS[part];
  }

  get #sitting(): QuizSitting {
    return this.#course().progress.all.sittings.get(this.#part) ?? NEW_SITTING;
  }

  /** The index of the open question, or the number of questions at the end. */
  get at(): number {
    return this.#sitting.at;
  }

  /** Returns the choice that the learner submitted for a question. */
  answerTo({ id }: Question): string | undefined {
    return this.#sitting.answers[id];
  }

  get missed(): readonly Question[] {
    return this.questions.filter((question) => this.answerTo(question) !== question.answer);
  }

  /** Returns the choices in an order that changes with each retry, so that remembering a position doesn't help. */
  choicesOf(question: Question): readonly (readonly [id: string, text: string])[] {
    const { length } = Object.keys(textsOf(question).choices);
    return rotated(question, this.#sitting.retries * (1 + (this.at % (length - 1))));
  }

  /** Answers the open question. The last answer also saves the score. */
  async check(choice: string): Promise<void> {
    const question = this.questions[this.at];
    if (!question || this.answerTo(question) !== undefined) return;
    const { progress, review } = this.#course();
    const { length } = this.questions;
    const isRight = choice === question.answer;
    this.#change({ answers: { ...this.#sitting.answers, [question.id]: choice } });
    progress.update('quizzes', this.#part, () => ({
      first: { [question.id]: { choice, isRight } },
      ...(this.at === length - 1 && { best: { right: length - this.missed.length, questions: length } }),
    }));
    if (!isRight) await review.miss(`quiz/${question.id}`);
  }

  next(): void {
    this.#change({ at: this.at + 1 });
  }

  restart(): void {
    this.#change({ at: 0, answers: {}, retries: this.#sitting.retries + 1 });
  }

  #change(change: Partial<QuizSitting>): void {
    const { progress, review } = this.#course();
    progress.update('sittings', this.#part, (kept = NEW_SITTING) => ({ ...kept, ...change, atMs: timeAfter(kept, review.nowMs()) }));
  }
}
