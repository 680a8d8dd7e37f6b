// @covers src/tools/kubeadm/addons/kube-proxy.ts
import { describe, expect, it } from 'vitest';
import { initObjects } from '../../../../src/tools/kubeadm/index.ts';
import { cluster, make, node, nowMs } from './provisioned.ts';

describe('what kubeadm creates in the API', () => {
  it('has the configuration, the token, the rights and the add-ons, in this order', () => {
    const { crypto, pki } = make();
    const objects = initObjects(crypto, pki, cluster, node, 'abcdef.0123456789abcdef', nowMs);
    expect(objects.map((object) => `${object.kind}/${object.metadata.name}`)).toEqual([
      'ClusterRoleBinding/kubeadm:cluster-admins',
      'ConfigMap/kubeadm-config',
      'Role/kubeadm:nodes-kubeadm-config',
      'RoleBinding/kubeadm:nodes-kubeadm-config',
      'ConfigMap/kubelet-config',
      'Role/kubeadm:kubelet-config',
      'RoleBinding/kubeadm:kubelet-config',
      'Secret/bootstrap-token-abcdef',
      'ClusterRole/kubeadm:get-nodes',
      'ClusterRoleBinding/kubeadm:get-nodes',
      'ClusterRoleBinding/kubeadm:kubelet-bootstrap',
      'ClusterRoleBinding/kubeadm:node-autoapprove-bootstrap',
      'ClusterRoleBinding/kubeadm:node-autoapprove-certificate-rotation',
      'ConfigMap/cluster-info',
      'Role/kubeadm:bootstrap-signer-clusterinfo',
      'RoleBinding/kubeadm:bootstrap-signer-clusterinfo',
      'ConfigMap/coredns',
      'ClusterRole/system:coredns',
      'ClusterRoleBinding/system:coredns',
      'ServiceAccount/coredns',
      'Deployment/coredns',
      'Service/kube-dns',
      'ServiceAccount/kube-proxy',
      'ClusterRoleBinding/kubeadm:node-proxier',
      'Role/kube-proxy',
      'RoleBinding/kube-proxy',
      'ConfigMap/kube-proxy',
      'DaemonSet/kube-proxy',
    ]);
    const service = objects.find((object) => object.kind === 'Service') as unknown as { spec: { clusterIP: string } };
    expect(service.spec.clusterIP).toBe('10.96.0.10');
  });
});
