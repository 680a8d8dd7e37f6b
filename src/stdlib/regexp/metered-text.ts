/**
 * Wraps a text for re2js, and counts the characters that it reads so that a slow match can be stopped. One search takes time proportional
 * to the text times the pattern, and finding all matches of a pattern like `a|a*b` rereads the text for each match.
 */
import { tooManySteps } from './limits.ts';
import { isWordCode, NEWLINE } from './tree.ts';

/** The zero-width assertions that can be true between two characters (`EmptyOp` in Go's `regexp/syntax`). */
const [BEGIN_LINE, END_LINE, BEGIN_TEXT, END_TEXT, WORD_BOUNDARY, NO_WORD_BOUNDARY] = [1, 2, 4, 8, 16, 32];
const END_OF_TEXT = -1 << 3;

interface Prefixed {
  readonly prefix: string;
}

export class MeteredText {
  constructor(
    private readonly text: string,
    private readsLeft: number,
  ) {}

  /** The code point at a position, shifted left by three bits that hold its width. */
  step(at: number): number {
    if (--this.readsLeft < 0) throw tooManySteps();
    const code = this.text.codePointAt(at);
    return code === undefined ? END_OF_TEXT : (code << 3) | (code > 0xffff ? 2 : 1);
  }

  context(at: number): number {
    const { text } = this;
    const before = at > 0 && at <= text.length ? text.charCodeAt(at - 1) : -1;
    const after = at < text.length ? text.charCodeAt(at) : -1;
    const begin = before < 0 ? BEGIN_TEXT | BEGIN_LINE : before === NEWLINE ? BEGIN_LINE : 0;
    const end = after < 0 ? END_TEXT | END_LINE : after === NEWLINE ? END_LINE : 0;
    return begin | end | (isWordCode(before) === isWordCode(after) ? NO_WORD_BOUNDARY : WORD_BOUNDARY);
  }

  /** The distance to the next occurrence of the pattern's literal prefix, or -1. */
  index({ prefix }: Prefixed, at: number): number {
    const found = this.text.indexOf(prefix, at);
    return found < 0 ? -1 : found - at;
  }

  prefixLength({ prefix }: Prefixed): number {
    return prefix.length;
  }

  canCheckPrefix(): boolean {
    return true;
  }

  endPos(): number {
    return this.text.length;
  }
}
