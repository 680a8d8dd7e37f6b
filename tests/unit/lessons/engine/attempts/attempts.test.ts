/** When an open attempt is saved, and what the next visit finds. */
// @covers src/lessons/engine/attempts/open-attempt.ts
import { expect, test } from 'vitest';
import type { Device } from '#lessons';
import { Attempts } from '../../../../../src/lessons/engine/attempts/attempts.ts';
import { FakeDevice } from '../../../../lessons/fake-device.ts';
import { openFake } from '../../../lab/fake-data-centre.ts';
import { flushPromises } from '../../../lab/flush-promises.ts';

const attemptsOn = (device: FakeDevice, more: Partial<Device> = {}, resets = 0) =>
  new Attempts({ device: device.tab(more).device, realWallMs: () => 1_000, onChange: () => undefined }, { resets }, async () => true);

/** Opens an attempt at `lesson/a`, whose state is the object `state`. */
async function openTab(device: FakeDevice, more: Partial<Device> = {}) {
  const timers = new Set<{ ms: number; callback: () => void }>();
  function after(ms: number, callback: () => void) {
    const timer = { ms, callback };
    timers.add(timer);
    return () => void timers.delete(timer);
  }
  /** Fires the timers of at most `ms`. */
  async function wait(ms: number): Promise<void> {
    for (const timer of [...timers]) if (timer.ms <= ms && timers.delete(timer)) timer.callback();
    await flushPromises();
  }
  const { lab } = await openFake();
  await lab.ready;
  const state = { step: 0 };
  const attempts = attemptsOn(device, { after, ...more });
  const from = (await attempts.find('lesson/a'))?.head;
  const subject = { key: 'lesson/a', title: 'A', seed: 7, fingerprint: 3, lab, isResumed: from !== undefined, from, loss: undefined };
  const attempt = attempts.open({ ...subject, state: () => ({ ...state }), summary: () => state });
  attempt.start();
  await wait(1_000);
  return { lab, attempts, attempt, state, wait, stored: () => attemptsOn(device).find('lesson/a') };
}

test('a change of the cluster is unsaved for a moment, and is then stored as work', async () => {
  const { lab, attempts, wait, stored } = await openTab(new FakeDevice(), { picture: () => 'map' });
  expect(await stored()).toMatchObject({ head: { title: 'A', seed: 7, fingerprint: 3, hasWork: false }, picture: 'map' });
  await lab.disk.fault('worker-1', 'full');
  expect(attempts.isUnsaved).toBe(true);
  await wait(0);
  expect(attempts.isUnsaved).toBe(false);
  expect(await stored()).toMatchObject({ head: { hasWork: true }, snapshot: { state: { disks: { 'worker-1': 'full' } } } });
});

test("the lesson's state and each part of the view are stored without counting as work, and outlast two reloads", async () => {
  const device = new FakeDevice();
  const { attempt, state, wait, stored } = await openTab(device);
  state.step = 2;
  attempt.follow();
  await wait(0);
  expect((await stored())?.state).toEqual({ step: 2 });
  attempt.setView({ step: 1, tabs: ['a.yaml', 'b.yaml'] });
  attempt.setView({ step: 2 });
  await wait(0);
  device.locks.clear();
  await openTab(device);
  expect((await stored())?.head).toMatchObject({ hasWork: false, view: { step: 2, tabs: ['a.yaml', 'b.yaml'] } });
});

test('a second tab shows a copy and saves nothing, and the first saves before it hands over', async () => {
  const device = new FakeDevice();
  const first = await openTab(device);
  const second = await openTab(device);
  await first.lab.disk.fault('worker-1', 'full');
  await second.lab.disk.fault('worker-1', 'slow');
  await second.wait(1_000);
  expect([first.attempt.status, second.attempt.status, (await first.stored())?.head.hasWork]).toEqual(['kept', 'elsewhere', false]);
  await second.attempt.takeOver();
  expect([first.attempt.status, (await first.stored())?.snapshot.state.disks]).toEqual(['moved', { 'worker-1': 'full' }]);
});

test('a save that found no room is reported, and tried again after the learner has left', async () => {
  const device = Object.assign(new FakeDevice(), { isFull: true });
  const { attempts, wait } = await openTab(device);
  attempts.end();
  await wait(10_000);
  expect([attempts.problem, attempts.isUnsaved]).toEqual(['no room', true]);
  device.isFull = false;
  await wait(10_000);
  expect([attempts.problem, attempts.isUnsaved, device.attemptKeys]).toEqual(['', false, ['lesson/a']]);
});

test('an attempt from before a reset of the progress is not resumed, and only such an attempt is deleted', async () => {
  const device = new FakeDevice();
  (await openTab(device)).attempts.end();
  await attemptsOn(device).deleteReset();
  expect(device.attemptKeys).toEqual(['lesson/a']);
  const afterReset = attemptsOn(device, {}, 1);
  expect(await afterReset.find('lesson/a')).toBeUndefined();
  await afterReset.deleteReset();
  expect(device.attemptKeys).toEqual([]);
});

test('a frame whose link names a step has an attempt of its own, only at that lesson', () => {
  const attempts = attemptsOn(new FakeDevice(), { link: 'jobs~2' });
  expect([attempts.keyOf('lesson', 'jobs'), attempts.keyOf('task', 'job')]).toEqual(['lesson/jobs~2', 'task/job']);
  expect([attempts.isLink('jobs', 2), attempts.isLink('jobs', 3)]).toEqual([true, false]);
});
