/** Quotes text for the commands that the page builds. */

/** Quotes text so that the shell reads it as one word and expands nothing in it. */
export const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;
