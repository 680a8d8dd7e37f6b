import { expect, test } from 'vitest';
import type { FollowedRequest } from '../../../../src/ui/model/trace/followed-request.ts';
import { Spotlight } from '../../../../src/ui/state/spotlight.svelte.ts';

test('a beat goes before a request’s hops, those before a question, and that before the step', () => {
  const trace: { followed: FollowedRequest | undefined } = { followed: undefined };
  const spotlight = new Spotlight({ machines: new Map() }, trace);
  spotlight.step = [{ target: 'etcd' }];
  expect(spotlight.spots).toEqual([{ target: 'etcd' }]);
  spotlight.question = { spots: [{ target: 'kubelet' }], hint: 'Click one.' };
  expect([spotlight.spots, spotlight.hint]).toEqual([[{ target: 'kubelet' }], 'Click one.']);
  trace.followed = { hops: [{ at: 'a' }, { at: 'b' }] } as unknown as FollowedRequest;
  expect(spotlight.spots).toEqual([
    { target: 'a', number: 1 },
    { target: 'b', number: 2 },
  ]);
  spotlight.beat = [];
  expect([spotlight.spots, spotlight.hint]).toEqual([[], undefined]);
});

test('shows the details of the step, and all of them in an embed without a lesson or on request', () => {
  const create = (isEmbedded: boolean) => new Spotlight({ machines: new Map() }, { followed: undefined }, isEmbedded);
  expect([create(false).shows('terms'), create(true).shows('terms')]).toEqual([false, true]);
  const spotlight = create(true);
  spotlight.picture = { parts: ['etcd'], pointedAt: [], details: ['quorum'], hasVisitors: false };
  const drawn = () => [spotlight.parts, spotlight.shows('terms'), spotlight.shows('quorum')];
  expect(drawn()).toEqual([['etcd'], false, true]);
  spotlight.isAllShown = true;
  expect(drawn()).toEqual([undefined, true, true]);
});

test('shows the quorum unless a step leaves it out', () => {
  const spotlight = new Spotlight({ machines: new Map() }, { followed: undefined });
  expect(spotlight.shows('quorum')).toBe(true);
  spotlight.picture = { parts: ['etcd'], pointedAt: [], details: [], hasVisitors: false };
  expect(spotlight.shows('quorum')).toBe(false);
  spotlight.isAllShown = true;
  expect(spotlight.shows('quorum')).toBe(true);
});
