/** Errors and warnings in a lesson file, with their positions. */

/**
 * How strictly a file is parsed, depending on its content.
 * - A `lesson` has checks, guesses or buttons. Anything that looks like the lab's syntax must be valid.
 * - A `walk-through` has only a lesson's front matter. It may use the lab's syntax, and a `{{ … }}` that isn't an expression is text.
 * - A `page` is ordinary Markdown, in which nothing is the lab's syntax.
 */
export type Dialect = 'lesson' | 'walk-through' | 'page';

/** The state shared by everything that parses one file. */
export interface Reading {
  readonly dialect: Dialect;
  readonly errors: Problem[];
  readonly warnings: Problem[];
  /** Maps a line number in the text after variant expansion to the line number in the original file. */
  readonly lineOf: (line: number) => number;
}

/** A place in a file; lines count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  /** The custom resources that an expression at this place may name. */
  readonly resources?: readonly string[];
  readonly reading?: Reading | undefined;
}

/** A long error message, such as one that quotes the file, is shortened to this many characters from each end. */
const KEPT_END_LENGTH = 200;
const shortened = (text: string): string =>
  text.length > 2 * KEPT_END_LENGTH ? `${text.slice(0, KEPT_END_LENGTH)} … ${text.slice(-KEPT_END_LENGTH)}` : text;

export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly message: string;
  /** Set on a warning about something that the lab skips in a sound course too. It doesn't fail `tabernetes check --strict`. */
  readonly neverFails?: boolean;
}

export const problemAt = ({ file, line }: Place, reason: string): Problem => ({ file, line, message: shortened(reason) });

export const problemText = ({ file, line, message }: Problem): string => `${file}, line ${line}: ${message}`;

/** Thrown for a file that can't be opened. Its message has one line for each of its `problems`. */
export class LessonError extends Error {
  readonly problems: readonly Problem[];

  constructor(
    place: Place,
    readonly reason: string,
    others: readonly Problem[] = [],
  ) {
    const problems = [problemAt(place, reason), ...others];
    super(problems.map(problemText).join('\n'));
    this.name = 'LessonError';
    this.problems = problems;
  }
}
