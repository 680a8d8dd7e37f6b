import { describe, expect, it } from 'vitest';
import { create, labWith, podOf } from './fixtures.ts';

describe('a LimitRange', () => {
  const range = {
    apiVersion: 'v1',
    kind: 'LimitRange',
    metadata: { name: 'l' },
    spec: { limits: [{ type: 'Container', default: { cpu: '500m' }, defaultRequest: { cpu: '100m' }, max: { cpu: '1' } }] },
  };
  it('gives containers what they do not say, and notes it', async () => {
    const lab = await labWith('limitranges', range);
    const { json } = await create(lab, 'pods', podOf('a'));
    expect(json.spec.containers[0].resources).toEqual({ requests: { cpu: '100m' }, limits: { cpu: '500m' } });
    expect(json.metadata.annotations['kubernetes.io/limit-ranger']).toBe(
      'LimitRanger plugin set: cpu request for container c; cpu limit for container c',
    );
  });
  it('refuses more than its most', async () => {
    const lab = await labWith('limitranges', range);
    const { status, json } = await create(lab, 'pods', podOf('a', { limits: { cpu: '2' }, requests: { cpu: '1' } }));
    expect([status, json.message]).toEqual([403, 'pods "a" is forbidden: maximum cpu usage per Container is 1, but limit is 2']);
  });
});

describe('the bounds of a LimitRange', () => {
  const claim = (storage: string): object => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'c' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
  });
  const cpu = { type: 'Container', min: { cpu: '200m' }, max: { cpu: '800m' } };
  const onPods = (requests?: string, limits?: string): object =>
    podOf('a', { ...(requests ? { requests: { cpu: requests } } : {}), ...(limits ? { limits: { cpu: limits } } : {}) });
  it.each([
    ['a limit from which the request came', cpu, onPods(undefined, '1'), 'maximum cpu usage per Container is 800m, but limit is 1'],
    ['a request below the least', cpu, onPods('100m', '500m'), 'minimum cpu usage per Container is 200m, but request is 100m'],
    [
      'too great a distance',
      { type: 'Container', maxLimitRequestRatio: { cpu: '2' } },
      onPods('100m', '500m'),
      'cpu max limit to request ratio per Container is 2, but provided ratio is 5.000000',
    ],
    ['a pod', { type: 'Pod', max: { cpu: '1' } }, onPods('1', '2'), 'maximum cpu usage per Pod is 1, but limit is 2'],
    [
      'a claim that is too large',
      { type: 'PersistentVolumeClaim', max: { storage: '1Gi' } },
      claim('2Gi'),
      'maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 2Gi',
    ],
  ])('refuse %s once', async (_, item, body, message) => {
    const lab = await labWith('limitranges', { apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'l' }, spec: { limits: [item] } });
    const { status, json } = await create(lab, 'kind' in body && body.kind === 'Pod' ? 'pods' : 'persistentvolumeclaims', body);
    expect([status, json.message.replace(/^.* is forbidden: /, '')]).toEqual([403, message]);
  });
});
