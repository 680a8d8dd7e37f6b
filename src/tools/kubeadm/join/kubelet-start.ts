/**
 * Gives a joining machine's kubelet its credentials, and starts it. Machines that the lab adds come with a signed certificate. On other
 * machines, the kubelet requests one with the bootstrap token (TLS bootstrap).
 */
import type { Node } from '#api';
import { isNotFound, StatusError } from '#apimachinery';
import { resources } from '#client';
import { createHttpClient, NetworkError, type Process } from '#host';
import { errorMessage, formatDuration } from '#stdlib';
import { CommandError, type UnitControl } from '../command-error.ts';
import { clusterServer, type GeneratedFile, type NodeConfiguration } from '../configuration.ts';
import { kubeconfigText, kubeletCredentials } from '../kubeconfigs.ts';
import { PRESIGNED_CREDENTIALS } from '../pki.ts';
import { bootstrapClient, type Discovered, type JoinTarget } from './discovery.ts';
import { DEFAULT_TIMEOUT_MS, retryUntilTimeout } from './retry.ts';

export const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
export const BOOTSTRAP_CONF = '/etc/kubernetes/bootstrap-kubelet.conf';
const HEALTHZ_PORT = 10248;

/** Returns the kubelet's kubeconfig files if the machine came with a signed certificate. */
function presignedKubeconfig(process: Process, { cluster, caPem }: Discovered, node: NodeConfiguration): GeneratedFile[] | undefined {
  const { files, crypto, clock } = process;
  if (!files.stat(`${PRESIGNED_CREDENTIALS}.crt`)) return undefined;
  const identity = {
    chain: crypto.certificatesFromPem(files.readText(`${PRESIGNED_CREDENTIALS}.crt`)),
    key: crypto.keyFromPem(files.readText(`${PRESIGNED_CREDENTIALS}.key`)),
  };
  const pki = { ca: { certificate: crypto.certificatesFromPem(caPem)[0]! } };
  return kubeletCredentials(crypto, clock.wallMs(), pki, cluster, node, clusterServer(cluster, node), identity);
}

/** Returns the bootstrap kubeconfig, which the kubelet uses to request its certificate. */
function bootstrapConf({ crypto }: Process, { cluster, caPem, server }: Discovered, { credentials }: JoinTarget): GeneratedFile {
  const ca = { certificate: crypto.certificatesFromPem(caPem)[0]! };
  const content = kubeconfigText(crypto, cluster.clusterName, server, { ca }, 'tls-bootstrap-token-user', credentials);
  return { path: BOOTSTRAP_CONF, content, mode: 0o600 };
}

/** Returns the files that this machine's kubelet authenticates with. */
export const credentialFiles = (process: Process, found: Discovered, target: JoinTarget, node: NodeConfiguration): GeneratedFile[] =>
  presignedKubeconfig(process, found, node) ?? [bootstrapConf(process, found, target)];

/**
 * Rejects with CommandError if a Node with this name is Ready. Either another machine uses the name, or this machine was only just reset.
 */
export async function checkNodeName(
  process: Process,
  found: Discovered,
  target: JoinTarget,
  name: string,
  timeoutMs?: number,
): Promise<void> {
  const client = bootstrapClient(process, found, target);
  try {
    const node: Node = await retryUntilTimeout(process, () => client.get(resources.nodes, name).catch(emptyNodeIfNotFound), timeoutMs);
    const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
    if (ready?.status !== 'True') return;
    throw new CommandError(
      `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  } finally {
    client.close();
  }
}

const emptyNodeIfNotFound = (error: unknown): Node => {
  if (error instanceof StatusError && isNotFound(error)) return {} as Node;
  throw error;
};

/** Starts the kubelet and waits until its /healthz endpoint returns 200. */
export async function startKubelet(process: Process, units: UnitControl | undefined, timeoutMs = DEFAULT_TIMEOUT_MS): Promise<void> {
  const { stdout, network, clock } = process;
  await stdout.write(
    '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"\n[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"\n[kubelet-start] Starting the kubelet\n',
  );
  units?.reload();
  if (units && !(await units.restart('kubelet')))
    await stdout.write(
      '[kubelet-start] WARNING: unable to start the kubelet service: [exit status 1]\n[kubelet-start] Please ensure kubelet is reloaded and running manually.\n',
    );
  await stdout.write(
    `[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:${HEALTHZ_PORT}/healthz. This can take up to ${formatDuration(timeoutMs)}\n`,
  );
  const startedMs = clock.monotonicMs();
  const checkHealth = async (): Promise<void> => {
    const client = createHttpClient(network, clock, { address: '127.0.0.1', port: HEALTHZ_PORT });
    try {
      const answer = await client.request({ method: 'GET', path: '/healthz', headers: [] }, { timeoutMs: 10_000 });
      await answer.text();
      if (answer.status !== 200) throw new NetworkError('ECONNREFUSED', `the kubelet answers ${answer.status}`);
    } finally {
      client.close();
    }
  };
  await retryUntilTimeout(process, checkHealth, timeoutMs).catch((error: unknown) => {
    throw new CommandError(
      `The kubelet is not healthy after ${formatDuration(timeoutMs)}: ${errorMessage(error)}. To find out why, run 'systemctl status kubelet' and 'journalctl -xeu kubelet'`,
    );
  });
  await stdout.write(`[kubelet-check] The kubelet is healthy after ${((clock.monotonicMs() - startedMs) / 1_000).toFixed(3)}s\n`);
}

/** Waits until the kubelet has its own certificate, and then deletes the bootstrap kubeconfig. */
export async function awaitBootstrap(process: Process, timeoutMs?: number): Promise<void> {
  const { files, stdout } = process;
  if (files.stat(BOOTSTRAP_CONF)) {
    await stdout.write('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n');
    await retryUntilTimeout(
      process,
      () => (files.stat(KUBELET_CONF) ? Promise.resolve() : Promise.reject(new Error(`open ${KUBELET_CONF}: no such file or directory`))),
      timeoutMs,
    );
    files.remove(BOOTSTRAP_CONF);
  }
  await files.sync();
}
