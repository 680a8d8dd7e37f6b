/** A caller of `lab.run` stops listening when its line ends, although a background job may print later. */
// @covers src/lab/workstation/terminals.ts
import { expect, onTestFinished, test } from 'vitest';
import { simulatedLab } from '../../simulated-lab.ts';

test('a background job keeps running, and its late output is dropped', async () => {
  const { lab, settle, run, simulation } = await simulatedLab('late output', { workers: 0 });
  onTestFinished(() => lab.close());
  await settle(lab.ready);
  const chunks: string[] = [];
  await settle(lab.run('echo early; (sleep 1; echo late; echo done > job.txt) &', { onOutput: ({ text }) => chunks.push(text) }));
  await simulation.run(2_000);
  expect(chunks.join('')).toBe('early\n');
  expect((await run('cat job.txt')).stdout).toBe('done\n');
});
