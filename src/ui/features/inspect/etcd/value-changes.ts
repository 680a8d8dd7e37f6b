/** Values as they are read, and what a write changed in one. Pure. */
import { diffLines } from '../../workbench/editor/diff-lines.ts';

/** Lines around a change, which say where it is. */
const CONTEXT_LINES = 2;

/** JSON objects are laid out; everything else stays as it is. */
export function pretty(value: string): string {
  if (!value.startsWith('{')) return value;
  try {
    return JSON.stringify(JSON.parse(value), undefined, 2);
  } catch (error) {
    if (error instanceof SyntaxError) return value;
    throw error;
  }
}

/** As a unified diff has them: each piece begins with `+`, `-` or a space. None where the values are the same. */
export function changesBetween(before: string, after: string): readonly string[] {
  return diffLines(`${pretty(before)}\n`, `${pretty(after)}\n`, CONTEXT_LINES);
}
