/** The certificates that `kubeadm init` and `kubeadm join` create, and what they print for each. */
import type { ClusterConfiguration, NodeConfiguration } from './configuration.ts';
import { apiServerRequests, etcdRequests } from './pki.ts';

/** Each certificate's name in kubeadm, its path under the PKI directory, and the CA that signs it. */
export const CERTIFICATES: readonly (readonly [name: string, path: string, authority?: string])[] = [
  ['ca', 'ca'],
  ['apiserver', 'apiserver', 'ca'],
  ['apiserver-kubelet-client', 'apiserver-kubelet-client', 'ca'],
  ['front-proxy-ca', 'front-proxy-ca'],
  ['front-proxy-client', 'front-proxy-client', 'front-proxy-ca'],
  ['etcd-ca', 'etcd/ca'],
  ['etcd-server', 'etcd/server', 'etcd/ca'],
  ['etcd-peer', 'etcd/peer', 'etcd/ca'],
  ['etcd-healthcheck-client', 'etcd/healthcheck-client', 'etcd/ca'],
  ['apiserver-etcd-client', 'apiserver-etcd-client', 'etcd/ca'],
];

/** The lines that kubeadm prints for a new certificate. For a serving certificate, they include its DNS names and IP addresses. */
export function generatedText(cluster: ClusterConfiguration, node: NodeConfiguration, path: string): string {
  const generating = `[certs] Generating "${path}" certificate and key\n`;
  const planned = [...apiServerRequests(cluster, node), ...etcdRequests(cluster, node)];
  const { dnsNames, ipAddresses = [] } = planned.find(([name]) => name === path)?.[2] ?? {};
  if (!dnsNames) return generating;
  return `${generating}[certs] ${path} serving cert is signed for DNS names [${[...dnsNames].sort().join(' ')}] and IPs [${ipAddresses.join(' ')}]\n`;
}
