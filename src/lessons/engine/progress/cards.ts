/** The stored records of Review questions. */
import type { Memory } from '../review/schedule.ts';
import { isRecord, type RecordKind } from './records.ts';

/** A question as text, with code between backticks. `lesson` is the title of the lesson that teaches it. */
export interface QuestionTexts {
  readonly ask: string;
  readonly right: string;
  readonly wrong: readonly string[];
  readonly why: string;
  readonly lesson: string;
}

/** The review schedule of one question. Its times are real wall clock times. */
export interface ReviewCard {
  readonly dueMs: number;
  /** When the question was missed or last reviewed. */
  readonly atMs: number;
  /** The spaced repetition state, which is set after the first review. */
  readonly memory?: Memory;
  /** The question's text. It's stored only for a teacher's lesson, whose file may be gone later. */
  readonly question?: QuestionTexts;
}

const isMemory = (value: unknown): boolean =>
  isRecord(value) && [value.stability, value.difficulty, value.reps, value.lapses, value.state].every(Number.isFinite);
const isQuestion = (value: unknown): boolean =>
  isRecord(value) &&
  Array.isArray(value.wrong) &&
  [value.ask, value.right, value.why, value.lesson, ...(value.wrong as unknown[])].every((text) => typeof text === 'string');

export const CARDS: RecordKind<ReviewCard> = {
  key: 'tabernetes-review',
  isValid: (value): value is ReviewCard =>
    isRecord(value) &&
    [value.dueMs, value.atMs].every(Number.isFinite) &&
    (value.memory === undefined || isMemory(value.memory)) &&
    (value.question === undefined || isQuestion(value.question)),
  // A reviewed card wins over an unreviewed one, even if another device created that later.
  combine: (one, other) => ((Number(!!other.memory) - Number(!!one.memory) || other.atMs - one.atMs) > 0 ? other : one),
};
