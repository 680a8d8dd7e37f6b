import { expect, it } from 'vitest';
import { failureText, isSystemTarget } from '../../../../../src/ui/model/visitors/targets.ts';

it.each([
  ['no endpoints', 'no ready pods'],
  ['external name', 'type ExternalName'],
  ['connection refused', 'connection refused'],
  ['constructor', 'constructor'],
])('words the error "%s" as "%s"', (error, text) => {
  expect(failureText(error)).toBe(text);
});

it.each([
  ['default', 'kubernetes', true],
  ['kube-system', 'kube-dns', true],
  ['default', 'web', false],
  ['shop', 'kubernetes', false],
])('the Service %s/%s belongs to the system: %s', (namespace, name, isSystem) => {
  expect(isSystemTarget({ kind: 'Service', namespace, name })).toBe(isSystem);
});
