import { expect, test, vi } from 'vitest';
import { OutputBuffer } from '../../../../src/tools/workstation/output-buffer.ts';
import { flushPromises } from '../../lab/flush-promises.ts';

function slowPage() {
  const sent: string[] = [];
  const waiting: (() => void)[] = [];
  const buffer = new OutputBuffer((fd, text) => {
    sent.push(`${fd}:${text}`);
    return new Promise((resolve) => waiting.push(resolve));
  });
  const answer = () => {
    for (const resolve of waiting.splice(0)) resolve();
    return flushPromises();
  };
  return { buffer, sent, answer };
}

test('sends the first write at once, and later ones together and in order', async () => {
  const { buffer, sent, answer } = slowPage();
  for (const [fd, text] of [
    [1, 'a'],
    [1, 'b'],
    [1, 'c'],
    [2, 'd'],
    [1, 'e'],
  ] as const)
    await buffer.write(fd, text);
  expect(sent).toEqual(['1:a']);
  const onFlushed = vi.fn();
  void buffer.flush().then(onFlushed);
  await answer();
  expect(sent).toEqual(['1:a', '1:bc', '2:d', '1:e']);
  expect(onFlushed).not.toHaveBeenCalled();
  await answer();
  expect(onFlushed).toHaveBeenCalled();
});

test('makes an endless writer wait for the page', async () => {
  const { buffer, sent, answer } = slowPage();
  let lines = 0;
  void (async () => {
    for (; lines < 5_000; lines++) await buffer.write(1, 'x'.repeat(64));
  })();
  await flushPromises();
  expect(lines).toBe(1_025);
  while (lines < 5_000) await answer();
  expect(sent.length).toBeLessThan(12);
});

test('reports a failed delivery to the next writer', async () => {
  const buffer = new OutputBuffer(() => Promise.reject(new Error('closed')));
  await buffer.write(1, 'a');
  await buffer.flush();
  await expect(buffer.write(1, 'b')).rejects.toThrow('closed');
});
