/** Static pods from a URL. */
import { expect, it } from 'vitest';
import { header, listenHttp } from '#host';
import { pollManifestUrl } from '../../../../src/node/kubelet/manifest-url.ts';
import { createNodeBench, podNamed } from './node-bench.ts';

async function setUp(staticPodURL: string, body: object | string, port = 80) {
  const bench = await createNodeBench({ config: { staticPodURL } });
  const answer = { status: 200, headers: [], body: typeof body === 'string' ? body : JSON.stringify(body) };
  const downloads: string[] = [];
  const updates: string[][] = [];
  const serve = listenHttp(
    bench.process.network,
    port,
    {},
    async ({ headers, path }) => (downloads.push(header(headers, 'host') + path), answer),
    (error) => expect.unreachable(String(error)),
  );
  await bench.settle(serve);
  pollManifestUrl(
    bench.context,
    (pods) => void updates.push(pods.map(({ metadata }) => `${metadata.name} ${metadata.annotations?.['kubernetes.io/config.source']}`)),
  );
  await bench.run(1_000);
  return { ...bench, answer, downloads, updates };
}
const item = (name: string) => ({ metadata: { name }, spec: podNamed(name).spec });

it.each([
  ['a Pod', podNamed('web'), ['web-worker-1 http']],
  ['a PodList', { kind: 'PodList', items: [item('a'), item('b')] }, ['a-worker-1 http', 'b-worker-1 http']],
  ['an empty response', '', []],
])('reads %s', async (_, body, pods) => {
  const { updates, downloads, machine } = await setUp('http://localhost:8000/pods?node=1', body, 8000);
  expect([updates, downloads, machine.connections()]).toEqual([[pods], ['localhost:8000/pods?node=1'], []]);
});

it('keeps polling while the URL fails, without removing pods', async () => {
  const { answer, run, updates, logs } = await setUp('http://localhost/', podNamed('web'));
  answer.status = 503;
  await run(20_000);
  expect([updates.length, logs]).toEqual([1, ['warning: "Failed to read pods from URL" err="http://localhost/: status 503"']]);
  answer.status = 200;
  await run(20_000);
  expect(updates).toHaveLength(2);
});

it.each([
  ['ftp://localhost/', podNamed('web'), 'unsupported protocol scheme \\"ftp\\"'],
  ['https://localhost/', podNamed('web'), 'refused'],
  ['http://localhost/', podNamed('web', { serviceAccountName: 'app' }), 'static pods may not reference serviceaccounts'],
])('runs nothing and logs the problem with %s', async (url, body, problem) => {
  const { updates, logs } = await setUp(url, body);
  expect([updates.flat(), logs]).toEqual([[], [expect.stringContaining(problem)]]);
});
