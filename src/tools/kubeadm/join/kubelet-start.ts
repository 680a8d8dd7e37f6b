/**
 * Gives a joining machine's kubelet its credentials, and starts it. Machines that the lab adds come with a signed certificate. On other
 * machines, the kubelet requests one with the bootstrap token (TLS bootstrap).
 */
import type { Node } from '#api';
import { isNotFound, StatusError } from '#apimachinery';
import { resources } from '#client';
import type { Process } from '#host';
import { CommandError, type UnitControl } from '../command-error.ts';
import { clusterServer, type GeneratedFile, type NodeConfiguration } from '../configuration.ts';
import { awaitKubelet, KUBELET_ADVICE } from '../health-checks.ts';
import { kubeconfigText, kubeletCredentials } from '../kubeconfigs.ts';
import { PRESIGNED_CREDENTIALS } from '../pki.ts';
import { DEADLINE_EXCEEDED, NotYet, withContext, type Waiter } from '../waiter.ts';
import { bootstrapClient, type Discovered, type JoinTarget } from './discovery.ts';

export const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
export const BOOTSTRAP_CONF = '/etc/kubernetes/bootstrap-kubelet.conf';
const BOOTSTRAP_INTERVAL_MS = 1_000;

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
export async function checkNodeName(process: Process, found: Discovered, target: JoinTarget, name: string): Promise<void> {
  const client = bootstrapClient(process, found, target);
  try {
    const node: Node = await withContext(`cannot get Node "${name}"`, client.get(resources.nodes, name).catch(emptyNodeIfNotFound));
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

/** Starts the kubelet without waiting for it. */
export async function startKubelet(process: Process, units: UnitControl | undefined): Promise<void> {
  const { stdout } = process;
  await stdout.write(
    '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"\n[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"\n[kubelet-start] Starting the kubelet\n',
  );
  units?.reload();
  if (units && !(await units.restart('kubelet')))
    await stdout.write(
      '[kubelet-start] WARNING: unable to start the kubelet service: [exit status 1]\n[kubelet-start] Please ensure kubelet is reloaded and running manually.\n',
    );
}

async function awaitKubeletConf(waiter: Waiter): Promise<void> {
  const { files, stdout } = waiter.process;
  await stdout.write('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n');
  try {
    await waiter.until({ limit: 'tlsBootstrap', intervalMs: BOOTSTRAP_INTERVAL_MS }, () => {
      if (!files.stat(KUBELET_CONF)) throw new NotYet(`open ${KUBELET_CONF}: no such file or directory`);
    });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    await stdout.write(KUBELET_ADVICE);
    throw new CommandError(`failed while waiting for TLS bootstrap: ${DEADLINE_EXCEEDED}`);
  }
}

/** Waits until the kubelet is healthy and has its own certificate. It deletes the bootstrap kubeconfig even after a failure. */
export async function awaitBootstrap(waiter: Waiter): Promise<void> {
  const { files } = waiter.process;
  try {
    await awaitKubelet(waiter);
    await awaitKubeletConf(waiter);
  } finally {
    if (files.stat(BOOTSTRAP_CONF)) files.remove(BOOTSTRAP_CONF);
    await files.sync();
  }
}
