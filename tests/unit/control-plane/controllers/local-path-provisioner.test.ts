import { describe, expect, test } from 'vitest';
import { localPathProvisioner as provisioner } from '../../../../src/control-plane/controllers/local-path-provisioner.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';

const LOCAL_PATH = 'rancher.io/local-path';
const VOLUME = 'persistentvolumes pvc-data';

/** A claim that is ready for provisioning, and its StorageClass. */
function claimAndClass({ name = 'local', by = LOCAL_PATH, node = 'worker-1', spec = {}, metadata = {} } = {}): object[] {
  const annotations = { 'volume.kubernetes.io/storage-provisioner': by, ...(node && { 'volume.kubernetes.io/selected-node': node }) };
  return [
    objectOf(
      'PersistentVolumeClaim',
      'data',
      { spec: { storageClassName: name, accessModes: ['ReadWriteOnce'], ...spec } },
      { annotations, ...metadata },
    ),
    objectOf('StorageClass', name, { provisioner: by }),
  ];
}

describe('provisioning', () => {
  const hostPath = { path: '/var/local-path-provisioner/pvc-data_default_data', type: 'DirectoryOrCreate' };
  const shared = { accessModes: ['ReadWriteMany'] };
  const NOT_SHARED = 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes';
  const PREFIX = 'failed to provision volume with StorageClass "local": ';

  test('creates one volume with a directory on the selected node', async () => {
    const bench = await run(provisioner, claimAndClass());
    await bench.patch('persistentvolumeclaims default/data', { metadata: { labels: { changed: 'yes' } } });
    const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['worker-1'] }];
    expect(bench.get(VOLUME)?.spec).toMatchObject({ hostPath, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } });
    expect(bench.events).toEqual([
      'Normal Provisioning data: External provisioner is provisioning volume for claim "default/data"',
      'Normal ProvisioningSucceeded data: Successfully provisioned volume pvc-data',
    ]);
  });

  test("creates a volume for any node if the class names minikube's provisioner", async () => {
    const bench = await run(provisioner, claimAndClass({ by: 'k8s.io/minikube-hostpath', node: '', spec: shared }));
    const { spec } = bench.get(VOLUME)!;
    expect([spec?.['hostPath'], spec?.['nodeAffinity']]).toEqual([hostPath, undefined]);
  });

  test.each([
    ['is being deleted', claimAndClass({ metadata: { deletionTimestamp: 'now' } })],
    ['has a volume', claimAndClass({ spec: { volumeName: 'pv' } })],
    ['is for another provisioner', claimAndClass({ by: 'example.com/disk' })],
    ['has no StorageClass', claimAndClass().slice(0, 1)],
  ])('ignores a claim that %s', async (_, objects) => {
    const bench = await run(provisioner, objects);
    await bench.remove('persistentvolumeclaims default/data');
    expect([bench.writes, bench.events, bench.logs.error]).toEqual([[], [], []]);
  });

  test.each([
    [{ node: '' }, `${PREFIX}configuration error, no node was specified`],
    [{ spec: { volumeMode: 'Block' } }, 'rancher.io/local-path does not support block volume provisioning'],
    [{ spec: { selector: {} } }, `${PREFIX}claim.Spec.Selector is not supported`],
    [{ spec: shared }, PREFIX + NOT_SHARED],
  ])('refuses a claim with %j', async (fields, message) => {
    const bench = await run(provisioner, claimAndClass(fields));
    expect([bench.writes, bench.events]).toEqual([[], [`Warning ProvisioningFailed data: ${message}`]]);
  });

  test('only warns of ReadWriteMany in the class standard', async () => {
    const bench = await run(provisioner, claimAndClass({ name: 'standard', spec: shared }));
    expect(bench.events[0]).toContain(`The real rancher.io/local-path would leave it Pending: ${NOT_SHARED}.`);
    expect(bench.writes).toEqual([`create ${VOLUME}`]);
  });

  test.each([
    ['AlreadyExists', DROPPED],
    ['Forbidden', LOGGED],
  ] as const)('a create that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'create', provisioner, new Bench(claimAndClass()))).toBe(expected);
  });
});

describe('reclaiming', () => {
  const volume = ({ phase = 'Released', policy = 'Delete', by = LOCAL_PATH, metadata = {} } = {}) =>
    objectOf(
      'PersistentVolume',
      'pv',
      { spec: { persistentVolumeReclaimPolicy: policy }, status: { phase } },
      { annotations: { 'pv.kubernetes.io/provisioned-by': by }, ...metadata },
    );

  test.each([
    [{}, ['delete persistentvolumes pv']],
    [{ policy: 'Retain' }, []],
    [{ by: 'example.com/disk' }, []],
    [{ metadata: { deletionTimestamp: 'now' } }, []],
  ])('a volume with %j that becomes Released causes %j', async (fields, writes) => {
    const bench = await run(provisioner, [volume({ ...fields, phase: 'Bound' })]);
    expect(bench.writes).toEqual([]);
    await bench.put(volume(fields));
    expect(bench.writes).toEqual(writes);
  });

  test.each([
    ['NotFound', DROPPED],
    ['Forbidden', LOGGED],
  ] as const)('a delete that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'delete', provisioner, new Bench([volume()]))).toBe(expected);
  });
});
