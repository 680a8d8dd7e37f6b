/** Compiles a pattern of any dialect: reads it, checks its size, and chooses the engine. */
import { PatternError } from '../pattern-error.ts';
import type { Pattern, PatternOptions } from '../patterns.ts';
import { backtrackingMatcher } from './backtracking.ts';
import { LENGTH_MAX, LITERALS_LENGTH_MAX, NESTING_MAX, SIZE_MAX, tooBig } from './limits.ts';
import { patternOf } from './pattern.ts';
import { readPerl } from './perl.ts';
import { readPosix } from './posix.ts';
import { compileRe2, re2Matcher, type Matcher } from './re2.ts';
import { fitsRe2, re2Source } from './re2-source.ts';
import { assertion, childrenOf, choice, contains, sequence, type Collected, type Node } from './tree.ts';

/** The deepest allowed syntax tree. Each level of parentheses can add four nodes: a repeat, a group, a choice and a sequence. */
const HEIGHT_MAX = 4 * NESTING_MAX;

function compileGo(source: string, { anchor }: PatternOptions): Pattern {
  if (source.length > LENGTH_MAX) throw new PatternError('size', 'error parsing regexp: expression too large');
  const compiled = compileRe2(anchor === 'whole' ? `^(?:${source})$` : source);
  const names = new Array<string | undefined>(compiled.groupCount() + 1).fill(undefined);
  for (const [name, index] of Object.entries(compiled.namedGroups())) names[index] = name;
  return patternOf(re2Matcher(compiled), { names, warnings: [] }, false);
}

/** The number of nodes once counted repeats are written out. Throws if the tree is too deep to walk. */
function sizeOf(node: Node, depth = 0): number {
  if (depth > HEIGHT_MAX) throw tooBig();
  const inner = childrenOf(node).reduce((sum, child) => sum + sizeOf(child, depth + 1), 0);
  return 1 + (node.type === 'repeat' ? inner * Math.max(1, node.max === Infinity ? node.min + 1 : node.max) : inner);
}

/** Returns the literal text that a tree matches, or undefined if it contains anything but plain characters. */
function literalOf(node: Node): string | undefined {
  const items = node.type === 'sequence' ? node.items : [node];
  let text = '';
  for (const item of items) {
    if (item.type !== 'character') return undefined;
    text += String.fromCodePoint(item.code);
  }
  return text;
}

const literalMatcher =
  (literal: string): Matcher =>
  (text) =>
  (from) => {
    const start = text.indexOf(literal, from);
    return start < 0 ? undefined : [start, start + literal.length];
  };

function anchored(tree: Node, anchor: PatternOptions['anchor']): Node {
  if (anchor === 'word') return sequence([assertion('noWordBefore'), tree, assertion('noWordAfter')]);
  return anchor ? sequence([assertion('start'), tree, ...(anchor === 'whole' ? [assertion('end')] : [])]) : tree;
}

function matcherOf(trees: readonly Node[], groupCount: number, isLongest: boolean, options: PatternOptions): Matcher {
  const literals = trees.map(literalOf);
  const isPlain = literals.every((literal) => literal !== undefined);
  if (isPlain && trees.length === 1 && !options.anchor && !contains(trees[0]!, (node) => 'ignoreCase' in node && node.ignoreCase))
    return literalMatcher(literals[0]!);
  const tree = anchored(trees.length > 0 ? choice(trees) : sequence([assertion('boundary'), assertion('noBoundary')]), options.anchor);
  const sizeMax = isPlain ? 2 * LITERALS_LENGTH_MAX : SIZE_MAX;
  if (sizeOf(tree) > sizeMax) throw tooBig();
  if (!fitsRe2(tree)) return backtrackingMatcher(tree, groupCount, isLongest);
  const compiled = compileRe2(re2Source(tree), isLongest, sizeMax);
  const linear = re2Matcher(compiled, isPlain ? literals.reduce((most, { length }) => Math.max(most, length), 1) : undefined);
  if (!contains(tree, (node) => node.type === 'assertion' && node.kind === 'lastLineEnd')) return linear;
  // Use the backtracking matcher if the text ends with a newline, because RE2 can't match Perl's `$` before it.
  let exact: Matcher | undefined;
  return (text) => (text.endsWith('\n') ? (exact ??= backtrackingMatcher(tree, groupCount, isLongest)) : linear)(text);
}

/** Compiles a pattern, or a list of alternative patterns, without a cache. Throws PatternError. */
export function compilePattern(source: string | readonly string[], options: PatternOptions): Pattern {
  const sources = typeof source === 'string' ? [source] : source;
  const { dialect } = options;
  if (dialect === 'go') {
    try {
      return compileGo(sources.join('|'), options);
    } catch (error) {
      if (!options.acceptsPerl || !(error instanceof PatternError)) throw error;
      try {
        return compilePattern(source, { ...options, dialect: 'pcre' });
      } catch (other) {
        throw other instanceof PatternError ? error : other;
      }
    }
  }
  if (sources.reduce((sum, { length }) => sum + length + 1, 0) > LITERALS_LENGTH_MAX) throw tooBig();
  const isPerl = dialect === 'pcre' || dialect === 'oniguruma';
  const collected: Collected = { names: [undefined], warnings: [] };
  const trees = sources.map((each) => (isPerl ? readPerl : readPosix)(each, options, collected));
  const isLongest = options.longest ?? !isPerl;
  try {
    return patternOf(matcherOf(trees, collected.names.length, isLongest, options), collected, isPerl);
  } catch (error) {
    // Replace RE2's size error, because it would quote the translated pattern, which the user never wrote.
    throw error instanceof PatternError && error.kind === 'size' ? tooBig() : error;
  }
}
