import { describe, expect, test } from 'vitest';
import { create } from '../kind-steps.ts';

describe('configuration', () => {
  test('of more than a mebibyte is refused in the recorded words', () => {
    expect(
      create('v1', 'ConfigMap', { metadata: { name: 'big', namespace: 'default' }, data: { a: 'x'.repeat(1024 * 1024 + 1) } }).errors,
    ).toEqual(['[]: Too long: may not be more than 1048576 bytes']);
  });
});
