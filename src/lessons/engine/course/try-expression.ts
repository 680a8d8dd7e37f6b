/** Evaluates a check expression for an author, who can then see the cluster as a check does. */
import { textOf, valueOf, type Values } from '../values.ts';
import { readExpression } from '../file/expressions.ts';
import { LessonError } from '../file/lesson-error.ts';

const SHOWN_MAX = 1_500;

/** Returns the expression's current value as text, or the error that it causes. */
export function tryExpression(text: string, values: Values): string {
  try {
    const program = readExpression(text, { file: '', line: 1 });
    const found = valueOf(program, values);
    const shown = 'problem' in found ? found.problem : (textOf([program], values) ?? JSON.stringify(found.value ?? null));
    return shown.length > SHOWN_MAX ? `${shown.slice(0, SHOWN_MAX)} …` : shown;
  } catch (error) {
    if (error instanceof LessonError) return error.reason;
    throw error;
  }
}
