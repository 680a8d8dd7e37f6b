/** Runs subshells, and converts a shell's `exit` into an exit status. */
import { BrokenPipeError } from '#host';
import { Abort, FunctionReturn, LoopControl, ShellExit } from './control-flow.ts';
import { reportError } from './errors.ts';
import { checkForkLimit } from './limits.ts';
import { BROKEN_PIPE_EXIT_CODE } from './program.ts';
import type { RunningShell, ExecutionContext } from './running-shell.ts';
import { copyState } from './state.ts';
import { updateSignalHandlers } from './traps.ts';

/** Turns `exit`, a stray `return` or an error into a status. */
export async function runUntilExit(shell: RunningShell, work: () => Promise<number>): Promise<number> {
  try {
    return await work();
  } catch (thrown) {
    const error = await reportError(shell, thrown);
    if (error instanceof Abort || error instanceof ShellExit || error instanceof FunctionReturn) return error.status;
    if (error instanceof LoopControl) return 0;
    // A pipeline stage whose reader has exited ends as if by SIGPIPE.
    if (error instanceof BrokenPipeError && shell.state.isSubshell) return BROKEN_PIPE_EXIT_CODE;
    throw error;
  }
}

/** Runs the EXIT trap of a shell that is ending with `status`, and returns the final status. */
export async function runExitTrap(shell: RunningShell, status: number): Promise<number> {
  const { state } = shell;
  const trap = state.traps.get('EXIT');
  if (!trap) return status;
  state.traps.delete('EXIT');
  updateSignalHandlers(shell, 'EXIT');
  state.status = status;
  return runUntilExit(shell, async () => {
    try {
      await shell.runText(trap, { kind: 'trap', name: 'exit trap' });
    } catch (error) {
      // In bash, an error ends the trap without changing the status.
      if (!(error instanceof Abort && state.dialect === 'bash')) throw error;
    }
    return status;
  });
}

/** Runs `work` on a copy of the shell's state, so that `exit` and assignments affect only the copy. */
export async function runInSubshell(
  parent: RunningShell,
  work: (shell: RunningShell) => Promise<number>,
  change: Partial<ExecutionContext> = {},
): Promise<number> {
  const { counts } = parent.host;
  counts.subshells++;
  try {
    checkForkLimit(parent, false);
    const shell = parent.with({ state: copyState(parent.state), ...change, io: new Map(change.io ?? parent.io) });
    return await runExitTrap(shell, await runUntilExit(shell, () => work(shell)));
  } finally {
    counts.subshells--;
  }
}
