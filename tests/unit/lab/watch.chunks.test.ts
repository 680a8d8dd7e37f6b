import { describe, expect, test, vi } from 'vitest';
import { jsonLines } from '#apimachinery';
import { chunksOf } from '#lab/watch';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const bodyOf = (...chunks: Uint8Array[]): ReadableStream<Uint8Array> =>
  new ReadableStream({
    start(controller) {
      for (const chunk of chunks) controller.enqueue(chunk);
      controller.close();
    },
  });

async function all(body: ReadableStream<Uint8Array>): Promise<unknown[]> {
  const values: unknown[] = [];
  for await (const value of jsonLines(chunksOf(body))) values.push(value);
  return values;
}

describe('JSON lines', () => {
  test('come whole however they were cut, also inside a letter', async () => {
    const text = bytes('{"a":"ü"}\n\n{"b":2}\n{"c":3}');
    for (let cut = 0; cut <= text.length; cut++)
      expect(await all(bodyOf(text.slice(0, cut), text.slice(cut)))).toEqual([{ a: 'ü' }, { b: 2 }, { c: 3 }]);
  });

  test('that are none are an error', async () => {
    await expect(all(bodyOf(bytes('{"a":1}\nnonsense\n')))).rejects.toThrow(SyntaxError);
  });

  test('hang up when their reader leaves', async () => {
    const cancel = vi.fn();
    const body = new ReadableStream<Uint8Array>({ start: (controller) => controller.enqueue(bytes('{}\n{}\n')), cancel });
    for await (const value of jsonLines(chunksOf(body))) {
      expect(value).toEqual({});
      break;
    }
    expect(cancel).toHaveBeenCalledOnce();
  });
});
