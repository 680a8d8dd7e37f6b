/** The API client and the marker file of the `kubeadm-init` unit, for the first boot and for the migrations of its objects. */
import { readKubeconfig, restClient, type RestClient } from '#client';
import type { Files, Process } from '#host';
import type { PlannedCluster } from './planned-cluster.ts';

export const INIT_MARKER = '/var/lib/kubeadm/init-finished';
/** The marker file's content. It says which objects the cluster has been given. */
export const INIT_FINISHED = 'done, network policies included\n';
export const INIT_CREDENTIALS = '/etc/kubernetes/super-admin.conf';
const RETRY_MS = 500;

/** Creates a client for the API server on this machine. */
export function initClient(process: Process, cluster: PlannedCluster): RestClient {
  const { files, clock, network } = process;
  const config = { ...readKubeconfig(process, INIT_CREDENTIALS), server: `https://${process.kernel!.facts.address}:6443` };
  return restClient({ network, clock, files, config, userAgent: `kubeadm/${cluster.configuration.kubernetesVersion}` });
}

export async function retryForever(process: Process, act: () => Promise<unknown>): Promise<void> {
  for (;;) {
    try {
      await act();
      return;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      process.telemetry.log('info', `kubeadm: ${error.message}; trying again`);
      await process.clock.sleep(RETRY_MS);
    }
  }
}

export async function markInitFinished(files: Files): Promise<void> {
  files.makeDirectory('/var/lib/kubeadm', { recursive: true });
  files.write(INIT_MARKER, INIT_FINISHED);
  await files.sync();
}
