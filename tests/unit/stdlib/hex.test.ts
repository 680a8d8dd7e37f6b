import { expect, test } from 'vitest';
import { toHex } from '../../../src/stdlib/hex.ts';

test('each byte becomes two lowercase digits', () => {
  expect(toHex(Uint8Array.of(0, 10, 255))).toBe('000aff');
});
