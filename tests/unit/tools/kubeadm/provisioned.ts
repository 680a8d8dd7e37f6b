/** The inputs from which kubeadm makes the files of a control plane node. */
import { CURRENT, releaseNamed } from '#releases';
import { createCrypto } from '../../../../src/os/host/crypto/pure-crypto.ts';
import { seededRandom } from '../../../../src/os/host/machine/random.ts';
import { defaultClusterConfiguration, derivedClusterPki, type ClusterConfiguration } from '../../../../src/tools/kubeadm/index.ts';

export const nowMs = Date.UTC(2026, 0, 5, 9);
export const cluster: ClusterConfiguration = {
  ...defaultClusterConfiguration,
  kubernetesVersion: releaseNamed(CURRENT).version,
  controlPlaneEndpoint: '10.0.0.10:6443',
};
export const node = { name: 'control-plane-1', address: '10.0.0.11' };
export const make = (seed = 'kubeadm') => {
  const crypto = createCrypto(seededRandom(seed));
  return { crypto, pki: derivedClusterPki(() => crypto, nowMs) };
};
