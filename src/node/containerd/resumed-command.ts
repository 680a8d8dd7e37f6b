/**
 * Reruns a container's command when the lab resumes from a snapshot. The command then finds the files that it has already written, which
 * makes some commands fail, such as `mkdir /data`.
 */
import type { Overlay, Program } from '#host';
import type { TaskState } from './task.ts';

const IMMEDIATE_EXIT_MS = 500;

/**
 * Wraps the program of a resumed container. If the program fails immediately, although it had run for longer before the snapshot, it's run
 * once more on a clean root file system. A restart by the kubelet would lose the written files too, but would also count as a crash.
 */
export const resuming =
  (program: Program, root: Overlay, { startedAt }: TaskState): Program =>
  async (process) => {
    const { clock } = process;
    const resumedMs = clock.wallMs();
    const code = await program(process);
    const isFailure = code > 0 && code < 128;
    if (!isFailure || clock.wallMs() - resumedMs > IMMEDIATE_EXIT_MS || resumedMs - startedAt <= IMMEDIATE_EXIT_MS) return code;
    root.clear();
    return program(process);
  };
