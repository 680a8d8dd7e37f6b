/** A lesson describes its marks to the terminals in this form. */
import type { MarkedWords } from '#lessons';
import type { ShellCommand } from './command-tracker.svelte.ts';

const WORDS_MAX = 200;

/** Marked words, with the text of their whole line. */
export interface PrintedWords extends MarkedWords {
  readonly text: string;
}

export interface TerminalMark {
  readonly number: number;
  /** The latest run of its command, if there is one. */
  readonly command: ShellCommand | undefined;
  readonly found: readonly PrintedWords[];
  /** The section of the output that it's in, such as `Requests`. */
  readonly heading: string | undefined;
  /** What a screen reader says: its number, words, sentence and line. */
  readonly description: string;
  select(): void;
}

export const wordsOf = ({ text, start, end }: PrintedWords): string => text.slice(start, Math.min(end, start + WORDS_MAX)).trim();
