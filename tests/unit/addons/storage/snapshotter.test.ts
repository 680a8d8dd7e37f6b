/** Which class a snapshot gets, and what happens to its content when it's deleted. */
import { expect, it } from 'vitest';
import { snapshotter } from '../../../../src/addons/storage/snapshotter.ts';

const DRIVER = 'files.csi.tabernetes.example';

/** Reconciles the only cached object, and returns the calls to the driver and the writes. */
async function reconcile(cached: { readonly kind: string; readonly [field: string]: unknown }, classes: object[] = []) {
  const writes: unknown[] = [];
  const stored: Record<string, object> = {
    data: { spec: { volumeName: 'pv' } },
    pv: { spec: { capacity: { storage: '1Ki' }, csi: { driver: DRIVER, volumeAttributes: { server: 'nfs', share: '/pv' } } } },
  };
  const informer = ({ kind }: { kind: string }) => ({ lister: { get: () => (kind === cached.kind ? cached : undefined) } });
  const body = snapshotter.build({
    client: {
      get: async (_resource: unknown, name: string) => stored[name],
      list: async () => ({ items: classes }),
      patch: async (...args: unknown[]) => writes.push(args[4]),
      delete: async (_resource: unknown, name: string) => writes.push(`delete ${name}`),
    },
    informers: { informer },
    events: { event: () => undefined },
    clock: { wallMs: () => 0 },
    settings: {
      name: DRIVER,
      call: async (_server: string, method: string, { share }: { share: string }) => writes.push(`${method} ${share}`),
    },
  } as never);
  await body.reconcile('key');
  return writes;
}

it("a snapshot without a class gets its driver's default class, and that class's deletion policy", async () => {
  const classOf = (name: string, driver: string, isDefault: string, deletionPolicy: string) => ({
    metadata: { name, annotations: { 'snapshot.storage.kubernetes.io/is-default-class': isDefault } },
    driver,
    deletionPolicy,
  });
  const classes = [
    classOf('cloud', 'ebs.csi.aws.com', 'true', 'Delete'),
    classOf('brief', DRIVER, 'false', 'Delete'),
    classOf('kept', DRIVER, 'true', 'Retain'),
  ];
  const snapshot = {
    kind: 'VolumeSnapshot',
    metadata: { name: 'then', namespace: 'shop', uid: 'u' },
    spec: { source: { persistentVolumeClaimName: 'data' } },
  };
  expect(await reconcile(snapshot, classes)).toMatchObject([
    'Provide /snapshot-u',
    { spec: { volumeSnapshotClassName: 'kept', deletionPolicy: 'Retain', volumeSnapshotRef: { name: 'then', namespace: 'shop' } } },
    { status: { readyToUse: true, boundVolumeSnapshotContentName: 'snapcontent-u', restoreSize: '1Ki' } },
  ]);
});

it.each([
  ['Delete', ['Remove /snapshot-u', 'delete snapcontent-u']],
  ['Retain', []],
])('with the deletion policy %s, deleting a snapshot leads to %j', async (deletionPolicy, expected) => {
  const content = {
    kind: 'VolumeSnapshotContent',
    metadata: { name: 'snapcontent-u' },
    spec: { driver: DRIVER, deletionPolicy, volumeSnapshotRef: { name: 'then', namespace: 'shop', uid: 'u' } },
    status: { snapshotHandle: 'nfs#/snapshot-u' },
  };
  expect(await reconcile(content)).toEqual(expected);
});
