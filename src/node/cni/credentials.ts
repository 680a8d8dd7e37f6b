/**
 * Keeps the API credentials of the lab's network plugin (node-network.ts) working while a learner rotates the cluster's CA.
 *
 * A real network plugin runs in a pod, and gets the new CA through its ServiceAccount. The lab's plugin has its own kubeconfig, which the
 * learner won't update because no rotation guide mentions it. So the plugin also trusts the kubelet's CAs. Once a new CA has signed the
 * kubelet's certificate, the plugin authenticates with that certificate and impersonates the user of its own kubeconfig.
 */
import { readKubeconfig, restClient, type RestClient, type RestConfig } from '#client';
import type { Process } from '#host';
import { errorMessage } from '#stdlib';

const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
const KUBELET_PKI = '/var/lib/kubelet/pki';

type Credentials = Pick<RestConfig, 'rootCas' | 'identity' | 'impersonate'>;

/** Returns the credentials to use after a CA rotation, or undefined if the kubelet trusts no new CA. */
function rotatedCredentials({ crypto }: Process, kubelet: RestConfig, { rootCas = [], identity }: RestConfig): Credentials | undefined {
  const added = (kubelet.rootCas ?? []).filter((ca) => !rootCas.some((known) => known.publicKey.join() === ca.publicKey.join()));
  if (added.length === 0) return undefined;
  const [certificate, user] = [kubelet.identity?.chain.at(-1), identity?.chain[0]?.subject.commonName];
  const hasMoved = user && certificate && added.some((ca) => crypto.isSignedBy(certificate, ca));
  return { rootCas: [...rootCas, ...added], ...(hasMoved && { identity: kubelet.identity, impersonate: { user } }) };
}

/** Returns a client for the kubeconfig at `path` that keeps working through a CA rotation. */
export function nodeNetworkClient(process: Process, path: string, userAgent: string): RestClient {
  const { files, network, clock, telemetry } = process;
  const own = readKubeconfig(process, path);
  const config = { ...own };
  const client = restClient({ network, clock, files, config, userAgent });
  let rotated: Credentials | undefined;
  const follow = (): void => {
    if (!files.stat(KUBELET_CONF)?.sizeBytes || !files.stat(path)) return;
    let current: Credentials | undefined;
    try {
      current = rotatedCredentials(process, readKubeconfig(process, KUBELET_CONF), own);
    } catch (error) {
      return telemetry.log('info', `Keeping the current credentials: ${errorMessage(error)}`);
    }
    if (current === rotated) return;
    rotated = current;
    Object.assign(config, { impersonate: undefined }, own, rotated);
    client.close();
  };
  for (const watched of [KUBELET_CONF, KUBELET_PKI]) files.watch(watched, follow);
  follow();
  return client;
}
