/** Programs whose code comes at their first use. */
import { createPipe, lazyProgram, readAll } from '#host';
import { createSimulation } from '#host/simulated';
import { expect, it } from 'vitest';

it('tells of code that cannot be had, tries again, then keeps it, and all in no lab time', async () => {
  const simulation = createSimulation({ seed: 'late', turn: (run) => void setImmediate(run) });
  const machine = await simulation.powerOn({ name: 'worker-1', address: '10.0.0.41', zone: 'a' });
  let asked = 0;
  const importer = async () => {
    for (let turn = 0; turn < 50; turn++) await new Promise(setImmediate);
    if (++asked === 1) throw new Error('offline');
    return { code: 7 };
  };
  const program = lazyProgram(
    importer,
    ({ code }) =>
      () =>
        Promise.resolve(code),
  );
  const { reader, writer } = createPipe();
  const run = async () => (await simulation.settle(machine.spawn(program, { name: 'tool', stderr: writer }).exit, 1_000, 'tool')).code;
  const { nowMs } = simulation;
  expect([await run(), await run(), await run(), asked, simulation.nowMs]).toEqual([126, 7, 7, 2, nowMs]);
  writer.close();
  expect(await readAll(reader)).toBe('tool: Input/output error (Error: offline)\n');
});
