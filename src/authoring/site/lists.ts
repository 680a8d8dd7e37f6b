/** Formats lists of files for the terminal. */
import { posix } from 'node:path';

const UNPUBLISHED_SHOWN = 12;

/** Replaces control characters, because a file name could contain a terminal escape sequence. */
export const printable = (text: string): string => text.replace(/\p{Cc}/gu, '?');

/** Counts files by extension, the most frequent first, as in ": 12 .yaml, 1 .env". A stray kind of file then stands out. */
export function kindsOf(paths: readonly string[]): string {
  const kinds = [...Map.groupBy(paths, (path) => posix.extname(path))].sort(([, one], [, other]) => other.length - one.length);
  const counts = kinds.map(([extension, inside]) => `${inside.length} ${extension || 'other'}`);
  return kinds.some(([extension]) => extension) ? `: ${counts.join(', ')}` : '';
}

export const shortened = (items: readonly string[], max: number, advice = ''): readonly string[] =>
  items.length <= max ? items : [...items.slice(0, max), `and ${items.length - max} more${advice}`];

/** Names what `dev` or `check` has although a build leaves it out, in one line for each reason. */
export const unpublishedLines = ({ unpublished }: { readonly unpublished: ReadonlyMap<string, string> }): string[] =>
  Array.from(
    Map.groupBy([...unpublished.keys()].sort(), (path) => unpublished.get(path)),
    ([reason, paths]) => printable(`${shortened(paths, UNPUBLISHED_SHOWN).join(', ')} (${reason})`),
  );
