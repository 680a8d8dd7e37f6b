import { expect, test, vi } from 'vitest';
import { LogLines, sourceOf } from '../../../../../../src/ui/features/inspect/dashboard/log-lines.svelte.ts';

test('a pod that comes or goes leaves the lines of the other pods in place', async () => {
  const requested: string[] = [];
  const fetch = (path: unknown): Promise<Response> => {
    const pod = String(path).split('/')[6]!;
    requested.push(pod);
    return Promise.resolve(new Response(`2026-01-01T00:00:0${requested.length}Z ${pod} started\n`));
  };
  const log = new LogLines((flush) => ({ request: flush, cancel() {} }), fetch, { previous: false, sinceSeconds: 0 });
  const follow = (...pods: string[]) => log.follow(pods.map((pod) => ({ namespace: 'default', pod })));
  const shown = () => log.lines.map(({ text }) => text);
  follow('old', 'kept');
  await expect.poll(shown).toEqual(['old started', 'kept started']);
  follow('kept', 'new');
  expect(shown()).toEqual(['kept started']);
  await expect.poll(shown).toEqual(['kept started', 'new started']);
  expect(requested).toEqual(['old', 'kept', 'new']);
});

test('the lines of several pods are merged by their time, even if one arrives in pieces', async () => {
  const chunks = { a: ['T1 one\nT3 th', 'ree'], b: ['T2 two\nT4 four\n'] };
  const fetch = async (path: unknown): Promise<Response> => {
    const own = String(path).includes('/pods/a/') ? chunks.a : chunks.b;
    const start = (stream: ReadableStreamDefaultController): void => {
      for (const chunk of own) stream.enqueue(new TextEncoder().encode(chunk));
      stream.close();
    };
    return new Response(new ReadableStream({ start }));
  };
  const log = new LogLines((flush) => ({ request: flush, cancel() {} }), fetch, { previous: false, sinceSeconds: 0 });
  log.follow(['b', 'a'].map((pod) => ({ namespace: 'shop', pod })));
  await expect.poll(() => log.lines.map(({ pod, text }) => `${pod} ${text}`)).toEqual(['a one', 'b two', 'a three', 'b four']);
});

test.each([
  [false, 'follow=true'],
  [true, 'previous=true'],
])('with previous %s, a log is requested with %s', (previous, option) => {
  const fetch = vi.fn(async () => new Response(''));
  const log = new LogLines((flush) => ({ request: flush, cancel() {} }), fetch, { previous, sinceSeconds: 0 });
  log.follow([{ namespace: 'shop', pod: 'web' }]);
  expect(fetch).toHaveBeenCalledWith(`/api/v1/namespaces/shop/pods/web/log?timestamps=true&tailLines=200&${option}`, expect.anything());
});

test.each([
  ['', undefined, 'app'],
  ['', 'side', 'side'],
  ['init', 'side', 'init'],
  ['other', undefined, undefined],
])('asked for %j, a pod whose default container is %s shows the log of %s', (wanted, annotated, container) => {
  const metadata = { name: 'web', annotations: { 'kubectl.kubernetes.io/default-container': annotated } };
  const spec = { initContainers: [{ name: 'init' }], containers: [{ name: 'app' }, { name: 'side' }] };
  expect(sourceOf({ metadata, spec } as never, wanted)?.container).toBe(container);
});
