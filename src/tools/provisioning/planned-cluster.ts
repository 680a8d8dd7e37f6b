/** Turns the lab's plan and seed into the cluster's kubeadm configuration and certificate authorities. */
import type { management } from '#contracts';
import { createCrypto, seededRandom, type Crypto } from '#host';
import {
  defaultClusterConfiguration,
  derivedClusterPki,
  type ClusterConfiguration,
  type ClusterPki,
  type NodeConfiguration,
} from '#kubeadm';
import { isKillercoda, isMinikube, releaseNamed } from '#releases';
import type { Signers } from './certificates/reissue.ts';
import { KILLERCODA_CONFIGURATION, KILLERCODA_STORAGE_CLASS } from './profile.ts';

/** The part of the lab's cluster spec that provisioning needs, passed as plain data. */
export interface ProvisionedSpec {
  readonly kubernetesVersion?: string;
  readonly profile?: string;
  readonly untainted?: boolean | undefined;
  readonly topology: 'stacked' | 'external';
  readonly podStartMs?: number;
  readonly proxyMode: 'iptables' | 'ipvs' | 'nftables';
  readonly etcd: { readonly heartbeatMs: number; readonly electionMs: number; readonly quotaBytes: number };
  readonly extraArgs: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** A machine as the lab planned it. */
export interface ProvisionedMachine extends NodeConfiguration {
  readonly role: management.BootMessage['role'];
  readonly zone: string;
  readonly isInCloud?: boolean;
  /** Whether the machine was added to a running cluster, which it then joins at its first boot. */
  readonly joins?: boolean;
  /** `kubeadm join …` with a token, for machines that join. */
  readonly joinCommand?: string;
}

/** The `provisioning` field of a boot message. */
export interface Provisioning {
  readonly spec: ProvisionedSpec;
  readonly machines: readonly ProvisionedMachine[];
  /** The names of the machines that are powered off. */
  readonly off?: readonly string[];
  readonly createdWallMs: number;
}

/** The kubeadm configuration, CAs and hosts of the cluster that the lab builds. */
export interface PlannedCluster {
  readonly configuration: ClusterConfiguration;
  /** The control plane endpoint's address. It's empty if the lab builds no cluster. */
  readonly endpointAddress: string;
  readonly isInCloud: boolean;
  /** Whether the learner's kubeconfig and the default StorageClass are like minikube's. */
  readonly isMinikube: boolean;
  /** The name of the default StorageClass. */
  readonly storageClass: string;
  /** Whether control plane nodes get kubeadm's taint. They don't with `untainted`, in minikube, or as Killercoda's only node. */
  readonly taintsControlPlanes: boolean;
  readonly controlPlanes: readonly NodeConfiguration[];
  /** The machines that run etcd. In a stacked topology, they're the control plane nodes. */
  readonly etcdHosts: readonly NodeConfiguration[];
  readonly createdWallMs: number;
  /** The CAs, each derived from the seed on first use. */
  readonly pki: ClusterPki;
  /** Returns the CAs that can reissue the cluster's certificates, including the given ones from its disks. */
  readonly signersWith: (authorities: readonly management.AuthorityFiles[]) => Signers;
}

/** Returns a deterministic Crypto with its own random stream for each `part`. */
export type CryptoOf = (part: string) => Crypto;

export const derivedFrom =
  (seed: string): CryptoOf =>
  (part) =>
    createCrypto(seededRandom(`${seed}/${part}`));

/** Derives the cluster's configuration and CAs from the seed and the plan. */
export function plannedCluster(
  seed: string,
  { spec, machines, createdWallMs }: Provisioning,
  cryptoOf: CryptoOf = derivedFrom(seed),
): PlannedCluster {
  const hosts = (role: ProvisionedMachine['role']): NodeConfiguration[] =>
    machines.filter((machine) => machine.role === role && !machine.joins).map(({ name, address }) => ({ name, address }));
  const controlPlanes = hosts('control-plane');
  const etcdHosts = spec.topology === 'stacked' ? controlPlanes : hosts('etcd');
  const endpointAddress = hosts('load-balancer')[0]?.address ?? controlPlanes[0]?.address ?? '';
  const { heartbeatMs, electionMs, quotaBytes } = spec.etcd;
  const pki = derivedClusterPki((part) => cryptoOf(`authorities/${part}`), createdWallMs);
  return {
    configuration: {
      ...defaultClusterConfiguration,
      ...(isKillercoda(spec) && KILLERCODA_CONFIGURATION),
      kubernetesVersion: releaseNamed(spec.kubernetesVersion).version,
      ...(spec.proxyMode !== 'iptables' && { kubeProxy: { mode: spec.proxyMode } }),
      controlPlaneEndpoint: `${endpointAddress}:6443`,
      etcd:
        spec.topology === 'stacked'
          ? { kind: 'local' }
          : { kind: 'external', endpoints: etcdHosts.map(({ address }) => `https://${address}:2379`) },
      extraArgs: {
        apiServer: { ...spec.extraArgs['kube-apiserver'] },
        controllerManager: { ...spec.extraArgs['kube-controller-manager'] },
        scheduler: { ...spec.extraArgs['kube-scheduler'] },
        etcd: {
          // The real kubeadm writes none of these flags.
          ...(heartbeatMs !== 100 && { 'heartbeat-interval': `${heartbeatMs}` }),
          ...(electionMs !== 1_000 && { 'election-timeout': `${electionMs}` }),
          ...(quotaBytes !== 2 * 1024 ** 3 && { 'quota-backend-bytes': `${quotaBytes}` }),
          ...spec.extraArgs['etcd'],
        },
      },
    },
    endpointAddress,
    isInCloud: machines.some(({ isInCloud }) => isInCloud),
    isMinikube: isMinikube(spec),
    storageClass: isKillercoda(spec) ? KILLERCODA_STORAGE_CLASS : 'standard',
    taintsControlPlanes: !spec.untainted && !isMinikube(spec) && (!isKillercoda(spec) || hosts('worker').length > 0),
    controlPlanes,
    etcdHosts,
    createdWallMs,
    pki,
    signersWith: (authorities) => ({ pki, authorities, cryptoOf }),
  };
}
