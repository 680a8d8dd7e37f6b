/** The lab's wall clock over reloads: it never goes back, whenever the page ends, and does not run away either. */
import { memoryStore } from '#lab';
import { describe, expect, it } from 'vitest';
import { openFake, type FakeDataCentre } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';

const SECOND = 1_000;

/** A lab and the real clock beside it. */
async function opened() {
  let realMs = 1_000_000;
  const store = memoryStore();
  const realWallMs = (): number => realMs;
  const first = await openFake({ store, realWallMs });
  await first.lab.ready;
  return {
    ...first,
    /** Opens what is stored now, as a reload would, and tells what the clock shows. */
    async reload(): Promise<number> {
      const copy = memoryStore();
      await copy.save((await store.load())!);
      return (await openFake({ store: copy, realWallMs })).lab.time.now;
    },
    /** Real time passes, with lab time at `rate`; the keeper tells of it every five seconds, or every ten of lab time. */
    async live(dataCentre: FakeDataCentre, ms: number, rate = 1): Promise<void> {
      for (let passed = 0; passed < ms; passed += SECOND) {
        realMs += SECOND;
        if (rate === 1 && passed % (5 * SECOND) > 0) dataCentre.labMs += SECOND;
        else for (let told = 0; told < rate; told += 10) dataCentre.pass((SECOND * rate) / Math.ceil(rate / 10));
        await flushPromises();
      }
    },
    sleep: (ms: number) => void (realMs += ms),
    realMs: () => realMs,
  };
}

describe('the wall clock', () => {
  it('goes on after a reload from where it was, also when time was quicker before', async () => {
    const { lab, dataCentre, live, reload } = await opened();
    await lab.time.setRate(60);
    await live(dataCentre, 10 * SECOND, 60);
    await lab.time.setRate(1);
    for (const waited of [8, 1, 14]) {
      await live(dataCentre, waited * SECOND);
      const shown = lab.time.now;
      const again = await reload();
      expect(again).toBeGreaterThanOrEqual(shown);
      expect(again).toBeLessThan(shown + 2 * SECOND);
    }
  });

  it('does not go back when the page ends at sixty times the speed, during a step or while paused', async () => {
    const { lab, dataCentre, live, reload } = await opened();
    await lab.time.setRate(60);
    for (let second = 0; second < 5; second++) {
      await live(dataCentre, SECOND, 60);
      expect(await reload()).toBeGreaterThanOrEqual(lab.time.now);
    }
    await lab.time.setRate(0);
    dataCentre.time.step = (ms) => Promise.resolve(void (dataCentre.labMs += ms));
    void lab.time.step(600 * SECOND);
    await flushPromises();
    const shown = lab.time.now;
    expect(await reload()).toBeGreaterThanOrEqual(shown);
  });

  it('is the real one again when the page was closed for longer than it was ahead', async () => {
    const { lab, dataCentre, live, reload, sleep, realMs } = await opened();
    await lab.time.setRate(60);
    await live(dataCentre, 10 * SECOND, 60);
    await lab.time.setRate(1);
    sleep(24 * 3_600 * SECOND);
    expect(await reload()).toBe(realMs());
  });

  it('takes over what an older version stored', async () => {
    const store = memoryStore();
    const first = await openFake({ store });
    await first.lab.ready;
    const { pace: _pace, plan: _plan, ...older } = (await store.load())!;
    await store.save({ ...older, lastWallMs: 5_000_000 } as never);
    expect((await openFake({ store })).lab.time.now).toBe(5_000_000);
  });
});

it('takes a rate of 0, or from 0.05 to 60, and keeps its rate after any other', async () => {
  const { lab, dataCentre } = await opened();
  for (const rate of [0, 60, 0.05]) {
    await lab.time.setRate(rate);
    expect([lab.time.rate, dataCentre.rate]).toEqual([rate, rate]);
  }
  for (const rate of [0.04, 61, -1, NaN]) await expect(lab.time.setRate(rate)).rejects.toThrow('from 0.05 to 60');
  expect(lab.time.rate).toBe(0.05);
});
