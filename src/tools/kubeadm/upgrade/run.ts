/** Reads the settings for the `kubeadm upgrade` commands from their flags or configuration file. */
import type { RestClient } from '#client';
import type { Process } from '#host';
import { releaseOf } from '#releases';
import type { Flags } from '#stdlib';
import { ADMIN_CONF, clientOf, readingConfigurationMessage } from '../api-access.ts';
import { clusterConfigurationText } from '../bootstrap-objects.ts';
import { CommandError } from '../command-error.ts';
import type { Invocation } from '../commands/command.ts';
import type { ClusterConfiguration, NodeConfiguration } from '../configuration.ts';
import { changesOf, type Changes } from '../dry-run.ts';
import type { PullSettings } from '../images.ts';
import { KUBELET_CONF } from '../join/kubelet-start.ts';
import { KUBELET_FLAGS } from '../kubelet-start.ts';
import { patchesOf, type Patches } from '../patches.ts';
import { configDocument, kubernetesVersionOf, nodeOf, type CommonSettings, type NodeSettings } from '../settings.ts';
import { MANIFESTS_DIRECTORY } from '../static-pods.ts';
import { requireSupportedVersion } from '../version-skew.ts';
import { withContext, type Waiter } from '../waiter.ts';
import type { WorkflowRun } from '../workflow.ts';
import { awaitConfiguration, FETCH_FAILURE } from './cluster-state.ts';

type Verb = 'apply' | 'diff' | 'node' | 'plan';

/** The section of an UpgradeConfiguration for one command. */
interface UpgradeSettings extends CommonSettings, PullSettings {
  readonly allowExperimentalUpgrades?: boolean;
  readonly allowRCUpgrades?: boolean;
  readonly certificateRenewal?: boolean;
  readonly contextLines?: number;
  readonly etcdUpgrade?: boolean;
  readonly forceUpgrade?: boolean;
  readonly ignorePreflightErrors?: readonly string[];
  readonly kubernetesVersion?: string;
  readonly printConfig?: boolean;
}

/** The state of one run of an upgrade command, or of a single phase. The cluster's configuration is fetched on first use. */
export interface UpgradeRun extends WorkflowRun {
  readonly process: Process;
  readonly flags: Flags;
  readonly settings: UpgradeSettings;
  readonly changes: Changes;
  readonly patches: Patches;
  readonly waiter: Waiter;
  readonly node: NodeConfiguration;
  readonly isControlPlane: boolean;
  /** The version that was asked for, if any. */
  readonly version: string | undefined;
  readonly client: () => RestClient;
  /** The cluster's configuration before the upgrade. */
  currentCluster(): Promise<ClusterConfiguration>;
  /** The cluster's configuration with the target version. */
  cluster(): Promise<ClusterConfiguration>;
}

/** Returns the node's name from the kubelet's --hostname-override flag, which is set if the node joined with --node-name. */
const overriddenName = ({ files }: Process): string | undefined =>
  files.stat(KUBELET_FLAGS) && /--hostname-override=([^\s"]+)/.exec(files.readText(KUBELET_FLAGS))?.[1];

/** Reads the API server's current address and port from kubeadm's annotation in its manifest, so that the upgrade keeps them. */
function currentEndpoint({ files }: Process): NodeSettings['localAPIEndpoint'] {
  const path = `${MANIFESTS_DIRECTORY}/kube-apiserver.yaml`;
  const match = files.stat(path) && /advertise-address\.endpoint: ["']?([\d.]+):(\d+)/.exec(files.readText(path));
  return match ? { advertiseAddress: match[1], bindPort: Number(match[2]) } : undefined;
}

/** Reads the flags and the configuration file. Throws CommandError for a conflict or an invalid value. */
export function planUpgrade({ process, flags, args, waiter }: Invocation, verb: Verb): UpgradeRun {
  const settings = configDocument<Partial<Record<Verb, UpgradeSettings>>>(process, flags, 'UpgradeConfiguration')[verb] ?? {};
  const given = args[0] ?? settings.kubernetesVersion;
  if (given === '') throw new CommandError('the version may not be empty');
  const version = given === undefined ? undefined : kubernetesVersionOf(process, given);
  let made: RestClient | undefined;
  const client = (): RestClient =>
    (made ??= clientOf(process, flags, verb === 'node' && !process.files.stat(ADMIN_CONF) ? KUBELET_CONF : ADMIN_CONF));
  let read: ClusterConfiguration | undefined;
  const currentCluster = async (): Promise<ClusterConfiguration> => {
    if (read) return read;
    if (verb !== 'diff') await process.stdout.write(readingConfigurationMessage(process, 'upgrade'));
    const context = verb === 'node' ? FETCH_FAILURE : '[upgrade] FATAL';
    read = await withContext(context, awaitConfiguration(waiter, client()));
    requireSupportedVersion(releaseOf(process), read.kubernetesVersion, `${context}: `);
    if (flags.on('print-config', settings.printConfig))
      await process.stdout.write(`[upgrade/config] Configuration used:\n${clusterConfigurationText(read)}`);
    return read;
  };
  return {
    process,
    flags,
    settings,
    waiter,
    patches: patchesOf(process, flags, settings),
    changes: changesOf(waiter, flags.on('dry-run', settings.dryRun)),
    node: nodeOf(process, flags, { nodeRegistration: { name: overriddenName(process) }, localAPIEndpoint: currentEndpoint(process) }),
    isControlPlane: process.files.stat(`${MANIFESTS_DIRECTORY}/kube-apiserver.yaml`) !== undefined,
    version,
    skipPhases: settings.skipPhases ?? [],
    client,
    currentCluster,
    cluster: async () => ({ ...(await currentCluster()), ...(version && { kubernetesVersion: version }) }),
  };
}
