import { expect, test, vi } from 'vitest';
import { WatchedList } from '../../../../src/lab/drill/watched-list.ts';

const named = (name: string) => ({ metadata: { name, namespace: 'shop', resourceVersion: '1' } });

test('a read gives the same sorted array until the watch reports a change', async () => {
  const watch = new TransformStream<string, string>();
  const responses = [
    Response.json({ metadata: { resourceVersion: '1' }, items: [named('c'), named('a')] }),
    new Response(watch.readable.pipeThrough(new TextEncoderStream())),
  ];
  const onChange = vi.fn();
  const source = { nowMs: 0, fetch: () => Promise.resolve(responses.shift()!), answered: <T>(response: Promise<T>) => response };
  const list = new WatchedList(source, '/api/v1/pods', onChange);
  const first = await list.read();
  expect(first).toEqual(['a', 'c'].map(named));
  expect(await list.read()).toBe(first);

  await watch.writable.getWriter().write(`${JSON.stringify({ type: 'ADDED', object: named('b') })}\n`);
  await expect.poll(() => onChange).toHaveBeenCalled();
  expect(await list.read()).toEqual(['a', 'b', 'c'].map(named));
  list.stop();
});
