// @covers src/lab/clusters/clusters.ts
import { describe, expect, test } from 'vitest';
import { memoryStore, type Lab, type LabStore } from '#lab';
import type { FakeDataCentre } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';
import { contents, EARLIER, LATER, open, takenAndChanged } from './fake-disks.ts';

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
      await flushPromises();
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
      await flushPromises();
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
    await flushPromises();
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
