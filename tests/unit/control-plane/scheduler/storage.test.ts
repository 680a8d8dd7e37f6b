import { expect, it } from 'vitest';
import { informerFactory } from '#client';
import { storageOf } from '../../../../src/control-plane/scheduler/storage.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';

const claim = (phase: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'c', namespace: 'default' },
  status: { phase },
});

async function setUp() {
  const {
    api,
    client,
    process: { clock, random, telemetry },
    simulation,
    settled,
  } = await clientCluster('storage');
  const informers = informerFactory({ client, clock, random, telemetry });
  const events: string[] = [];
  const storage = storageOf(informers, clock, ({ resource, action }) => events.push(`${action} ${resource}`));
  informers.start(new AbortController().signal);
  await settled(informers.synced());
  const put = (object: object) => (api.put(object), simulation.run(100));
  return { storage, events, put, settled };
}

it('reports new and changed claims, volumes and classes', async () => {
  const { events, put } = await setUp();
  await put(claim('Pending'));
  await put(claim('Bound'));
  await put({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'v' } });
  await put({ apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name: 's' } });
  expect(events).toEqual(['Add PersistentVolumeClaim', 'Update PersistentVolumeClaim', 'Add PersistentVolume', 'Add StorageClass']);
});

it('waits for claims until the condition holds or the time is up', async () => {
  const { storage, put, settled } = await setUp();
  await put(claim('Pending'));
  const waits = ['Pending', 'Bound', 'Lost'].map((phase) =>
    storage.waitForClaims(() => storage.claims.get('default/c')?.status?.phase === phase, 1_000),
  );
  await put(claim('Bound'));
  expect(await settled(Promise.all(waits))).toEqual([true, true, false]);
});
