/** How a watch starts, what keeps its client up to date, and how it ends. */
import { expect, it } from 'vitest';
import { kindOf } from '#api';
import { WATCHER_BACKLOG_MAX } from '../../../../../src/control-plane/apiserver/watch-cache/watchers.ts';
import { patch, post, remove } from '../lab/requests.ts';
import { requestOf, settle, startBareLab, type Lab, type Watching } from '../lab/server.ts';
import { configMap, maps } from './fixtures.ts';

const summaryOf = ({ events }: Watching): string[] => events.map(({ type, object }) => `${type} ${object.metadata.resourceVersion}`);
const watcherCount = ({ server }: Lab): number => server.core.caches.of(kindOf('v1', 'ConfigMap')!).watcherCount;
const STREAMED = 'resourceVersionMatch=NotOlderThan&sendInitialEvents';

it.each([
  ['', ['ADDED 5']],
  ['resourceVersion=0', ['ADDED 5']],
  ['resourceVersion=3', ['ADDED 4', 'MODIFIED 5']],
  ['resourceVersion=4', ['MODIFIED 5']],
  [`${STREAMED}=false`, []],
  [`${STREAMED}=true&resourceVersion=3`, ['ADDED 5']],
  [`${STREAMED}=true&allowWatchBookmarks=true&labelSelector=x`, ['BOOKMARK 5']],
])('starts "%s" with %j', async (query, expected) => {
  const lab = await startBareLab();
  await lab.ask({ path: maps });
  await post(lab, maps, configMap('a'));
  await patch(lab, `${maps}/a`, { data: { a: '2' } });
  expect(summaryOf(await lab.watch({ path: `${maps}?watch=1&${query}` }))).toEqual(expected);
});

it('skips changes up to a future resource version', async () => {
  const lab = await startBareLab();
  const watch = await lab.watch({ path: `${maps}?watch=1&resourceVersion=4` });
  for (const name of 'ab') await post(lab, maps, configMap(name));
  await settle();
  expect(summaryOf(watch)).toEqual(['ADDED 5']);
});

it.each([
  ['resourceVersion=1', {}, 'too old resource version: 1 (3)'],
  ['resourceVersion=3', { 'x-revision-floor': '4' }, 'too old resource version: 3 (4)'],
])('reports %s with the headers %j as expired', async (query, headers, message) => {
  const first = await startBareLab();
  const lab = await startBareLab({ etcd: first.etcd, clock: first.clock });
  await post(lab, maps, configMap('a'));
  const watch = await lab.watch({ path: `${maps}?watch=1&${query}`, headers });
  expect([watch.isOver, watch.events]).toMatchObject([true, [{ type: 'ERROR', object: { code: 410, message } }]]);
});

it('sends a bookmark every minute and just before the timeout, if the client allows it', async () => {
  const lab = await startBareLab();
  const open = (query: string) => lab.watch({ path: `${maps}?watch=1&${query}` });
  const [plain, marked] = [await open('timeoutSeconds=100'), await open('timeoutSeconds=100&allowWatchBookmarks=1')];
  const brief = await open('timeoutSeconds=2&allowWatchBookmarks=1');
  await lab.clock.advance(97_999);
  expect(summaryOf(marked)).toEqual(['BOOKMARK 3']);
  await lab.clock.advance(2_000);
  expect([marked.events.length, marked.isOver]).toEqual([2, false]);
  await lab.clock.advance(1);
  expect([plain.events, brief.events, marked.isOver, watcherCount(lab)]).toEqual([[], [], true, 0]);
});

it('ends between one and two times --min-request-timeout without a timeout of its own', async () => {
  const lab = await startBareLab({ config: { minRequestTimeoutSeconds: 100 } });
  const watch = await lab.watch({ path: `${maps}?watch=1&timeoutSeconds=0` });
  await lab.clock.advance(100_000);
  expect(watch.isOver).toBe(false);
  await lab.clock.advance(100_000);
  expect(watch.isOver).toBe(true);
});

it('stops counting a watch when its client leaves', async () => {
  const lab = await startBareLab();
  const gauge = () => /^apiserver_longrunning_requests\{.*"configmaps".* (\S+)$/m.exec(lab.server.core.metrics.text())?.[1];
  const watch = await lab.watch({ path: `${maps}?watch=1` });
  expect(gauge()).toBe('1');
  watch.cancel();
  await lab.server.handler(requestOf({ path: `${maps}?watch=1` }, AbortSignal.abort()));
  await settle();
  expect([watch.isOver, gauge(), watcherCount(lab)]).toEqual([true, '0', 0]);
});

it('disconnects a client that falls too far behind', async () => {
  const lab = await startBareLab();
  await lab.answer({ path: `${maps}?watch=1&allowWatchBookmarks=1&timeoutSeconds=999999` });
  const value = JSON.stringify(configMap('a', {}, { namespace: 'default' }));
  const write = (count: number) =>
    lab.etcd.txn({ compare: [], success: Array(count).fill({ put: { key: '/registry/configmaps/default/a', value } }), failure: [] });
  await write(WATCHER_BACKLOG_MAX);
  expect(watcherCount(lab)).toBe(1);
  await write(1);
  expect(watcherCount(lab)).toBe(0);
});

it('sends Tables, with column definitions only in the first', async () => {
  const lab = await startBareLab();
  const headers = { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' };
  const watch = await lab.watch({ path: `${maps}?watch=1&allowWatchBookmarks=1`, headers });
  await post(lab, maps, configMap('a'));
  await remove(lab, `${maps}/a`);
  await lab.clock.advance(60_000);
  expect(summaryOf(watch)).toEqual(['ADDED 4', 'DELETED 5', 'BOOKMARK 5']);
  expect(watch.events.map(({ object }) => [object.columnDefinitions?.length, object.rows.length])).toEqual([
    [3, 1],
    [undefined, 1],
    [undefined, 0],
  ]);
});
