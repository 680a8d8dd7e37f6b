/** Commands that end in `&`: each becomes a job of its shell and runs in a subshell without standard input. */
import { emptyReader } from '#host';
import { ShellError } from './control-flow.ts';
import { shareReader } from './io.ts';
import { terminalForJob } from './job-control.ts';
import { createJob, JobSignalled, nextJobId, signalExitCode } from './jobs.ts';
import { BACKGROUND_JOBS_MAX, checkForkLimit } from './limits.ts';
import type { RunningShell, ExecutionContext } from './running-shell.ts';

/** Starts a job and resolves once it has a PID. `run` runs its command in a subshell. Throws if too many jobs or subshells are running. */
export async function startBackground(
  shell: RunningShell,
  text: string,
  run: (context: Partial<ExecutionContext>) => Promise<number>,
): Promise<void> {
  const { state } = shell;
  const { counts } = shell.host;
  checkForkLimit(shell, true);
  // If the job list is full, drop the oldest finished job, as bash does beyond CHILD_MAX. That happens in a script that never waits.
  const forgotten = state.jobs.length >= BACKGROUND_JOBS_MAX ? state.jobs.findIndex((job) => job.state === 'done') : -1;
  if (forgotten >= 0) state.jobs.splice(forgotten, 1);
  counts.jobs++;
  const job = createJob(nextJobId(state.jobs), text, async (self) => {
    // Yield, so that the job is registered before its command runs.
    await Promise.resolve();
    try {
      return await run({ io: new Map(shell.io).set(0, { reader: shareReader(emptyReader) }), job: self, tested: false });
    } catch (error) {
      if (error instanceof JobSignalled) return signalExitCode(self);
      if (!(error instanceof ShellError)) throw error;
      await shell.complain(error.messages);
      return error.options.status ?? 1;
    } finally {
      counts.jobs--;
    }
  });
  job.terminal = shell.job.terminal && terminalForJob(shell.job.terminal, () => job);
  state.jobs.push(job);
  state.status = 0;
  await job.started;
  job.pid ??= shell.pid + job.id;
  state.lastBackgroundPid = job.pid;
  if (state.isInteractive && !state.isSubshell) await shell.writer(2).write(`[${job.id}] ${job.pid}\n`);
}
