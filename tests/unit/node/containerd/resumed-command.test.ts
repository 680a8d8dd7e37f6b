import { expect, it } from 'vitest';
import type { Overlay, Process } from '#host';
import { resuming } from '../../../../src/node/containerd/resumed-command.ts';
import type { TaskState } from '../../../../src/node/containerd/task.ts';

it.each([
  [1, 500, 501, true],
  [127, 0, 501, true],
  [0, 0, 501, false],
  [128, 0, 501, false],
  [1, 501, 501, false],
  [1, 0, 500, false],
])(
  'a command that exits with %i after %i ms, and had run for %i ms, runs again on clean files: %s',
  async (code, durationMs, earlierMs, isRerun) => {
    let nowMs = 10_000;
    const calls: string[] = [];
    const program = async () => (calls.push('run'), (nowMs += durationMs), code);
    const resumed = resuming(program, { clear: () => void calls.push('clear') } as Overlay, { startedAt: nowMs - earlierMs } as TaskState);
    expect([await resumed({ clock: { wallMs: () => nowMs } } as Process), calls]).toEqual([
      code,
      isRerun ? ['run', 'clear', 'run'] : ['run'],
    ]);
  },
);
