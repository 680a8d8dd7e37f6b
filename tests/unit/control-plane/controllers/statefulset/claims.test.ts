import { describe, expect, it } from 'vitest';
import { newControllerRef, type KubeObject } from '#apimachinery';
import { statefulsetController } from '../../../../../src/control-plane/controllers/statefulset.ts';
import { Bench, DENIED, EXISTS, objectOf, terminating } from '../workloads/bench.ts';
import { replica, revisionOf, setOf, WITH_CLAIM } from './fixtures.ts';

const start = (spec: object, ...objects: KubeObject[]) =>
  new Bench(statefulsetController, [setOf({ replicas: 1, ...WITH_CLAIM, ...spec }), revisionOf(2), ...objects]);
const claimOf = (...owners: KubeObject[]) =>
  objectOf('persistentvolumeclaims', 'data-web-0', { ownerReferences: owners.map(newControllerRef) });
const CREATE = 'create PersistentVolumeClaim data-web-0';
const STATUS = 'status StatefulSet web';

describe('creating claims', () => {
  const SUBJECT = 'create Claim data-web-0 Pod web-0 in StatefulSet web';
  const POD_CREATED = 'Normal SuccessfulCreate: create Pod web-0 in StatefulSet web successful';

  it.each<[string, Record<string, Error>, object]>([
    [
      'comes before the pod',
      {},
      { writes: [CREATE, 'create Pod web-0', STATUS], events: [`Normal SuccessfulCreate: ${SUBJECT} success`, POD_CREATED] },
    ],
    ['ignores AlreadyExists', { [CREATE]: EXISTS }, { writes: [CREATE, 'create Pod web-0', STATUS], events: [POD_CREATED] }],
    [
      'blocks the pod if it fails',
      { [CREATE]: DENIED },
      { writes: [CREATE, STATUS], events: [`Warning FailedCreate: ${SUBJECT} failed error: denied`], error: 'denied' },
    ],
  ])('%s', async (_title, failing, outcome) => expect(await start({}).sync({ failing })).toEqual(outcome));

  it.each([
    ['reuses an existing claim', [claimOf()], ['create Pod web-0']],
    ["replaces a pending pod's missing claim", [replica(0, 'Pending')], [CREATE]],
    ['skips a running pod', [replica(0)], []],
    ['skips a terminating pod', [replica(0, 'Pending', terminating)], []],
    ['skips a pod without an ordinal', [replica(0), replica('extra', 'Pending')], []],
  ])('%s', async (_title, objects, writes) => {
    const { writes: sent, error } = await start({}, ...objects).sync();
    expect([sent, error]).toEqual([[...writes, STATUS], undefined]);
  });
});

describe('persistentVolumeClaimRetentionPolicy', () => {
  const SCALED_DOWN = { replicas: 0 };

  it.each([
    ['Retain', 'Retain', SCALED_DOWN, []],
    ['Delete', 'Retain', SCALED_DOWN, ['StatefulSet']],
    ['Delete', 'Delete', {}, ['StatefulSet']],
    ['Delete', 'Delete', SCALED_DOWN, ['Pod']],
    ['Retain', 'Delete', { ordinals: { start: 1 } }, ['Pod']],
    ['Retain', 'Delete', {}, []],
  ])("with whenDeleted: %s, whenScaled: %s and %j, makes %j the owners of web-0's claim", async (whenDeleted, whenScaled, spec, kinds) => {
    const claim = claimOf(objectOf('configmaps', 'other'), setOf(), replica(0));
    const bench = start({ ...spec, persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled } }, replica(0), claim);
    await bench.sync();
    expect(bench.get('PersistentVolumeClaim', 'data-web-0').metadata.ownerReferences?.map(({ kind }) => kind)).toEqual([
      'ConfigMap',
      ...kinds,
    ]);
  });

  it.each([
    ['Delete', ['update PersistentVolumeClaim data-web-0']],
    ['Retain', []],
  ])('with whenDeleted: %s and a claim without ownerReferences, sends %j', async (whenDeleted, writes) => {
    const claim = objectOf('persistentvolumeclaims', 'data-web-0');
    const bench = start({ persistentVolumeClaimRetentionPolicy: { whenDeleted } }, replica(0), claim);
    expect((await bench.sync()).writes).toEqual([...writes, STATUS]);
  });

  it("doesn't update a claim that already has the right owners", async () => {
    const bench = start({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }, replica(0), claimOf(setOf()));
    expect((await bench.sync()).writes).toEqual([STATUS]);
  });
});

it('creates the second claim of a pod whose first claim exists', async () => {
  const volumeClaimTemplates = ['data', 'logs'].map((name) => ({ metadata: { name } }));
  const { writes } = await start({ volumeClaimTemplates }, claimOf()).sync();
  expect(writes).toEqual(['create PersistentVolumeClaim logs-web-0', 'create Pod web-0', STATUS]);
});
