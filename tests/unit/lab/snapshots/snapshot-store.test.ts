import { describe, expect, test } from 'vitest';
import { memoryStore, type Lab } from '#lab';
import { SNAPSHOT_LIMITS } from '../../../../src/lab/snapshots/snapshot-store.ts';
import type { FakeDataCentre } from '../fake-data-centre.ts';
import { contents, EARLIER, LATER, open, takenAndChanged, writeAll } from './fake-disks.ts';

const MEBIBYTE = 1024 ** 2;
const idsOf = async (lab: Lab): Promise<string[]> => (await lab.snapshots.list()).map(({ id }) => id);

describe('the memory bound', () => {
  let changes = 0;
  const takeWith = (lab: Lab, { memoryChanges }: FakeDataCentre, mebibytes: number, name?: string) => {
    memoryChanges.set('worker-1', [['large', 'x'.repeat(mebibytes * MEBIBYTE) + ++changes]]);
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

  test('among several has its own disks after a reload, and restoring it keeps the others', async () => {
    const store = memoryStore();
    const first = await open(store);
    const names = ['one', 'two', 'x'.repeat(100)];
    for (const name of names) {
      writeAll(first.dataCentre, name);
      await first.lab.snapshots.take(name);
    }
    first.lab.close();

    const { lab, dataCentre } = await open(store, first.dataCentre);
    const ids = await idsOf(lab);
    const restored: string[] = [];
    lab.on('restore', ({ name }) => restored.push(name));
    for (const at of [1, 2, 0]) {
      await lab.snapshots.restore(ids[at]!);
      expect([contents(dataCentre)[0], restored.at(-1)]).toEqual([`control-plane: ${names[at]}`, names[at]]);
    }
    const announced: string[][] = [];
    lab.on('snapshots', (list) => announced.push(list.map(({ name }) => name)));
    await lab.snapshots.remove(ids[2]!);
    await lab.snapshots.take(' four ');
    expect(announced).toEqual([
      ['one', 'two'],
      ['one', 'two', 'four'],
    ]);
    expect((await store.load())?.snapshots?.map(({ name }) => name)).toEqual(['one', 'two', 'four']);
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
