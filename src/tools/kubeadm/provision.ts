/**
 * Builds the files that each kind of machine needs before its first boot. They're the files that kubeadm init and join write, but these
 * functions do no I/O and don't wait.
 */
import type { Crypto } from '#host';
import type { ClusterConfiguration, EtcdMember, GeneratedFile, NodeConfiguration } from './configuration.ts';
import { controlPlaneKubeconfigs, kubeletIdentity, workerKubeconfig } from './kubeconfigs.ts';
import { kubeletFiles } from './kubelet-start.ts';
import {
  controlPlaneCertificates,
  etcdCertificates,
  PRESIGNED_CREDENTIALS,
  PKI_DIRECTORY,
  sharedPkiFiles,
  type ClusterPki,
} from './pki.ts';
import { apiServerPod, controllerManagerPod, etcdPod, manifestFile, MANIFESTS_DIRECTORY, schedulerPod } from './static-pods.ts';

export interface ProvisioningInput {
  readonly crypto: Crypto;
  /** The wall-clock time at which certificates are issued. */
  readonly nowMs: number;
  readonly pki: ClusterPki;
  readonly cluster: ClusterConfiguration;
  readonly node: NodeConfiguration;
}

/** How a control plane's etcd member starts (stacked topology). */
export interface EtcdStart {
  /** The initial cluster, this member included. */
  readonly members: readonly EtcdMember[];
  /** Whether the etcd cluster is already running and this member has been added to it. */
  readonly isJoining: boolean;
}

/** Returns a control plane node's files. With external etcd, `etcd` is undefined. */
export function provisionControlPlane(input: ProvisioningInput, etcd: EtcdStart | undefined): GeneratedFile[] {
  const { crypto, nowMs, pki, cluster, node } = input;
  return [
    ...sharedPkiFiles(crypto, pki, etcd !== undefined),
    ...controlPlaneCertificates(crypto, nowMs, pki, cluster, node),
    ...(etcd ? etcdCertificates(crypto, nowMs, pki, cluster, node) : []),
    ...controlPlaneKubeconfigs(crypto, nowMs, pki, cluster, node),
    ...kubeletFiles(cluster, node),
    ...(etcd ? [manifestFile(etcdPod(cluster, node, etcd.members, etcd.isJoining))] : []),
    manifestFile(apiServerPod(cluster, node)),
    manifestFile(controllerManagerPod(cluster)),
    manifestFile(schedulerPod(cluster)),
  ];
}

/** Returns a worker node's files: the CA certificate, and the kubelet's credentials and configuration. */
export function provisionWorker(input: ProvisioningInput, firstControlPlane: NodeConfiguration): GeneratedFile[] {
  const { crypto, nowMs, pki, cluster, node } = input;
  return [
    { path: `${PKI_DIRECTORY}/ca.crt`, content: crypto.certificatesToPem([pki.ca.certificate]), mode: 0o644 },
    ...workerKubeconfig(crypto, nowMs, pki, cluster, node, firstControlPlane),
    ...kubeletFiles(cluster, node),
  ];
}

/** Returns the files of a dedicated etcd host: its certificates, its manifest, and the configuration for a standalone kubelet. */
export function provisionEtcdHost(input: ProvisioningInput, members: readonly EtcdMember[], isJoining = false): GeneratedFile[] {
  const { crypto, nowMs, pki, cluster, node } = input;
  const etcdCa = sharedPkiFiles(crypto, pki, true).filter((file) => file.path.startsWith(`${PKI_DIRECTORY}/etcd/`));
  const ca: GeneratedFile = { path: `${PKI_DIRECTORY}/ca.crt`, content: crypto.certificatesToPem([pki.ca.certificate]), mode: 0o644 };
  return [
    ca,
    ...etcdCa,
    ...etcdCertificates(crypto, nowMs, pki, cluster, node),
    ...kubeletFiles(cluster, node),
    manifestFile(etcdPod(cluster, node, members, isJoining)),
  ];
}

/**
 * Returns the files that a machine needs before it joins a running cluster. A control plane node gets the shared certificates, as if an
 * administrator had copied them. A worker node gets signed kubelet credentials, and an etcd host gets everything except its manifest.
 */
export function joiningFiles(
  input: ProvisioningInput,
  role: 'control-plane' | 'worker' | 'etcd' | 'load-balancer' | 'workstation',
): GeneratedFile[] {
  const { crypto, nowMs, pki, cluster, node } = input;
  switch (role) {
    case 'control-plane': {
      const isStacked = cluster.etcd.kind === 'local';
      const etcdClient = controlPlaneCertificates(crypto, nowMs, pki, cluster, node).filter(({ path }) =>
        path.includes('apiserver-etcd-client'),
      );
      return [...sharedPkiFiles(crypto, pki, isStacked), ...(isStacked ? [] : etcdClient)];
    }
    case 'worker': {
      const { chain, key } = kubeletIdentity(crypto, nowMs, pki, node);
      return [
        { path: `${PRESIGNED_CREDENTIALS}.crt`, content: crypto.certificatesToPem(chain), mode: 0o600 },
        { path: `${PRESIGNED_CREDENTIALS}.key`, content: crypto.keyToPem(key), mode: 0o600 },
      ];
    }
    case 'etcd':
      return provisionEtcdHost(input, []).filter(({ path }) => !path.startsWith(MANIFESTS_DIRECTORY));
    case 'load-balancer':
    case 'workstation':
      throw new Error(`a ${role} does not join a cluster`);
  }
}
