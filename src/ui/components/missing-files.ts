/** Recognizes errors about a failed download. It matches their messages, because errors from a worker arrive as text. */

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
