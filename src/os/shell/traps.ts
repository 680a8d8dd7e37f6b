/** What a shell does between two commands: it handles signals, runs traps, and applies `set -e`. */
import { exitOnError } from './errors.ts';
import { JobSignalled } from './jobs.ts';
import type { RunningShell } from './running-shell.ts';

/** Handles pending signals and traps, and lets the machine's other processes run if this shell has been busy for long. */
export async function betweenCommands(shell: RunningShell): Promise<void> {
  const { state, job } = shell;
  if (job.signal) throw new JobSignalled(job.signal);
  const { pace, pendingTraps } = shell.host;
  for (let trap = pendingTraps.shift(); trap !== undefined; trap = pendingTraps.shift()) {
    const { status } = state;
    await shell.runText(state.traps.get(trap) ?? '', { kind: 'trap', name: 'trap' });
    state.status = status;
  }
  const turn = pace.spend();
  // A busy job that starts no process must not keep its shell waiting for one.
  if (turn) job.markStarted();
  await turn;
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
  if (state.options.errexit) throw exitOnError(state, status);
  return status;
}
