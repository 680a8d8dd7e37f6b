/** The kernel's part of a process's progress: its identity, its exit status, and its command if it outlives its parent. */
import type { CheckpointOwner } from '../snapshot/checkpoints.ts';
import type { Orphan, Progress } from '../snapshot/progress.ts';
import { ROOT_CREDENTIALS } from '../storage/user-files.ts';
import type { ProcessParts } from './process-builder.ts';
import type { ProcessScope } from './process-scope.ts';
import type { ExitStatus, Process } from './process.ts';

const IMMEDIATE_EXIT_MS = 500;
/** A timer's delay is limited to 2^31 ms. */
const TIMER_MAX_MS = 2_000_000_000;
/**
 * A stored machine's clock goes back to its last save. A short wait therefore has the machine saved regularly, or it wouldn't
 * advance during short visits.
 */
const SAVES = { everyMs: 4_000, waitMaxMs: 15 * 60_000 } as const;

export const savedIdentity = (progress: Progress | undefined): CheckpointOwner | undefined => progress?.get('process');

/** Returns the status of a process that has ended. If it's spawned again after a resume, it only reports that status. */
export const savedExit = (progress: Progress | undefined): ExitStatus | undefined => progress?.get('exit');

/** Whether a program has failed right after a resume, although it had run for longer before. */
export const failedToResume = (code: number, beforeMs: number, afterMs: number): boolean =>
  code > 0 && code < 128 && beforeMs > IMMEDIATE_EXIT_MS && afterMs <= IMMEDIATE_EXIT_MS;

/** Keeps a process in its progress. Returns the function to call when it ends. */
export function trackProgress(progress: Progress, parts: ProcessParts, scope: ProcessScope, startedMs: number): (exit: ExitStatus) => void {
  const { pid, parentScope } = parts;
  const { timers } = parts.machine;
  const resumedMs = timers.nowMs + parts.delayMs;
  const isResumed = progress.keep('process', (): CheckpointOwner => ({ pid, startedMs, isStopped: scope.state === 'stopped' }));
  const describe = (): Orphan | undefined => {
    const path = progress.get<string>('path');
    if (path === undefined || (parentScope?.state !== 'dead' && !progress.has('orphan'))) return undefined;
    const { argv = [], env = {}, cwd = '/', credentials = ROOT_CREDENTIALS, stdout, stderr } = parts.spawnOptions;
    return { words: [path, ...argv], env, cwd, credentials, outputPaths: [stdout?.path ?? '', stderr?.path ?? ''], progress };
  };
  progress.family.running.add(describe);
  return (exit) => {
    progress.family.running.delete(describe);
    if (isResumed && !progress.has('continuous') && failedToResume(exit.code, resumedMs - startedMs, timers.nowMs - resumedMs))
      progress.report(`${parts.spawnOptions.name} had to start again, which failed with exit code ${exit.code}`);
    progress.reset({ exit, continuous: true });
  };
}

/** Names the executable with which a child starts again if it outlives its parent. Returns the same progress. */
export function restartableAs(path: string, progress: Progress | undefined): Progress | undefined {
  progress?.remember('path', path);
  return progress;
}

/** Returns when a program first asked for its start time, by the monotonic clock. A resume doesn't change it. */
export const startMsOf = ({ progress, clock }: Pick<Process, 'progress' | 'clock'>): number =>
  progress?.remember('startMs', clock.monotonicMs()) ?? clock.monotonicMs();

/** Waits for a program's one long delay, or for what is left of it after a resume. */
export async function sleepOnce(process: Pick<Process, 'progress' | 'clock' | 'checkpoint'>, ms: number): Promise<void> {
  const { clock, progress, checkpoint } = process;
  const endMs = startMsOf(process) + ms;
  const noteChange = progress && ms <= SAVES.waitMaxMs ? checkpoint.noteChange : undefined;
  // All waits on a machine stop at the same instants, so that they share a save.
  const periodMs = noteChange ? SAVES.everyMs : TIMER_MAX_MS;
  for (let stopMs = (Math.floor(clock.monotonicMs() / periodMs) + 1) * periodMs; stopMs <= endMs; stopMs += periodMs) {
    if (stopMs > clock.monotonicMs()) await clock.sleep(stopMs - clock.monotonicMs());
    noteChange?.();
  }
  if (endMs > clock.monotonicMs()) await clock.sleep(endMs - clock.monotonicMs());
}
