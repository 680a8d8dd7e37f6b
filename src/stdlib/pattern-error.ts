/** The one error that regular expressions and globs throw. */

/** A pattern is malformed (`syntax`), too large (`size`), or took too long to match (`steps`). The message is in its dialect's words. */
export class PatternError extends Error {
  constructor(
    readonly kind: 'syntax' | 'size' | 'steps',
    message: string,
  ) {
    super(message);
  }
}
