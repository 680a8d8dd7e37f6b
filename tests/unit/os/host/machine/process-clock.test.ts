/** The clock of a process. */
import { expect, it } from 'vitest';
import { createSimulation } from '#host/simulated';

it('lets time pass while a process loops on a period of zero', async () => {
  const simulation = createSimulation({ seed: 'clock', turn: (callback) => void setImmediate(callback) });
  const machine = await simulation.powerOn({ name: 'a', address: '10.0.0.1', zone: 'zone-a' });
  let rounds = 0;
  machine.spawn(
    async (process) => {
      while (++rounds < 100_000) await process.clock.sleep(0);
      return 0;
    },
    { name: 'spinner' },
  );
  await simulation.run(1_000);
  expect(rounds).toBeGreaterThan(1_000);
  expect(rounds).toBeLessThan(1_200);
});
