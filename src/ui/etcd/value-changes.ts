/** Values as they are read, and what a write changed in one. Pure. */
import { structuredPatch } from 'diff';

/** Lines around a change, which say where it is. */
const CONTEXT_LINES = 2;
/** With more changed lines than these, finding them would hold the page up: the value counts as replaced. */
const EDITS_MAX = 400;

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
  const [old, fresh] = [pretty(before), pretty(after)];
  const patch = structuredPatch('', '', `${old}\n`, `${fresh}\n`, '', '', { context: CONTEXT_LINES, maxEditLength: EDITS_MAX });
  if (!patch) return [old.replace(/^/gm, '-'), fresh.replace(/^/gm, '+')];
  return patch.hunks.flatMap(({ lines }, at) => (at === 0 ? lines : [' …', ...lines]));
}
