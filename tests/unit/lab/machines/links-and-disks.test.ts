/** Faults on several links and disks at once. */
// @covers src/lab/faults/link-faults.ts
import { expect, test } from 'vitest';
import type { Lab } from '#lab';
import { openFake } from '../fake-data-centre.ts';

async function openReady() {
  const opened = await openFake({ spec: { workers: 3 } });
  await opened.lab.ready;
  return opened;
}

const linksOf = (lab: Lab): string[] =>
  lab.faults
    .list()
    .flatMap((fault) => (fault.kind === 'link' ? `${fault.from}>${fault.to}`.replaceAll('worker-', '') : []))
    .sort();

test('a partition cuts every group from every other, and adds to the faults that there are', async () => {
  const { lab } = await openReady();
  await lab.network.link('workstation', 'worker-1', { loss: 0.5 });
  await lab.network.partition(['worker-1'], ['worker-2'], ['worker-3']);
  expect(linksOf(lab)).toEqual(['1>2', '1>3', '2>1', '2>3', '3>1', '3>2', 'workstation>1']);
});

test('restoring one link or one machine, or removing a machine, leaves the other links cut', async () => {
  const { lab } = await openReady();
  await lab.faults.begin('isolate', { machine: 'worker-1', other: 'worker-2' });
  await lab.faults.begin('isolate', { machine: 'worker-1', other: 'worker-3' });
  await lab.faults.begin('cut-one-way', { machine: 'worker-3', other: 'worker-2' });
  await lab.faults.begin('cut-one-way', { machine: 'workstation', other: 'control-plane' });
  await lab.faults.end('isolate', { machine: 'worker-2', other: 'worker-1' });
  expect(linksOf(lab)).toEqual(['1>3', '3>1', '3>2', 'workstation>control-plane']);
  await lab.faults.end('isolate', { machine: 'worker-1' });
  expect(linksOf(lab)).toEqual(['3>2', 'workstation>control-plane']);
  await lab.machines.remove('worker-2');
  expect(linksOf(lab)).toEqual(['workstation>control-plane']);
});

test("a disk's new fault replaces its old one, a latency of 0 ends only slowness, and other disks stay as they are", async () => {
  const { lab } = await openReady();
  for (const machine of ['worker-1', 'worker-2', 'worker-3']) await lab.faults.begin('slow-disk', { machine, latencyMs: 50 });
  await lab.disk.fault('worker-1', 'full');
  await lab.disk.latency('worker-1', 0);
  await lab.disk.latency('worker-2', 0);
  expect(lab.faults.list()).toEqual([
    { kind: 'disk', machine: 'worker-3', fault: 'slow', latencyMs: 50 },
    { kind: 'disk', machine: 'worker-1', fault: 'full' },
  ]);
});
