/** Compares two texts line by line. */
import { diffLines as changedRuns, structuredPatch } from 'diff';

/** The most changed lines to look for. Finding more would block the page, so the whole text then counts as replaced. */
const EDITS_MAX = 400;

/** Returns the lines of a unified diff, which start with `+`, `-` or a space. A line with " …" stands for unchanged lines between hunks. */
export function diffLines(before: string, after: string, contextLines: number): readonly string[] {
  const [old = '', fresh = ''] = [before, after].map((text) => (text === '' || text.endsWith('\n') ? text : `${text}\n`));
  const patch = structuredPatch('', '', old, fresh, '', '', { context: contextLines, maxEditLength: EDITS_MAX });
  const marked = (text: string, sign: string): string[] =>
    text
      .split('\n')
      .slice(0, -1)
      .map((line) => sign + line);
  if (!patch) return [...marked(old, '-'), ...marked(fresh, '+')];
  return patch.hunks.flatMap(({ lines }, at) => (at === 0 ? lines : [' …', ...lines]));
}

/** Returns the replacements that turn one text into the other. An editor that applies only these keeps its cursor and scroll position. */
export function lineChanges(before: string, after: string): { from: number; to: number; insert: string }[] {
  const runs = changedRuns(before, after, { maxEditLength: EDITS_MAX });
  if (!runs) return [{ from: 0, to: before.length, insert: after }];
  let offset = 0;
  return runs.flatMap(({ value, added, removed }) => {
    const from = offset;
    if (!added) offset += value.length;
    return added || removed ? { from, to: offset, insert: added ? value : '' } : [];
  });
}
