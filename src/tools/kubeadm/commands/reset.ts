/** `kubeadm reset` removes the etcd member, stops the kubelet, removes the pods, and deletes the files that init or join wrote. */
import type { Pod } from '#api';
import type { cri } from '#contracts';
import { createRpcClient, RpcError, type Process } from '#host';
import { resolvePath } from '#shell';
import { errorMessage, ignoreFailure } from '#stdlib';
import { readYaml, YamlError } from '#stdlib/yaml';
import { clientOf } from '../api-access.ts';
import { CommandError } from '../command-error.ts';
import { ETCD_DATA, etcdDataOf } from '../configuration.ts';
import { changesOf, type Changes } from '../dry-run.ts';
import { requireFixed } from '../flags.ts';
import { awaitEtcdEndpoints, etcdMembers } from '../join/etcd-members.ts';
import { PKI_DIRECTORY } from '../pki.ts';
import { configDocument, type CommonSettings } from '../settings.ts';
import { manifestFlags, MANIFESTS_DIRECTORY } from '../static-pods.ts';
import { readConfiguration } from '../upgrade/cluster-state.ts';
import { workflowCommands, type Phase, type WorkflowRun } from '../workflow.ts';
import { confirm, type Invocation } from './command.ts';

const ETCD_MANIFEST = `${MANIFESTS_DIRECTORY}/etcd.yaml`;
const READ_TIMEOUT_MS = 10_000;
const KUBELET_DATA = '/var/lib/kubelet';
const CRI_PORT: cri.Port = 10010;
const STOP_TIMEOUT_MS = 60_000;
const TMP_DIRECTORY = '/etc/kubernetes/tmp';

interface ResetSettings extends CommonSettings {
  readonly certificatesDir?: string;
  readonly cleanupTmpDir?: boolean;
  readonly criSocket?: string;
  readonly force?: boolean;
}

interface ResetRun extends WorkflowRun, Pick<Invocation, 'process' | 'flags' | 'units' | 'waiter'> {
  readonly changes: Changes;
  readonly isForced: boolean;
  /**
   * The directories that the cleanup-node phase empties. The remove-etcd-member phase adds etcd's data directory here instead of emptying
   * it right away, because etcd may write to it until it's stopped.
   */
  readonly directories: string[];
}

function plan({ process, flags, units, waiter }: Invocation): ResetRun {
  const settings = configDocument<ResetSettings>(process, flags, 'ResetConfiguration');
  requireFixed('cri-socket', settings.criSocket, 'criSocket');
  const certificates = flags.get('cert-dir') ?? (settings.certificatesDir || PKI_DIRECTORY);
  if (!certificates.startsWith('/')) throw new CommandError(`certificatesDir: Invalid value: "${certificates}": path is not absolute`);
  const cleansTmp = flags.on('cleanup-tmp-dir', settings.cleanupTmpDir);
  return {
    process,
    flags,
    units,
    waiter,
    changes: changesOf(waiter, flags.on('dry-run', settings.dryRun)),
    isForced: flags.on('force', settings.force),
    directories: [MANIFESTS_DIRECTORY, KUBELET_DATA, resolvePath('/', certificates), ...(cleansTmp ? [TMP_DIRECTORY] : [])],
    skipPhases: settings.skipPhases ?? [],
  };
}

const contentsOf = ({ files }: Process, directory: string): string[] =>
  files.stat(directory)?.kind === 'directory' ? files.list(directory).map((name) => `${directory}/${name}`) : [];

async function removeAll({ files }: Process, paths: readonly string[]): Promise<void> {
  for (const path of paths) if (files.stat(path, { follow: false })) files.remove(path, { recursive: true });
  await files.sync();
}

async function leaveEtcd({ process, flags, waiter }: ResetRun): Promise<void> {
  try {
    const client = clientOf(process, flags);
    await process.stdout.write('[reset] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n');
    // Ask only once, so that a reset doesn't wait for a cluster that is gone.
    await readConfiguration(client, READ_TIMEOUT_MS);
    const manifest = manifestFlags(process.files, 'etcd');
    const ownPeerUrls = manifest['initial-advertise-peer-urls']?.split(',') ?? [`https://${process.network.addresses[0]!}:2380`];
    const list = await etcdMembers(waiter, await awaitEtcdEndpoints(waiter, client)).list();
    const own = list.find(({ peerUrls }) => ownPeerUrls.some((url) => peerUrls.includes(url)));
    const voters = list.filter((member) => member !== own && !member.isLearner);
    // The last voting member can't be removed, so only its data is deleted.
    if (!own || voters.length === 0) return;
    await etcdMembers(waiter, [...voters.flatMap(({ clientUrls }) => clientUrls), ...own.clientUrls]).remove(own.id);
  } catch (error) {
    // Only warn, so that a machine can be reset even when the cluster is unreachable.
    await process.stderr.write(
      `W [reset] Failed to remove etcd member: ${errorMessage(error)}, please manually remove this etcd member using etcdctl\n`,
    );
  }
}

async function removeSandboxes({ network, clock, stderr }: Process): Promise<void> {
  const runtime = createRpcClient(network, clock, '127.0.0.1', CRI_PORT);
  try {
    const { items } = await runtime.call<{ items: cri.PodSandbox[] }>('Runtime/ListPodSandbox', {});
    for (const { id } of items) {
      await runtime.call('Runtime/StopPodSandbox', { podSandboxId: id }, { timeoutMs: STOP_TIMEOUT_MS });
      await runtime.call('Runtime/RemovePodSandbox', { podSandboxId: id }, { timeoutMs: STOP_TIMEOUT_MS });
    }
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    await stderr.write(`W [reset] Failed to remove containers: ${error.message}\n`);
  } finally {
    runtime.close();
  }
}

const CONFIGS: readonly string[] = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'].map(
  (name) => `/etc/kubernetes/${name}.conf`,
);
const CLEANUP_NOTICE = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`;

const preflight: Phase<ResetRun> = {
  name: 'preflight',
  about: 'Ask for confirmation',
  flags: 'dry-run force ignore-preflight-errors',
  async run({ process, isForced, changes }) {
    if (!isForced && !changes.isDryRun) {
      await process.stderr.write("W [reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.\n");
      await confirm(process, 'reset', 'Are you sure you want to proceed?');
    }
    await process.stdout.write('[preflight] Running pre-flight checks\n');
  },
};

/** Returns the host path of etcd's data volume from its manifest. `--data-dir` can't be used, because it's a path inside the container. */
function dataVolumePath({ files }: Process): string | undefined {
  try {
    const volumes = (readYaml(files.readText(ETCD_MANIFEST)) as Partial<Pod> | undefined)?.spec?.volumes;
    return volumes?.find?.((volume) => volume?.name === 'etcd-data')?.hostPath?.path;
  } catch (error) {
    // Ignore a broken manifest, so that the machine can still be reset.
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}

/**
 * Returns the data directory of this node's stacked etcd member. It ignores an external etcd on this machine, which kubeadm must not
 * delete.
 */
async function etcdDataDirectory({ process, flags }: ResetRun): Promise<string | undefined> {
  const hasManifest = process.files.stat(ETCD_MANIFEST) !== undefined;
  if (!hasManifest && contentsOf(process, ETCD_DATA).length === 0) return undefined;
  const read = async () => readConfiguration(clientOf(process, flags), READ_TIMEOUT_MS);
  const cluster = await ignoreFailure(read(), 'the manifest names the directory too, and leaving etcd reports the failure');
  if (cluster?.etcd.kind === 'local') return etcdDataOf(cluster);
  if (cluster && !hasManifest) return undefined;
  return (hasManifest && dataVolumePath(process)) || ETCD_DATA;
}

const removeEtcdMember: Phase<ResetRun> = {
  name: 'remove-etcd-member',
  about: "Take this node's member out of etcd and delete its data",
  flags: 'dry-run kubeconfig',
  async run(run) {
    const { process, changes, directories } = run;
    const data = await etcdDataDirectory(run);
    if (data === undefined) return;
    directories.push(data);
    await changes.perform('remove the etcd member on this node from the etcd cluster', () => leaveEtcd(run));
    await changes.perform(`delete contents of the etcd data directory: ${data}`, async () => {
      await removeAll(process, contentsOf(process, data));
      await process.stdout.write(`[reset] Deleted contents of the etcd data directory: ${data}\n`);
    });
  },
};

const cleanupNode: Phase<ResetRun> = {
  name: 'cleanup-node',
  about: "Stop the kubelet, remove the containers and delete kubeadm's files",
  flags: 'cert-dir cleanup-tmp-dir cri-socket dry-run',
  async run({ process, units, changes, directories }) {
    const { stdout } = process;
    await changes.perform('stop the kubelet service', async () => {
      await stdout.write('[reset] Stopping the kubelet service\n');
      await units?.stop('kubelet');
    });
    const mounts = `mounted directories in "${KUBELET_DATA}"`;
    await changes.perform(`unmount ${mounts}`, () => stdout.write(`[reset] Unmounting ${mounts}\n`));
    await changes.perform('remove Kubernetes-managed containers', () => removeSandboxes(process));
    await changes.perform(`delete contents of directories: [${directories.join(' ')}]`, async () => {
      await stdout.write(`[reset] Deleting contents of directories: [${directories.join(' ')}]\n`);
      await removeAll(
        process,
        directories.flatMap((directory) => contentsOf(process, directory)),
      );
    });
    await changes.perform(`delete files: [${CONFIGS.join(' ')}]`, async () => {
      await removeAll(process, CONFIGS);
      await stdout.write(`[reset] Deleting files: [${CONFIGS.join(' ')}]\n`);
    });
  },
};

export const resetCommands = workflowCommands<ResetRun>({
  name: 'reset',
  about: 'Undo what init or join did to this machine, as far as possible',
  flags: 'cert-dir cleanup-tmp-dir config cri-socket dry-run force ignore-preflight-errors kubeconfig',
  variable: ['cert-dir'],
  phases: [preflight, removeEtcdMember, cleanupNode],
  plan,
  closing: () => CLEANUP_NOTICE,
});
