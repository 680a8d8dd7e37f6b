/** Compares a learner's prediction with the correct answer. */
import type { Guess, Template } from './file/lesson.ts';

/** A choice ID, a number, free text, or a list with a choice for each row or position. */
export type Answer = string | number | readonly string[];

/** The learner's answer (`said`) and the correct one (`truth`) for one question or row. */
export interface Outcome {
  /** The row's ID, or an empty string if the question has no rows. */
  readonly row: string;
  readonly said: string;
  readonly truth: string;
  readonly isRight: boolean;
}

const plain = (text: string): string => text.trim().toLowerCase().replaceAll(/\s+/g, ' ');

/** Returns why an answer is invalid for the question, or undefined if it's valid. */
export function whyNoAnswer(guess: Guess, answer: Answer): string | undefined {
  const choices = 'choices' in guess ? guess.choices.map(({ id }) => id) : [];
  const given = Array.isArray(answer) ? (answer as readonly string[]) : [answer as string | number];
  const isListed = guess.kind === 'rows' || guess.kind === 'order';
  const wanted = guess.kind === 'rows' ? guess.rows.length : guess.kind === 'order' ? choices.length : 1;
  if (isListed !== Array.isArray(answer) || given.length !== wanted)
    return isListed ? `this question wants a list of ${wanted} answers` : 'this question wants one answer';
  if (guess.kind === 'number') return Number.isFinite(Number(answer)) && answer !== '' ? undefined : `"${String(answer)}" is no number`;
  const unknown = choices.length > 0 ? given.find((each) => !choices.includes(String(each))) : undefined;
  return unknown === undefined ? undefined : `"${unknown}" is none of the answers: ${choices.join(', ')}`;
}

/** Grades a prediction. `textOf` evaluates the correct answer's template, and `answer` is undefined if the learner gave none. */
export function outcomesOf(guess: Guess, answer: Answer | undefined, textOf: (template: Template) => string | undefined): Outcome[] {
  const outcome = (row: string, said: string, truth: string, isRight = answer !== undefined && plain(said) === plain(truth)): Outcome => ({
    row,
    said,
    truth,
    isRight,
  });
  const said = (index: number): string => (Array.isArray(answer) ? String((answer as readonly string[])[index]) : '');
  switch (guess.kind) {
    case 'rows':
      return guess.rows.map(({ id, truth }, index) => outcome(id, said(index), textOf(truth) ?? ''));
    case 'order':
      return guess.truth.map((truth, index) => outcome(String(index + 1), said(index), truth));
    case 'number': {
      const truth = Number(textOf(guess.truth));
      const off = Math.abs(Number(answer) - truth);
      return [
        outcome(
          '',
          String(answer ?? ''),
          Number.isNaN(truth) ? '' : String(Math.round(truth * 10) / 10),
          answer !== undefined && off <= Math.abs(truth) * guess.within,
        ),
      ];
    }
    default:
      return [outcome('', String(answer ?? ''), textOf(guess.truth) ?? '')];
  }
}
