// @covers src/tools/kubeadm/addons/kube-proxy.ts
import { describe, expect, it } from 'vitest';
import { initObjects } from '../../../../src/tools/kubeadm/index.ts';
import { apiServerRequests } from '../../../../src/tools/kubeadm/pki.ts';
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
      'ClusterRoleBinding/kubeadm:apiserver-kubelet-client',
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

  it.each([
    ['v1.34.3', ['kubeadm:cluster-admins'], undefined],
    ['v1.35.6', [], { roleRef: { name: 'system:kubelet-api-admin' }, subjects: [{ kind: 'User', name: 'kube-apiserver-kubelet-client' }] }],
  ])("on %s, gives the API server's kubelet certificate the groups %j, or else a binding", (kubernetesVersion, organizations, binding) => {
    const { crypto, pki } = make();
    const versioned = { ...cluster, kubernetesVersion };
    const objects = initObjects(crypto, pki, versioned, node, 'abcdef.0123456789abcdef', nowMs);
    expect({ binding: objects.find(({ metadata }) => metadata.name === 'kubeadm:apiserver-kubelet-client') }).toMatchObject({ binding });
    expect(apiServerRequests(versioned, node).find(([name]) => name === 'apiserver-kubelet-client')?.[2]).toMatchObject({ organizations });
  });
});
