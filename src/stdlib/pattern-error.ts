/** The one error that regular expressions and globs throw. */

/** The syntax errors in a POSIX expression for which sed or awk print their own message. */
export type PatternMistake = 'unclosed-group' | 'nothing-to-repeat' | 'bad-brackets' | 'class-outside-brackets';

/** A pattern is malformed (`syntax`), too large (`size`), or took too long to match (`steps`). The message is the real library's. */
export class PatternError extends Error {
  constructor(
    readonly kind: 'syntax' | 'size' | 'steps',
    message: string,
    readonly mistake?: PatternMistake,
  ) {
    super(message);
  }
}
