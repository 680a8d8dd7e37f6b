import { expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { openWatch, type WatchOptions } from '../../../../../src/control-plane/etcd/client/watch.ts';
import { createManualClock } from '../../apiserver/lab/manual-clock.ts';
import { fakeStream, track } from '../fakes.ts';

const RESPONSE = { header: { clusterId: 'c1', memberId: '1', revision: 5, raftTerm: 2 }, watchId: 3, events: [] };
const EOF = 'error reading from server: EOF';

function setUp(responses: (etcd.WatchResponse | undefined)[], options: WatchOptions = {}) {
  const [clock, server] = [createManualClock(), fakeStream<etcd.WatchResponse, etcd.WatchRequest>()];
  server.push(...responses);
  const opening = openWatch(server.stream, clock, { key: 'a' }, { timeoutMs: 100, ...options });
  return { clock, server, opening, cleanups: () => server.cancelCount };
}

it('stays open after its confirmation, and passes on responses and progress requests', async () => {
  const { clock, server, opening, cleanups } = setUp([{ ...RESPONSE, created: true }, RESPONSE], { requireLeader: true });
  const watch = await opening;
  await clock.advance(100);
  await watch.requestProgress();
  expect([watch.watchId, watch.startedAtRevision, await watch.receive(), cleanups()]).toEqual([3, 5, RESPONSE, 0]);
  expect(server.sent).toEqual([{ create: { key: 'a', requireLeader: true } }, { progress: {} }]);
});

it.each([
  ['context deadline exceeded', []],
  [EOF, [undefined]],
  ['permission denied', [{ ...RESPONSE, canceled: true, cancelReason: 'permission denied' }]],
])('fails to open with "%s"', async (message, responses) => {
  const { clock, opening, cleanups } = setUp(responses);
  const opened = track(opening);
  await clock.advance(100);
  expect([opened.outcome, cleanups() > 0]).toEqual([message, true]);
});

it.each([
  [EOF, undefined, undefined],
  ['etcdserver: watch canceled', { ...RESPONSE, canceled: true }, undefined],
  ['required revision has been compacted', { ...RESPONSE, canceled: true, compactRevision: 4 }, 4],
])('ends with "%s"', async (message, response, compactRevision) => {
  const { opening, cleanups } = setUp([RESPONSE, response]);
  const watch = await opening;
  await expect(watch.receive()).rejects.toThrow(message);
  expect([watch.compactRevision, cleanups()]).toEqual([compactRevision, 1]);
});

it('ends quietly, and only once, when its signal aborts', async () => {
  const controller = new AbortController();
  const { clock, server, opening, cleanups } = setUp([RESPONSE], { signal: controller.signal });
  const watch = await opening;
  const waiting = track(watch.receive());
  controller.abort();
  await clock.advance(0);
  expect(waiting.outcome).toBeUndefined();
  watch.cancel();
  server.push(RESPONSE);
  expect([await watch.receive(), cleanups()]).toEqual([undefined, 1]);
});
