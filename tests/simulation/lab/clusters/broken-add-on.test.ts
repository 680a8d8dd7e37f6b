/** What a student has put into kube-system does not keep a cluster from being ready. */
import { expect, it } from 'vitest';
import { bootedCluster } from '../../student.ts';

it('a cluster with a Deployment in kube-system that never starts is ready after its next boot', async () => {
  const { lab, sh, settle } = await bootedCluster('broken guest', { workers: 1 });
  await sh('kubectl create deployment guest -n kube-system --image=nginx:no-such-tag && sleep 1');
  await settle(lab.load(await settle(lab.save())), 600_000);
  await expect(lab.ready).resolves.toBeUndefined();
});
