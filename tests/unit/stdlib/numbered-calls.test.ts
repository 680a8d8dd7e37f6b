import { expect, test } from 'vitest';
import { sendNumbered, serveNumbered } from '../../../src/stdlib/numbered-calls.ts';

test('a signal cancels only its own request, and a disconnect cancels the rest', async () => {
  const canceled: string[] = [];
  const server = serveNumbered(async (name: string, signal) => {
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    return canceled.push(name);
  });
  const send = sendNumbered(server.receive);
  const aborter = new AbortController();
  const [first, second] = [send('first'), send('second', aborter.signal)];
  aborter.abort();
  await second;
  expect(canceled).toEqual(['second']);
  server.abortAll();
  await first;
  expect(canceled).toEqual(['second', 'first']);
});
