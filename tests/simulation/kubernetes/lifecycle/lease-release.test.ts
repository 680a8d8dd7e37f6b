/** What a leader does with its Lease after SIGTERM. */
// @covers src/kubernetes/client/lease-lock.ts
import { expect, it } from 'vitest';
import { resumedCluster } from '../../student.ts';

it('the scheduler releases its Lease, and the controller manager keeps it', async () => {
  const { lab, run, settle } = await resumedCluster('lease-release', { controlPlanes: 1, workers: 1 });
  await run('ssh control-plane mv /etc/kubernetes/manifests/kube-{scheduler,controller-manager}.yaml /tmp/');
  await settle(lab.time.step(25_000));
  const holderOf = async (name: string): Promise<string> =>
    (await run(`kubectl get lease ${name} -n kube-system -o jsonpath='holder={.spec.holderIdentity}'`)).stdout;
  expect(await holderOf('kube-scheduler')).toBe('holder=');
  expect(await holderOf('kube-controller-manager')).toContain('holder=control-plane_');
  lab.close();
});

it('in their containers, the scheduler exits with 0 and the controller manager with 2', async () => {
  const { lab, sh, settle } = await resumedCluster('lease-release', { controlPlanes: 1, workers: 1 });
  const exitCodeOf = async (name: string): Promise<string> => {
    await settle(lab.machines.stop('control-plane', name));
    return sh(`sleep 5; kubectl -n kube-system get pod ${name}-control-plane -o jsonpath={..exitCode}`);
  };
  expect([await exitCodeOf('kube-scheduler'), await exitCodeOf('kube-controller-manager')]).toEqual(['0', '2']);
  lab.close();
});
