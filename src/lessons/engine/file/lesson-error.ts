/** What is wrong with a lesson's file, and where. */

/** A place in a file; lines count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  /** The custom resources that an expression at this place may name. */
  readonly resources?: readonly string[];
}

/** A sentence may quote the file; of a long one so many letters are kept at each end. */
const END_LETTERS = 200;
const shortened = (text: string): string =>
  text.length > 2 * END_LETTERS ? `${text.slice(0, END_LETTERS)} … ${text.slice(-END_LETTERS)}` : text;

/** A mistake or a warning. */
export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly message: string;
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
