/** What a much-changed cluster keeps over a reload, a saved file and a snapshot, and what a reset drops. */
// @covers src/lab/clusters/clusters.ts
// @covers src/lab/machines/save-and-load.ts
import { expect, test } from 'vitest';
import { memoryStore, type Lab, type LabStore } from '#lab';
import { open } from '../snapshots/fake-disks.ts';

const IMAGES = { address: '10.0.0.5', local: { 'web:1': `sha256:${'a'.repeat(64)}` }, pushed: {} };

async function changedCluster() {
  const store = memoryStore();
  const first = await open(store);
  await first.lab.reset({ workers: 3, zones: 2, proxyMode: 'ipvs' });
  await first.lab.machines.add({ role: 'host', name: 'extra' });
  await first.lab.machines.remove('worker-3');
  await first.lab.machines.powerOff('worker-1');
  await first.lab.machines.powerOff('worker-2');
  await first.lab.machines.powerOn('worker-1');
  await first.lab.network.link('worker-1', 'extra', { latencyMs: 20 });
  await first.lab.network.link('extra', 'worker-2', { down: true });
  await first.lab.disk.latency('worker-1', 70);
  await first.lab.disk.latency('worker-2', 90);
  await first.lab.disk.fault('extra', 'full');
  first.lab.close();
  await store.save({ ...(await store.load())!, builtImages: IMAGES, hasNoisyClient: true });
  return { store, ...(await open(store, first.dataCentre)) };
}

const machinesOf = async (lab: Lab): Promise<string[]> => (await lab.machines.list()).map(({ name, power }) => `${name} ${power}`).sort();

async function expectChanges(lab: Lab, store: LabStore): Promise<void> {
  expect(await machinesOf(lab)).toEqual([
    'control-plane on',
    'extra on',
    'load-balancer on',
    'worker-1 on',
    'worker-2 off',
    'workstation on',
  ]);
  expect(lab.faults.list().filter(({ kind }) => kind !== 'client')).toEqual([
    { kind: 'link', from: 'worker-1', to: 'extra', fault: { latencyMs: 20 } },
    { kind: 'link', from: 'extra', to: 'worker-2', fault: { down: true } },
    { kind: 'disk', machine: 'worker-1', fault: 'slow', latencyMs: 70 },
    { kind: 'disk', machine: 'worker-2', fault: 'slow', latencyMs: 90 },
    { kind: 'disk', machine: 'extra', fault: 'full' },
  ]);
  expect(lab.spec).toMatchObject({ zones: 2, proxyMode: 'ipvs' });
  expect(await store.load()).toMatchObject({ builtImages: IMAGES, hasNoisyClient: true });
  // The name of a removed machine isn't used again.
  expect((await lab.machines.add({ role: 'worker' })).name).toBe('worker-4');
}

test('a reload keeps the added, removed and powered-off machines, and every fault', async () => {
  const { lab, store } = await changedCluster();
  await expectChanges(lab, store);
});

test('a saved cluster brings all of that to another browser, whose named snapshots stay', async () => {
  const file = await (await changedCluster()).lab.save();
  const store = memoryStore();
  const { lab } = await open(store);
  const own = await lab.snapshots.take('own');
  await lab.load(file);
  await expectChanges(lab, store);
  expect((await store.load())?.snapshots).toEqual([own]);
});

test('a reset keeps only the settings, and a snapshot from before it brings the rest back, even after a reload', async () => {
  const first = await changedCluster();
  const { store } = first;
  const { id } = await first.lab.snapshots.take('before');
  await first.lab.reset({ workers: 2 });
  first.lab.close();

  const { lab } = await open(store, first.dataCentre);
  expect(await machinesOf(lab)).toEqual(['control-plane on', 'load-balancer on', 'worker-1 on', 'worker-2 on', 'workstation on']);
  expect([lab.faults.list(), lab.spec]).toMatchObject([[], { workers: 2, zones: 2, proxyMode: 'ipvs' }]);
  const { builtImages, diskLatencies, removed } = (await store.load())!;
  expect([builtImages, diskLatencies, removed]).toEqual([undefined, undefined, []]);
  await lab.snapshots.restore(id);
  await expectChanges(lab, store);
});
