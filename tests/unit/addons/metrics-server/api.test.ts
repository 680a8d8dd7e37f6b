/** The usage that `kubectl top` and autoscalers read. */
import { expect, test } from 'vitest';
import type { RestClient } from '#client';
import { serveMetrics } from '../../../../src/addons/metrics-server/api.ts';
import { parseScrape } from '../../../../src/addons/metrics-server/usage.ts';

/** A scrape of a node whose usage is `size` times that of the smallest. */
function scrape(size: number, seconds: number) {
  const lines = (kind: string, labels: string, share: number) => [
    `${kind}_cpu_usage_seconds_total${labels} ${(share * size * seconds) / 1_000}`,
    `${kind}_memory_working_set_bytes${labels} ${share * size * seconds * 1_024}`,
  ];
  const of = (container: string) => `{container="${container}",namespace="shop",pod="web"}`;
  return parseScrape(
    [...lines('container', of('app'), 1), ...lines('container', of('proxy'), 2), ...lines('node', '', 5)].join('\n'),
    seconds * 1_000,
  );
}
const scrapes = new Map(Object.entries({ a: 1, b: 10 }).map(([name, size]) => [name, { before: scrape(size, 5), now: scrape(size, 20) }]));

const podOf = (name: string, phase = 'Running') => ({
  metadata: { name, namespace: 'shop', labels: { app: name } },
  spec: { nodeName: 'b', containers: [{ name: 'app' }], initContainers: [{ name: 'setup' }, { name: 'proxy', restartPolicy: 'Always' }] },
  status: { phase },
});

/** Sends a request while the API server lists `items`. Returns the response, and the options of that list. */
async function get(path: string, ...items: object[]): Promise<{ body: unknown; options: unknown }> {
  let options: unknown;
  const list = async (_resource: unknown, given: unknown) => {
    options = given;
    return { items };
  };
  const { body } = await serveMetrics({ list } as unknown as RestClient, scrapes, `/apis/metrics.k8s.io/v1beta1${path}`);
  return { body: JSON.parse(body as string), options };
}

test('each scraped node has its own usage', async () => {
  const { body } = await get('/nodes', ...['a', 'b', 'new'].map((name) => ({ metadata: { name } })));
  expect(body).toMatchObject({
    kind: 'NodeMetricsList',
    items: [
      { metadata: { name: 'a' }, window: '15s', timestamp: '1970-01-01T00:00:20Z', usage: { cpu: '5000000n', memory: '100Ki' } },
      { metadata: { name: 'b' }, usage: { cpu: '50000000n', memory: '1000Ki' } },
    ],
  });
});

test("a pod has its labels, and the usage of its containers and sidecars from its node's scrapes", async () => {
  expect((await get('/namespaces/shop/pods/web', podOf('web'))).body).toMatchObject({
    kind: 'PodMetrics',
    metadata: { name: 'web', namespace: 'shop', labels: { app: 'web' } },
    containers: expect.arrayContaining([
      { name: 'app', usage: { cpu: '10000000n', memory: '200Ki' } },
      { name: 'proxy', usage: { cpu: '20000000n', memory: '400Ki' } },
    ]),
  });
});

test("a list leaves out pods that have finished or haven't been scraped", async () => {
  expect((await get('/pods', podOf('web', 'Succeeded'), podOf('new'))).body).toMatchObject({ kind: 'PodMetricsList', items: [] });
});

test.each([
  ['/pods', {}],
  ['/namespaces/shop/pods?labelSelector=app%3Dweb', { namespace: 'shop', labelSelector: 'app=web' }],
  ['/pods?fieldSelector=metadata.name%3Dweb', { fieldSelector: 'metadata.name=web' }],
  ['/namespaces/shop/pods/web', { namespace: 'shop', fieldSelector: 'metadata.name=web' }],
])('%s covers the pods with %j', async (path, options) => {
  expect((await get(path, podOf('web'))).options).toEqual(options);
});

test('tells a missing pod from one without metrics', async () => {
  await expect(get('/namespaces/shop/pods/new')).rejects.toThrow('pod "new" not found');
  await expect(get('/namespaces/shop/pods/new', podOf('new'))).rejects.toThrow('podmetrics.metrics.k8s.io "shop/new" not found');
});
