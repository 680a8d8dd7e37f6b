/** Prints a shell's errors where they happen, and decides how much of the script each one ends. */
import { chargeExhaustion } from '#host';
import { Abort, ArithmeticError, ShellError, ShellExit } from './control-flow.ts';
import { asShellError } from './limits.ts';
import type { RunningShell } from './running-shell.ts';
import type { ShellState } from './state.ts';

const SPECIAL_BUILTINS: ReadonlySet<string> = new Set(
  ': . source break continue eval exec exit export local readonly return set shift times trap unset'.split(' '),
);

/** Whether an error in this builtin ends the script. That's the case for POSIX's special builtins in dash and ash. */
export const isSpecialBuiltin = (state: ShellState, name: string): boolean =>
  state.dialect !== 'bash' && !state.isLenient && SPECIAL_BUILTINS.has(name);

/**
 * Prints a shell error, and returns the exception to throw in its place. Other errors are returned unchanged. `builtin` names the builtin
 * that failed.
 */
export async function reportError(shell: RunningShell, thrown: unknown, builtin?: string): Promise<unknown> {
  chargeExhaustion(shell.host.process, thrown);
  const error = asShellError(thrown);
  if (!(error instanceof ShellError)) return error;
  const { state } = shell;
  const { status = 1, ends = 'line', command = builtin } = error.options;
  await shell.complain(error.messages, command);
  if (state.dialect !== 'bash') return new Abort(2, 'input');
  if (state.options.errexit && !(error instanceof ArithmeticError)) return new ShellExit(status);
  if (ends !== 'shell') return new Abort(status, ends);
  return new Abort(state.mode === 'argument' && !state.isSubshell ? 127 : status, state.isInteractive ? 'line' : 'input');
}
