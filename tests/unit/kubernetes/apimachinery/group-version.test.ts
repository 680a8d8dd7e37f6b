import { expect, test } from 'vitest';
import { formatGroupResource, parseGroupVersion } from '../../../../src/kubernetes/apimachinery/group-version.ts';

test.each([
  ['v1', '', 'pods'],
  ['apps/v1', 'apps', 'pods.apps'],
])('%s has the group "%s"', (apiVersion, group, formatted) => {
  expect(parseGroupVersion(apiVersion)).toEqual({ group, version: 'v1' });
  expect(formatGroupResource({ group, resource: 'pods' })).toBe(formatted);
});

test('refuses a second slash', () => {
  expect(() => parseGroupVersion('a/b/c')).toThrow('unexpected GroupVersion string: a/b/c');
});
