/** The kubelet's configuration (kubeadm's phase kubelet-start) and the flags systemd starts it with. */
import { applyMergePatch } from '#apimachinery';
import { RESOLVED_FILES, type Files } from '#host';
import { taintText } from '#rules';
import { readYaml, writeYaml } from '#stdlib/yaml';
import {
  addressInSubnet,
  clusterRelease,
  flagsOf,
  imageOf,
  type ClusterConfiguration,
  type GeneratedFile,
  type NodeConfiguration,
} from './configuration.ts';
import { MANIFESTS_DIRECTORY } from './static-pods.ts';

export const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
export const KUBELET_FLAGS = '/var/lib/kubelet/kubeadm-flags.env';
export const INSTANCE_CONFIG = '/var/lib/kubelet/instance-config.yaml';
export const RUNTIME_ENDPOINT = 'unix:///run/containerd/containerd.sock';

/** Returns the cluster's KubeletConfiguration, which is also stored in the kubelet-config ConfigMap. */
export function kubeletConfiguration(cluster: ClusterConfiguration): Record<string, unknown> {
  const defaults = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    authentication: {
      anonymous: { enabled: false },
      webhook: { cacheTTL: '0s', enabled: true },
      x509: { clientCAFile: '/etc/kubernetes/pki/ca.crt' },
    },
    authorization: { mode: 'Webhook', webhook: { cacheAuthorizedTTL: '0s', cacheUnauthorizedTTL: '0s' } },
    cgroupDriver: 'systemd',
    clusterDNS: [addressInSubnet(cluster.serviceSubnet, 10)],
    clusterDomain: cluster.dnsDomain,
    containerRuntimeEndpoint: RUNTIME_ENDPOINT,
    cpuManagerReconcilePeriod: '0s',
    crashLoopBackOff: {},
    evictionPressureTransitionPeriod: '0s',
    fileCheckFrequency: '0s',
    healthzBindAddress: '127.0.0.1',
    healthzPort: 10248,
    httpCheckFrequency: '0s',
    imageMaximumGCAge: '0s',
    imageMinimumGCAge: '0s',
    kind: 'KubeletConfiguration',
    logging: { flushFrequency: 0, options: { json: { infoBufferSize: '0' }, text: { infoBufferSize: '0' } }, verbosity: 0 },
    memorySwap: {},
    nodeStatusReportFrequency: '0s',
    nodeStatusUpdateFrequency: '0s',
    rotateCertificates: true,
    runtimeRequestTimeout: '0s',
    shutdownGracePeriod: '0s',
    shutdownGracePeriodCriticalPods: '0s',
    staticPodPath: MANIFESTS_DIRECTORY,
    streamingConnectionIdleTimeout: '0s',
    syncFrequency: '0s',
    volumeStatsAggPeriod: '0s',
  };
  return applyMergePatch(defaults, cluster.kubelet ?? {}) as Record<string, unknown>;
}

/**
 * Points the kubelet's `resolvConf` to the upstream DNS servers if the machine runs systemd-resolved, because pods can't reach its local
 * stub resolver. Returns other files unchanged.
 */
export const withNodeResolver = <File extends GeneratedFile>(files: Files, file: File): File =>
  file.path === KUBELET_CONFIG && files.stat(RESOLVED_FILES.upstream)
    ? { ...file, content: writeYaml({ resolvConf: RESOLVED_FILES.upstream, ...(readYaml(file.content) as object) }) }
    : file;

/** Returns instance-config.yaml, whose settings override the cluster's KubeletConfiguration on one node. */
export const instanceConfigFile = (endpoint = RUNTIME_ENDPOINT): GeneratedFile => ({
  path: INSTANCE_CONFIG,
  content: `containerRuntimeEndpoint: "${endpoint}"\n`,
  mode: 0o644,
});

export const kubeletFlagsFile = (flags: readonly string[]): GeneratedFile => ({
  path: KUBELET_FLAGS,
  content: `KUBELET_KUBEADM_ARGS="${flags.join(' ')}"\n`,
  mode: 0o644,
});

/** Returns the kubelet's configuration and flag files. --hostname-override is set only if the node's name differs from `hostname`. */
export function kubeletFiles(
  cluster: ClusterConfiguration,
  node: NodeConfiguration,
  hostname = node.name,
  kubeadm = clusterRelease(cluster),
  registeredTaints: NodeConfiguration['taints'] = [],
): GeneratedFile[] {
  const hasInstanceConfig = kubeadm.has('kubeadmInstanceConfig');
  return [
    { path: KUBELET_CONFIG, content: writeYaml(kubeletConfiguration(cluster)), mode: 0o644 },
    ...(hasInstanceConfig ? [instanceConfigFile()] : []),
    kubeletFlagsFile(
      flagsOf({
        'container-runtime-endpoint': hasInstanceConfig ? undefined : RUNTIME_ENDPOINT,
        'node-ip': node.machineAddress ?? node.address,
        'hostname-override': node.name === hostname ? undefined : node.name,
        'pod-infra-container-image': kubeadm.has('kubeadmDropsPauseFlag') ? undefined : imageOf(cluster, 'pause', kubeadm),
        'register-with-taints': registeredTaints.map(taintText).join(',') || undefined,
        ...node.kubeletArgs,
      }),
    ),
  ];
}
