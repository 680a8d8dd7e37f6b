import { describe, expect, test } from 'vitest';
import { parseFieldSelector } from '#apimachinery';

describe('field selectors', () => {
  test('terms are compared with the object', () => {
    const selector = parseFieldSelector('metadata.name=web,spec.nodeName!=worker-1');
    expect(selector.matches((field) => (field === 'metadata.name' ? 'web' : 'worker-2'))).toBe(true);
    expect(selector.matches(() => 'worker-1')).toBe(false);
    expect(selector.requiresExactMatch('metadata.name')).toBe('web');
    expect(selector.requiresExactMatch('spec.nodeName')).toBeUndefined();
  });
  test('nonsense is refused in Kubernetes words', () => {
    expect(() => parseFieldSelector('nonsense')).toThrow("invalid selector: 'nonsense'; can't understand 'nonsense'");
  });
});
