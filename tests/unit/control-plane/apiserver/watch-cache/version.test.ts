/** Versions in the watch cache are etcd's text: what is made from it is what decoding and encoding would give. */
import { expect, it } from 'vitest';
import { kindOf } from '#api';
import type { KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';
import { decodeStored, encodeStored, servedText } from '../../../../../src/control-plane/apiserver/store/codec.ts';
import { StoredVersion } from '../../../../../src/control-plane/apiserver/watch-cache/version.ts';

const kind = kindOf('coordination.k8s.io/v1', 'Lease')!;
const metadata = { name: 'a', generateName: 'a', namespace: 'n', uid: 'u', creationTimestamp: '2025-01-01T00:00:00Z' };
const text = encodeStored(kind, { kind: 'Lease', apiVersion: 'coordination.k8s.io/v1', metadata });
const version = (value: string, isLate = false): StoredVersion =>
  new StoredVersion(kind, { key: 'k', value, modRevision: 7 }, isLate, releaseNamed(CURRENT));
const whole = JSON.stringify(decodeStored(kind, text, 7));

it('puts the version into the stored text', () => {
  expect(servedText(kind, text, 7)).toBe(whole);
});

it.each([`${text}\n`, ` ${text}`, text.replace('}}', ',"resourceVersion":"1"}}')])('writes anew what was stored by hand: %s', (value) => {
  expect(version(value).json()).toBe(whole);
});

it('gives the same after it has shrunk', () => {
  const stored = version(text);
  const { object } = stored;
  stored.shrink();
  expect(stored.object).not.toBe(object);
  expect(stored.object).toEqual(object);
});

it('decodes late, and never passes on what is no JSON', () => {
  const torn = version(text.slice(0, -1), true);
  expect(torn.namespace).toBe('n');
  expect(() => torn.json()).toThrow(SyntaxError);
  expect(() => version('rubbish', true)).toThrow(SyntaxError);
});

it('decodes an object only once', () => {
  const stored = version(text);
  const { object } = stored;
  expect([stored.json(), stored.object === object]).toEqual([whole, true]);
});

it('hides the fields of a later release', () => {
  const value = encodeStored(kindOf('v1', 'Pod')!, {
    kind: 'Pod',
    apiVersion: 'v1',
    metadata,
    spec: { workloadRef: { name: 'w' } },
  } as KubeObject);
  const jsonIn = (release: string): string =>
    new StoredVersion(kindOf('v1', 'Pod')!, { key: 'k', value, modRevision: 7 }, false, releaseNamed(release)).json();
  expect([jsonIn('1.33'), jsonIn('1.35')].map((json) => json.includes('workloadRef'))).toEqual([false, true]);
});

it("parses a pod's managed fields only for the whole object", () => {
  const pods = kindOf('v1', 'Pod')!;
  const managedFields = [{ manager: 'kubelet', fieldsV1: { 'f:status': {} } }];
  const pod = { kind: 'Pod', apiVersion: 'v1', metadata: { ...metadata, managedFields }, spec: { nodeName: 'worker-1' } };
  const value = encodeStored(pods, pod);
  const json = JSON.stringify(decodeStored(pods, value, 7));
  const stored = new StoredVersion(pods, { key: 'k', value, modRevision: 7 }, false, releaseNamed(CURRENT));
  expect([stored.nodeName, stored.json()]).toEqual(['worker-1', json]);
  expect(stored.trimmed.metadata.managedFields).toBeUndefined();
  expect(JSON.stringify(stored.object)).toBe(json);
  stored.shrink();
  expect(JSON.stringify(stored.object)).toBe(json);
});

it.each([
  ['no node', { containers: [] }, ''],
  ['a bound pod', { containers: [], nodeName: 'worker-1' }, 'worker-1'],
  ['a node that is not the last field', { nodeName: 'worker-1', containers: [] }, 'worker-1'],
  ['a selector with the same key', { nodeSelector: { nodeName: 'other' } }, ''],
])('finds the node of a pod that is decoded late: %s', (_, spec, nodeName) => {
  const pods = kindOf('v1', 'Pod')!;
  const value = encodeStored(pods, { kind: 'Pod', apiVersion: 'v1', metadata, spec, status: {} } as KubeObject);
  const stored = new StoredVersion(pods, { key: 'k', value, modRevision: 7 }, true, releaseNamed(CURRENT));
  expect([stored.namespace, stored.nodeName]).toEqual(['n', nodeName]);
});
