import { expect, it } from 'vitest';
import type { Message } from '#raft';
import { DelayedReplies } from '../../../../src/control-plane/etcd/delayed-replies.ts';

const beat = (round = 0): Message => ({ type: 'heartbeatReply', from: 1, to: 2, term: 1, round });
const ack = (index: number, term = 1, success = true): Message => ({ type: 'appendReply', from: 1, to: 2, term, index, success });

function afterAcknowledging(index: number): DelayedReplies {
  const replies = new DelayedReplies();
  replies.add([ack(index)]);
  return replies;
}

it('sends the first reply at once, and then every third with the two before it', () => {
  const replies = new DelayedReplies();
  expect(Array.from({ length: 7 }, () => replies.add([beat()])?.length ?? 0)).toEqual([1, 0, 0, 3, 0, 0, 3]);
});

it.each<[string, Message]>([
  ['confirms a read', beat(4)],
  ['acknowledges a new entry', ack(6)],
  ['acknowledges an entry to a new leader', ack(5, 2)],
  ['refuses an append', ack(5, 1, false)],
  ['belongs to a trace', Object.assign(beat(), { trace: '00-1-2-01' })],
])('sends a reply that %s at once, ahead of those that wait', (_, message) => {
  const replies = afterAcknowledging(5);
  expect([replies.add([beat()]), replies.add([ack(5)])]).toEqual([undefined, undefined]);
  expect(replies.add([message])).toEqual([message, beat(), ack(5)]);
});

it('sends a reply at once after a silence', () => {
  const replies = afterAcknowledging(5);
  for (let ticks = 0; ticks < 4; ticks++) expect(replies.tick()).toBeUndefined();
  expect(replies.add([beat()])).toEqual([beat()]);
});
