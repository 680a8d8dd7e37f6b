import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { isCovered } from '../../../../../src/control-plane/etcd/auth/permissions.ts';

describe('permissions together', () => {
  const permissions: etcd.Permission[] = [
    { type: 'READ', key: 'a', rangeEnd: 'c' },
    { type: 'READWRITE', key: 'b', rangeEnd: 'e' },
    { type: 'WRITE', key: 'k' },
    { type: 'READ', key: 'x', rangeEnd: '\0' },
  ];

  it.each([
    ['READ', 'a', undefined, true],
    ['READ', 'a', 'e', true],
    ['READ', 'a', 'f', false],
    ['READ', 'e', undefined, false],
    ['WRITE', 'a', undefined, false],
    ['WRITE', 'b', 'e', true],
    ['WRITE', 'k', undefined, true],
    ['WRITE', 'k', 'l', false],
    ['READ', 'k', undefined, false],
    ['READ', 'y', 'z', true],
    ['READ', 'x', '\0', true],
    ['READ', 'w', '\0', false],
    ['READ', 'a', '\0', false],
  ] as const)('allow %s from %s to %s: %s', (access, key, rangeEnd, isAllowed) => {
    expect(isCovered(permissions, access, key, rangeEnd)).toBe(isAllowed);
  });
});
