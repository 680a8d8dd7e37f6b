/**
 * Decides whether an image version that's newer than any in the catalog is plausible, so that manifests with future tags still work.
 * The rule doesn't depend on the date, because a seed must replay in the same way every day.
 */

/** A release line, such as 1.29. `highest` holds the rest of its newest version, such as `[4]` for 1.29.4. */
export interface Line {
  readonly name: string;
  readonly highest: readonly number[];
}

/** How far a minor or patch number may exceed the newest known one. That still rejects typos such as `1.91` and `1.161`. */
const STEPS_MAX = 20;
const NEW_MAJORS_MAX = 10;
/** How many of the newest release lines are assumed to still get patches. */
const MAINTAINED_LINES = 4;

const numbersOf = ({ name, highest }: Line): number[] => [...name.split('.').map(Number), ...highest];

/** Returns whether `given` comes after `known` by at most `majorsMax` major versions, or by a few smaller steps. */
function follows(given: readonly number[], known: readonly number[], majorsMax: number): boolean {
  const at = given.findIndex((value, index) => value !== known[index]);
  if (at < 0) return false;
  const step = given[at]! - known[at]!;
  return step > 0 && step <= (at === 0 ? majorsMax : STEPS_MAX) && given.slice(at + 1).every((value) => value <= STEPS_MAX);
}

/** Completes a version that is newer than the lab knows, such as `1.30` to `1.30.0`. Returns undefined if it's implausible. */
export function newerVersion(text: string, lines: readonly Line[], isExact: boolean): string | undefined {
  const [given, newest] = [text.split('.').map(Number), numbersOf(lines[0]!)];
  if (given.length > newest.length || (isExact && given.length < newest.length)) return undefined;
  // Ubuntu's versions are dates, so only the months in which it releases are plausible.
  const isDate = isExact && lines[0]!.highest.length === 0;
  const isWellFormed = isDate ? lines.some(({ name }) => name.slice(-3) === text.slice(-3)) : given.join('.') === text;
  if (!isWellFormed) return undefined;
  // Allow a new major version only for software that has had at least three. Others, such as nginx or Python, rarely get one.
  const majors = new Set(lines.map((line) => numbersOf(line)[0])).size;
  const isNewLine = follows(given, newest, majors < 3 ? 0 : NEW_MAJORS_MAX);
  const isNewPatch = lines
    .slice(0, MAINTAINED_LINES)
    .some((line) => text.startsWith(`${line.name}.`) && follows(given, numbersOf(line), 0));
  return isNewLine || isNewPatch ? text + '.0'.repeat(newest.length - given.length) : undefined;
}
