import { describe, expect, it } from 'vitest';
import { limitRanger } from '../../../../../src/control-plane/apiserver/admission/limit-ranger.ts';
import { make, pod, kindNamed } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const range = (...limits: object[]) => [make('LimitRange', 'limits', { spec: { limits } })];
const withCpu = (request?: string, limit?: string) =>
  pod({ containers: [{ name: 'app', resources: { requests: request ? { cpu: request } : {}, limits: limit ? { cpu: limit } : {} } }] });
const claim = (storage?: string) =>
  make('PersistentVolumeClaim', 'data', { spec: { resources: { requests: storage ? { storage } : {} } } });

describe('defaults', () => {
  const defaults = range(
    { type: 'Container', default: { memory: '1Gi', cpu: '2' }, defaultRequest: { cpu: '1' } },
    { type: 'Pod', default: { x: '1' } },
  );

  it('fill in what containers omit, and are listed in an annotation', async () => {
    const { object } = await runPlugin(
      limitRanger,
      { object: pod({ initContainers: [{ name: 'init', resources: { requests: { cpu: '3' }, limits: { cpu: '4' } } }] }) },
      defaults,
    );
    expect(object).toMatchObject({
      metadata: {
        annotations: {
          'kubernetes.io/limit-ranger':
            'LimitRanger plugin set: cpu request for container app; cpu, memory limit for container app; memory limit for init container init',
        },
      },
      spec: {
        containers: [{ resources: { requests: { cpu: '1' }, limits: { cpu: '2', memory: '1Gi' } } }],
        initContainers: [{ resources: { requests: { cpu: '3' }, limits: { cpu: '4', memory: '1Gi' } } }],
      },
    });
  });

  it.each([
    [
      'a pod that sets everything',
      { object: pod({ containers: [{ name: 'app', resources: { requests: { cpu: '1' }, limits: { cpu: '1', memory: '1' } } }] }) },
    ],
    ['a pod in another namespace', { object: pod({}, { namespace: 'other' }) }],
    ['an update', { object: pod(), old: pod() }],
    ['a binding', { object: pod(), subresource: 'binding' }],
    ['another resource', { object: pod(), kind: kindNamed('ConfigMap') }],
  ])("don't change %s", async (_, write) => {
    expect((await runPlugin(limitRanger, write, defaults)).object).toEqual(write.object);
  });
});

it.each([
  ['min', '2', '2', undefined],
  ['min', '2', undefined, undefined],
  ['min', undefined, '2', 'minimum cpu usage per Container is 2.  No request is specified'],
  ['min', '1', '2', 'minimum cpu usage per Container is 2, but request is 1'],
  ['min', '2', '1', 'minimum cpu usage per Container is 2, but limit is 1'],
  ['max', '2', '2', undefined],
  ['max', undefined, '2', undefined],
  ['max', '2', undefined, 'maximum cpu usage per Container is 2.  No limit is specified'],
  ['max', '2', '3', 'maximum cpu usage per Container is 2, but limit is 3'],
  ['max', '3', '2', 'maximum cpu usage per Container is 2, but request is 3'],
  ['maxLimitRequestRatio', '1', '2', undefined],
  ['maxLimitRequestRatio', '100m', '500m', 'cpu max limit to request ratio per Container is 2, but provided ratio is 5.000000'],
  [
    'maxLimitRequestRatio',
    undefined,
    '1',
    'cpu max limit to request ratio per Container is 2, but no request is specified or request is 0',
  ],
  ['maxLimitRequestRatio', '0', '1', 'cpu max limit to request ratio per Container is 2, but no request is specified or request is 0'],
  ['maxLimitRequestRatio', '1', undefined, 'cpu max limit to request ratio per Container is 2, but no limit is specified or limit is 0'],
  ['maxLimitRequestRatio', '1', '0', 'cpu max limit to request ratio per Container is 2, but no limit is specified or limit is 0'],
])('checks a %s of 2 against the request %s and the limit %s', async (bound, request, limit, refusal) => {
  expect(
    (await runPlugin(limitRanger, { object: withCpu(request, limit) }, range({ type: 'Container', [bound]: { cpu: '2' } }))).refusal,
  ).toBe(refusal);
});

it.each([{}, { old: pod(), subresource: 'resize' }])(
  'lists each violation once, and adds up the containers for the pod: %j',
  async (write) => {
    const container = { resources: { limits: { cpu: '2' } } };
    const limits = range({ type: 'Container', max: { cpu: '1' } }, { type: 'Pod', max: { cpu: '3' } });
    expect((await runPlugin(limitRanger, { ...write, object: pod({ containers: [container, container] }) }, limits)).refusal).toBe(
      '[maximum cpu usage per Container is 1, but limit is 2, maximum cpu usage per Pod is 3, but limit is 4]',
    );
  },
);

it.each([
  ['a claim that fits', { object: claim('1Gi') }, undefined],
  [
    'a claim that grows too large',
    { object: claim('2Gi'), old: claim('1Gi') },
    'maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 2Gi',
  ],
  ['a claim without a size', { object: claim() }, 'maximum storage usage per PersistentVolumeClaim is 1Gi.  No request is specified'],
  ['a deleted claim', { old: claim('2Gi') }, undefined],
])('checks %s', async (_, write, refusal) => {
  expect((await runPlugin(limitRanger, write, range({ type: 'PersistentVolumeClaim', max: { storage: '1Gi' } }))).refusal).toBe(refusal);
});

describe('a pod with several containers', () => {
  const limited = (memory: string) => ({ resources: { requests: { memory: '100Mi' }, limits: { memory } } });
  const max = { type: 'Container', max: { cpu: '1', memory: '1Gi' }, default: { cpu: '1' } };
  const TOO_LARGE = 'maximum memory usage per Container is 1Gi, but limit is 2Gi';

  it.each([
    ['its second container', { containers: [limited('1Gi'), limited('2Gi')] }, max, TOO_LARGE],
    ['its init container', { containers: [limited('1Gi')], initContainers: [limited('2Gi')] }, max, TOO_LARGE],
    [
      'the sum of its requests',
      { containers: [limited('1Gi'), limited('1Gi')] },
      { type: 'Pod', min: { memory: '300Mi' } },
      'minimum memory usage per Pod is 300Mi, but request is 200Mi',
    ],
  ])('is refused for %s, also by a second LimitRange', async (_, spec, item, refusal) => {
    const ranges = [make('LimitRange', 'empty', { spec: { limits: [] } }), ...range(item)];
    expect((await runPlugin(limitRanger, { object: pod(spec) }, ranges)).refusal).toBe(refusal);
  });
});
