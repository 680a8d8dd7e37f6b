import { expect, test } from 'vitest';
import { ReplaySearch } from '../../../../../../src/ui/features/cluster/replay/replay-search.svelte.ts';
import type { Views } from '../../../../../../src/ui/state/context.ts';

test('the example takes a name that is free, and reports a refusal', async () => {
  const lines: string[] = [];
  const lab = {
    fetch: async () => Response.json({ items: ['example', 'example-2'].map((name) => ({ metadata: { name } })) }),
    async run(line: string) {
      lines.push(line);
      return { exitCode: 1, stderr: 'error: exceeded quota\n' };
    },
  };
  const undo = { run: (_label: string, action: () => unknown) => action() };
  const search = new ReplaySearch({ of: 'request' }, { lab: { lab, undo, clock: { exactMs: 0 } } } as unknown as Views);
  await search.runExample();
  expect(lines).toEqual(['kubectl create deployment example-3 --image=nginx:1.27 --namespace=default']);
  expect(search.problem).toBe('error: exceeded quota');
});
