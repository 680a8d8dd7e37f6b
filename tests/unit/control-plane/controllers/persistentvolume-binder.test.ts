import { describe, expect, test } from 'vitest';
import { persistentVolumeBinder as binder } from '../../../../src/control-plane/controllers/persistentvolume-binder.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';

const [CLAIM, VOLUME] = ['persistentvolumeclaims default/data', 'persistentvolumes pv'];
const requests = (storage: string) => ({ resources: { requests: { storage } } });
const claim = (spec: object = {}, metadata: object = {}, status: object = { phase: 'Pending' }) =>
  objectOf('PersistentVolumeClaim', 'data', { spec: { ...requests('1Gi'), ...spec }, status }, metadata);
const volume = (spec: object = {}, phase = 'Available') =>
  objectOf('PersistentVolume', 'pv', {
    spec: { capacity: { storage: '2Gi' }, accessModes: ['ReadWriteOnce'], ...spec },
    status: { phase },
  });
const claimRef = (name: string, uid?: string) => ({ claimRef: { namespace: 'default', name, uid } });
const storageClass = (fields: object = {}) => objectOf('StorageClass', 'fast', { provisioner: 'example.com/disk', ...fields });
const delayed = storageClass({ volumeBindingMode: 'WaitForFirstConsumer' });
const fast = { storageClassName: 'fast' };
const completed = { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } };
const boundClaim = (spec: object = {}, status: object = {}) =>
  claim({ volumeName: 'pv', ...spec }, completed, { phase: 'Bound', capacity: { storage: '2Gi' }, ...status });
const boundVolume = (spec: object = {}) => volume({ ...claimRef('data', 'data'), ...spec }, 'Bound');
const phasesOf = (bench: Bench) => [bench.get(CLAIM)?.status?.['phase'], bench.get(VOLUME)?.status?.['phase']];

describe('binding', () => {
  test('binds a claim to a matching volume in four writes', async () => {
    const bench = await run(binder, [claim(), volume()]);
    expect(bench.get(VOLUME)).toMatchObject({ spec: claimRef('data', 'data'), status: { phase: 'Bound' } });
    expect(bench.get(CLAIM)).toMatchObject({
      metadata: completed,
      spec: { volumeName: 'pv' },
      status: { phase: 'Bound', capacity: { storage: '2Gi' }, accessModes: ['ReadWriteOnce'] },
    });
    expect([bench.writes.length, bench.events, bench.logs.error]).toEqual([4, [], []]);
  });

  test.each([
    ['a free volume', [claim()], volume({}, 'Pending')],
    ['the volume that it names', [claim({ volumeName: 'pv' }, {}, {})], volume()],
    ['a volume that is reserved for its name', [claim()], volume(claimRef('data'))],
    ['a provisioned volume of a delayed class', [claim(fast), delayed], volume({ ...fast, ...claimRef('data', 'data') })],
  ])('binds a waiting claim as soon as there is %s', async (_, objects, added) => {
    const bench = await run(binder, objects);
    await bench.put(added);
    expect(phasesOf(bench)).toEqual(['Bound', 'Bound']);
    expect(bench.get(CLAIM)?.metadata).toMatchObject(completed);
  });

  test.each([
    ['is being deleted', [claim({}, { deletionTimestamp: 'now' }), volume()]],
    ['waits for its first consumer', [claim(fast), delayed, volume(fast)]],
    ['is already bound', [boundClaim(), boundVolume()]],
    ['names a volume that does not exist yet', [claim({ volumeName: 'other' })]],
  ])('writes nothing for a claim that %s', async (_, objects) => {
    const bench = await run(binder, objects);
    expect([bench.writes, bench.logs.error]).toEqual([[], []]);
  });

  test.each([
    [
      'Pending',
      'FailedBinding data: volume "pv" already bound to a different claim.',
      [claim({ volumeName: 'pv' }), volume(claimRef('other'))],
    ],
    [
      'Pending',
      'VolumeMismatch data: Cannot bind to requested volume "pv": requested PV is too small',
      [claim({ volumeName: 'pv', ...requests('3Gi') }), volume()],
    ],
    [
      'Lost',
      'ClaimMisbound data: Two claims are bound to the same volume, this one is bound incorrectly',
      [boundClaim(), volume(claimRef('other'))],
    ],
    ['Lost', 'ClaimLost data: Bound claim has lost its PersistentVolume. Data on the volume is lost!', [boundClaim()]],
    [
      'Lost',
      'ClaimLost data: Bound claim has lost reference to PersistentVolume. Data on the volume is lost!',
      [claim({}, completed), volume()],
    ],
  ])('leaves a claim %s with the warning %s', async (phase, event, objects) => {
    const bench = await run(binder, objects);
    expect([phasesOf(bench)[0], [...new Set(bench.events)]]).toEqual([phase, [`Warning ${event}`]]);
  });

  test('binds a claim to the smallest volume that is large enough', async () => {
    const volumes = ['5Gi', '500Mi', '2Gi', '10Gi'].map((storage, at) =>
      objectOf('PersistentVolume', `pv-${at}`, { spec: { capacity: { storage } }, status: { phase: 'Available' } }),
    );
    const bench = await run(binder, [...volumes, claim()]);
    expect(bench.get(CLAIM)).toMatchObject({ spec: { volumeName: 'pv-2' }, status: { capacity: { storage: '2Gi' } } });
  });

  test('marks a claim Lost once when its volume is deleted, and binds it again to a new one of any size', async () => {
    const bench = await run(binder, [boundClaim(), boundVolume()]);
    await bench.remove(VOLUME);
    expect([phasesOf(bench)[0], bench.events.length, bench.logs.error]).toEqual(['Lost', 1, []]);
    await bench.put(volume({ capacity: { storage: '1Mi' } }));
    expect(phasesOf(bench)).toEqual(['Bound', 'Bound']);
  });
});

describe('a claim without a volume', () => {
  const NO_VOLUME = 'Normal FailedBinding data: no persistent volumes available for this claim and no storage class is set';
  const consumer = (name: string, spec: object = {}) =>
    objectOf('Pod', name, { spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }], ...spec } });

  test.each([
    [NO_VOLUME, [claim()]],
    [
      'Warning ProvisioningFailed data: no volume plugin matched name: kubernetes.io/no-provisioner',
      [claim(fast), storageClass({ provisioner: 'kubernetes.io/no-provisioner' })],
    ],
    ['Warning ProvisioningFailed data: storageclass.storage.k8s.io "fast" not found', [claim(fast)]],
    [
      'Normal WaitForFirstConsumer data: waiting for first consumer to be created before binding',
      [claim(fast), delayed, consumer('scheduled', { nodeName: 'a' }), consumer('unrelated', { volumes: [] })],
    ],
    ['Normal WaitForPodScheduled data: waiting for pod a to be scheduled', [claim(fast), delayed, consumer('a')]],
    ['Normal WaitForPodScheduled data: waiting for pods a,b to be scheduled', [claim(fast), delayed, consumer('a'), consumer('b')]],
  ])('gets this Event every 15 s: %s', async (event, objects) => {
    const bench = await run(binder, objects);
    await bench.clock.advance(29_000);
    expect(bench.events).toEqual([event, event]);
  });

  test.each([
    ['at once', [claim(fast), storageClass()]],
    ['once the scheduler has selected a node', [claim(fast, { annotations: { 'volume.kubernetes.io/selected-node': 'a' } }), delayed]],
  ])('is annotated for its provisioner %s', async (_, objects) => {
    const bench = await run(binder, objects);
    expect(bench.get(CLAIM)?.metadata.annotations).toMatchObject({
      'volume.beta.kubernetes.io/storage-provisioner': 'example.com/disk',
      'volume.kubernetes.io/storage-provisioner': 'example.com/disk',
    });
    expect(bench.writes).toHaveLength(1);
    expect(bench.events[0]).toMatch(/^Normal ExternalProvisioning data: .* external provisioner 'example.com\/disk' /);
  });

  test.each([
    ['of another class', volume(fast)],
    ['that is reserved for another claim', volume(claimRef('other'))],
  ])('is not synced again for a volume %s', async (_, added) => {
    const bench = await run(binder, [claim()]);
    await bench.put(added);
    expect(bench.events).toEqual([NO_VOLUME]);
  });
});

describe('a volume', () => {
  test.each([
    ['has no claimRef', 'Available', [volume({}, 'Released')]],
    ['is reserved for a future claim', 'Available', [volume(claimRef('data'), 'Pending')]],
    ['refers to an earlier claim of that name', 'Released', [volume(claimRef('data', 'old'), 'Bound'), claim()]],
    ['has a terminating claim', 'Bound', [volume(claimRef('data', 'data')), claim({ volumeName: 'pv' }, { deletionTimestamp: 'now' })]],
  ])('that %s becomes %s', async (_, phase, objects) => {
    expect(phasesOf(await run(binder, objects))[1]).toBe(phase);
  });

  const message = 'error getting deleter volume plugin for volume "pv": no deletable volume plugin matched';
  test.each([
    ['Retain', 'nfs', { phase: 'Released' }, []],
    ['Delete', 'hostPath', { phase: 'Released' }, []],
    ['Delete', 'nfs', { phase: 'Failed', message }, [`Warning VolumeFailedDelete pv: ${message}`]],
    ['Delete', 'local', { phase: 'Failed', message }, [`Warning VolumeFailedDelete pv: ${message}`]],
  ])('with the policy %s and the source %s has the status %j after its claim is deleted', async (policy, source, status, events) => {
    const bench = await run(binder, [boundClaim(), boundVolume({ persistentVolumeReclaimPolicy: policy, [source]: {} })]);
    await bench.remove(CLAIM);
    expect([bench.get(VOLUME)?.status, bench.events, bench.logs.error]).toEqual([status, events, []]);
  });

  test.each([
    ['NotFound', DROPPED],
    ['Conflict', DROPPED],
    ['Forbidden', LOGGED],
  ] as const)('status update that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'update', binder, new Bench([volume({}, 'Pending')]))).toBe(expected);
  });
});

describe('a bound claim', () => {
  test('waits for an external resizer only when it requests more than its capacity', async () => {
    const bench = await run(binder, [boundClaim(), boundVolume()]);
    await bench.patch(CLAIM, { spec: requests('2Gi') });
    expect(bench.list('events')).toEqual([]);
    await bench.patch(CLAIM, { spec: requests('3Gi') });
    await bench.clock.advance(1_000);
    expect(bench.list('events')).toMatchObject([{ reason: 'ExternalExpanding', source: { component: 'volume_expand' }, count: 1 }]);
  });

  test.each([
    [{}, [expect.stringContaining('Warning LabLimitation data: The VolumeAttributesClass "gold" has no effect')]],
    [{ currentVolumeAttributesClassName: 'gold' }, []],
  ])('with the status %j is warned only of an attributes class that it does not have yet', async (status, events) => {
    const bench = await run(binder, [boundClaim({ volumeAttributesClassName: 'gold' }, status), boundVolume()]);
    expect([...new Set(bench.events)]).toEqual(events);
  });
});
