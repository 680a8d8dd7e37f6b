/** Reads a step's `review` block: its prediction question, reworded to make sense without the lesson. */
import { readLine } from './markdown/inlines.ts';
import type { Field } from './fields.ts';
import type { Inline, ReviewQuestion } from './lesson.ts';

function line(field: Field): Inline[] {
  if (/(?<!\\)\{\{/.test(field.text()))
    field.fail("a review question is asked without the lesson's cluster, so it can't have {{ }} values");
  return readLine(field.text(), field.place);
}

export function readReviewQuestion(field: Field): ReviewQuestion {
  const fields = field.fields('ask', 'right', 'wrong', 'why');
  const wrong = field.need(fields, 'wrong').list().map(line);
  if (wrong.length === 0) field.fail('a review question needs at least one wrong answer');
  return { ask: line(field.need(fields, 'ask')), right: line(field.need(fields, 'right')), wrong, why: line(field.need(fields, 'why')) };
}
