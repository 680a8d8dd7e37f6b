import { expect, it } from 'vitest';
import { memoryStore } from '#lab';
import { openFake } from '../fake-data-centre.ts';

it("forgets a removed machine's disk fault", async () => {
  const store = memoryStore();
  const { lab } = await openFake({ store, spec: { workers: 2 } });
  await lab.ready;
  await lab.disk.latency('worker-1', 50);
  await lab.disk.fault('worker-2', 'full');
  await lab.machines.remove('worker-1');
  const { disks, diskLatencies } = (await store.load())!;
  expect({ disks, diskLatencies }).toEqual({ disks: { 'worker-2': 'full' }, diskLatencies: {} });
});

it('announces that the faults of a removed machine are gone', async () => {
  const { lab } = await openFake({ spec: { workers: 2 } });
  await lab.ready;
  await lab.disk.fault('worker-1', 'full');
  const announced: unknown[] = [];
  lab.on('faults', (faults) => void announced.push(faults));
  await lab.machines.remove('worker-1');
  expect(announced.at(-1)).toEqual([]);
});
