/**
 * The API objects of kubeadm's upload-config, bootstrap-token and addon phases, in creation order.
 * These functions only build the data. Callers send it to the API server.
 */
import type { Crypto } from '#host';
import { encodeBase64, formatDuration, isoSeconds } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import { clusterRoleBinding, configMap, group, type ApiObject } from './api-objects.ts';
import { coreDnsObjects } from './addons/coredns.ts';
import { kubeProxyObjects } from './addons/kube-proxy.ts';
import {
  argumentList,
  clusterRelease,
  clusterServer,
  DEFAULT_REGISTRY,
  etcdDataOf,
  etcdFilesOf,
  type ClusterConfiguration,
  type ExtraArgs,
  type NodeConfiguration,
} from './configuration.ts';
import { kubeletConfiguration } from './kubelet-start.ts';
import { CA_VALIDITY_MS, KUBELET_CLIENT, VALIDITY_MS, type KnownCa } from './pki.ts';

const RBAC = 'rbac.authorization.k8s.io/v1';
const SYSTEM = 'kube-system';

const role = (name: string, namespace: string, rules: readonly object[]): ApiObject => ({
  apiVersion: RBAC,
  kind: 'Role',
  metadata: { name, namespace },
  rules,
});
const roleBinding = (name: string, namespace: string, subjects: readonly object[]): ApiObject => ({
  apiVersion: RBAC,
  kind: 'RoleBinding',
  metadata: { name, namespace },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
  subjects,
});
const reads = (resources: readonly string[], resourceNames: readonly string[]): object => ({
  apiGroups: [''],
  resourceNames,
  resources,
  verbs: ['get'],
});

const user = (name: string): object => ({ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name });

const TOKEN_GROUP = 'system:bootstrappers:kubeadm:default-node-token';

/** Returns `extraArgs` in v1beta4's list form. Omits the field if there are no arguments. */
function extraArgsField(extra: ExtraArgs | undefined): { extraArgs?: { name: string; value: string }[] } {
  const extraArgs = argumentList(extra);
  return extraArgs.length > 0 ? { extraArgs } : {};
}

function etcdSection(cluster: ClusterConfiguration): object {
  const { etcd, extraArgs, extras } = cluster;
  if (etcd.kind === 'external') {
    const { caFile, certFile, keyFile } = etcdFilesOf(cluster);
    return { external: { caFile, certFile, endpoints: [...etcd.endpoints], keyFile } };
  }
  const { imageRepository, imageTag } = etcd;
  const image = { ...(imageRepository && { imageRepository }), ...(imageTag && { imageTag }) };
  return { local: { dataDir: etcdDataOf(cluster), ...extraArgsField(extraArgs?.etcd), ...image, ...extras?.['etcd'] } };
}

/** The ClusterConfiguration as the ConfigMap kubeadm-config shows it. */
export function clusterConfigurationText(cluster: ClusterConfiguration): string {
  return writeYaml({
    apiServer: {
      ...(cluster.certSANs.length && { certSANs: [...cluster.certSANs] }),
      ...extraArgsField(cluster.extraArgs?.apiServer),
      ...cluster.extras?.['kube-apiserver'],
    },
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    caCertificateValidityPeriod: formatDuration(cluster.caCertificateValidityMs ?? CA_VALIDITY_MS),
    certificateValidityPeriod: formatDuration(cluster.certificateValidityMs ?? VALIDITY_MS),
    certificatesDir: '/etc/kubernetes/pki',
    clusterName: cluster.clusterName,
    ...(cluster.controlPlaneEndpoint && { controlPlaneEndpoint: cluster.controlPlaneEndpoint }),
    controllerManager: { ...extraArgsField(cluster.extraArgs?.controllerManager), ...cluster.extras?.['kube-controller-manager'] },
    dns: { ...cluster.dns },
    encryptionAlgorithm: cluster.encryptionAlgorithm || 'ECDSA-P256',
    etcd: etcdSection(cluster),
    imageRepository: cluster.imageRepository || DEFAULT_REGISTRY,
    kind: 'ClusterConfiguration',
    kubernetesVersion: cluster.kubernetesVersion,
    networking: {
      dnsDomain: cluster.dnsDomain,
      ...(cluster.podSubnet && { podSubnet: cluster.podSubnet }),
      serviceSubnet: cluster.serviceSubnet,
    },
    proxy: { ...cluster.proxy },
    scheduler: { ...extraArgsField(cluster.extraArgs?.scheduler), ...cluster.extras?.['kube-scheduler'] },
  });
}

/** The upload-config phase's ConfigMaps and RBAC objects. */
export function uploadConfigObjects(cluster: ClusterConfiguration): ApiObject[] {
  return [
    clusterRoleBinding('kubeadm:cluster-admins', 'cluster-admin', [group('kubeadm:cluster-admins')]),
    configMap('kubeadm-config', SYSTEM, { ClusterConfiguration: clusterConfigurationText(cluster) }),
    role('kubeadm:nodes-kubeadm-config', SYSTEM, [reads(['configmaps'], ['kubeadm-config'])]),
    roleBinding('kubeadm:nodes-kubeadm-config', SYSTEM, [group(TOKEN_GROUP), group('system:nodes')]),
    configMap('kubelet-config', SYSTEM, { kubelet: writeYaml(kubeletConfiguration(cluster)) }),
    role('kubeadm:kubelet-config', SYSTEM, [reads(['configmaps'], ['kubelet-config'])]),
    roleBinding('kubeadm:kubelet-config', SYSTEM, [group('system:nodes'), group(TOKEN_GROUP)]),
  ];
}

/** The Role and RoleBinding that let joining nodes read a Secret with their bootstrap token. */
export const secretReaders = (secret: string): ApiObject[] => [
  role(`kubeadm:${secret}`, SYSTEM, [reads(['secrets'], [secret])]),
  roleBinding(`kubeadm:${secret}`, SYSTEM, [group(TOKEN_GROUP)]),
];

/** A bootstrap token's default lifetime. */
const TOKEN_TTL_MS = 24 * 60 * 60 * 1000;

export interface TokenOptions {
  readonly description?: string;
  /** The token's lifetime. 0 means that it never expires. */
  readonly ttlMs?: number;
  /** An absolute expiration time, which overrides `ttlMs`. */
  readonly expires?: string;
  readonly usages?: readonly string[];
  readonly groups?: readonly string[];
}

/** Builds the Secret for a bootstrap token such as `abcdef.0123456789abcdef`. It expires `ttlMs` after `nowMs`, or never if that's 0. */
export function bootstrapTokenSecret(token: string, nowMs: number, options: TokenOptions = {}): ApiObject {
  const {
    description = "The default bootstrap token generated by 'kubeadm init'.",
    ttlMs = TOKEN_TTL_MS,
    usages = ['authentication', 'signing'],
    groups = [TOKEN_GROUP],
  } = options;
  const [id = '', secret = ''] = token.split('.');
  const data: Record<string, string> = {
    ...(groups.length > 0 && { 'auth-extra-groups': groups.join(',') }),
    ...(description && { description }),
    ...(ttlMs > 0 && { expiration: isoSeconds(nowMs + ttlMs) }),
    ...(options.expires && { expiration: options.expires }),
    'token-id': id,
    'token-secret': secret,
    ...Object.fromEntries([...usages].sort().map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  };
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `bootstrap-token-${id}`, namespace: SYSTEM },
    data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, encodeBase64(value)])),
    type: 'bootstrap.kubernetes.io/token',
  };
}

/** The bootstrap-token phase's objects: the token, its RBAC, and the cluster-info ConfigMap that anonymous clients can read. */
export function bootstrapTokenObjects(
  crypto: Crypto,
  pki: KnownCa,
  cluster: ClusterConfiguration,
  first: NodeConfiguration,
  token: string,
  nowMs: number,
  options?: TokenOptions,
): ApiObject[] {
  const caData = encodeBase64(crypto.certificatesToPem([pki.ca.certificate]));
  const info = {
    apiVersion: 'v1',
    clusters: [{ cluster: { 'certificate-authority-data': caData, server: clusterServer(cluster, first) }, name: '' }],
    contexts: null,
    'current-context': '',
    kind: 'Config',
    preferences: {},
    users: null,
  };
  return [
    bootstrapTokenSecret(token, nowMs, options),
    {
      apiVersion: RBAC,
      kind: 'ClusterRole',
      metadata: { name: 'kubeadm:get-nodes' },
      rules: [{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }],
    },
    clusterRoleBinding('kubeadm:get-nodes', 'kubeadm:get-nodes', [group(TOKEN_GROUP)]),
    clusterRoleBinding('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', [group(TOKEN_GROUP)]),
    clusterRoleBinding('kubeadm:node-autoapprove-bootstrap', 'system:certificates.k8s.io:certificatesigningrequests:nodeclient', [
      group(TOKEN_GROUP),
    ]),
    clusterRoleBinding(
      'kubeadm:node-autoapprove-certificate-rotation',
      'system:certificates.k8s.io:certificatesigningrequests:selfnodeclient',
      [group('system:nodes')],
    ),
    ...(clusterRelease(cluster).has('kubeadmBindsKubeletClient')
      ? [clusterRoleBinding('kubeadm:apiserver-kubelet-client', 'system:kubelet-api-admin', [user(KUBELET_CLIENT)])]
      : []),
    configMap('cluster-info', 'kube-public', { kubeconfig: writeYaml(info) }),
    role('kubeadm:bootstrap-signer-clusterinfo', 'kube-public', [reads(['configmaps'], ['cluster-info'])]),
    roleBinding('kubeadm:bootstrap-signer-clusterinfo', 'kube-public', [user('system:anonymous')]),
  ];
}

function addonObjects(cluster: ClusterConfiguration, first: NodeConfiguration): ApiObject[] {
  return [...coreDnsObjects(cluster, clusterRelease(cluster)), ...kubeProxyObjects(cluster, clusterServer(cluster, first))];
}

/** All objects that `kubeadm init` creates, in order. Labeling and tainting control plane nodes is a separate step. */
export function initObjects(
  crypto: Crypto,
  pki: KnownCa,
  cluster: ClusterConfiguration,
  first: NodeConfiguration,
  token: string,
  nowMs: number,
): ApiObject[] {
  return [
    ...uploadConfigObjects(cluster),
    ...bootstrapTokenObjects(crypto, pki, cluster, first, token, nowMs),
    ...addonObjects(cluster, first),
  ];
}
