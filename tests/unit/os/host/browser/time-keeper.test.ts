import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { TimeKeeper } from '../../../../../src/os/host/browser/time-keeper.ts';
import { realNowMs } from '../../../../../src/os/host/browser/time-protocol.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it.each([
  ['follows real time', 0, 60_000],
  ['leaves out all but a few seconds of a sleep', 3_600_000, 67_000],
])('free time %s', (_title, sleptMs, labMs) => {
  const keeper = new TimeKeeper();
  vi.advanceTimersByTime(60_000);
  const awakeMs = performance.now() + sleptMs;
  vi.spyOn(performance, 'now').mockReturnValue(awakeMs);
  keeper.setRate(0);
  expect(keeper.status().labMs).toBeCloseTo(labMs, -1);
  keeper.close();
});

it.each([
  ['follows the machines if all of them slept', [3_600_000, 3_600_500], 60_000],
  ['leaves out a short sleep too', [4_000, 4_000], 60_000],
  ["doesn't go back for one machine that was busy", [4_000, 0], 64_000],
])('free time %s', (_title, gapsMs, labMs) => {
  const keeper = new TimeKeeper();
  const startMs = realNowMs();
  const ports = gapsMs.map(() => ({ postMessage() {}, close() {} }) as unknown as MessagePort);
  ports.forEach((port, at) => keeper.attach(`m${at}`, port));
  vi.advanceTimersByTime(60_000);
  const awakeMs = performance.now() + gapsMs[0]!;
  vi.spyOn(performance, 'now').mockReturnValue(awakeMs);
  for (const [at, gapMs] of gapsMs.entries())
    if (gapMs > 0) ports[at]!.onmessage!({ data: { kind: 'slept', labMs: 0, realMs: startMs + gapMs } } as MessageEvent);
  keeper.setRate(0);
  expect(keeper.status().labMs).toBeCloseTo(labMs, -1);
  keeper.close();
});

it.each([
  ['reaches its rate if the machine keeps up', 0, 10],
  ['waits for a slow machine', 25, 2],
])('granted time %s, and reports the true rate', (_title, answersAfterMs, trueRate) => {
  const keeper = new TimeKeeper();
  const port = {
    postMessage({ round = 0 }) {
      const data = { kind: 'idle', round, balance: 0, deadlineMs: 0 };
      // eslint-disable-next-line no-restricted-globals -- the timers are fake
      setTimeout(() => port.onmessage!({ data } as MessageEvent), answersAfterMs);
    },
    close() {},
  } as unknown as MessagePort;
  keeper.setRate(10);
  keeper.attach('machine', port);
  vi.advanceTimersByTime(3_000);
  expect(keeper.status().labMs / 3_000).toBeCloseTo(trueRate, 1);
  expect(keeper.status().trueRate).toBeCloseTo(trueRate, 0);
  keeper.close();
});

/** A keeper at 1× with one machine, which takes `answersAfterMs` for each grant, and never answers if that's Infinity. */
function keeperWithMachine() {
  const keeper = new TimeKeeper();
  const send = (data: object): void => void port.onmessage!({ data } as MessageEvent);
  const machine = { answersAfterMs: 0, reportLate: () => send({ kind: 'late' }) };
  let round = 0;
  const port = {
    postMessage({ kind = '', round: granted = round }) {
      round = granted;
      if (machine.answersAfterMs === Infinity || !kind.startsWith('grant')) return;
      // eslint-disable-next-line no-restricted-globals -- the timers are fake
      setTimeout(() => send({ kind: 'idle', round, balance: 0, deadlineMs: 0 }), machine.answersAfterMs);
    },
    close() {},
  } as unknown as MessagePort;
  keeper.attach('machine', port);
  onTestFinished(() => keeper.close());
  const labMsIn = (realMs: number): number => {
    const before = keeper.status().labMs;
    vi.advanceTimersByTime(realMs);
    return keeper.status().labMs - before;
  };
  return { keeper, machine, labMsIn };
}

it('at 1×, time waits for a late machine for as long as it is slow, and then runs free again', () => {
  const { keeper, machine, labMsIn } = keeperWithMachine();
  machine.answersAfterMs = 200;
  machine.reportLate();
  expect(labMsIn(60_000)).toBeCloseTo(15_000, -3);
  expect(keeper.status()).toMatchObject({ mode: 'granted', rate: 1, trueRate: expect.closeTo(0.25, 1) as number });
  machine.answersAfterMs = 0;
  labMsIn(5_000);
  expect(keeper.status()).toMatchObject({ mode: 'free', trueRate: 1 });
});

it('time waits longer if machines are late again and again', () => {
  const { keeper, machine, labMsIn } = keeperWithMachine();
  const waits = Array.from({ length: 7 }, () => {
    machine.reportLate();
    let seconds = 0;
    for (; seconds < 100 && keeper.status().mode === 'granted'; seconds++) labMsIn(1_050);
    return seconds;
  });
  expect(waits).toEqual([2, 4, 8, 16, 31, 61, 61]);
});

it('at 1×, a machine that the watchdog reports as stuck stops nobody', () => {
  const { keeper, machine, labMsIn } = keeperWithMachine();
  machine.answersAfterMs = Infinity;
  machine.reportLate();
  expect(labMsIn(1_000)).toBe(0);
  keeper.setSilent('machine', true);
  machine.reportLate();
  expect(labMsIn(10_000)).toBeCloseTo(10_000, -1);
});

it("a late report that arrives after a pause doesn't end it", () => {
  const { keeper, machine, labMsIn } = keeperWithMachine();
  keeper.setRate(0);
  machine.reportLate();
  expect([labMsIn(1_000), keeper.status().mode]).toEqual([0, 'paused']);
});

it('asks a machine that has not answered its grant, once, when another has received a frame without replying', () => {
  const keeper = new TimeKeeper();
  onTestFinished(() => keeper.close());
  const [sender, receiver] = ['sender', 'receiver'].map((name) => {
    const port = { postMessage: vi.fn(), close() {}, onmessage: vi.fn() };
    keeper.attach(name, port as unknown as MessagePort);
    const report = (round: number, balance: number, deadlineMs = Infinity) =>
      void port.onmessage({ data: { kind: 'idle', round, balance, deadlineMs } });
    return { report, kinds: () => port.postMessage.mock.calls.slice(2).map(([{ kind }]) => kind as string) };
  });
  keeper.setFastForward(true);
  sender!.report(0, 0, 10);
  receiver!.report(0, 0);
  receiver!.report(0, -1);
  receiver!.report(0, -2);
  expect([sender!.kinds(), receiver!.kinds(), keeper.status().labMs]).toEqual([['grant', 'no-reply'], [], 50]);
  sender!.report(1, 2, 60);
  expect(keeper.status().labMs).toBe(100);
});
