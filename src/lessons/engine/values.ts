/** Expressions and templates with the values of the moment. */
import { CelError, celText, type CelProgram } from '#apimachinery';
import type { Command, Template } from './file/lesson.ts';
import { marksOf } from './file/marks.ts';

/** The value of a name in an expression. */
export type Values = (name: string) => unknown;

/** The value of an expression, `as` something; what cannot be answered (a machine that is not there yet) is told as a sentence. */
export function valueOf<T = unknown>(
  program: CelProgram,
  values: Values,
  as: (value: unknown) => T = (value) => value as T,
): { readonly value: T } | { readonly problem: string } {
  try {
    return { value: as(program.evaluate(values)) };
  } catch (error) {
    if (error instanceof CelError) return { problem: error.message };
    throw error;
  }
}

/** Whether an expression is true now. */
export function isTrue(program: CelProgram, values: Values): boolean {
  const found = valueOf(program, values);
  return 'value' in found && found.value === true;
}

/** Lists and maps as JSON, all else as CEL's `string()` writes it; nothing is empty. */
function written(value: unknown): string {
  if (value === null || value === undefined) return '';
  const isData = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
  return isData ? JSON.stringify(value) : celText(value);
}

/** The text of a template now; undefined while one of its values is not to be had. */
export function textOf(template: Template, values: Values): string | undefined {
  let text = '';
  for (const part of template) {
    if (typeof part === 'string') text += part;
    else {
      const found = valueOf(part, values, written);
      if ('problem' in found || found.value === '') return undefined;
      text += found.value;
    }
  }
  return text;
}

/** The expressions whose values a piece of a lesson shows to its reader, including those that pick a command's marked line. */
export function shownIn(piece: unknown): CelProgram[] {
  if (typeof piece !== 'object' || piece === null || 'evaluate' in piece) return [];
  if ('kind' in piece && 'text' in piece && Array.isArray(piece.text)) {
    const { text, output } = piece as Pick<Command, 'text' | 'output'>;
    return [...text, ...marksOf(output).flatMap((mark) => [...mark.text, ...shownIn(mark.says)])].filter(
      (part) => typeof part !== 'string',
    );
  }
  return Object.values(piece).flatMap(shownIn);
}
