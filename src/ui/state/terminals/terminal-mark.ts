/** The types for marks, the numbered highlights that a lesson puts on command output in the terminal. */
import type { MarkRange } from '#lessons';
import type { ShellCommand } from './command-tracker.svelte.ts';

const WORDS_MAX = 200;

/** Marked words, with the text of their whole line. */
export interface MarkMatch extends MarkRange {
  readonly text: string;
}

export interface TerminalMark {
  readonly number: number;
  /** The latest run of its command, if there is one. */
  readonly command: ShellCommand | undefined;
  readonly found: readonly MarkMatch[];
  /** The section of the output that it's in, such as `Requests`. */
  readonly heading: string | undefined;
  /** The screen reader text, with the mark's number, words, explanation and line. */
  readonly description: string;
  select(): void;
}

export const markedText = ({ text, start, end }: MarkMatch): string => text.slice(start, Math.min(end, start + WORDS_MAX)).trim();

/** Returns the text of the badge that a row's marks share. It lists their numbers from left to right, such as `1,2` or `1–3`. */
export function badgeText(marks: readonly { readonly number: number; readonly start: number }[]): string {
  const numbers = marks.toSorted((a, b) => a.start - b.start).map(({ number }) => number);
  const isRange = numbers.length > 2 && numbers.every((number, at) => number === numbers[0]! + at);
  return isRange ? `${numbers[0]}–${numbers.at(-1)}` : numbers.join();
}
