import { describe, expect, test } from 'vitest';
import { isPercent, scaledValue } from '#apimachinery';

describe('numbers or percentages', () => {
  test('are scaled to a total', () => {
    expect(scaledValue('25%', 10, true)).toBe(3);
    expect(scaledValue('25%', 10, false)).toBe(2);
    expect(scaledValue(4, 10, false)).toBe(4);
    expect(isPercent('25%')).toBe(true);
    expect(isPercent('25')).toBe(false);
    expect(() => scaledValue('many', 10, true)).toThrow('invalid type: string is not a percentage');
  });
});
