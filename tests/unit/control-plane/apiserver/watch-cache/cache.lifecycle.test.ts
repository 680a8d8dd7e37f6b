/** One cache on its own: starting, waiting for revisions, resuming from a checkpoint and stopping. */
import { expect, it, vi } from 'vitest';
import { kindOf } from '#api';
import type { etcd } from '#contracts';
import { etcdError } from '#etcd/errors';
import { NO_CHECKPOINT, type Checkpoint } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import type { EtcdWatchListener } from '../../../../../src/control-plane/apiserver/store/etcd.ts';
import { createWatchCache } from '../../../../../src/control-plane/apiserver/watch-cache/cache.ts';
import { createTestCheckpoint } from '../lab/checkpoint.ts';
import { createManualClock, settle } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';
import { countCosts, podKind, storedPod } from './fixtures.ts';

function setUp(checkpoint: Checkpoint = NO_CHECKPOINT, kind = podKind) {
  const clock = createManualClock();
  const etcd = createMemoryEtcd(clock);
  const logs: string[] = [];
  const cache = createWatchCache(kind, etcd, clock, releaseNamed(CURRENT), countCosts(), (_, line) => logs.push(line), checkpoint);
  const seen: string[] = [];
  cache.addWatcher({
    scope: {},
    onChange: ({ revision }) => seen.push(`change ${revision}`),
    onEnd: () => seen.push('end'),
  });
  const write = (path: string, key = `${kind.storagePrefix}/${path}`) =>
    etcd.txn({ compare: [], success: [{ put: { key, value: storedPod(path).value } }], failure: [] });
  const names = (): string[] => cache.list().map(({ object }) => object.metadata.name);
  return { clock, etcd, cache, seen, logs, write, names };
}

it('retries its first list every second, and refuses to wait for it for longer than three', async () => {
  const { clock, etcd, cache, seen, write, names } = setUp();
  await write('x/a');
  etcd.isDown = true;
  const started = cache.start();
  await Promise.all([expect(cache.waitFor(0)).rejects.toThrow('storage is (re)initializing'), clock.advance(3_000)]);
  etcd.isDown = false;
  await Promise.all([cache.waitFor(0), started, clock.advance(1_000)]);
  expect([cache.isSynced, cache.revision, cache.floor, cache.generation, names(), seen]).toEqual([true, 2, 2, 1, ['a'], []]);
});

it('asks etcd for progress to reach a revision of another kind', async () => {
  const { cache, seen, write } = setUp();
  await cache.start();
  await write('x/a', 'other');
  const reached: number[] = [];
  for (const revision of [2, 3]) void cache.waitFor(revision).then(() => reached.push(revision));
  await settle();
  expect([reached, cache.revision, seen]).toEqual([[2], 2, []]);
  await write('x/a');
  await settle();
  expect([reached, seen.at(-1), cache.generation]).toEqual([[2, 3], 'change 3', 2]);
});

it("takes its revision from complete responses' events, and ignores the deletion of an unknown key", async () => {
  const { etcd, cache, seen } = setUp();
  let listener!: EtcdWatchListener;
  etcd.watch = (request, given) => {
    expect(request).toMatchObject({ startRevision: 2, progressNotify: true, prevKv: false });
    listener = given;
    return { cancel: () => undefined, requestProgress: () => undefined };
  };
  await cache.start();
  const revisionAfter = (response: object, type?: string, path = 'x/a'): number => {
    const events = type ? [{ type, kv: storedPod(path, '', 5) }] : [];
    listener.onResponse({ header: { revision: 9 }, events, ...response } as unknown as etcd.WatchResponse);
    return cache.revision;
  };
  expect([
    revisionAfter({ created: true }),
    revisionAfter({ canceled: true }),
    revisionAfter({ fragment: true }, 'PUT'),
    revisionAfter({}, 'DELETE', 'x/b'),
  ]).toEqual([1, 1, 1, 5]);
  expect(seen).toEqual(['change 5']);
});

it('drops what was deleted during a compaction', async () => {
  const { clock, etcd, cache, seen, write, names } = setUp();
  await write('x/a');
  await cache.start();
  await settle();
  etcd.breakWatches();
  await etcd.txn({ compare: [], success: [{ deleteRange: { key: '/registry/pods/x/a' } }], failure: [] });
  await etcd.compact(etcd.revision);
  await clock.advance(2_000);
  expect([names(), seen]).toEqual([[], ['end']]);
});

it.each(['listing', 'failing', 'watching', 'reconnecting'])('ends its watchers and stays unchanged if it stops while %s', async (state) => {
  const { clock, etcd, cache, seen, write } = setUp();
  etcd.isDown = state === 'failing';
  void cache.start();
  if (state === 'watching' || state === 'reconnecting') await settle();
  if (state === 'reconnecting') etcd.breakWatches();
  cache.stop();
  etcd.isDown = false;
  await write('x/a');
  await clock.advance(2_000);
  expect([cache.size, seen, etcd.calls.length]).toEqual([0, ['end'], 2]);
});

it.each([
  ['Pod', ['a'], 2],
  ['Event', [], 0],
])('a resumed %s cache serves %j while etcd is down, also after a second resume', async (name, expected, revision) => {
  const [first, kind] = [createTestCheckpoint(), kindOf('v1', name)!];
  const before = setUp(first, kind);
  await before.write('x/a');
  await before.cache.start();
  const second = first.resume();
  setUp(second, kind);
  const { clock, etcd, cache, names } = setUp(second.resume(), kind);
  etcd.isDown = true;
  const started = cache.start();
  await clock.advance(499);
  expect(cache.isSynced).toBe(false);
  await Promise.all([started, clock.advance(1)]);
  expect([names(), cache.revision]).toEqual([expected, revision]);
});

it.each([
  ['prefers etcd to its checkpoint if etcd has moved on', ['x/a', 'x/b'], ['a', 'b']],
  ['stays stale if etcd was restored to an earlier revision', [], ['a']],
  ['stays stale if a restored etcd has reached its revision with other writes', ['x/b'], ['a']],
])('%s', async (_, history, expected) => {
  const first = createTestCheckpoint();
  const before = setUp(first);
  await before.write('x/a');
  await before.cache.start();
  const { clock, cache, names, write } = setUp(first.resume());
  for (const path of history) await write(path);
  await cache.start();
  await clock.advance(500);
  expect(names()).toEqual(expected);
});

it('lists again without a pause if the election of a resumed etcd interrupts its list', async () => {
  const first = createTestCheckpoint();
  await setUp(first).cache.start();
  const { etcd, cache, names, write } = setUp(first.resume());
  await write('x/a');
  vi.spyOn(etcd, 'range').mockRejectedValueOnce(etcdError('leaderChanged'));
  void cache.start();
  await settle();
  expect(names()).toEqual(['a']);
});

/** Makes etcd refuse watches with `watchError` and lists with a timeout, until the returned function is called. */
function refuseAll({ etcd, clock }: ReturnType<typeof setUp>, watchError: Error): () => void {
  const working = { watch: etcd.watch.bind(etcd), range: etcd.range.bind(etcd) };
  etcd.watch = (_request, listener) => {
    clock.after(0, () => listener.onEnd(watchError));
    return { cancel: () => undefined, requestProgress: () => undefined };
  };
  etcd.range = () => Promise.reject(etcdError('timeout'));
  etcd.breakWatches();
  return () => void Object.assign(etcd, working);
}

it('gives up after 30 s without a leader, asks clients for more and more patience, and recovers', async () => {
  const bench = setUp();
  const { clock, cache, seen, logs, write, names } = bench;
  await write('x/a');
  await cache.start();
  await settle();
  const recover = refuseAll(bench, etcdError('noLeader'));
  await clock.advance(31_500);
  expect([cache.refusal, seen]).toEqual([undefined, []]);
  await clock.advance(1_000);
  const refusal = (message: string, retryAfterSeconds: number) => ({ status: { code: 429, message, details: { retryAfterSeconds } } });
  await expect(cache.waitFor(0)).rejects.toMatchObject(refusal('storage is (re)initializing', 1));
  await clock.advance(30_000);
  const problem = 'failed to list *core.Pod: etcdserver: request timed out';
  expect(cache.refusal).toMatchObject(refusal(`storage is (re)initializing: ${problem}`, 6));
  await clock.advance(60_000);
  expect(cache.refusal).toMatchObject({ status: { details: { retryAfterSeconds: 30 } } });
  expect([seen, names(), cache.isSynced]).toEqual([['end'], ['a'], true]);
  expect(logs).toEqual([
    'watch chan error: etcdserver: no leader',
    'Terminating all watchers from cacher pods',
    `cacher (pods): unexpected ListAndWatch error: ${problem}; reinitializing...`,
  ]);
  recover();
  await write('x/b');
  await clock.advance(1_000);
  expect([cache.refusal, names()]).toEqual([undefined, ['a', 'b']]);
});

it('keeps its watchers while its member is unreachable, and through two losses of the leader that are a minute apart', async () => {
  const bench = setUp();
  await bench.cache.start();
  await settle();
  for (const [error, ms] of [
    [etcdError('noLeader'), 25_000],
    [new Error('connection refused'), 120_000],
    [etcdError('noLeader'), 25_000],
  ] as const) {
    const recover = refuseAll(bench, error);
    await bench.clock.advance(ms);
    recover();
    await bench.clock.advance(2_000);
  }
  expect([bench.cache.refusal, bench.seen]).toEqual([undefined, []]);
});

it('also gives up on its checkpoint if the quorum stays lost', async () => {
  const first = createTestCheckpoint();
  await setUp(first).cache.start();
  const bench = setUp(first.resume());
  refuseAll(bench, etcdError('noLeader'));
  await Promise.all([bench.cache.start(), bench.clock.advance(30_000)]);
  expect(bench.cache.refusal).toBeUndefined();
  await bench.clock.advance(4_000);
  expect([bench.cache.refusal?.message, bench.seen]).toEqual([expect.stringContaining('storage is (re)initializing'), ['end']]);
});
