/** Handles signals, runs traps and applies `set -e` between commands. */
import { FunctionReturn, ShellExit } from './control-flow.ts';
import { JobSignalled } from './jobs.ts';
import type { RunningShell } from './running-shell.ts';

const CATCHABLE = ['HUP', 'INT', 'QUIT', 'USR1', 'USR2', 'TERM'] as const;

/** Updates the process's signal handlers after the trap of this name was set or removed. */
export function updateSignalHandlers({ state, host, job }: RunningShell, name: string): void {
  if (!state.isSubshell) host.pendingTraps.delete(name);
  // bash runs a script's EXIT trap even if a signal ends the script.
  const cleansUp = state.dialect === 'bash' && (state.mode === 'script' || state.mode === 'argument');
  for (const signal of CATCHABLE) {
    if (signal !== name && !(name === 'EXIT' && cleansUp)) continue;
    const onTrapped = (): void => {
      host.pendingTraps.add(signal);
      for (const listener of host.trapListeners) listener();
    };
    // For INT, USR1 and USR2, stop the script without signaling its children. An INT from Ctrl+C has already reached them.
    const endScript = (): void => (signal === 'INT' || signal.startsWith('USR') ? job.abort(signal) : job.send(signal));
    if (state.traps.has(signal)) host.process.onSignal(signal, onTrapped);
    else if (!state.isSubshell && !state.isInteractive)
      host.process.onSignal(signal, cleansUp && state.traps.has('EXIT') ? endScript : undefined);
  }
}

/**
 * Returns a pending signal that this shell has a trap for. Subshells share one process, so other signals are left for the shells that trap
 * them.
 */
const nextTrap = ({ host: { pendingTraps }, state }: RunningShell): string | undefined =>
  pendingTraps.size === 0 ? undefined : [...pendingTraps].find((signal) => state.traps.get(signal));

/** Runs the traps of the signals that have arrived. */
async function runPendingTraps(shell: RunningShell): Promise<void> {
  const { state } = shell;
  for (let signal = nextTrap(shell); signal !== undefined; signal = nextTrap(shell)) {
    const { status } = state;
    shell.host.pendingTraps.delete(signal);
    await shell.runText(state.traps.get(signal)!, { kind: 'trap', name: 'trap' });
    state.status = status;
  }
}

/** Waits for a builtin's status. If a trapped signal comes first, it runs the trap and returns the signal's name. */
export async function waitUnlessTrapped(shell: RunningShell, work: Promise<number>): Promise<number | string> {
  if (shell.state.traps.size === 0) return shell.job.untilSignalled(work);
  const { trapListeners } = shell.host;
  let listener = (): void => undefined;
  const trapped = new Promise<string>((resolve) => {
    listener = () => {
      const signal = nextTrap(shell);
      if (signal !== undefined) resolve(signal);
    };
  });
  trapListeners.add(listener);
  listener();
  const result = await shell.job.untilSignalled(Promise.race([trapped, work])).finally(() => trapListeners.delete(listener));
  await runPendingTraps(shell);
  return result;
}

/** Handles pending signals and traps, and lets the machine's other processes run if this shell has been busy for long. */
export async function betweenCommands(shell: RunningShell): Promise<void> {
  const { host, job } = shell;
  if (job.signal) throw new JobSignalled(job.signal);
  if (host.pendingTraps.size > 0) await runPendingTraps(shell);
  const turn = host.pace.spend();
  // A background job that runs only builtins never starts a process. Mark it as started when it yields, or `&` would wait for it to end.
  if (turn) job.markStarted();
  await turn;
}

/** Runs the DEBUG or RETURN trap, unless a trap is running already. */
export async function runEventTrap(shell: RunningShell, name: 'DEBUG' | 'RETURN'): Promise<void> {
  const { traps, status, isInTrap } = shell.state;
  if (!isInTrap && traps.get(name)) await shell.runText(traps.get(name)!, { kind: 'trap', name: `${name.toLowerCase()} trap` });
  shell.state.status = status;
}

/** Waits for a function or a sourced file to end or to return, and then runs the RETURN trap. */
export async function untilReturn(shell: RunningShell, running: Promise<number>): Promise<number> {
  const status = await running.catch((error: unknown) => {
    if (error instanceof FunctionReturn) return error.status;
    throw error;
  });
  if (shell.state.traps.has('RETURN')) await runEventTrap(shell, 'RETURN');
  return status;
}

/** Records a command's status. A failure that no condition tests runs the ERR trap, and ends the shell under `set -e`. */
export async function checkExitStatus(shell: RunningShell, status: number): Promise<number> {
  const { state } = shell;
  state.status = status;
  if (status === 0 || shell.tested) return status;
  const trap = state.traps.get('ERR');
  if (trap !== undefined) {
    await shell.with({ tested: true }).runText(trap, { kind: 'trap', name: 'error trap' });
    state.status = status;
  }
  if (state.options.errexit) throw new ShellExit(status);
  return status;
}
