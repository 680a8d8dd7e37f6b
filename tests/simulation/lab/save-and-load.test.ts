/** A saved cluster goes on in another lab, whose clock is behind and whose machines are others. */
import { expect, test } from 'vitest';
import { simulatedLab } from '../simulated-lab.ts';
import { resumedCluster } from '../student.ts';

test('objects, and files that a full disk never took, arrive in another lab', async () => {
  const first = await simulatedLab('saved', { workers: 1, seed: 7 });
  await first.settle(first.lab.ready);
  // The disk fills before the page cache is written back.
  await first.run('echo cached > note');
  await first.lab.disk.fault('workstation', 'full');
  await first.run('sleep 30; kubectl create configmap kept');
  const file = await first.lab.save();
  const second = await simulatedLab('saved', { workers: 0 });
  await second.settle(second.lab.ready);
  await second.lab.time.setRate(0);
  await second.lab.load(file);
  await second.settle(second.lab.ready);
  expect((await second.run('kubectl get configmap/kept node/worker-1 -o name; cat note')).stdout).toBe(
    'configmap/kept\nnode/worker-1\ncached\n',
  );
  expect(Number((await second.run('date +%s')).stdout) * 1_000).toBeGreaterThan(first.lab.time.now);
});

test('a machine that was off when its cluster was saved is off after loading', async () => {
  const { lab, settle, powerOff, powerOn } = await resumedCluster('saved while off', { workers: 1 });
  await powerOff('worker-1');
  const file = await lab.save();
  await powerOn('worker-1');
  await lab.time.setRate(0);
  await lab.load(file);
  await settle(lab.ready);
  expect((await lab.machines.list()).filter(({ power }) => power === 'off').map(({ name }) => name)).toEqual(['worker-1']);
  lab.close();
});

test('no lab time passes while a file is compressed, however long the computer takes', async () => {
  const { lab, settle, simulation } = await resumedCluster('saved at once', { workers: 1 });
  const startMs = simulation.nowMs;
  await settle(lab.save());
  expect(simulation.nowMs - startMs).toBeLessThan(50);
  lab.close();
});
