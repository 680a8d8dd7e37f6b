/** Searches a running command's output for the text of one mark (a highlight). It's incremental, so each complete line is read once. */
import { findMark, type Mark, type Template } from '#lessons';
import { clearsScreen, plainLines, type ShellCommand } from '../../../state/terminals/command-tracker.svelte.ts';
import type { MarkMatch } from '../../../state/terminals/terminal-mark.ts';

/** The most matches to keep. A mark that matches every line of a watch keeps only the newest. */
const FOUND_MAX = 500;

export class MarkSearch {
  readonly #mark: Mark;
  #values: string | undefined;
  /** The output's length at the last search. `#read` is its length up to the end of the last complete line. */
  #seen = 0;
  #read = 0;
  #lines = 0;
  #isBelow = false;
  #found: readonly MarkMatch[] = [];

  constructor(mark: Mark) {
    this.#mark = mark;
  }

  /** Searches the new output and returns all matches so far. It starts over if one of the mark's template values has changed. */
  update(
    { written, writtenLength }: Pick<ShellCommand, 'written' | 'writtenLength'>,
    fill: (template: Template) => string | undefined,
  ): readonly MarkMatch[] {
    const values = fill(this.#mark.text);
    if (values === this.#values && writtenLength === this.#seen) return this.#found;
    const text = values === this.#values ? written.slice(Math.max(0, written.length - (writtenLength - this.#read))) : written;
    if (values !== this.#values || clearsScreen(text)) [this.#lines, this.#isBelow] = [0, false];
    const { below, ...anywhere } = this.#mark;
    const offset = this.#lines;
    const lines = plainLines(text);
    const kept = this.#found.filter(({ line }) => line < offset);
    const added = kept.length > 0 && !anywhere.isOnEveryLine ? [] : findMark(this.#isBelow ? anywhere : this.#mark, lines, fill);
    this.#found = [...kept, ...added.map((words) => ({ ...words, line: offset + words.line, text: lines[words.line]! }))].slice(-FOUND_MAX);
    const unfinished = text.slice(text.lastIndexOf('\n') + 1);
    const finished = lines.slice(0, -plainLines(unfinished).length);
    this.#isBelow ||= below !== undefined && finished.some((line) => line.includes(below));
    this.#lines += finished.length;
    [this.#values, this.#seen, this.#read] = [values, writtenLength, writtenLength - unfinished.length];
    return this.#found;
  }
}
