/** Builds the record of a passed step. */
import type { Step, Template } from './file/lesson.ts';
import { outcomesOf, type Answer } from './outcomes.ts';
import type { PassedStep } from './session-state.ts';
import { shownIn } from './values.ts';

type TextOf = (template: Template) => string | undefined;

/** What a passed step's record has for a value that couldn't be evaluated. */
export const MISSING_VALUE = '…';

/** Marks a step as skipped, and removes the answers that its solution gave. */
export const skipped = ({ answer: _answer, isDisturbed: _isDisturbed, ...played }: PassedStep): PassedStep => ({
  ...played,
  outcomes: played.outcomes.map((outcome) => ({ ...outcome, said: '', isRight: false })),
  isSkipped: true,
});

/** Whether a correct answer, or a value in the step's text, can't be evaluated yet. A step never waits for its picture. */
export function lacksValues(step: Step, textOf: TextOf): boolean {
  const outcomes = step.guess ? outcomesOf(step.guess, undefined, textOf) : [];
  return outcomes.some(({ truth }) => truth === '') || shownIn(step, { skipsPicture: true }).some((value) => textOf([value]) === undefined);
}

/** The record of a step that passes now, `seconds` after it began. */
export const passedStepOf = (
  step: Step,
  { answer, tries }: { readonly answer: Answer | undefined; readonly tries: number },
  seconds: number,
  textOf: TextOf,
  isDisturbed: boolean,
): PassedStep => ({
  ...(isDisturbed && { isDisturbed }),
  ...(answer !== undefined && { answer }),
  ...(tries > 1 && { tries }),
  outcomes: (step.guess ? outcomesOf(step.guess, answer, textOf) : []).map((outcome) =>
    tries > 1 ? { ...outcome, isRight: false } : outcome,
  ),
  checks: step.checks.map(({ id }) => id),
  seconds: Math.round(seconds),
  shown: Object.fromEntries(shownIn(step).map((value) => [value.text, textOf([value]) ?? MISSING_VALUE])),
});
