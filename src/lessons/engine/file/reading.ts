/** Collects the mistakes and warnings of one file, so that its author sees all of them at once. */
import { LessonError, problemAt, type Dialect, type Place, type Problem, type Reading } from './lesson-error.ts';

/** The most mistakes, and the most warnings, that are listed. */
const PROBLEMS_MAX = 100;

/** Records a mistake for `readWhole` to report with all others. Outside of `readWhole`, it throws at once. */
export function report(place: Place, reason: string): void {
  if (!place.reading) throw new LessonError(place, reason);
  place.reading.errors.push(problemAt(place, reason));
}

export const warn = (place: Place, reason: string): void => void place.reading?.warnings.push(problemAt(place, reason));

/** Reads one part of a file. If that has a mistake, it's recorded and the result is undefined. */
export function recover<T>(place: Place, read: () => T, as: 'errors' | 'warnings' = 'errors'): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LessonError) || !place.reading) throw error;
    place.reading[as].push(...error.problems);
    return undefined;
  }
}

/** Reads an optional field. Returns undefined if it's missing, or if it has a mistake, which is recorded. */
export const readOptional = <Item extends { readonly place: Place }, T>(field: Item | undefined, read: (field: Item) => T): T | undefined =>
  field && recover(field.place, () => read(field));

export const isPage = ({ reading }: Place): boolean => reading?.dialect === 'page';

function listed(problems: readonly Problem[], lineOf: Reading['lineOf']): Problem[] {
  const placed = problems.map((problem) => ({ ...problem, line: lineOf(problem.line) }));
  const unique = new Map(placed.map((problem) => [`${problem.line} ${problem.message}`, problem]));
  return [...unique.values()].sort((a, b) => a.line - b.line).slice(0, PROBLEMS_MAX);
}

/** Parses a file by calling `read` with the position of line 1, and collects its problems. Throws one LessonError with all mistakes. */
export function readWhole<T>(
  file: string,
  dialect: Dialect,
  read: (start: Place) => T,
  lineOf: Reading['lineOf'] = (line) => line,
): { readonly value: T; readonly warnings: Problem[] } {
  const reading: Reading = { dialect, lineOf, errors: [], warnings: [] };
  const start = { file, line: 1, reading };
  const value = recover(start, () => read(start));
  const [first, ...others] = listed(reading.errors, lineOf);
  if (first) throw new LessonError(first, first.message, others);
  return { value: value as T, warnings: listed(reading.warnings, lineOf) };
}
