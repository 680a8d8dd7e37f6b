/** Reads the marks of an `output` block, which are the words to highlight, and finds them in a command's output. */
import { errorMessage, type Pattern } from '#stdlib';
import { compilePattern } from '#stdlib/regexp';
import { readTemplate } from './expressions.ts';
import type { Field } from './fields.ts';
import type { Mark, Output, Template } from './lesson.ts';
import { readLine } from './markdown/inlines.ts';
import type { Fill } from './plain-text.ts';

/** A highlighted range in a command's output: the index of its line, and its offsets in that line. */
export interface MarkRange {
  readonly line: number;
  readonly start: number;
  readonly end: number;
}

/** Reads what a highlight searches for, from either its `mark` field (literal text) or its `pattern` field. */
export function readSearch(text: Field | undefined, pattern: Field | undefined): Pick<Mark, 'by' | 'text'> | undefined {
  if (!pattern) return text && { by: 'text', text: readTemplate(text.text(), text.place) };
  if (text) pattern.fail('use either "mark" or "pattern"');
  const template = readTemplate(pattern.text(), pattern.place);
  try {
    compilePattern(template.map((part) => (typeof part === 'string' ? part : 'x')).join(''), { dialect: 'go' });
  } catch (error) {
    pattern.fail(`this isn't a valid pattern: ${errorMessage(error)}`);
  }
  return { by: 'pattern', text: template };
}

export function readMark(field: Field): Mark {
  const fields = field.fields('mark', 'pattern', 'below', 'every', 'says');
  const says = field.need(fields, 'says');
  return {
    ...(readSearch(fields.mark, fields.pattern) ?? field.fail('a mark needs "mark" or "pattern"')),
    ...(fields.below && { below: fields.below.text() }),
    isOnEveryLine: fields.every?.flag() ?? false,
    says: readLine(says.text(), says.place),
  };
}

/** Returns a command's highlights, whether its `output` block has a single `mark` or a list of `marks`. */
export const marksOf = (output: Output | undefined): readonly Mark[] =>
  output?.mark ? [{ ...output.mark, isOnEveryLine: true, says: [{ kind: 'text', text: [output.mark.says] }] }] : (output?.marks ?? []);

function patternOf(by: Mark['by'], template: Template, fill: Fill): Pattern | undefined {
  const values = template.map((part) => fill([part]));
  if (!values.every((value) => value !== undefined)) return undefined;
  const literal = (value: string): string => value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const source = values.map((value, at) => (by === 'pattern' && typeof template[at] === 'string' ? value : literal(value))).join('');
  return compilePattern(source, { dialect: 'go' });
}

/** Finds the text to highlight: the pattern's first group, or else the whole match. Returns nothing while a `{{ … }}` value is unknown. */
export function findMark({ by, text, below, isOnEveryLine }: Mark, lines: readonly string[], fill: Fill): MarkRange[] {
  const pattern = patternOf(by, text, fill);
  const first = below === undefined ? 0 : lines.findIndex((line) => line.includes(below)) + 1 || lines.length;
  const found: MarkRange[] = [];
  for (let line = first; pattern && line < lines.length && (isOnEveryLine || found.length === 0); line++) {
    const match = pattern.find(lines[line]!);
    if (!match) continue;
    const [start = 0, end = 0] = match.offsets.slice(match.groups[1] ? 2 : 0);
    found.push({ line, start, end });
  }
  return found;
}
