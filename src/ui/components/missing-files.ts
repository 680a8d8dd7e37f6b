/** Recognizes a file that couldn't be downloaded. Such errors cross workers as text, so this reads their messages. */

/** Matches the lab loader's error, and the browsers' errors for a failed dynamic import that the loader couldn't recover from. */
const MESSAGES = /the file (\S+) could not be loaded|dynamically imported module|Importing a module script failed/;

interface MissingFile {
  readonly url: string | undefined;
  /** The complete sentences of the text that precede the download error. */
  readonly introduction: string;
}

/** Returns undefined if the text isn't about a missing file. */
export function missingFileIn(text: string): MissingFile | undefined {
  const found = MESSAGES.exec(text);
  if (!found) return undefined;
  return {
    url: found[1],
    introduction: /^.*\.\**(?= )/s.exec(text.slice(0, found.index))?.[0] ?? '',
  };
}
