import { expect, it } from 'vitest';
import { FairQueues } from '../../../../../src/control-plane/apiserver/flowcontrol/fair-queues.ts';

const queuingOf = (queues: number, handSize: number) => ({ queues, handSize, queueLengthLimit: 50 });
const queueOf = (index: number) => ({ index, waiting: [], executing: 0, usedSeatMs: 0 });

it('deals each flow its own distinct queues, which take turns', () => {
  const fair = new FairQueues();
  const handOf = (flow: string, queuing: ReturnType<typeof queuingOf>) =>
    [...new Set(Array.from({ length: 16 }, () => fair.choose(flow, queuing).index))].sort();
  const queuing = queuingOf(128, 3);
  expect(handOf('a', queuing)).toHaveLength(3);
  expect(handOf('b', queuing)).not.toEqual(handOf('a', queuing));
  expect(handOf('a', queuingOf(6, 8))).toEqual([0, 1, 2, 3, 4, 5]);
});

it('chooses the shortest queue of a hand', () => {
  const [fair, queuing] = [new FairQueues(), queuingOf(2, 2)];
  const busy = fair.choose('a', queuing);
  fair.add(busy, { seats: 1 });
  expect([fair.choose('a', queuing).index, fair.choose('a', queuing).index]).not.toContain(busy.index);
});

it('charges seat time, and serves the queue that has used the least', () => {
  const fair = new FairQueues();
  const [a, b, idle, wide, narrow] = [queueOf(0), queueOf(1), queueOf(2), { seats: 2 }, { seats: 1 }];
  fair.start(a, wide);
  expect(a.usedSeatMs).toBe(6);
  // What a queue used while no request was waiting doesn't count.
  fair.add(a, wide);
  fair.add(b, narrow);
  expect(fair.peek()).toBe(wide);
  fair.finish(a, wide, 13);
  expect([a.usedSeatMs, fair.peek()]).toEqual([20, narrow]);
  fair.add(idle, narrow);
  fair.add(b, narrow);
  expect([idle.usedSeatMs, b.usedSeatMs]).toEqual([13, 0]);
  fair.remove(idle, narrow);
  expect([...fair.active.keys()]).toEqual([0, 1]);
});

it('forgets a queue once nothing waits or executes in it', () => {
  const [fair, queue, request] = [new FairQueues(), queueOf(0), { seats: 1 }];
  fair.add(queue, request);
  fair.start(queue, request);
  fair.remove(queue, request);
  expect([fair.waitingCount, fair.peek(), fair.active.size]).toEqual([0, undefined, 1]);
  fair.finish(queue, request, 1);
  expect(fair.active.size).toBe(0);
});
