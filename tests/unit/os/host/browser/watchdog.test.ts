/** When the watchdog reports a worker, on a clock that the test turns. */
import { expect, test } from 'vitest';
import { createWatchdog } from '../../../../../src/os/host/browser/watchdog.ts';

/** A page with the workers `a` and `b`. `slowdown` says how much longer than on a laptop the reference work takes. */
function device({ slowdown = 1, timerMinMs = 0 } = {}) {
  let nowMs = 0;
  const due: { atMs: number; run: () => void }[] = [];
  const at = (atMs: number, run: () => void): void => void due.push({ atMs, run });
  const reports: string[] = [];
  const silent = new Set<string>();
  const cost = { pings: 0, pieces: 0 };
  const watchdog = createWatchdog({
    after: (ms, callback) => at(nowMs + Math.max(ms, timerMinMs), callback),
    work: () => new Promise((resolve) => at(nowMs + 50 * slowdown, () => resolve(void cost.pieces++))),
    // A machine's lifecycle ignores repeated reports, so only the changes are kept.
    report(name, isSilent) {
      if (isSilent === silent.has(name)) return;
      silent[isSilent ? 'add' : 'delete'](name);
      reports.push(`${name} ${isSilent ? 'is silent' : 'responds'} at ${nowMs / 1_000} s`);
    },
  });
  const busyUntilMs = new Map<string, number>();
  const speak = (name: string): void =>
    watchdog.recordActivity(name, () => {
      cost.pings++;
      at(Math.max(nowMs + 1, busyUntilMs.get(name) ?? 0), () => speak(name));
    });
  speak('a');
  speak('b');
  return {
    watchdog,
    reports,
    cost,
    due,
    speak,
    block: (name: string, ms = Infinity): void => void busyUntilMs.set(name, nowMs + ms),
    /** Time passes and nothing runs, as with a closed lid. Whatever is overdue then runs in the order it was due. */
    sleep: (ms: number): void => void (nowMs += ms),
    async run(ms: number): Promise<void> {
      const endMs = nowMs + ms;
      while (due.sort((one, other) => one.atMs - other.atMs)[0] && due[0]!.atMs <= endMs) {
        const next = due.shift()!;
        nowMs = Math.max(nowMs, next.atMs);
        next.run();
        await new Promise((resolve) => setImmediate(resolve));
      }
      nowMs = endMs;
    },
  };
}

test('it reports only the blocked worker, after six seconds, and again when it responds', async () => {
  const { block, run, reports } = device();
  block('a', 30_000);
  await run(60_000);
  expect(reports).toEqual(['a is silent at 6 s', 'a responds at 30 s']);
});

test('it reports a worker that gets stuck a second time, and two that are stuck together', async () => {
  const { block, run, reports } = device();
  block('a', 10_200);
  await run(10_500);
  block('a');
  block('b');
  await run(10_000);
  expect(reports.slice(2)).toEqual(['a is silent at 16 s', 'b is silent at 16 s']);
});

test('it ignores a pause of three seconds', async () => {
  const { block, run, reports } = device();
  block('a', 3_000);
  await run(60_000);
  expect(reports).toEqual([]);
});

test('it waits as much longer as the device is slower', async () => {
  const { block, run, reports } = device({ slowdown: 20 });
  block('a', 20_000);
  block('b');
  await run(60_000);
  expect(reports).toEqual(['b is silent at 24 s']);
});

test('it reports nothing while no worker of the page gets to run', async () => {
  const { block, run, reports } = device({ slowdown: Infinity });
  block('a');
  block('b');
  await run(600_000);
  expect(reports).toEqual([]);
});

test('it takes neither a sleeping laptop nor a blocked page for silence', async () => {
  const { run, sleep, reports } = device();
  for (let count = 0; count < 20; count++) {
    await run(1_000);
    sleep(3_600_000);
  }
  await run(10_000);
  expect(reports).toEqual([]);
});

test('in a hidden tab with one timer a minute, it reports only a worker that is blocked', async () => {
  const { block, run, reports } = device({ timerMinMs: 60_000 });
  block('b');
  await run(600_000);
  expect(reports).toEqual(['b is silent at 360 s']);
});

test('it pings only quiet workers, and does no work while they answer or once they are reported', async () => {
  const { block, run, speak, cost } = device();
  for (let second = 0; second < 60; second++) {
    speak('a');
    await run(1_000);
  }
  expect(cost).toEqual({ pings: 30, pieces: 0 });
  block('a');
  await run(60_000);
  expect(cost.pieces).toBe(20);
});

test('it forgets a worker that was terminated, and keeps no timer without workers', async () => {
  const { watchdog, block, run, reports, due } = device();
  block('a');
  block('b');
  await run(3_500);
  watchdog.forget('a');
  watchdog.forget('b');
  await run(10_000);
  expect(reports).toEqual([]);
  expect(due.filter(({ atMs }) => atMs < Infinity)).toEqual([]);
});
