/** Scripts that were written for 1.33 keep their effect on a cluster that names no version. */
import { expect, test } from 'vitest';
import { BOOT_LIMIT_MS, resumedCluster } from '../student.ts';
import { on, UPGRADE_LIMIT_MS } from './upgrade-steps.ts';

test('kubeadm join skips the work that a phase had in 1.33', { timeout: BOOT_LIMIT_MS }, async () => {
  const { sh, lab } = await resumedCluster('old phases', { controlPlanes: 1, workers: 1, kubernetesVersion: '1.35', keepsRemoved: true });
  const worker = (line: string): Promise<string> => sh(on('worker-1', `${line} 2>&1`), UPGRADE_LIMIT_MS);
  const join = (await sh(on('control-plane', 'kubeadm token create --print-join-command'))).trim();
  const key = (await sh(on('control-plane', 'kubeadm init phase upload-certs --upload-certs | tail -1'))).trim();
  await worker('kubeadm reset -f');
  await sh('kubectl delete node worker-1');
  // Without a kubelet, waiting for its bootstrap would time out.
  await worker(`${join} --skip-phases kubelet-start`);
  const asControlPlane = `${join} --control-plane --certificate-key ${key}`;
  expect(await worker(`${asControlPlane} --dry-run`)).toContain('Would add a member');
  expect(await worker(`${asControlPlane} --dry-run --skip-phases control-plane-join/etcd`)).not.toContain('Would add a member');
  expect(await worker(`${asControlPlane} --skip-phases control-plane-join,wait-control-plane`)).toContain(
    'The phase control-plane-join/etcd was removed with Kubernetes 1.35',
  );
  expect(await worker('ls /etc/kubernetes/manifests')).toBe('kube-apiserver.yaml\nkube-controller-manager.yaml\nkube-scheduler.yaml\n');
  lab.close();
});

test("a kubectl image without a tag has the cluster's release", { timeout: BOOT_LIMIT_MS }, async () => {
  const { sh, lab } = await resumedCluster('old image', { controlPlanes: 1, workers: 1 });
  expect(await sh('kubectl run k --attach --restart=Never --image=bitnami/kubectl -- version')).toContain('Client Version: v1.33.');
  lab.close();
});
