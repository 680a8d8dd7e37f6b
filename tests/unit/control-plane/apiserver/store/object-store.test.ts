/** A write whose outcome nobody knows is not tried again behind the client's back: it could undo what others wrote since. */
import { expect, it } from 'vitest';
import { startBareLab, type Lab } from '../lab/server.ts';
import { createManualClock, settle } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';
import { kindOf } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { RequestWork, type Step } from '../../../../../src/control-plane/apiserver/costs/request-work.ts';
import { createObjectStore, type LinkedWrite, type Stored } from '../../../../../src/control-plane/apiserver/store/object-store.ts';
import { createTrace } from '../../../../../src/control-plane/apiserver/trace.ts';
import { StoredVersion } from '../../../../../src/control-plane/apiserver/watch-cache/version.ts';
import { beforeNextWrite } from '../lab/requests.ts';

const path = '/api/v1/namespaces/default/configmaps';
const configMap = (value: string): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'register' }, data: { value } });

/** An etcd whose next transaction happens, and is then answered with `outcome`. */
async function labWith(): Promise<{ lab: Lab; failNext: (error: Error) => void; txns: () => number }> {
  const clock = createManualClock();
  const etcd = createMemoryEtcd(clock);
  const txn = etcd.txn.bind(etcd);
  let failure: Error | undefined;
  let count = 0;
  etcd.txn = async (request) => {
    count++;
    const error = failure;
    failure = undefined;
    if (error) throw error;
    return txn(request);
  };
  const lab = await startBareLab({ etcd, clock });
  return { lab, failNext: (error) => (failure = error), txns: () => count };
}

it('an update whose transaction timed out is answered with the timeout, and not tried again', async () => {
  const { lab, failNext, txns } = await labWith();
  expect((await lab.ask({ method: 'POST', path, body: configMap('0') })).status).toBe(201);
  await settle();
  const before = txns();
  failNext(new Error('etcdserver: request timed out'));
  const response = await lab.ask({ method: 'PUT', path: `${path}/register`, body: configMap('1') });
  expect(response.status).toBe(500);
  expect(response.json.message).toContain('etcdserver: request timed out');
  expect(txns()).toBe(before + 1);
  expect((await lab.ask({ path: `${path}/register` })).json.data.value).toBe('0');
});

import type { KubeObject } from '#apimachinery';

const kind = kindOf('v1', 'ConfigMap')!;
const objectOf = (value: string): KubeObject => configMap(value) as KubeObject;
const valueOf = (object: unknown): string | undefined => (object as { data: { value: string } } | undefined)?.data.value;

function setUp(ttlSeconds?: number) {
  const clock = createManualClock();
  const etcd = createMemoryEtcd(clock);
  const observed: string[] = [];
  const store = createObjectStore(
    etcd,
    clock,
    (operation, ms) => observed.push(`${operation} ${ms}`),
    () => ttlSeconds,
    (_, kv) => new StoredVersion(kind, kv, false, releaseNamed(CURRENT)),
  );
  const steps: Step[] = [];
  const work = new RequestWork({ spendCpu: () => undefined, holdMemory: () => () => undefined }, clock, false, steps);
  const read = async (key: string): Promise<string | undefined> => valueOf((await store.get(kind, key))?.object);
  const append = (key: string, text: string) =>
    store.update(kind, key, async (current) => ({ put: objectOf(valueOf(current?.object) + text) }));
  const countInQuota = async (): Promise<LinkedWrite[]> => {
    const quota = (await store.get(kind, 'quota'))!;
    return [{ ...quota, kind, object: objectOf(`${valueOf(quota.object)}+`) }];
  };
  return { clock, etcd, store, observed, steps, work, read, append, countInQuota };
}

it('creates a key only once, and removes it only if it is unchanged', async () => {
  const { etcd, store, append } = setUp();
  expect((await store.create(kind, 'a', objectOf('1')))?.metadata.resourceVersion).toBe('2');
  expect(await store.create(kind, 'a', objectOf('2'))).toBeUndefined();
  beforeNextWrite({ etcd }, () => append('a', '3'));
  const removed = await store.update(kind, 'a', async () => ({ remove: true }));
  expect([valueOf(removed), removed.metadata.resourceVersion, etcd.keys()]).toEqual(['13', '4', []]);
  await expect(store.update(kind, 'a', async () => ({ keep: true }))).rejects.toThrow('does not exist');
});

it.each([
  ['keeps it', async () => ({ keep: true as const })],
  ['throws', () => Promise.reject(new Error('stale'))],
])('reads the object again if the decision about a cached one %s', async (_, onStale) => {
  const { store, append } = setUp();
  await store.create(kind, 'a', objectOf('1'));
  const cached = (await store.get(kind, 'a'))!;
  await append('a', '2');
  const decide = async (current: Stored | undefined) => (current === cached ? onStale() : { keep: true as const });
  expect(valueOf(await store.update(kind, 'a', decide, { cached }))).toBe('12');
});

it('rewrites an unchanged value that is outdated', async () => {
  const { etcd, store } = setUp();
  await store.create(kind, 'a', objectOf('1'));
  etcd.isOutdated = () => true;
  expect((await store.update(kind, 'a', async () => ({ keep: true }))).metadata.resourceVersion).toBe('3');
});

it('gives up after 100 conflicts', async () => {
  const { etcd, store, append } = setUp();
  await store.create(kind, 'a', objectOf('1'));
  const { txn } = etcd;
  let tries = 0;
  etcd.txn = (request) => (tries++, txn({ ...request, compare: [{ key: 'a', target: 'MOD', result: 'EQUAL', modRevision: -1 }] }));
  await expect(append('a', '2')).rejects.toThrow('too many concurrent writers');
  await expect(store.create(kind, 'b', objectOf('1'), async () => [])).rejects.toThrow('too many concurrent writers');
  expect(tries).toBe(200);
});

it('writes linked objects in the same transaction, one request after the other', async () => {
  const { etcd, store, read, append, countInQuota } = setUp();
  await store.create(kind, 'quota', objectOf(''));
  const refused = store.create(kind, 'x', objectOf('1'), () => Promise.reject(new Error('exceeded')));
  const created = ['a', 'b', 'a'].map((key) => store.create(kind, key, objectOf('1'), countInQuota));
  await expect(refused).rejects.toThrow('exceeded');
  expect((await Promise.all(created)).map(valueOf)).toEqual(['1', '1', undefined]);
  expect(etcd.calls.filter((call) => call === 'txn')).toHaveLength(4);
  beforeNextWrite({ etcd }, () => append('quota', '!'));
  await store.update(kind, 'a', async () => ({ put: objectOf('2'), linked: countInQuota }));
  expect([await read('a'), await read('quota')]).toEqual(['2', '++!+']);
});

it('lets a key expire after its last write', async () => {
  const { clock, store, read, append } = setUp(10);
  await store.create(kind, 'a', objectOf('1'));
  await clock.advance(9_000);
  await append('a', '2');
  await clock.advance(9_000);
  expect(await read('a')).toBe('12');
  await clock.advance(1_000);
  expect(await read('a')).toBeUndefined();
});

it('stops writing for an aborted request', async () => {
  const { store, work, read } = setUp();
  await store.create(kind, 'a', objectOf('1'));
  work.abort();
  const own = store.forRequest(work);
  await expect(own.create(kind, 'b', objectOf('1'))).rejects.toThrow('context canceled');
  await expect(own.create(kind, 'b', objectOf('1'), () => Promise.reject(new Error('prepared')))).rejects.toThrow('context canceled');
  await expect(own.update(kind, 'a', async () => ({ remove: true }))).rejects.toThrow('context canceled');
  expect([await read('a'), await read('b')]).toEqual(['1', undefined]);
});

it("records each of a request's calls as a metric, a span and a step", async () => {
  const { clock, etcd, store, work, steps, observed } = setUp();
  const ended: string[] = [];
  const own = store.forRequest(
    work,
    createTrace(false, (stage) => ({ traceparent: stage, end: () => void ended.push(stage) })),
  );
  const { range } = etcd;
  const parents: unknown[] = [];
  etcd.range = (request, options) => (parents.push(options?.traceparent), range(request));
  await clock.advance(5);
  beforeNextWrite({ etcd }, () => clock.advance(7));
  await own.create(kind, '/registry/a', objectOf('1'));
  await own.update(kind, '/registry/a', async () => ({ remove: true }));
  expect(await own.currentRevision()).toBe(3);
  expect(observed).toEqual(['create 7', 'get 0', 'delete 0', 'get 0']);
  expect(ended).toEqual(['etcd create', 'etcd get', 'etcd delete', 'etcd get']);
  expect(parents[0]).toBe('etcd get');
  expect(steps.map(({ name, fields }) => `${name} ${fields}`)).toEqual([
    'Create etcd3 key:/a',
    'cacher.Get key:/a',
    'Object deleted from database ',
  ]);
});

it('charges a request for what it reads and writes', async () => {
  const { store, work } = setUp();
  const own = store.forRequest(work);
  const costOf = async (call: Promise<unknown>): Promise<number> => {
    const before = work.paidMs;
    await call;
    void work.pay();
    return work.paidMs - before;
  };
  void work.pay();
  expect(await costOf(own.create(kind, 'a', objectOf('1')))).toBeGreaterThan(0);
  expect(await costOf(own.get(kind, 'a'))).toBeCloseTo(0.5, 1);
  expect(await costOf(own.list(kind, 'a', 'b', {}))).toBeCloseTo(0.5, 1);
  expect(await costOf(own.currentRevision())).toBeCloseTo(0.45);
});

it('has the JSON of only the latest object', async () => {
  const { store } = setUp();
  await store.create(kind, 'a', objectOf('1'));
  const { object } = (await store.get(kind, 'a'))!;
  expect([store.jsonOf(object), store.jsonOf({ ...object })]).toEqual([JSON.stringify(object), undefined]);
});
