/** A cluster of 1.36 boots, and differs from one of 1.35 in kubeadm's manifests and etcd's warnings. */
import { expect, it, onTestFinished } from 'vitest';
import { bootedCluster } from '../../student.ts';

it.each([
  ['1.35', true],
  ['1.36', false],
] as const)('%s boots and runs a pod', async (kubernetesVersion, isOlder) => {
  const { sh, lab } = await bootedCluster('boot', { controlPlanes: 1, workers: 1, kubernetesVersion });
  onTestFinished(() => lab.close());
  const prints = async (line: string, text: string): Promise<boolean> => (await sh(`${line} 2>&1`)).includes(text);
  await sh('kubectl create deployment web --image=nginx && kubectl rollout status deployment web');
  expect(await sh('kubectl exec deployment/web -- curl -s localhost')).toContain('nginx');
  expect(await sh('kubectl version')).toContain(`Server Version: v${kubernetesVersion}.`);
  expect(await sh('kubectl run k --attach --restart=Never --image=bitnami/kubectl -- version')).toContain(
    `Client Version: v${kubernetesVersion}.`,
  );
  expect(await prints('kubectl get pods -n kube-system -o yaml', 'flexvolume-dir')).toBe(isOlder);
  expect(await prints('kubectl logs -n kube-system etcd-control-plane', '--snapshot-count is deprecated')).toBe(isOlder);
  expect(await prints('ssh worker-1 kubeadm upgrade node', 'Writing kubelet environment file')).toBe(isOlder);
  expect(await prints('{ kubectl alpha -h || true; }', 'kuberc')).toBe(isOlder);
});
