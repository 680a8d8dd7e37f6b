import { expect, it } from 'vitest';
import { createIdentityLease } from '../../../../../src/control-plane/apiserver/bootstrap/identity-lease.ts';
import { createTestCheckpoint } from '../lab/checkpoint.ts';
import { post } from '../lab/requests.ts';
import { startBareLab } from '../lab/server.ts';

async function setUp() {
  const lab = await startBareLab();
  await post(lab, '/api/v1/namespaces', { metadata: { name: 'kube-system' } });
  const read = async () => (await lab.ask({ path: '/apis/coordination.k8s.io/v1/leases' })).json.items[0];
  return { lab, read };
}

it('renews its Lease every ten seconds until it stops, and logs a failure', async () => {
  const { lab, read } = await setUp();
  const lease = createIdentityLease(lab.server.core);
  await lease.start();
  lab.etcd.isDown = true;
  await lab.clock.advance(10_000);
  lab.etcd.isDown = false;
  await lab.clock.advance(10_000);
  lease.stop();
  await lab.clock.advance(10_000);
  const { metadata, spec } = await read();
  expect(metadata.name).toMatch(/^apiserver-(?!(.)\1+$)[a-z2-7]{26}$/);
  expect(spec).toMatchObject({ renewTime: '2026-01-02T03:04:25.000000Z', leaseDurationSeconds: 3_600 });
  expect(lab.logs).toEqual([expect.stringMatching(/^warning Failed to update lease .*timed out$/)]);
});

it('keeps its identity after a resume, even without etcd, but not after a restart', async () => {
  const [{ lab, read }, checkpoint] = [await setUp(), createTestCheckpoint()];
  async function holderAfter(options: object): Promise<string> {
    const lease = createIdentityLease({ ...lab.server.core, ...options });
    await lease.start();
    await lab.clock.advance(10_000);
    lease.stop();
    return (await read()).spec.holderIdentity;
  }
  const first = await holderAfter({ checkpoint });
  expect(await holderAfter({ checkpoint: checkpoint.resume() })).toBe(first);
  expect(await holderAfter({})).not.toBe(first);
  const other = await startBareLab();
  other.etcd.isDown = true;
  await expect(createIdentityLease({ ...other.server.core, checkpoint: checkpoint.resume() }).start()).resolves.toBeUndefined();
});
