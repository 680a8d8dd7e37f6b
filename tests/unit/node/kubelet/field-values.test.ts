/** The values of the downward API. */
import { expect, it } from 'vitest';
import { fieldValue, resourceValue } from '../../../../src/node/kubelet/field-values.ts';
import { containerOf, FACTS, podOf } from './pod-fixtures.ts';

const POD = podOf({ serviceAccountName: 'robot' }, { labels: { b: '2', a: '1' }, annotations: { note: 'a "b"' } });

it.each([
  ['metadata.name', 'web'],
  ['metadata.namespace', 'shop'],
  ['metadata.uid', 'u1'],
  ['metadata.labels', 'a="1"\nb="2"'],
  ['metadata.annotations', 'note="a \\"b\\""'],
  ["metadata.annotations['note']", 'a "b"'],
  ["metadata.labels['missing']", ''],
  ['spec.nodeName', 'worker-1'],
  ['spec.serviceAccountName', 'robot'],
  ['status.hostIPs', '10.0.0.20'],
  ['status.podIPs', '10.244.1.2'],
])('resolves %s to %j', (path, value) => {
  expect(fieldValue(POD, path, FACTS)).toBe(value);
});

it('refuses an unsupported path', () => {
  expect(() => fieldValue(POD, 'status.phase', FACTS)).toThrow('unsupported fieldPath: status.phase');
});

it.each<[string, string | number | undefined, object, object, string]>([
  ['requests.cpu', undefined, { requests: { cpu: '250m' }, limits: { cpu: '3' } }, {}, '1'],
  ['limits.cpu', '1m', { requests: { cpu: '250m' }, limits: { cpu: '3' } }, { cpu: '2' }, '3000'],
  ['requests.cpu', '0', { limits: { cpu: '3' } }, {}, '3'],
  ['limits.cpu', 0, {}, { cpu: '2' }, '2'],
  ['limits.cpu', '1', {}, {}, '4'],
  ['requests.cpu', '1', {}, { cpu: '2' }, '0'],
  ['limits.memory', '1Mi', { limits: { memory: '1025Ki' } }, {}, '2'],
  ['limits.memory', '1Gi', {}, {}, '8'],
  ['limits.ephemeral-storage', '1Gi', {}, {}, '100'],
  ['requests.memory', '1', {}, {}, '0'],
])('resolves %s in units of %j, with the resources %j and the pod limits %j', (resource, divisor, resources, limits, value) => {
  expect(resourceValue(podOf({ resources: { limits } }), containerOf('app', { resources }), resource, divisor, FACTS)).toBe(value);
});
