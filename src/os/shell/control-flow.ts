/** The exceptions that unwind the interpreter for `break`, `continue`, `return`, `exit` and errors. */
import type { DialectMessage } from './dialect.ts';

export class LoopControl extends Error {
  constructor(
    readonly kind: 'break' | 'continue',
    readonly levels: number,
  ) {
    super(kind);
  }
}

/** Thrown by `return`, and caught at the end of the function or the sourced file. */
export class FunctionReturn extends Error {
  constructor(readonly status: number) {
    super('return');
  }
}

/** Thrown by `exit`, and by a failed command under `set -e`. */
export class ShellExit extends Error {
  constructor(readonly status: number) {
    super('exit');
  }
}

/**
 * How much of the script an error aborts. In a subshell, each of these ends the subshell.
 * - `line`: the current line of the innermost script, `eval` or sourced file, with all compound commands and functions in it.
 * - `outer-line`: the current line of the shell's own input, or all of `-c`.
 * - `input`: the script, or the command entered at a prompt.
 */
type Extent = 'line' | 'outer-line' | 'input';

/** How bash treats an error. dash and ash ignore `ends` and `status`: they always abort the script or the typed command with status 2. */
export interface ErrorOptions {
  /**
   * How much of the script the error aborts. The default is `line`. `shell` ends a script, but only the current line in an interactive
   * shell.
   */
  readonly ends?: Extent | 'shell';
  /** The exit status. The default is 1. */
  readonly status?: number;
  /** The command name to print before the message. */
  readonly command?: string;
}

/** An error that hasn't been printed yet. The command in which it happens prints it, and throws an Abort. */
export class ShellError extends Error {
  constructor(
    readonly messages: DialectMessage,
    readonly options: ErrorOptions = {},
  ) {
    super(typeof messages === 'string' ? messages : messages.bash);
  }
}

/** An arithmetic expression that is malformed or can't be computed, such as `1/0`. */
export class ArithmeticError extends ShellError {}

/** An assignment to a read-only variable, or with a bad subscript. In a builtin, it fails only that builtin. */
export class AssignmentError extends ShellError {}

/** Unwinds the enclosing commands after an error has been printed. */
export class Abort extends Error {
  constructor(
    readonly status: number,
    readonly ends: Extent,
  ) {
    super('abort');
  }
}
