/** The broken states, by component and by what it depends on. state.ts explains the fields. */
import { REPORTED } from './reported-states.ts';
import type { Change, Component, State } from './state.ts';

const PKI = '/etc/kubernetes/pki';

const statesOf = (component: Component, prefix: string, states: readonly Omit<State, 'component'>[]): State[] =>
  states.map((state) => ({ ...state, id: `${prefix}-${state.id}`, component }));

function encryptionWith(name: string, secret: string): Change {
  const providers = [{ aescbc: { keys: [{ name, secret: btoa(secret.repeat(32)) }] } }, { identity: {} }];
  const resources = [{ resources: ['secrets'], providers }];
  return {
    files: {
      'pki/encryption.yaml': JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources }),
    },
    flags: { 'encryption-provider-config': `${PKI}/encryption.yaml` },
  };
}

const WITH_ENCRYPTED_SECRET = {
  setup: encryptionWith('key1', 'a'),
  before: ['create secret generic password --from-literal=a=b'],
  kubectl: ['get secret password -o name', 'get secrets -o name'],
};

const API_SERVER = statesOf('kube-apiserver', 'apiserver', [
  { id: 'etcd-down', title: 'etcd is down at the start', stopped: ['etcd'] },
  { id: 'etcd-stops', title: 'etcd stops later', stopped: ['etcd'], keepsRunning: true },
  { id: 'etcd-peer-port', title: "It dials etcd's peer port on loopback", flags: { 'etcd-servers': 'https://127.0.0.1:2380' } },
  { id: 'etcd-http', title: 'It dials etcd without TLS', flags: { 'etcd-servers': 'http://127.0.0.1:2379' } },
  { id: 'etcd-ca', title: 'It trusts the wrong CA for etcd', flags: { 'etcd-cafile': `${PKI}/ca.crt` } },
  {
    id: 'etcd-client-ca',
    title: 'Its certificate for etcd is from another CA',
    certificates: { 'pki/apiserver-etcd-client': { ca: 'pki/ca' } },
  },
  {
    id: 'etcd-client-expired',
    title: 'Its certificate for etcd has expired',
    certificates: { 'pki/apiserver-etcd-client': { isExpired: true } },
  },
  { id: 'etcd-key-missing', title: 'Its key for etcd is missing', files: { 'pki/apiserver-etcd-client.key': null } },
  { id: 'certificate-missing', title: 'Its serving certificate is missing', files: { 'pki/apiserver.crt': null } },
  {
    id: 'key-mismatch',
    title: "Its key doesn't match its certificate",
    files: { 'pki/apiserver.key': { copyOf: 'pki/front-proxy-client.key' } },
  },
  { id: 'certificate-expired', title: 'Its serving certificate has expired', certificates: { 'pki/apiserver': { isExpired: true } } },
  {
    id: 'certificate-names',
    title: "Its certificate lacks the node's address",
    certificates: { 'pki/apiserver': { names: 'DNS:kubernetes,IP:10.96.0.1' } },
  },
  { id: 'client-ca', title: 'It trusts the wrong CA for clients', flags: { 'client-ca-file': `${PKI}/etcd/ca.crt` } },
  { id: 'front-proxy-ca-empty', title: "The front proxy's CA file is empty", files: { 'pki/front-proxy-ca.crt': '' } },
  { id: 'signing-key-garbled', title: 'The key that signs tokens is garbled', files: { 'pki/sa.key': 'not a key\n' } },
  { id: 'port-taken', title: 'Its port is taken', flags: { 'secure-port': '2379' } },
  { id: 'no-rbac', title: 'RBAC is turned off', flags: { 'authorization-mode': 'Node' } },
  {
    id: 'encryption-off',
    title: 'Its encryption flag is removed',
    ...WITH_ENCRYPTED_SECRET,
    flags: { 'encryption-provider-config': null },
  },
  { id: 'encryption-key', title: 'Its encryption key is replaced', ...WITH_ENCRYPTED_SECRET, ...encryptionWith('key2', 'b') },
]);

const ETCD = statesOf('etcd', 'etcd', [
  { id: 'certificate-missing', title: 'Its serving certificate is missing', files: { 'pki/etcd/server.crt': null } },
  { id: 'peer-key-mismatch', title: "Its peer key doesn't match", files: { 'pki/etcd/peer.key': { copyOf: 'pki/etcd/server.key' } } },
  { id: 'certificate-expired', title: 'Its serving certificate has expired', certificates: { 'pki/etcd/server': { isExpired: true } } },
  {
    id: 'client-ca',
    title: 'It trusts the wrong CA for clients',
    files: { 'pki/etcd/other.crt': { copyOf: 'pki/ca.crt' } },
    flags: { 'trusted-ca-file': `${PKI}/etcd/other.crt` },
  },
  { id: 'port-taken', title: 'Its client port is taken', flags: { 'listen-client-urls': 'https://127.0.0.1:6443' } },
  { id: 'address-gone', title: "Its peer address isn't the node's", flags: { 'listen-peer-urls': 'https://10.0.0.99:2380' } },
  { id: 'disk-full', title: 'Its disk fills up', isDiskFull: true, keepsRunning: true },
]);

const SCHEDULER = statesOf('kube-scheduler', 'scheduler', [
  { id: 'apiserver-down', title: 'The API server is down at the start', stopped: ['kube-apiserver'] },
  { id: 'apiserver-stops', title: 'The API server stops later', stopped: ['kube-apiserver'], keepsRunning: true, waitS: 15 },
  { id: 'kubeconfig-missing', title: 'Its kubeconfig is missing', flags: { kubeconfig: '/etc/kubernetes/schedulerr.conf' } },
  {
    id: 'server-name',
    title: "The server's certificate lacks the address that it dials",
    files: { 'scheduler.conf': { replace: '10.0.0.11', with: '127.0.0.1' } },
  },
  { id: 'certificate-expired', title: 'Its client certificate has expired', certificates: { 'scheduler.conf': { isExpired: true } } },
  { id: 'binding-deleted', title: 'Its ClusterRoleBinding is deleted', before: ['delete clusterrolebinding system:kube-scheduler'] },
  { id: 'port-taken', title: 'Its port is taken', flags: { 'secure-port': '2379' } },
]);

const CONTROLLER_MANAGER = statesOf('kube-controller-manager', 'controllers', [
  {
    id: 'wrong-port',
    title: 'Its kubeconfig has the wrong port',
    files: { 'controller-manager.conf': { replace: ':6443', with: ':6444' } },
  },
  { id: 'kubeconfig-empty', title: 'Its kubeconfig is empty', files: { 'controller-manager.conf': '' } },
  {
    id: 'certificate-ca',
    title: 'Its client certificate is from another CA',
    certificates: { 'controller-manager.conf': { ca: 'pki/etcd/ca' } },
  },
  {
    id: 'wrong-user',
    title: 'Its certificate names another user',
    certificates: { 'controller-manager.conf': { subject: '/CN=kube-controller-manager' } },
  },
  { id: 'root-ca-missing', title: 'The CA file for pods is missing', flags: { 'root-ca-file': `${PKI}/root.crt` } },
  { id: 'signing-key-mismatch', title: "The CA's key doesn't match", files: { 'pki/ca.key': { copyOf: 'pki/front-proxy-ca.key' } } },
  {
    id: 'binding-deleted',
    title: "A controller's ClusterRoleBinding is deleted",
    before: ['delete clusterrolebinding system:controller:deployment-controller'],
  },
]);

export const STATES: readonly State[] = [...API_SERVER, ...ETCD, ...SCHEDULER, ...CONTROLLER_MANAGER, ...REPORTED];
