/** One priority level under clients that send their next request as soon as they have a response. */
import { expect, it } from 'vitest';
import { Level, type Ticket } from '../../../../../src/control-plane/apiserver/flowcontrol/level.ts';
import { RetryAfter } from '../../../../../src/control-plane/apiserver/flowcontrol/retry-after.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { createManualClock } from '../lab/manual-clock.ts';

interface Client {
  readonly loops: number;
  readonly seats?: number;
  readonly ms?: number;
}

function setUp(limit: number) {
  const clock = createManualClock();
  const level = new Level('test', clock, limit);
  level.queuing = { queues: 128, handSize: 2, queueLengthLimit: 50 };
  const ticketOf = (name: string, seats = 1): Ticket => ({
    info: requestInfoOf('GET', '/'),
    user: { name, groups: [] },
    schema: 'test',
    distinguisher: name,
    seats,
    arrivedMs: clock.monotonicMs(),
  });
  return { clock, level, ticketOf };
}

it.each<[string, Client]>([
  ['more', { loops: 90 }],
  ['slower', { loops: 10, ms: 100 }],
  ['wider', { loops: 10, seats: 4 }],
])('gives a flow with %s requests the same seat time as another', async (_, greedy) => {
  const { clock, level, ticketOf } = setUp(4);
  const used = [0, 0];
  async function loop(index: number, { seats = 1, ms = 20 }: Client): Promise<void> {
    for (;;) {
      const ticket = ticketOf(`client-${index}`, seats);
      expect(level.enter(ticket) ?? (await level.wait(ticket, 60_000, new AbortController().signal))).toBe('dispatched');
      expect(level.seatsInUse).toBeLessThanOrEqual(4);
      await clock.sleep(ms);
      used[index]! += seats * level.finish(ticket);
    }
  }
  const loops = [greedy, { loops: 10 }].flatMap((client, index) => Array.from({ length: client.loops }, () => loop(index, client)));
  await Promise.race([clock.advance(5_000), ...loops]);
  expect(used[0]! / (used[0]! + used[1]!)).toBeCloseTo(0.5, 1);
});

it('serves the requests behind a wide one when its client leaves', async () => {
  const { level, ticketOf } = setUp(4);
  level.queuing = { queues: 1, handSize: 1, queueLengthLimit: 2 };
  const leaving = new AbortController();
  const send = (ticket: Ticket, signal = new AbortController().signal) =>
    Promise.resolve(level.enter(ticket) ?? level.wait(ticket, 1_000, signal));
  const verdicts = [send(ticketOf('a')), send(ticketOf('a', 4), leaving.signal), send(ticketOf('a')), send(ticketOf('a'))];
  leaving.abort();
  expect(await Promise.all(verdicts)).toEqual(['dispatched', 'time-out', 'dispatched', 'queue-full']);
  expect([level.seatsInUse, level.queues.waitingCount]).toEqual([2, 0]);
});

it('makes requests take their CPU time only while it would be half full', async () => {
  const { clock, level, ticketOf } = setUp(6);
  const serve = (): number => {
    const ticket = ticketOf('a');
    level.enter(ticket);
    const remainingMs = level.remainingServiceMs(ticket, 50);
    level.finish(ticket);
    return remainingMs;
  };
  expect([serve(), serve(), serve()]).toEqual([0, 0, 50]);
  await clock.advance(50);
  expect(serve()).toBe(0);
});

it('doubles Retry-After up to 32 seconds during a flood, and starts over long after it', () => {
  const retryAfter = new RetryAfter();
  expect([...new Set(Array.from({ length: 1_000 }, (_, index) => retryAfter.next(index * 100)))]).toEqual([1, 2, 4, 8, 16, 32]);
  expect(retryAfter.next(3_600_000)).toBe(1);
});
