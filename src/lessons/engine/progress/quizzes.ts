/** The stored records of each quiz: the first answer to each question, the best score, and the attempt in progress (the "sitting"). */
import { isRecord, newer, type RecordKind } from './records.ts';

export interface QuizAnswer {
  readonly choice: string;
  readonly isRight: boolean;
}

/** The result of answering every question of a quiz. */
export interface QuizScore {
  readonly right: number;
  readonly questions: number;
}

export interface QuizResult {
  /** The learner's first answer to each question, by question ID. */
  readonly first: Readonly<Record<string, QuizAnswer>>;
  /** The best score, or undefined until the learner has finished the quiz once. */
  readonly best?: QuizScore;
}

const isAnswer = (value: unknown): boolean => isRecord(value) && typeof value.choice === 'string' && typeof value.isRight === 'boolean';
const isScore = (value: unknown): boolean => isRecord(value) && [value.right, value.questions].every(Number.isInteger);
const isResult = (value: unknown): value is QuizResult =>
  isRecord(value) &&
  isRecord(value.first) &&
  Object.values(value.first).every(isAnswer) &&
  (value.best === undefined || isScore(value.best));

const shareOf = (score: QuizScore | undefined): number => (score ? score.right / score.questions : -1);

function merged(earlier: QuizResult, later: QuizResult): QuizResult {
  const best = shareOf(later.best) > shareOf(earlier.best) ? later.best : earlier.best;
  return { first: { ...earlier.first, ...later.first, ...earlier.first }, ...(best && { best }) };
}

export const QUIZZES: RecordKind<QuizResult> = { key: 'tabernetes-quizzes', isValid: isResult, combine: merged };

export interface QuizSitting {
  /** The choices that the learner has submitted, by question ID. */
  readonly answers: Readonly<Record<string, string>>;
  /** The index of the question on screen, or the number of questions at the end. */
  readonly at: number;
  readonly retries: number;
  readonly atMs: number;
}

export const SITTINGS: RecordKind<QuizSitting> = {
  key: 'tabernetes-sittings',
  isValid: (value): value is QuizSitting =>
    isRecord(value) && isRecord(value.answers) && [value.at, value.retries, value.atMs].every(Number.isFinite),
  combine: newer,
};
