import * as Comlink from 'comlink';
import { afterEach, expect, test, vi } from 'vitest';
import { WorkerPool } from '#host/browser';

interface FakeWorker {
  readonly name: string;
  resets: number;
  isStuck: boolean;
  isTerminated: boolean;
}

function poolOf(most = Infinity, keepsSurplus = true) {
  const started: FakeWorker[] = [];
  const pool = new WorkerPool((_entry, name) => {
    if (started.filter(({ isTerminated }) => !isTerminated).length >= most) throw new RangeError('too many workers');
    const fake: FakeWorker = { name, resets: 0, isStuck: false, isTerminated: false };
    const { port1, port2 } = new MessageChannel();
    Comlink.expose({ reset: () => (fake.isStuck ? new Promise(() => undefined) : void fake.resets++) }, port2);
    started.push(fake);
    const terminate = () => {
      fake.isTerminated = true;
      port1.close();
    };
    return Object.assign(port1, { terminate }) as unknown as Worker;
  }, keepsSurplus);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  return { pool, started };
}

afterEach(() => vi.useRealTimers());

test('a retired worker is reset, and goes to the machine of the same name first', async () => {
  const { pool, started } = poolOf();
  const [one, two] = [pool.take('worker-host', 'worker-1'), pool.take('worker-host', 'worker-2')];
  pool.retire(one);
  pool.retire(two);
  const next = pool.take('worker-host', 'worker-2');
  expect(next.worker).toBe(two.worker);
  expect(await next.isUsable).toBe(true);
  expect(started[1]!.resets).toBe(1);
  expect(pool.take('worker-host', 'load-balancer').worker).toBe(one.worker);
  expect(started).toHaveLength(2);
});

test('a worker that nobody takes is terminated, and never runs another entry', () => {
  const { pool, started } = poolOf();
  pool.retire(pool.take('worker-host', 'worker-1'));
  pool.take('control-plane-host', 'control-plane');
  vi.advanceTimersByTime(2_000);
  expect(started.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
});

test("a worker that doesn't answer its reset isn't usable", async () => {
  const { pool, started } = poolOf();
  const used = pool.take('workstation', 'workstation');
  started[0]!.isStuck = true;
  pool.retire(used);
  const next = pool.take('workstation', 'workstation');
  vi.advanceTimersByTime(1_500);
  expect(await next.isUsable).toBe(false);
});

test('waiting workers make room when the page has too many', () => {
  const { pool, started } = poolOf(1);
  pool.warmUp([['worker-host', 'worker-1']]);
  pool.take('workstation', 'workstation');
  expect(started.map(({ name, isTerminated }) => [name, isTerminated])).toEqual([
    ['worker-1', true],
    ['workstation', false],
  ]);
  expect(() => pool.take('worker-host', 'worker-1')).toThrow('too many workers');
});

test.each([true, false])("a worker that the next cluster doesn't need waits only if there is memory: %s", (keepsSurplus) => {
  const { pool, started } = poolOf(Infinity, keepsSurplus);
  for (const used of [pool.take('worker-host', 'worker-1'), pool.take('worker-host', 'worker-2')]) pool.retire(used);
  pool.warmUp([['worker-host', 'worker-1']]);
  expect(started.map(({ isTerminated }) => isTerminated)).toEqual([false, !keepsSurplus]);
});

test('only a control plane worker that has been reused counts as grown', () => {
  const { pool, started } = poolOf();
  const endCluster = (): boolean[] => {
    for (const entry of ['control-plane-host', 'worker-host'] as const) pool.retire(pool.take(entry, entry));
    pool.releaseGrown();
    return started.map(({ isTerminated }) => isTerminated);
  };
  expect(endCluster()).toEqual([false, false]);
  expect(endCluster()).toEqual([true, false]);
});
