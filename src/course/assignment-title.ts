/** An assignment's title, and the names that files get from it. Pure. */
import { fnv1a } from '#stdlib';

export const TITLE_LENGTH_MAX = 100;

/** How many of the title's characters a file name has. Each may take four of the name's 255 bytes. */
const NAME_LENGTH_MAX = 40;

/** The identifier and file name of a package without a title. Platforms know such packages by it, so it must not change. */
export const UNTITLED_PACKAGE = 'tabernetes-assignment';

/** Returns the title as one line, without the characters that XML or a URL can't hold. It's undefined if nothing is left. */
export function cleanTitle(typed: string): string | undefined {
  const line = typed.replace(/[\s\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]+/gu, ' ');
  return line.trim().normalize() || undefined;
}

/** Returns the first words of a text that people typed, in a form that any system allows in a file name. */
export const fileNameWords = (text: string): string[] =>
  [...text]
    .slice(0, NAME_LENGTH_MAX)
    .join('')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/**
 * Returns a package's identifier, and the start of its file name. They depend only on the title, so a package with other lessons can
 * replace an earlier one.
 */
export function packageNames(title: string | undefined): { readonly identifier: string; readonly fileStem: string } {
  if (title === undefined) return { identifier: UNTITLED_PACKAGE, fileStem: UNTITLED_PACKAGE };
  const hash = fnv1a(title).toString(36);
  return { identifier: `${UNTITLED_PACKAGE}-${hash}`, fileStem: ['tabernetes', ...fileNameWords(title.toLowerCase()), hash].join('-') };
}
