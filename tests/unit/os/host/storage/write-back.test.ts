import { expect, test } from 'vitest';
import { withWriteBack } from '../../../../../src/os/host/storage/write-back.ts';
import { newSimulation } from '../machines.ts';

async function appendRelaxed() {
  const simulation = newSimulation();
  const device = simulation.disk('a');
  const timers: (() => void)[] = [];
  const disk = withWriteBack(device.disk, (_, run) => void timers.push(run));
  const log = disk.log('wal', 'relaxed');
  await log.append(1, ['entry'], '');
  const writeBack = (): Promise<void> => {
    for (const run of timers.splice(0)) run();
    return simulation.run(10);
  };
  return { device, disk, log, writeBack, settle: <T>(promise: Promise<T>) => simulation.settle(promise, 100, 'the disk') };
}

test('an append is readable at once, and reaches the disk later', async () => {
  const { device, disk, log, writeBack, settle } = await appendRelaxed();
  expect(await settle(log.read())).toEqual([{ firstIndex: 1, entries: ['entry'], meta: '' }]);
  expect([disk.unwritten().length, device.image().batches.length]).toEqual([1, 0]);
  await writeBack();
  expect([disk.unwritten().length, device.image().batches.length]).toEqual([0, 1]);
});

test('a failed write-back fails the next append', async () => {
  const { device, disk, log } = await appendRelaxed();
  device.setFault('full');
  await disk.flush();
  await expect(log.append(2, ['next'], '')).rejects.toMatchObject({ code: 'full' });
});

test("a write-back doesn't recreate a removed log", async () => {
  const { device, disk, writeBack, settle } = await appendRelaxed();
  await settle(disk.remove('wal'));
  await writeBack();
  expect(device.image().batches).toEqual([]);
});
