/** A cluster goes from 1.36 to 1.37, which also takes etcd from 3.6 to 3.7. */
// @covers src/kubernetes/releases/changes/kubeadm.ts
import { expect, it, onTestFinished } from 'vitest';
import { step } from '../../../step.ts';
import { bootedCluster, hereDocument } from '../../../student.ts';
import { install, on, SYSTEM_IMAGES, UPGRADE_LIMIT_MS, upgradeKubelet, upgradeNode } from './upgrade-steps.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `kubectl exec -n kube-system etcd-control-plane-1 -- etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;
const VERSIONS = `${ETCDCTL} endpoint status --cluster | cut -d, -f3,4 | sort`;
const CLAIM = `apiVersion: v1
kind: PersistentVolume
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: ""}`;
const STATEFUL_SET = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx}]}}`;

it('upgrades three control plane nodes and a worker node', async () => {
  const student = await bootedCluster('to 1.37', { controlPlanes: 3, workers: 1, kubernetesVersion: '1.36' });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, UPGRADE_LIMIT_MS);
  const first = (line: string): Promise<string> => sh(on('control-plane-1', line));
  await sh(`${hereDocument('old.yaml', `${CLAIM}\n---\n${STATEFUL_SET}`)}\nkubectl apply -f old.yaml && kubectl rollout status sts db`);
  const podUid = await sh('kubectl get pod db-0 -o jsonpath={.metadata.uid}');
  const proxyConfig = (): Promise<string> => sh(`kubectl get cm -n kube-system kube-proxy -o jsonpath='{.data.config\\.conf}'`);
  const oldProxyConfig = await proxyConfig();
  // Clusters that 1.1.0 of the lab stored lack this binding.
  await sh('kubectl delete clusterrolebinding kubeadm:apiserver-kubelet-client && kubectl exec db-0 -- true');

  await step('plans the new images, and names the lab as the reason for a missing version', async () => {
    await first(install('1.37', 'kubeadm'));
    expect(await first('kubeadm upgrade plan')).toMatch(/v1.14.2 +v1.14.6\n.*3.6.8-0 +3.7.0-0[^]*apply v1.37.3/);
    await expect(first('kubeadm upgrade apply -y v1.38.0')).rejects.toThrow(/38 > 37[^]*Note: the lab doesn't have Kubernetes v1.38.0/);
  });

  await step("keeps etcd's format until the last member has 3.7", async () => {
    expect(await first('kubeadm upgrade apply -y v1.37.3')).toContain('SUCCESS');
    await first(upgradeKubelet('1.37'));
    await sh(on('control-plane-2', upgradeNode('1.37', false)));
    expect(await sh(`sleep 20; ${VERSIONS}`)).toBe(' 3.6.8, 3.6.0\n 3.7.0, 3.6.0\n 3.7.0, 3.6.0\n');
    await sh(on('control-plane-3', upgradeNode('1.37', false)));
    expect(await sh(`sleep 20; ${VERSIONS}`)).toBe(' 3.7.0, 3.7.0\n'.repeat(3));
  });

  await step('ends with 1.37 everywhere, and its features on older objects', async () => {
    await sh(on('worker-1', upgradeNode('1.37', false)));
    await sh('sleep 60; kubectl rollout status -n kube-system ds/kube-proxy; kubectl wait node --all --for condition=Ready');
    expect(await sh('kubectl get nodes -o jsonpath={.items[*].status.nodeInfo.kubeletVersion}')).toBe('v1.37.3 v1.37.3 v1.37.3 v1.37.3');
    expect(await sh(SYSTEM_IMAGES)).toBe(
      'coredns:v1.14.6 etcd:3.7.0-0 kube-apiserver:v1.37.3 kube-controller-manager:v1.37.3 kube-proxy:v1.37.3 kube-scheduler:v1.37.3\n',
    );
    expect(oldProxyConfig).toContain('\nmode: ""\n');
    expect(await proxyConfig()).toBe(oldProxyConfig.replace('\nmode: ""\n', '\nmode: iptables\n'));
    expect(await sh('kubectl get clusterrolebinding kubeadm:apiserver-kubelet-client')).toContain('system:kubelet-api-admin');
    expect(await sh('kubectl get pod db-0 -o jsonpath={.metadata.uid}')).toBe(podUid);
    expect(await sh('kubectl get pvc data -o jsonpath={.status.conditions[*].reason}')).toBe('NoPodsUsingPVC');
  });
});
