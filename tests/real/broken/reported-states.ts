/** Broken states that a model chose from public bug reports, without reading the lab's code. Some only approximate their report. */
import type { State } from './state.ts';

const PKI = '/etc/kubernetes/pki';

const ENCRYPTION_WITH_PLACEHOLDER = `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources:
      - secrets
    providers:
      - aescbc:
          keys:
            - name: key1
              secret: \${ENCRYPTION_KEY}
      - identity: {}
`;

export const REPORTED: readonly State[] = [
  // https://github.com/kubernetes/website/issues/9760
  {
    id: 'apiserver-audit-policy-missing',
    title: 'Its audit policy is missing',
    component: 'kube-apiserver',
    flags: { 'audit-policy-file': '/etc/kubernetes/audit-policy.yaml', 'audit-log-path': '/var/log/kube-apiserver-audit.log' },
  },
  // https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/629
  {
    id: 'apiserver-encryption-key-garbled',
    title: "Its encryption key isn't base64",
    component: 'kube-apiserver',
    files: { 'pki/encryption.yaml': ENCRYPTION_WITH_PLACEHOLDER },
    flags: { 'encryption-provider-config': `${PKI}/encryption.yaml` },
  },
  // https://github.com/kubernetes/kubeadm/issues/798
  {
    id: 'apiserver-no-anonymous',
    title: 'It refuses anonymous requests, such as its probes',
    component: 'kube-apiserver',
    flags: { 'anonymous-auth': 'false' },
  },
  // https://github.com/etcd-io/etcd/issues/14497
  {
    id: 'etcd-quota-exceeded',
    title: 'Its database exceeds its quota',
    component: 'etcd',
    flags: { 'quota-backend-bytes': '16384' },
    waitS: 15,
    kubectl: ['create configmap after-quota --from-literal=a=b'],
  },
  // https://github.com/etcd-io/etcd/issues/15834
  {
    id: 'etcd-database-garbled',
    title: 'Its database file is garbled',
    component: 'etcd',
    files: { '/var/lib/etcd/member/snap/db': 'not a database\n'.repeat(2_200) },
  },
  // https://github.com/etcd-io/etcd/issues/9785
  {
    id: 'etcd-certificate-usage',
    title: "Its serving certificate isn't valid for a client",
    component: 'etcd',
    certificates: { 'pki/etcd/server': { usages: 'serverAuth' } },
  },
  // https://github.com/kubernetes/website/issues/27816
  {
    id: 'scheduler-config-missing',
    title: 'Its configuration file is missing',
    component: 'kube-scheduler',
    flags: { config: '/etc/kubernetes/scheduler-config.yaml' },
  },
  // https://github.com/kubernetes/kubeadm/issues/1546
  {
    id: 'scheduler-server-ca',
    title: "Its kubeconfig lacks the server's CA",
    component: 'kube-scheduler',
    files: { 'scheduler.conf': { replace: / *certificate-authority-data: .*\n/, with: '' } },
  },
  // https://github.com/kubernetes-sigs/kubespray/issues/11134
  {
    id: 'scheduler-authentication-reader',
    title: "It may not read the API server's authentication ConfigMap",
    component: 'kube-scheduler',
    before: ['delete rolebinding system::extension-apiserver-authentication-reader -n kube-system'],
  },
  // https://github.com/kubernetes/kubernetes/issues/108380
  {
    id: 'controllers-etcd-stops',
    title: 'etcd stops later',
    component: 'kube-controller-manager',
    stopped: ['etcd'],
    keepsRunning: true,
    waitS: 20,
  },
  // https://github.com/apache/cloudstack/issues/9418
  {
    id: 'controllers-certificate-expired',
    title: 'Its client certificate has expired',
    component: 'kube-controller-manager',
    certificates: { 'controller-manager.conf': { isExpired: true } },
  },
  // https://github.com/kubernetes/kubeadm/issues/2327
  {
    id: 'controllers-pod-range-small',
    title: "The pods' address range is smaller than one node's",
    component: 'kube-controller-manager',
    flags: { 'allocate-node-cidrs': 'true', 'cluster-cidr': '10.244.0.0/25' },
    waitS: 20,
  },
];
