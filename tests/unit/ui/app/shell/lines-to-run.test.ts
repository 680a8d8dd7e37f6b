/** The `run` commands of a frame that joins another frame's ephemeral cluster. */
import { expect, test, vi } from 'vitest';
import { asCommands, linesToRun } from '../../../../../src/ui/app/shell/lines-to-run.ts';
import type { Views } from '../../../../../src/ui/state/context.ts';

test.for([true, false])('they run unasked only if the cluster is new: %s', async (isNew) => {
  const askToRun = vi.fn(async () => true);
  const views = {
    lab: { notices: { add: (_text: unknown, _tone: unknown, action: { run(): void }) => action.run(), dismiss: vi.fn() } },
    learning: {},
    parameters: { run: ['rm notes'], embed: true, cluster: 'c' },
    startup: { askToRun },
    storage: { isInMemory: true },
  } as unknown as Views;
  expect(await linesToRun(views, false, { isNew, hasSetup: false })()).toEqual(['rm notes']);
  expect(askToRun).toHaveBeenCalledTimes(isNew ? 0 : 1);
});

test.each([
  [['ls', 'echo done'], 2],
  [['cat <<END', 'a', 'END'], 1],
  [['kubectl run web \\', '--image=nginx'], 1],
  [['for n in 1 2; do ', 'echo $n', 'done'], 1],
])('without a terminal, the lines %j are %i commands', (lines, count) => expect(asCommands(lines)).toHaveLength(count));
