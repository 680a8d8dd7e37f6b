/** Writes a syntax tree in RE2's syntax, where RE2 can express it. */
import { childrenOf, isWordCode, quoteCode, type Assertion, type Node, type Repeat } from './tree.ts';

/** RE2's limit on a repeat count, and on the product of nested counts. */
const RE2_REPEAT_MAX = 1_000;

const ASSERTIONS: Readonly<Record<Assertion, string>> = {
  start: '\\A',
  end: '\\z',
  // `\z` behaves like `lastLineEnd` unless the text ends with a newline.
  lastLineEnd: '\\z',
  lineStart: '(?m:^)',
  lineEnd: '(?m:$)',
  boundary: '\\b',
  noBoundary: '\\B',
  // `\b` is equivalent to these four when they're next to a word character, which `fitsRe2` checks.
  wordStart: '\\b',
  wordEnd: '\\b',
  noWordBefore: '\\b',
  noWordAfter: '\\b',
};
/** The side on which each assertion needs a word character to be equivalent to `\b`: 1 for after it, and -1 for before it. */
const WORD_SIDES: Readonly<Partial<Record<Assertion, 1 | -1>>> = { wordStart: 1, noWordBefore: 1, wordEnd: -1, noWordAfter: -1 };

/** Whether every match of a node begins (`side` 1) or ends (-1) with a word character. */
function hasWordEdge(node: Node | undefined, side: 1 | -1): boolean {
  switch (node?.type) {
    case 'character':
      return isWordCode(node.code);
    case 'class':
      return /^\[(?:0-9|a-z|A-Z|a-f|A-F|\w|\\w|\[:(?:alnum|alpha|digit|lower|upper|word|xdigit):\]){1,8}\]$/.test(node.source);
    case 'sequence':
      return hasWordEdge(node.items.at(side === 1 ? 0 : -1), side);
    case 'choice':
      return node.items.every((item) => hasWordEdge(item, side));
    case 'group':
      return hasWordEdge(node.body, side);
    case 'repeat':
      return node.min > 0 && hasWordEdge(node.body, side);
    default:
      return false;
  }
}

export function fitsRe2(node: Node): boolean {
  if (node.type === 'look' || node.type === 'atomic' || node.type === 'reference' || node.type === 'keep') return false;
  if (node.type === 'assertion') return WORD_SIDES[node.kind] === undefined;
  return childrenOf(node).every((child, index, siblings) => {
    const side = node.type === 'sequence' && child.type === 'assertion' ? WORD_SIDES[child.kind] : undefined;
    return side ? hasWordEdge(siblings[index + side], side) : fitsRe2(child);
  });
}

const countOf = ({ min, max }: Repeat): number => Math.max(1, max === Infinity ? min : max);

/** Returns the largest product of nested repeat counts in a tree, such as 6 for `(a{2}){3}`. */
const productOf = (node: Node): number =>
  (node.type === 'repeat' ? countOf(node) : 1) * childrenOf(node).reduce((most, child) => Math.max(most, productOf(child)), 1);

function repeatSource(repeat: Repeat, captures: boolean): string {
  const { body, min, max, isLazy } = repeat;
  const lazy = isLazy ? '?' : '';
  const counted = (source: string, from: number, to: number): string => `(?:${source}){${from},${to === Infinity ? '' : to}}${lazy}`;
  const chunk = Math.max(1, Math.floor(RE2_REPEAT_MAX / productOf(body)));
  if (countOf(repeat) <= chunk) return counted(re2Source(body, captures), min, max);
  // Split a count above RE2's limit into several smaller repeats. Only the last iteration captures, so the group numbers don't change.
  const plain = re2Source(body, false);
  let source = '';
  for (let left = min - 1; left > 0; left -= chunk) source += counted(plain, Math.min(left, chunk), Math.min(left, chunk));
  if (max === Infinity) source += counted(plain, 0, Infinity);
  else for (let left = max - Math.max(min, 1); left > 0; left -= chunk) source += counted(plain, 0, Math.min(left, chunk));
  return counted(source + re2Source(body, captures), Math.min(min, 1), 1);
}

/** Writes a tree in RE2's syntax. The tree must pass `fitsRe2`. */
export function re2Source(node: Node, captures = true): string {
  switch (node.type) {
    case 'character':
    case 'class': {
      const source = node.type === 'class' ? node.source : quoteCode(node.code);
      return node.ignoreCase ? `(?i:${source})` : source;
    }
    case 'assertion':
      return ASSERTIONS[node.kind];
    case 'sequence':
      return node.items.map((item) => re2Source(item, captures)).join('');
    case 'choice':
      return `(?:${node.items.map((item) => re2Source(item, captures)).join('|')})`;
    case 'group':
      return `(${captures ? '' : '?:'}${re2Source(node.body, captures)})`;
    case 'repeat':
      return repeatSource(node, captures);
    default:
      throw new Error(`RE2 can't express a node of the type ${node.type}`);
  }
}
