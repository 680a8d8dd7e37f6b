import { expect, test } from 'vitest';
import { isInScope, usageOf, type Pod, type ResourceQuota } from '#api';

test.each([
  ['Running', ['count/pods', 'pods', 'requests.cpu', 'cpu']],
  ['Succeeded', ['count/pods']],
  ['Failed', ['count/pods']],
])('a %s pod counts against %j', (phase, names) => {
  const pod = { spec: { containers: [{ name: 'c', resources: { requests: { cpu: '1' } } }] }, status: { phase } } as unknown as Pod;
  expect(Object.keys(usageOf('', 'pods', pod))).toEqual(names);
});

const required = (term: object) => ({ requiredDuringSchedulingIgnoredDuringExecution: [term] });
const preferred = (podAffinityTerm: object) => ({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm }] });

test.each([
  [undefined, false],
  [{ podAffinity: required({ namespaces: [] }) }, false],
  [{ podAffinity: required({ namespaces: ['other'] }) }, true],
  [{ podAffinity: preferred({ namespaceSelector: {} }) }, true],
  [{ podAntiAffinity: required({ namespaceSelector: {} }) }, true],
  [{ podAntiAffinity: preferred({ namespaces: ['other'] }) }, true],
])('the scope CrossNamespacePodAffinity matches the affinity %j: %s', (affinity, expected) => {
  const quota = { spec: { scopes: ['CrossNamespacePodAffinity'] } } as ResourceQuota;
  expect(isInScope(quota, '', 'pods', { spec: { affinity } } as Pod)).toBe(expected);
});
