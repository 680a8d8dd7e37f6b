/** One sitting of a quiz: the open question, the answers so far, and what is saved of them. */
import type { Course } from '#lessons';
import { german } from '../../../i18n/de/quiz-questions.ts';
import { english } from '../../../i18n/en/quiz-questions.ts';
import { inActiveLanguage } from '../../../i18n/languages.ts';
import { QUESTIONS, type Question, type QuizPart } from './questions.ts';

interface QuestionTexts {
  readonly ask: string;
  readonly choices: Readonly<Record<string, string>>;
  readonly why: string;
}

/** In the page's language. */
export const textsOf = ({ id }: Question): QuestionTexts => inActiveLanguage({ en: english, de: german })[id];

/** A question's choices, moved forward by some places. */
export function rotated(question: Question, places: number): readonly (readonly [id: string, text: string])[] {
  const choices = Object.entries(textsOf(question).choices);
  const shift = places % choices.length;
  return [...choices.slice(shift), ...choices.slice(0, shift)];
}

export class QuizRun {
  readonly #part: QuizPart;
  readonly #results: Course['quizzes'];
  readonly questions: readonly Question[];
  /** The index of the open question, or the number of questions at the end. */
  at = $state(0);
  /** The checked choices, in the order of the questions. */
  answers = $state.raw<readonly string[]>([]);
  #retries = $state(0);

  constructor(part: QuizPart, results: Course['quizzes']) {
    this.#part = part;
    this.#results = results;
    this.questions = QUESTIONS[part];
  }

  get missed(): readonly Question[] {
    return this.questions.filter(({ answer }, at) => this.answers[at] !== answer);
  }

  /** The choices move with each retry, so that remembering a position doesn't help. */
  choicesOf(question: Question): readonly (readonly [id: string, text: string])[] {
    const { length } = Object.keys(textsOf(question).choices);
    return rotated(question, this.#retries * (1 + (this.at % (length - 1))));
  }

  /** Answers the open question. The last answer also saves the score. */
  check(choice: string): void {
    const question = this.questions[this.at];
    if (!question || this.answers.length > this.at) return;
    this.answers = [...this.answers, choice];
    const { length } = this.questions;
    this.#results.add(this.#part, {
      first: { [question.id]: { choice, isRight: choice === question.answer } },
      ...(this.answers.length === length && { best: { right: length - this.missed.length, questions: length } }),
    });
  }

  restart(): void {
    this.at = 0;
    this.answers = [];
    this.#retries++;
  }
}
