/**
 * The first half of `kubeadm join` on a worker node. At the first boot, the kubelet starts only once a signed kube-public/cluster-info can
 * be read anonymously. At later boots, it starts immediately.
 */
import { markWorker } from '#kubeadm';
import { readKubeconfig, resources, restClient } from '#client';
import type { Process, Program } from '#host';
import { releaseOf } from '#releases';

/** kubeadm's DiscoveryRetryInterval. */
const DISCOVERY_RETRY_MS = 5_000;
const MARK_RETRY_MS = 1_000;
const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
const MARKER = '/var/lib/kubeadm/join-finished';
const SIGNATURE = 'jws-kubeconfig-';

/** Rejects if cluster-info can't be read or isn't signed yet. */
async function discover(process: Process): Promise<void> {
  const { files, network, clock } = process;
  // Read cluster-info anonymously, because a real node has no certificate before it joins.
  const config = { ...readKubeconfig(process, KUBELET_CONF), identity: undefined };
  const client = restClient({ network, clock, files, config, userAgent: `kubeadm/v${releaseOf(process).minor}.0` });
  try {
    const { data = {} } = await client.get(resources.configmaps, 'cluster-info', 'kube-public');
    if (!Object.keys(data).some((key) => key.startsWith(SIGNATURE)))
      throw new Error('there is no JWS signed token in the cluster-info ConfigMap');
  } finally {
    client.close();
  }
}

/** Waits for the Node to register, and adds kubeadm's CRI socket annotation if the release uses it. */
async function markNode(process: Process): Promise<void> {
  const { files, network, clock, hostname, telemetry } = process;
  const config = readKubeconfig(process, KUBELET_CONF);
  const client = restClient({ network, clock, files, config, userAgent: `kubeadm/v${releaseOf(process).minor}.0` });
  for (;;) {
    try {
      await markWorker(client, hostname, releaseOf(process));
      client.close();
      return;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      telemetry.log('info', `[kubelet-start] ${error.message}, will try again`);
    }
    await clock.sleep(MARK_RETRY_MS);
  }
}

/** Reports readiness to systemd when the kubelet may start: after discovery at the first boot, and immediately at later boots. */
export const discoverCluster: Program = async (process) => {
  const { files, clock, telemetry } = process;
  const isJoining = (): boolean => !files.stat(MARKER) && files.stat(KUBELET_CONF) !== undefined;
  const isFirst = isJoining() || process.checkpoint.isResumed;
  while (isJoining()) {
    try {
      await discover(process);
      files.makeDirectory('/var/lib/kubeadm', { recursive: true });
      files.write(MARKER, 'done\n');
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      telemetry.log('info', `[discovery] Failed to request cluster-info, will try again: ${error.message}`);
      await clock.sleep(DISCOVERY_RETRY_MS);
    }
  }
  telemetry.report({ type: 'readiness', isReady: true });
  if (isFirst) await markNode(process);
  return 0;
};
