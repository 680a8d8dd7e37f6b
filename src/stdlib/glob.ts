/**
 * Wildcard patterns: `*`, `?`, `[…]`, and bash's extended groups such as `@(a|b)`. The matcher moves a set of positions through the
 * pattern, so it never backtracks.
 */
import { PatternError } from './pattern-error.ts';

/** The step budget for one match: a base amount, plus more for each character of the text. */
const STEPS_MAX = 10_000_000;
const STEPS_PER_CHARACTER = 20;
/** The maximum nesting depth of extended groups. */
const NESTING_MAX = 250;

type Part =
  | { readonly type: 'text'; text: string }
  | { readonly type: 'star' }
  | { readonly type: 'one'; readonly test: (character: string) => boolean }
  | { readonly type: 'group'; readonly operator: string; readonly branches: readonly (readonly Part[])[] };

const CLASSES: Readonly<Record<string, RegExp>> = {
  alnum: /[A-Za-z0-9]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  cntrl: /\p{Cc}/u,
  digit: /\d/,
  graph: /[!-~]/,
  lower: /[a-z]/,
  print: /[ -~]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /\s/,
  upper: /[A-Z]/,
  word: /\w/,
  xdigit: /[0-9A-Fa-f]/,
};

/** `shell` supports extended groups, and `fnmatch` (find, tar, apt) doesn't. `redis` is like `fnmatch`, but only `^` negates a bracket. */
export type GlobDialect = 'shell' | 'fnmatch' | 'redis';

/** A wildcard pattern. Its methods throw a PatternError when matching takes too long. */
export interface Glob {
  /** Whether the whole text matches. */
  matches(text: string): boolean;
  /** The lengths of all prefixes that match, shortest first. */
  prefixLengths(text: string): readonly number[];
  /** The lengths of all suffixes that match, shortest first. */
  suffixLengths(text: string): readonly number[];
  /** The start and end of each leftmost-longest match. */
  findAll(text: string): Iterable<readonly [start: number, end: number]>;
}

class Budget {
  constructor(private stepsLeft: number) {}

  spend(steps: number): void {
    this.stepsLeft -= steps;
    if (this.stepsLeft < 0) throw new PatternError('steps', 'pattern exceeded the match limit');
  }
}

class GlobReader {
  private at = 0;
  /** Whether an unclosed `[` was found. No later `[` can be closed either, so the reader skips searching for their ends. */
  private hasOpenBracket = false;
  private readonly budget = new Budget(STEPS_MAX);

  constructor(
    private readonly source: string,
    private readonly dialect: GlobDialect,
  ) {}

  /** Reads one character, which a backslash may quote. */
  private character(): string {
    if (this.source[this.at] === '\\' && this.at + 1 < this.source.length) this.at++;
    const character = String.fromCodePoint(this.source.codePointAt(this.at)!);
    this.at += character.length;
    return character;
  }

  /** Reads a bracket expression; undefined if it is never closed. */
  private bracket(): Part | undefined {
    const { source } = this;
    const open = this.at++;
    const isNegated = source[this.at] === '^' || (source[this.at] === '!' && this.dialect !== 'redis');
    const first = isNegated ? ++this.at : this.at;
    const tests: ((character: string) => boolean)[] = [];
    while (this.at < source.length) {
      if (source[this.at] === ']' && this.at > first) {
        this.at++;
        return { type: 'one', test: (character) => tests.some((test) => test(character)) !== isNegated };
      }
      const [named, name = ''] = /^\[:([a-z]+):\]/.exec(source.slice(this.at, this.at + 12)) ?? [];
      if (named) {
        this.at += named.length;
        tests.push((character) => CLASSES[name]?.test(character) ?? false);
        continue;
      }
      const from = this.character();
      const isRange = source[this.at] === '-' && (source[this.at + 1] ?? ']') !== ']';
      if (isRange) this.at++;
      const to = isRange ? this.character() : from;
      tests.push((character) => character >= from && character <= to);
    }
    this.at = open;
    this.hasOpenBracket = true;
    return undefined;
  }

  /** The position of the parenthesis that closes the one at `open`, or -1. */
  private closing(open: number): number {
    for (let at = open, depth = 0; at < this.source.length; at++) {
      this.budget.spend(1);
      if (this.source[at] === '\\') at++;
      else if (this.source[at] === '(') depth++;
      else if (this.source[at] === ')' && --depth === 0) return at;
    }
    return -1;
  }

  private group(depth: number): Part | undefined {
    const operator = this.source[this.at]!;
    const isGroup = this.dialect === 'shell' && this.source[this.at + 1] === '(' && '?*+@!'.includes(operator);
    const end = isGroup ? this.closing(this.at + 1) : -1;
    if (end < 0) return undefined;
    if (depth >= NESTING_MAX) throw new PatternError('size', 'pattern is nested too deeply');
    const branches: Part[][] = [];
    for (this.at += 2; this.at <= end; this.at++) branches.push(this.parts(end, depth + 1));
    return { type: 'group', operator, branches };
  }

  private wildcard(): Part | undefined {
    const character = this.source[this.at];
    if (character === '[' && !this.hasOpenBracket) return this.bracket();
    if (character !== '*' && character !== '?') return undefined;
    this.at++;
    return character === '*' ? { type: 'star' } : { type: 'one', test: () => true };
  }

  parts(end: number, depth: number): Part[] {
    const parts: Part[] = [];
    while (this.at < end && !(depth > 0 && this.source[this.at] === '|')) {
      const last = parts.at(-1);
      const part = this.group(depth) ?? this.wildcard();
      if (!part && last?.type === 'text') last.text += this.character();
      else if (part?.type !== 'star' || last?.type !== 'star') parts.push(part ?? { type: 'text', text: this.character() });
    }
    return parts;
  }
}

/**
 * Matches a pattern against a text, forward or backward. A position is the distance from where the walk starts, and lists of positions are
 * sorted.
 */
class Walk {
  constructor(
    private readonly text: string,
    private readonly isBackward: boolean,
    private readonly budget = new Budget(STEPS_MAX + STEPS_PER_CHARACTER * text.length),
  ) {}

  /** Returns the next character in the walk's direction, or '' at the end of the text. */
  private characterAt(at: number): string {
    const { text } = this;
    const index = this.isBackward ? text.length - at : at;
    if (!this.isBackward) return text.slice(index, index + ((text.codePointAt(index) ?? 0) > 0xffff ? 2 : 1));
    return text.substring(index - ((text.codePointAt(index - 2) ?? 0) > 0xffff ? 2 : 1), index);
  }

  /** Returns all positions from `from` to the end. */
  onward(from: number): number[] {
    const positions: number[] = [];
    this.budget.spend(this.text.length - from);
    for (let at = from; at <= this.text.length; at += this.characterAt(at).length || 1) positions.push(at);
    return positions;
  }

  private group({ operator, branches }: Extract<Part, { type: 'group' }>, starts: readonly number[]): number[] {
    const once = (from: readonly number[]): Set<number> => {
      this.budget.spend(20 * branches.length);
      return new Set(branches.flatMap((branch) => this.advance(branch, from)));
    };
    const ends = new Set(operator === '?' || operator === '*' ? starts : []);
    if (operator === '!') {
      for (const start of starts) {
        const excluded = once([start]);
        for (const end of this.onward(start)) if (!excluded.has(end)) ends.add(end);
      }
    } else
      for (let fresh = starts; fresh.length > 0;) {
        fresh = [...once(fresh)].filter((end) => !ends.has(end)).sort((a, b) => a - b);
        for (const end of fresh) ends.add(end);
        if (operator === '?' || operator === '@') break;
      }
    this.budget.spend(4 * ends.size);
    return [...ends].sort((a, b) => a - b);
  }

  /** Returns every position at which `parts` can end, if they begin at any of `starts`. */
  advance(parts: readonly Part[], starts: readonly number[]): readonly number[] {
    const { text, isBackward } = this;
    let positions = starts;
    for (let index = 0; index < parts.length && positions.length > 0; index++) {
      const part = parts[isBackward ? parts.length - 1 - index : index]!;
      this.budget.spend(positions.length * (part.type === 'text' ? 1 + (part.text.length >> 6) : 1));
      if (part.type === 'star') positions = this.onward(positions[0]!);
      else if (part.type === 'group') positions = this.group(part, positions);
      else if (part.type === 'text')
        positions = positions
          .filter((at) => (isBackward ? text.endsWith(part.text, text.length - at) : text.startsWith(part.text, at)))
          .map((at) => at + part.text.length);
      else
        positions = positions
          .filter((at) => at < text.length && part.test(this.characterAt(at)))
          .map((at) => at + this.characterAt(at).length);
    }
    return positions;
  }
}

function* findAll(parts: readonly Part[], text: string): Generator<readonly [number, number]> {
  const [only] = parts;
  if (parts.length === 1 && only?.type === 'text') {
    const { length } = only.text;
    for (let at = text.indexOf(only.text); at >= 0; at = text.indexOf(only.text, at + length)) yield [at, at + length];
    return;
  }
  const [backward, forward] = [new Walk(text, true), new Walk(text, false)];
  // One backward pass finds every position at which a match starts.
  const starts = backward.advance(parts, backward.onward(0)).map((distance) => text.length - distance);
  let from = 0;
  for (const start of starts.reverse()) {
    if (start < from || (start === text.length && start > 0)) continue;
    from = forward.advance(parts, [start]).at(-1) ?? start;
    yield [start, from];
  }
}

/** Reads a wildcard pattern, in which a backslash quotes the next character. Throws PatternError if it is too complex. */
export function compileGlob(source: string, dialect: GlobDialect = 'fnmatch'): Glob {
  const parts = new GlobReader(source, dialect).parts(source.length, 0);
  const lengths = (text: string, isBackward: boolean): readonly number[] => new Walk(text, isBackward).advance(parts, [0]);
  // A final star matches whatever is left, so the walk can stop before it.
  const beforeStar = parts.at(-1)?.type === 'star' ? parts.slice(0, -1) : undefined;
  return {
    matches: (text) =>
      beforeStar ? new Walk(text, false).advance(beforeStar, [0]).length > 0 : lengths(text, false).at(-1) === text.length,
    prefixLengths: (text) => lengths(text, false),
    suffixLengths: (text) => lengths(text, true),
    findAll: (text) => findAll(parts, text),
  };
}
