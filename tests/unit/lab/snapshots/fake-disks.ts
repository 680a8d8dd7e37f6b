/** Fake labs with known disk contents, to see which disks a snapshot restores. */
import type { management } from '#contracts';
import { memoryStore, type Lab, type LabStore } from '#lab';
import { openFake, type FakeDataCentre } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';

const diskOf = (entry: string): management.DiskImage => ({
  batches: [{ log: 'wal', firstIndex: 1, entries: [entry], meta: 'term 1' }],
  records: [{ set: 'state', key: 'a', value: entry }],
});

/** The disk of each machine that is running, as `machine: entry`. */
export const contents = ({ running, boots, disks }: FakeDataCentre): string[] =>
  running
    .map((name) => `${name}: ${disks.get(boots.findLast(({ message }) => message.machine === name)!.message.disk)?.batches[0]?.entries[0]}`)
    .sort();

export function writeAll({ running, boots, disks }: FakeDataCentre, entry: string): void {
  for (const name of running) disks.set(boots.findLast(({ message }) => message.machine === name)!.message.disk, diskOf(entry));
}

export async function open(store: LabStore = memoryStore(), before?: FakeDataCentre, storage: Lab['storage'] = 'indexeddb') {
  const opened = await openFake({ store, storage, prepare: ({ disks }) => before?.disks.forEach((disk, name) => disks.set(name, disk)) });
  await opened.lab.ready;
  return opened;
}

export const EARLIER = ['control-plane: earlier', 'load-balancer: earlier', 'worker-1: earlier', 'workstation: earlier'];
export const LATER = ['control-plane: later', 'load-balancer: later', 'worker-1: later', 'worker-2: later', 'workstation: later'];

/** Returns a named snapshot, and the lab after it has got another worker node and other data. */
export async function takenAndChanged(store: LabStore = memoryStore()) {
  const { lab, dataCentre, errors } = await open(store);
  writeAll(dataCentre, 'earlier');
  const snapshot = await lab.snapshots.take('earlier');
  await lab.machines.add({ role: 'worker' });
  writeAll(dataCentre, 'later');
  dataCentre.pass(5_000);
  await flushPromises();
  return { lab, dataCentre, errors, snapshot };
}
