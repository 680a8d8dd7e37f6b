import { describe, expect, it } from 'vitest';
import { formatReply } from '../../../../src/images/redis/cli.ts';
import { encodeCommand, encodeReply, respReader } from '../../../../src/images/redis/resp.ts';

describe('RESP', () => {
  it('reads values however they are cut, counts bytes, and takes inline commands', () => {
    const reader = respReader({ inline: true });
    const text = encodeCommand(['SET', 'grüße', '']) + 'GET "two words"\r\n' + encodeReply([1, null, { simple: 'OK' }, ['a']]);
    const bytes = new TextEncoder().encode(text);
    const seen: unknown[] = [];
    for (const byte of bytes) {
      reader.push(new Uint8Array([byte]));
      for (let value = reader.next(); value !== undefined; value = reader.next()) seen.push(value);
    }
    expect(seen).toEqual([
      ['SET', 'grüße', ''],
      ['GET', 'two words'],
      [1, null, { simple: 'OK' }, ['a']],
    ]);
  });

  it('prints nested replies as redis-cli does on a terminal', () => {
    expect(formatReply([1, 'a', null, ['x', 'y']])).toBe('1) (integer) 1\n2) "a"\n3) (nil)\n4) 1) "x"\n   2) "y"\n');
    expect(formatReply([])).toBe('(empty array)\n');
  });
});
