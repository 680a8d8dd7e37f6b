/** Line-based diff with Myers' algorithm ("An O(ND) Difference Algorithm", 1986), and output in the unified format. */

export interface Edit {
  readonly kind: 'same' | 'removed' | 'added';
  readonly line: string;
}

/** The most edits to search for. Beyond that, everything between the common prefix and suffix is reported as replaced. */
const MAX_EDITS = 4_000;

function commonPrefixAndSuffix(a: readonly string[], b: readonly string[]): { head: number; tail: number } {
  let head = 0;
  while (head < a.length && head < b.length && a[head] === b[head]) head++;
  let tail = 0;
  while (tail < a.length - head && tail < b.length - head && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++;
  return { head, tail };
}

/** Whether the best path to entry `at` of this round comes from adding a line (moving down in the edit graph) instead of removing one. */
const goesDown = (before: Int32Array, at: number, depth: number): boolean => at === 0 || (at !== depth && before[at - 1]! < before[at]!);

/** Myers' forward pass. Returns the furthest point on each diagonal for every round, or undefined after MAX_EDITS rounds. */
function rounds(a: readonly string[], b: readonly string[]): Int32Array[] | undefined {
  const trace: Int32Array[] = [];
  let before = new Int32Array(1);
  for (let depth = 0; depth <= Math.min(a.length + b.length, MAX_EDITS); depth++) {
    trace.push(before);
    // Entry `at` of a round belongs to the diagonal `2 * at - depth`.
    const furthest = new Int32Array(depth + 1);
    for (let at = 0; at <= depth; at++) {
      const k = 2 * at - depth;
      let x = goesDown(before, at, depth) ? before[at]! : before[at - 1]! + 1;
      while (x < a.length && x - k < b.length && a[x] === b[x - k]) x++;
      furthest[at] = x;
      if (x >= a.length && x - k >= b.length) return trace;
    }
    before = furthest;
  }
  return undefined;
}

function shortestScript(a: readonly string[], b: readonly string[]): Edit[] {
  const trace = rounds(a, b);
  const removed = (line: string): Edit => ({ kind: 'removed', line });
  const added = (line: string): Edit => ({ kind: 'added', line });
  if (!trace) return [...a.map(removed), ...b.map(added)];
  const edits: Edit[] = [];
  let [x, y] = [a.length, b.length];
  for (let depth = trace.length - 1; depth >= 0; depth--) {
    const furthest = trace[depth]!;
    const k = x - y;
    const at = (k + depth) / 2;
    const isDown = goesDown(furthest, at, depth);
    const fromK = isDown ? k + 1 : k - 1;
    const fromX = furthest[isDown ? at : at - 1]!;
    const fromY = fromX - fromK;
    while (x > fromX && y > fromY && x > 0 && y > 0) {
      edits.push({ kind: 'same', line: a[--x]! });
      y--;
    }
    if (depth === 0) break;
    edits.push(isDown ? added(b[--y]!) : removed(a[--x]!));
  }
  return edits.reverse();
}

/** A shortest edit script from `a` to `b`, removals before additions where both are possible. */
function diffLines(a: readonly string[], b: readonly string[]): Edit[] {
  const { head, tail } = commonPrefixAndSuffix(a, b);
  const same = (line: string): Edit => ({ kind: 'same', line });
  return [
    ...a.slice(0, head).map(same),
    ...shortestScript(a.slice(head, a.length - tail), b.slice(head, b.length - tail)),
    ...a.slice(a.length - tail).map(same),
  ];
}

/** A group of nearby edits, with the unchanged lines around them. */
export interface Hunk {
  /** 1-based first lines (0 for an empty side) and counts. */
  readonly fromLine: number;
  readonly fromCount: number;
  readonly toLine: number;
  readonly toCount: number;
  readonly edits: readonly Edit[];
}

/** Splits an edit script into hunks, with `context` unchanged lines around each change. */
export function hunksOf(edits: readonly Edit[], context: number): Hunk[] {
  const changed = edits.flatMap(({ kind }, at) => (kind === 'same' ? [] : [at]));
  const hunks: Hunk[] = [];
  const count = (list: readonly Edit[], not: Edit['kind']): number => list.filter(({ kind }) => kind !== not).length;
  const before = { edits: 0, fromLines: 0, toLines: 0 };
  for (let first = 0; first < changed.length;) {
    let last = first;
    while (last + 1 < changed.length && changed[last + 1]! - changed[last]! <= 2 * context + 1) last++;
    const start = Math.max(0, changed[first]! - context);
    const part = edits.slice(start, changed[last]! + context + 1);
    const skipped = edits.slice(before.edits, start);
    before.edits = start;
    before.fromLines += count(skipped, 'added');
    before.toLines += count(skipped, 'removed');
    const fromCount = count(part, 'added');
    const toCount = count(part, 'removed');
    hunks.push({
      fromLine: before.fromLines + (fromCount > 0 ? 1 : 0),
      fromCount,
      toLine: before.toLines + (toCount > 0 ? 1 : 0),
      toCount,
      edits: part,
    });
    first = last + 1;
  }
  return hunks;
}

/** Splits a text into lines. If the last one has no newline, it gets diff's "No newline at end of file" marker. */
function linesOf(text: string): string[] {
  if (text === '') return [];
  const lines = text.split('\n');
  if (lines.at(-1) === '') return lines.slice(0, -1);
  return [...lines.slice(0, -1), `${lines.at(-1)!}\n\\ No newline at end of file`];
}

/** Returns the edit script that turns one text into the other. */
export const diffTexts = (from: string, to: string): Edit[] => diffLines(linesOf(from), linesOf(to));

const MARKS: Readonly<Record<Edit['kind'], string>> = { same: ' ', removed: '-', added: '+' };
const span = (line: number, count: number): string => (count === 1 ? String(line) : `${line},${count}`);

/** Returns the output of `diff -u`, or '' if the texts are equal. The labels follow `---` and `+++`. */
export function unifiedDiff(from: string, to: string, labels: { readonly from: string; readonly to: string }, context = 3): string {
  const hunks = hunksOf(diffTexts(from, to), context);
  if (hunks.length === 0) return '';
  const body = hunks.map(
    (hunk) =>
      `@@ -${span(hunk.fromLine, hunk.fromCount)} +${span(hunk.toLine, hunk.toCount)} @@\n${hunk.edits.map(({ kind, line }) => `${MARKS[kind]}${line}\n`).join('')}`,
  );
  return `--- ${labels.from}\n+++ ${labels.to}\n${body.join('')}`;
}
