/** One priority level under clients that send their next request as soon as they have a response. */
import { expect, it } from 'vitest';
import { Level, type Ticket } from '../../../../../src/control-plane/apiserver/flowcontrol/level.ts';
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

it('counts its requests, their time and their demand', async () => {
  const { clock, level, ticketOf } = setUp(1);
  level.queuing = { queues: 1, handSize: 1, queueLengthLimit: 2 };
  await clock.advance(100);
  const [first, second, late] = [ticketOf('a'), ticketOf('a'), ticketOf('a')];
  const send = (ticket: Ticket, limitMs: number, signal = new AbortController().signal) =>
    Promise.resolve(level.enter(ticket) ?? level.wait(ticket, limitMs, signal));
  const leaving = new AbortController();
  const verdicts = [
    send(first, 0),
    send(ticketOf('a'), 500, AbortSignal.abort()),
    send(second, 50, leaving.signal),
    send(late, 10),
    send(ticketOf('a'), 0),
  ];
  await clock.advance(30);
  level.finish(first);
  leaving.abort();
  await clock.advance(70);
  level.finish(second);
  expect(await Promise.all(verdicts)).toEqual(['dispatched', 'time-out', 'dispatched', 'time-out', 'queue-full']);
  expect(level.counts).toEqual({ requests: 5, dispatched: 2, rejected: 3, cancelled: 2, waitedMs: 40, executedMs: 100 });
  await clock.advance(80);
  expect([level.queues.active.size, level.meter.endPeriod(level.demand, 280)]).toMatchObject([0, { peak: 3, average: 0.5 }]);
});

it.each([
  ['reject', 'concurrency-limit', 5],
  ['exempt', 'dispatched', 0],
])('a full level without queues that is named %s gives %s', async (name, verdict, remainingMs) => {
  const { clock, ticketOf } = setUp(0);
  const [level, first] = [new Level(name, clock), ticketOf('a')];
  expect([level.enter(first), level.enter(ticketOf('a')), level.remainingServiceMs(first, 1)]).toEqual([
    'dispatched',
    verdict,
    remainingMs,
  ]);
  await clock.advance(6);
  expect(level.remainingServiceMs(first, 1)).toBe(0);
});
