/**
 * Lets the lab's network plugin notice that its control plane node is joining the cluster again. The plugin uses the node's own API server,
 * which comes back late or never, so it wouldn't learn the node's new pod CIDR before the first pods start.
 */
import { KubeconfigError, readKubeconfig, type RestConfig } from '#client';
import type { Process } from '#host';
import { CNI_CONFIGURATION_PATH } from './configuration.ts';

const BOOTSTRAP_CONF = '/etc/kubernetes/bootstrap-kubelet.conf';

/** Returns the API server through which kubeadm is joining this machine to the cluster of `own`, if it is. */
function joinedServer(process: Process, own: RestConfig): string | undefined {
  try {
    const { server, rootCas = [] } = readKubeconfig(process, BOOTSTRAP_CONF);
    const isSameCluster = rootCas.some((ca) => own.rootCas?.some((known) => known.publicKey.join() === ca.publicKey.join()));
    return isSameCluster ? server : undefined;
  } catch (error) {
    if (error instanceof KubeconfigError) return undefined;
    throw error;
  }
}

/**
 * At such a join, points the kubeconfig at `path` to the join's server, and removes the CNI configuration with the old pod CIDR, which
 * keeps the node from becoming ready. Then it calls `restart`.
 */
export function followRejoin(process: Process, path: string, own: RestConfig, restart: () => void): void {
  const { files, kernel, telemetry } = process;
  if (!own.server.includes(`//${kernel!.facts.address}:`)) return;
  files.watch(BOOTSTRAP_CONF, () => {
    const server = files.stat(CNI_CONFIGURATION_PATH) && files.stat(path) && joinedServer(process, own);
    if (!server || server === own.server) return;
    telemetry.log('info', `The node is joining again. Restarting to get its pod CIDR from ${server}`);
    files.write(
      path,
      files.readText(path).replace(own.server, () => server),
    );
    files.remove(CNI_CONFIGURATION_PATH);
    restart();
  });
}
