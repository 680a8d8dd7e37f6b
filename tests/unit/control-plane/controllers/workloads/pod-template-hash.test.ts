import { describe, expect, it } from 'vitest';
import {
  equalIgnoringHash,
  podTemplateHash,
  safeEncode,
} from '../../../../../src/control-plane/controllers/workloads/pod-template-hash.ts';

describe('template hashes', () => {
  const template = (image: string, labels: object = { app: 'a' }) =>
    ({ metadata: { labels }, spec: { containers: [{ name: 'c', image }] } }) as never;
  it('differ for templates and collisions, not for the order of fields', () => {
    expect(podTemplateHash(template('a'))).toMatch(/^[bcdfghjklmnpqrstvwxz2456789]{1,10}$/);
    expect(podTemplateHash(template('a'))).not.toBe(podTemplateHash(template('b')));
    expect(podTemplateHash(template('a'))).not.toBe(podTemplateHash(template('a'), 1));
    expect(podTemplateHash({ spec: { b: 1, a: null }, metadata: {} } as never)).toBe(
      podTemplateHash({ metadata: {}, spec: { b: 1 } } as never),
    );
    expect(equalIgnoringHash(template('a', { app: 'a', 'pod-template-hash': 'x' }), template('a'))).toBe(true);
    expect(equalIgnoringHash(template('b'), template('a'))).toBe(false);
  });
  it('are the decimal digits in the alphabet of names', () => expect(safeEncode(1234567890)).toBe('56789bcdf4'));
});

it('starts no rollout when an upgraded API server leaves out the null timestamp of a template', () => {
  const after = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  const before = { ...after, metadata: { ...after.metadata, creationTimestamp: null as never } };
  expect(podTemplateHash(after)).toBe(podTemplateHash(before));
  expect(equalIgnoringHash(before, after)).toBe(true);
});

it('is the same in every version of the lab, because a new hash would restart the pods of stored DaemonSets', () => {
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx', args: ['b', 'a'] }] } };
  expect([podTemplateHash(template), podTemplateHash(template, null), podTemplateHash(template, 1)]).toEqual([
    '6587dd647d',
    '6587dd647d',
    'd5789b7df',
  ]);
});

it("accepts a ReplicaSet template without a disabled feature's field only if it has the Deployment's hash", () => {
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  const wanted = { metadata: { labels: { app: 'web' } }, spec: { ...spec, hostnameOverride: 'web' } };
  const stored = (hash: string) => ({ metadata: { labels: { app: 'web', 'pod-template-hash': hash } }, spec });
  expect(equalIgnoringHash(stored(podTemplateHash(wanted)), wanted)).toBe(true);
  expect(equalIgnoringHash(stored('other'), wanted)).toBe(false);
});
