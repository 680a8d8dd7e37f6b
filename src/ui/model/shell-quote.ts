/** Quotes text for the commands that the page builds. */

/** The shell reads the result as one word, and expands nothing in it. */
export const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;
