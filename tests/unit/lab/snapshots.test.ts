/** The lab's side of snapshots, over a data center without machines: the memory bound, named snapshots, and storage that fails. */
import { describe, expect, test } from 'vitest';
import type { management } from '#contracts';
import { memoryStore, type Lab, type LabStore } from '#lab';
import { decodeSnapshot, encodeSnapshot } from '../../../src/lab/snapshots/encoding.ts';
import { ImageBuilder } from '../../../src/lab/snapshots/image-builder.ts';
import { SNAPSHOT_LIMITS } from '../../../src/lab/snapshots/snapshot-store.ts';
import { openFake, type FakeDataCentre } from './fake-data-centre.ts';

const MEBIBYTE = 1024 ** 2;
const diskOf = (entry: string): management.DiskImage => ({
  batches: [{ log: 'wal', firstIndex: 1, entries: [entry], meta: 'term 1' }],
  records: [{ set: 'state', key: 'a', value: entry }],
});
const idsOf = async (lab: Lab): Promise<string[]> => (await lab.snapshots.list()).map(({ id }) => id);
const quiet = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** The disk of each machine that is running, as `machine: entry`. */
const contents = ({ running, boots, disks }: FakeDataCentre): string[] =>
  running
    .map((name) => `${name}: ${disks.get(boots.findLast(({ message }) => message.machine === name)!.message.disk)?.batches[0]?.entries[0]}`)
    .sort();

function writeAll({ running, boots, disks }: FakeDataCentre, entry: string): void {
  for (const name of running) disks.set(boots.findLast(({ message }) => message.machine === name)!.message.disk, diskOf(entry));
}

async function open(store: LabStore = memoryStore(), before?: FakeDataCentre, storage: Lab['storage'] = 'indexeddb') {
  const opened = await openFake({ store, storage, prepare: ({ disks }) => before?.disks.forEach((disk, name) => disks.set(name, disk)) });
  await opened.lab.ready;
  return opened;
}

const EARLIER = ['control-plane: earlier', 'load-balancer: earlier', 'worker-1: earlier', 'workstation: earlier'];
const LATER = ['control-plane: later', 'load-balancer: later', 'worker-1: later', 'worker-2: later', 'workstation: later'];

/** Returns a named snapshot, and the lab after it has got another worker node and other data. */
async function takenAndChanged(store: LabStore = memoryStore()) {
  const { lab, dataCentre, errors } = await open(store);
  writeAll(dataCentre, 'earlier');
  const snapshot = await lab.snapshots.take('earlier');
  await lab.machines.add({ role: 'worker' });
  writeAll(dataCentre, 'later');
  dataCentre.pass(5_000);
  await quiet();
  return { lab, dataCentre, errors, snapshot };
}

describe('the memory bound', () => {
  const takeWith = (lab: Lab, { memoryChanges }: FakeDataCentre, mebibytes: number, name?: string) => {
    memoryChanges.set('worker-1', [['large', 'x'.repeat(mebibytes * MEBIBYTE)]]);
    return lab.snapshots.take(name);
  };

  test('counts what snapshots share only once, and drops the oldest beyond their number', async () => {
    const { lab, dataCentre } = await open();
    const ids = [(await takeWith(lab, dataCentre, 40)).id];
    while (ids.length < SNAPSHOT_LIMITS.count) ids.push((await lab.snapshots.take()).id);
    expect(await idsOf(lab)).toEqual(ids);
    const [first, last] = await Promise.all(
      [ids[0]!, ids.at(-1)!].map(async (id) => (await lab.snapshots.read(id)).machines['worker-1']!.memory!.entries[0]),
    );
    expect(last).toBe(first);
    ids.push((await lab.snapshots.take()).id);
    expect(await idsOf(lab)).toEqual(ids.slice(1));
  });

  test('drops the oldest without a name, and refuses a snapshot that fits only without the named ones', async () => {
    const { lab, dataCentre } = await open(undefined, undefined, 'memory');
    const named = await takeWith(lab, dataCentre, 20, 'kept');
    await takeWith(lab, dataCentre, 20);
    const [third, fourth] = [await takeWith(lab, dataCentre, 20), await takeWith(lab, dataCentre, 20)];
    expect(await idsOf(lab)).toEqual([named.id, third.id, fourth.id]);
    await expect(takeWith(lab, dataCentre, 50)).rejects.toThrow('There is no room for this snapshot');
    expect(await idsOf(lab)).toEqual([named.id, third.id, fourth.id]);
    await lab.snapshots.remove(named.id);
    const large = await lab.snapshots.take();
    expect(await idsOf(lab)).toEqual([large.id]);
  });

  test('lets a stored snapshot leave memory and stay in the list', async () => {
    const { lab, dataCentre, snapshot } = await takenAndChanged();
    for (let round = 0; round < 2; round++) await takeWith(lab, dataCentre, 40);
    expect(await idsOf(lab)).toHaveLength(2);
    await lab.snapshots.restore(snapshot.id);
    expect(contents(dataCentre)).toEqual(EARLIER);
  });
});

describe('a named snapshot', () => {
  test('survives a reset and a reload, unlike one without a name, until it is removed', async () => {
    const store = memoryStore();
    const first = await takenAndChanged(store);
    const unnamed = await first.lab.snapshots.take('  ');
    await first.lab.reset();
    first.lab.close();
    const { lab, dataCentre } = await open(store, first.dataCentre);
    expect(await lab.snapshots.list()).toEqual([first.snapshot]);
    await lab.snapshots.restore(first.snapshot.id);
    expect([contents(dataCentre), lab.time.now]).toEqual([EARLIER, first.snapshot.wallMs]);
    expect((await lab.snapshots.take()).id).not.toBe(first.snapshot.id);
    await expect(lab.snapshots.restore(`${unnamed.id}0`)).rejects.toThrow('There is no snapshot');
    await lab.snapshots.remove(first.snapshot.id);
    expect([[...dataCentre.disks.keys()].filter((name) => name.startsWith('.')), (await store.load())?.snapshots]).toEqual([[], []]);
  });

  test('keeps the others when it is taken or removed', async () => {
    const store = memoryStore();
    const { lab, dataCentre, snapshot } = await takenAndChanged(store);
    const [second, third] = [await lab.snapshots.take('second'), await lab.snapshots.take('third')];
    await lab.snapshots.remove(second.id);
    lab.close();
    expect(await (await open(store, dataCentre)).lab.snapshots.list()).toEqual([snapshot, third]);
  });

  test('is refused whole where it cannot be stored', async () => {
    const store = memoryStore();
    const { lab, dataCentre } = await open(store);
    store.save = () => Promise.reject(new Error('quota'));
    await expect(lab.snapshots.take('full')).rejects.toThrow("couldn't store the snapshot (quota)");
    expect([await idsOf(lab), [...dataCentre.disks.keys()]]).toEqual([[], []]);
  });

  test('that is damaged leaves the cluster untouched', async () => {
    const store = memoryStore();
    const first = await takenAndChanged(store);
    const name = [...first.dataCentre.disks.keys()].find((each) => each.startsWith('.'))!;
    const { records } = first.dataCentre.disks.get(name)!;
    const { lab, dataCentre } = await open(store, first.dataCentre);
    for (const damaged of [[], records.slice(0, -1), records.toSpliced(1, 1), records.with(1, { ...records[1]!, value: '["cut' })]) {
      dataCentre.disks.set(name, { batches: [], records: damaged });
      await expect(lab.snapshots.restore(first.snapshot.id)).rejects.toThrow('This snapshot is damaged');
      expect(contents(dataCentre)).toEqual(LATER);
    }
  });

  test('is the same after encoding, whatever its texts hold', async () => {
    const { lab, dataCentre } = await open();
    writeAll(dataCentre, 'ü \ud800 \0 "');
    dataCentre.memoryChanges.set('worker-1', [
      ['a\0b', ''],
      ['long', 'x'.repeat(1_100_000)],
      ['after', 'y'],
    ]);
    await lab.machines.powerOff('load-balancer');
    await lab.machines.skew('worker-1', 5);
    await lab.machines.freeze('control-plane');
    const snapshot = await lab.snapshots.read((await lab.snapshots.take()).id);
    expect(decodeSnapshot(JSON.parse(JSON.stringify(encodeSnapshot(snapshot))) as unknown[])).toEqual(snapshot);
    expect(decodeSnapshot(encodeSnapshot(snapshot, true))).toEqual(snapshot);
  });
});

test('unknown IDs and bad names are refused with a sentence', async () => {
  const { lab, dataCentre } = await takenAndChanged();
  for (const id of ['none', '', '__proto__', undefined as unknown as string])
    for (const call of [lab.snapshots.restore, lab.snapshots.remove, lab.snapshots.read])
      await expect(call(id)).rejects.toThrow('There is no snapshot');
  for (const name of ['x'.repeat(101), 7, null, {}])
    await expect(lab.snapshots.take(name as string)).rejects.toThrow('at most 100 characters');
  expect([contents(dataCentre), (await idsOf(lab)).length]).toEqual([LATER, 1]);
});

test('an image follows the appends, compactions, puts and removals of its machine', () => {
  const builder = new ImageBuilder();
  const apply = (...writes: management.DiskWrite[]) =>
    builder.apply({ uptimeMs: 0, memory: [], files: [], disk: undefined, writes }, String).disk;
  const append = (firstIndex: number) => ({ type: 'append', name: 'wal', batch: { firstIndex, entries: ['a', 'b'], meta: '' } }) as const;
  const first = apply(append(1), append(3), append(5), { type: 'put', name: 'set', entries: { a: '1', b: '2' } });
  const second = apply({ type: 'compact', name: 'wal', index: 4 }, { type: 'put', name: 'set', entries: { a: undefined } });
  const outline = ({ batches, records }: management.DiskImage) => [
    ...batches.map(({ firstIndex }) => firstIndex),
    ...records.map(({ key }) => key),
  ];
  const last = apply({ type: 'compact', name: 'wal', index: 99 }, { type: 'remove', name: 'set' });
  expect([first, second, last].map(outline)).toEqual([[1, 3, 5, 'a', 'b'], [3, 5, 'b'], [5]]);
});

describe('a restore completes or changes nothing', () => {
  /** Calls `instead` for each write to storage from the `step`th on. */
  function breakFrom(step: number, store: LabStore, dataCentre: FakeDataCentre, instead: (isWipe: boolean) => Promise<void> | undefined) {
    const counter = { writes: 0, isOn: true };
    const guard =
      <Args extends unknown[]>(write: (...args: Args) => Promise<void>, isWipe = false) =>
      (...args: Args): Promise<void> =>
        (counter.isOn && counter.writes++ >= step ? instead(isWipe) : undefined) ?? write(...args);
    store.save = guard(store.save.bind(store));
    Object.assign(dataCentre, {
      writeDisk: guard(dataCentre.writeDisk.bind(dataCentre)),
      wipe: guard(dataCentre.wipe.bind(dataCentre), true),
    });
    return counter;
  }
  const STEPS = Array.from({ length: 12 }, (_, step) => step);

  test('when storage is full from any step on', async () => {
    const outcomes = new Set<string>();
    for (const step of STEPS) {
      const store = memoryStore();
      const { lab, dataCentre, snapshot } = await takenAndChanged(store);
      const [boots, nowMs] = [dataCentre.boots.length, lab.time.now];
      const counter = breakFrom(step, store, dataCentre, (isWipe) => (isWipe ? undefined : Promise.reject(new Error('quota'))));
      const [{ status }] = await Promise.allSettled([lab.snapshots.restore(snapshot.id)]);
      outcomes.add(status);
      await quiet();
      expect(contents(dataCentre), `step ${step}`).toEqual(status === 'fulfilled' ? EARLIER : LATER);
      if (status === 'rejected') expect([dataCentre.boots.length, lab.time.now, dataCentre.disks.size]).toEqual([boots, nowMs, 6]);
      expect(dataCentre.isHeld).toBe(false);
      counter.isOn = false;
      expect(contents((await open(store, dataCentre)).dataCentre)).toEqual(contents(dataCentre));
    }
    expect(outcomes.size).toBe(2);
  });

  test.each([
    ['the tab closes', () => new Promise<void>(() => undefined)],
    ['the lab is closed', (lab: Lab) => void lab.close()],
  ])('when %s at any step', async (_, end) => {
    const outcomes = new Set<string>();
    for (const step of STEPS) {
      const store = memoryStore();
      const first = await takenAndChanged(store);
      const counter = breakFrom(step, store, first.dataCentre, () => end(first.lab));
      void Promise.allSettled([first.lab.snapshots.restore(first.snapshot.id)]);
      await quiet();
      counter.isOn = false;
      const { lab, dataCentre } = await open(store, first.dataCentre);
      expect([EARLIER, LATER], `step ${step}`).toContainEqual(contents(dataCentre));
      outcomes.add(contents(dataCentre).join());
      // Whatever was left behind doesn't reach a later cluster.
      for (let round = 0; round < 2; round++) await lab.snapshots.restore(first.snapshot.id);
      await lab.machines.add({ role: 'worker' });
      expect(contents(dataCentre)).toEqual([...EARLIER, 'worker-2: undefined'].sort());
    }
    expect(outcomes.size).toBe(2);
  });
});

test('save, load and reset use the right disks after a restore', async () => {
  const { lab, dataCentre, snapshot } = await takenAndChanged();
  const later = await lab.save();
  const restore = async (): Promise<void> => {
    await lab.snapshots.restore(snapshot.id);
    await quiet();
  };
  await restore();
  await lab.machines.powerOff('worker-1');
  const earlier = await lab.save();
  await lab.load(later);
  expect([contents(dataCentre), dataCentre.disks.size]).toEqual([LATER, 6]);
  await restore();
  await lab.load(earlier);
  await lab.machines.powerOn('worker-1');
  expect([contents(dataCentre), dataCentre.disks.size]).toEqual([EARLIER, 5]);
  await restore();
  await lab.reset();
  expect([contents(dataCentre), dataCentre.disks.size]).toEqual([EARLIER.map((line) => line.replace('earlier', 'undefined')), 1]);
});
