/**
 * A real network plugin runs in a pod, where a CA rotation reaches it through its ServiceAccount. The lab's has a kubeconfig that no guide
 * knows about, so it follows the kubelet instead. It trusts the kubelet's CAs too. Once the kubelet's certificate is from a new CA, it
 * authenticates with that one and impersonates its own user.
 */
import { loadKubeconfig, restClient, type RestClient, type RestConfig } from '#client';
import type { Process } from '#host';
import { errorMessage } from '#stdlib';

const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
const KUBELET_PKI = '/var/lib/kubelet/pki';

type Credentials = Pick<RestConfig, 'rootCas' | 'identity' | 'impersonate'>;

/** Returns undefined unless the kubelet knows a new CA. */
function rotatedCredentials({ files, crypto }: Process, { rootCas = [], identity }: RestConfig): Credentials | undefined {
  const kubelet = loadKubeconfig(files, KUBELET_CONF, crypto);
  const added = (kubelet.rootCas ?? []).filter((ca) => !rootCas.some((known) => known.publicKey.join() === ca.publicKey.join()));
  if (added.length === 0) return undefined;
  const [certificate, user] = [kubelet.identity?.chain.at(-1), identity?.chain[0]?.subject.commonName];
  const hasMoved = user && certificate && added.some((ca) => crypto.isSignedBy(certificate, ca));
  return { rootCas: [...rootCas, ...added], ...(hasMoved ? { identity: kubelet.identity, impersonate: { user } } : {}) };
}

/** Returns a client for the kubeconfig at `path` that keeps working through a CA rotation. */
export function nodeNetworkClient(process: Process, path: string, userAgent: string): RestClient {
  const { files, crypto, network, clock, telemetry } = process;
  const own = loadKubeconfig(files, path, crypto);
  const config = { ...own };
  const client = restClient({ network, clock, files, config, userAgent });
  let rotated: Credentials | undefined;
  const follow = (): void => {
    if (!files.stat(KUBELET_CONF)?.sizeBytes || !files.stat(path)) return;
    const before = rotated;
    try {
      rotated = rotatedCredentials(process, own);
    } catch (error) {
      return telemetry.log('info', `Keeping the current credentials: ${errorMessage(error)}`);
    }
    if (rotated === before) return;
    Object.assign(config, { impersonate: undefined }, own, rotated);
    client.close();
  };
  follow();
  for (const watched of [KUBELET_CONF, KUBELET_PKI]) files.watch(watched, follow);
  return client;
}
