/** The linear-time engine: re2js, a port of Go's `regexp`, behind limits on a pattern's size and on the work for one text. */
import { MatcherInput, RE2JS, RE2JSException } from 're2js';
import { PatternError } from '../pattern-error.ts';
import { SIZE_MAX, WORK_MAX, WORK_PER_CHARACTER } from './limits.ts';
import { MeteredText } from './metered-text.ts';

/** Searches one text from a position. Returns the offsets of the match and its groups, which may be left out unless `wantsOffsets`. */
export type Search = (from: number, wantsOffsets: boolean) => readonly number[] | undefined;
/** Returns a search function for one text. All of its searches share one work budget. */
export type Matcher = (text: string) => Search;

/** How many times the searches with a small pattern may read through a long text before they exceed the work budget. */
const PASSES_MAX = 16;
/** For the cost estimate: copying the offsets of this many capture groups takes about as long as running one instruction. */
const GROUPS_PER_INSTRUCTION = 16;
const UNANCHORED = 0;
/** The cost of building a large Unicode class, in compiled instructions. Folding its case takes much longer. */
const UNICODE_CLASS_COST = 20;
const FOLDED_RANGE_COST = 200;
const FOLDED_WIDE_RANGE_COST = 800;

/** Estimates the cost of compiling a source, in instructions, so that a huge pattern is refused before it is compiled. */
function estimateSize(source: string): number {
  const outer: number[] = [];
  let [size, last] = [0, 0];
  const tokens =
    /\\Q[^]*?(?:\\E|$)|\\[xpP]\{\w*\}|\\[^]|\[\^?\]?(?:\[:\^?\w+:\]|\\[^]?|[^\]\\])*\]?|\((?:\?[\w-]*[:)]|\?P?<\w+>)?|\{(\d+)(?:,(\d*))?\}|[^]/g;
  for (const [token, from, to] of source.matchAll(tokens)) {
    if (token.startsWith('(')) {
      if (token.endsWith(')')) continue;
      outer.push(size);
      size = last = 0;
    } else if (token === ')') {
      last = size;
      size += outer.pop() ?? 0;
    } else if (from !== undefined) {
      // Count a repeat above 1,000 as 1, so that re2js reports its own error for it.
      const count = Number(to || from) > 1_000 ? 1 : Math.max(1, Number(to || from));
      size += last * (count - 1);
      last *= count;
    } else size += last = token.startsWith('\\Q') ? token.length : 1;
  }
  const count = (expression: RegExp): number => source.match(expression)?.length ?? 0;
  size += count(/\\[pP]/g) * UNICODE_CLASS_COST;
  if (!/\(\?[imsU]{0,3}i/.test(source)) return size;
  size += count(/-(?:\\x\{0*[1-9a-f][\da-f]{2}|[\u0100-\uffff])/gi) * FOLDED_RANGE_COST;
  return size + count(/-(?:\\x\{0*[1-9a-f][\da-f]{3}|[\u1000-\uffff])/gi) * FOLDED_WIDE_RANGE_COST;
}

/** Compiles a source in Go's syntax. Throws PatternError with Go's text. */
export function compileRe2(source: string, isLongest = false, sizeMax = SIZE_MAX): RE2JS {
  const tooLarge = (reason: string): PatternError => new PatternError('size', `error parsing regexp: ${reason}: \`${source}\``);
  if (estimateSize(source) > sizeMax) throw tooLarge('expression too large');
  try {
    return RE2JS.compile(source, isLongest ? RE2JS.LONGEST_MATCH : 0);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    const reason = /^error parsing regexp: (expression (?:too large|nests too deeply))/.exec(error.message)?.[1];
    if (reason) throw tooLarge(reason);
    throw new PatternError('syntax', error.message.endsWith('at end of expression') ? `${error.message}: \`\`` : error.message);
  }
}

/** Whether RE2 knows a class such as `\p{Greek}`. */
export function isRe2Class(source: string): boolean {
  try {
    compileRe2(source);
    return true;
  } catch (error) {
    if (error instanceof PatternError) return false;
    throw error;
  }
}

/** Matches with a compiled pattern. `width` is the most instructions that can be active at one position. */
export function re2Matcher(compiled: RE2JS, width = compiled.programSize()): Matcher {
  const engine = compiled.re2();
  const prefilter: unknown = engine.prefilter;
  const groups = compiled.groupCount() + 1;
  return (text) => {
    const { length } = text;
    let input: MeteredText | ReturnType<typeof MatcherInput.utf16> | undefined;
    return (from, wantsOffsets) => {
      if (!input) {
        const cost = wantsOffsets ? width * (1 + groups / GROUPS_PER_INSTRUCTION) : width;
        const readsMax = Math.max(WORK_MAX / cost, Math.min(PASSES_MAX, WORK_PER_CHARACTER / cost) * length);
        input = length * length > readsMax ? new MeteredText(text, readsMax) : MatcherInput.utf16(text);
      }
      const wanted = wantsOffsets ? groups : 0;
      // The prefilter scans the rest of a text for required strings. Doing that after every match in a long text would be quadratic.
      engine.prefilter = input instanceof MeteredText ? null : prefilter;
      const offsets: unknown =
        input instanceof MeteredText
          ? engine.executeEngine(input, from, UNANCHORED, 2 * wanted)
          : engine.matchWithGroup(input, from, length, UNANCHORED, wanted)[1];
      return (offsets as number[] | null) ?? undefined;
    };
  };
}
