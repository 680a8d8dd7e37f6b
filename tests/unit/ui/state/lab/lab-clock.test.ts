import { expect, test, vi } from 'vitest';
import type { Lab } from '#lab';
import { LabClock } from '../../../../../src/ui/state/lab/lab-clock.svelte.ts';
import { Notices } from '../../../../../src/ui/state/lab/notices.svelte.ts';

function startClock() {
  const time = { rate: 1, now: 5_000, setRate: vi.fn<(rate: number) => Promise<void>>() };
  const notices = new Notices();
  const clock = new LabClock(notices);
  clock.reset(time as unknown as Lab['time']);
  return { time, notices, clock };
}

test('a new time waits for the next flush, but a pause shows at once', () => {
  const { time, clock } = startClock();
  time.now = 5_400;
  clock.onStatus({ ...clock.status, wallMs: 5_400 });
  expect(clock.nowMs).toBe(5_000);
  clock.flush();
  expect([clock.nowMs, clock.status.wallMs]).toEqual([5_400, 5_400]);
  clock.onStatus({ ...clock.status, rate: 0, wallMs: 5_500 });
  expect([clock.nowMs, clock.status.rate]).toEqual([5_500, 0]);
});

test('a rate that is chosen during a pause applies when time resumes', async () => {
  const { time, clock } = startClock();
  clock.onStatus({ ...clock.status, rate: 0 });
  clock.chooseRate(10);
  expect(time.setRate).not.toHaveBeenCalled();
  await clock.setPaused(false);
  expect(time.setRate.mock.calls).toEqual([[10]]);
});

test('every second tick counts as a second, unless lab time gets there sooner', () => {
  const { time, clock } = startClock();
  expect([clock.tick(true), clock.tick(true)]).toEqual([false, true]);
  time.now = 6_000;
  expect([clock.tick(true), clock.tick(false)]).toEqual([true, false]);
});

test('a pause that fails becomes a notice', async () => {
  const { time, notices, clock } = startClock();
  time.setRate.mockRejectedValue(new Error('the lab is closed'));
  await clock.setPaused(true);
  expect(notices.all).toMatchObject([{ text: 'Time: the lab is closed', tone: 'bad' }]);
});

test('a rate that is chosen while time runs applies at once, and a script’s rate outlasts a pause', async () => {
  const { time, clock } = startClock();
  clock.chooseRate(0.5);
  clock.onStatus({ ...clock.status, rate: 4 });
  await clock.setPaused(true);
  clock.onStatus({ ...clock.status, rate: 0 });
  await clock.setPaused(false);
  expect(time.setRate.mock.calls).toEqual([[0.5], [0], [4]]);
});
