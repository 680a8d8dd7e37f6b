import { expect, test } from 'vitest';
import { followList, readText } from '../../../src/lab/watch.ts';

const at = (resourceVersion: string) => ({ metadata: { resourceVersion } });
const events = (...lines: [string, object][]) =>
  new Response(lines.map(([type, object]) => `${JSON.stringify({ type, object })}\n`).join(''));

function follow(responses: Response[]) {
  const heard: string[] = [];
  const fetch = (path: string): Promise<Response> => {
    heard.push(path.replace(/\?.*resourceVersion=/, ' from '));
    return Promise.resolve(responses.shift()!);
  };
  const ended = followList(
    fetch,
    '/pods',
    { signal: new AbortController().signal, headers: {} },
    {
      onList: (items) => void heard.push(`listed ${items.length}`),
      onChange: (type, { metadata }) => void heard.push(`${type} ${metadata.resourceVersion}`),
    },
  );
  return { heard, ended };
}

test('a watch resumes from the last change or bookmark, until it expires', async () => {
  const { heard, ended } = follow([
    Response.json({ ...at('5'), items: [at('4')] }),
    events(['ADDED', at('6')], ['BOOKMARK', at('9')]),
    events(['DELETED', at('10')], ['ERROR', { message: 'too old resource version' }]),
  ]);
  await expect(ended).rejects.toThrow('too old resource version');
  expect(heard).toEqual(['/pods', 'listed 1', '/pods from 5', 'ADDED 6', '/pods from 9', 'DELETED 10']);
});

test('a refused list rejects with the status and the body', async () => {
  await expect(follow([new Response('forbidden', { status: 403 })]).ended).rejects.toThrow('/pods: 403 forbidden');
});

test('a body is read whole, even if a character is split between two chunks', async () => {
  const bytes = new TextEncoder().encode('Grüße');
  const body = new Blob([bytes]).stream().pipeThrough(
    new TransformStream<Uint8Array, Uint8Array>({
      transform: (chunk, controller) => chunk.forEach((byte) => controller.enqueue(Uint8Array.of(byte))),
    }),
  );
  expect(await readText(new Response(body))).toBe('Grüße');
  expect(await readText(new Response(null, { status: 204 }))).toBe('');
});
