/** `kubeadm upgrade apply` on the first control plane and `kubeadm upgrade node` on every other machine. */
import { releaseOf, resources, type RestClient } from '#client';
import type { Process } from '#host';
import { unifiedDiff } from '#shell';
import { writeYaml } from '#stdlib/yaml';
import { ADMIN_CONF, clientAt, clientOf, kubeconfigPath } from '../api-access.ts';
import { writeFiles } from '../apply.ts';
import { clusterConfigurationText } from '../bootstrap-objects.ts';
import { CommandError } from '../command-error.ts';
import { renewAll } from '../commands/certs.ts';
import { confirm, type Invocation } from '../commands/command.ts';
import type { ClusterConfiguration, NodeConfiguration } from '../configuration.ts';
import { pullImages } from '../images.ts';
import { kubeletConfiguration, kubeletFiles } from '../kubelet-start.ts';
import { MANIFESTS_DIRECTORY } from '../static-pods.ts';
import { compareVersions, controlPlaneVersions, readConfiguration } from './cluster-state.ts';
import { READING } from './plan.ts';
import { newManifests, upgradeStaticPods } from './static-pods.ts';

const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';

const nodeOf = (process: Process): NodeConfiguration => ({
  name: process.hostname,
  address: process.network.addresses[0] ?? '127.0.0.1',
});
const isControlPlane = ({ files }: Process): boolean => files.stat(`${MANIFESTS_DIRECTORY}/kube-apiserver.yaml`) !== undefined;

function checkVersion(own: string, current: string, target: string): void {
  const problems = [
    ...(compareVersions(target, own) > 0
      ? [
          `Specified version to upgrade to "${target}" is higher than the kubeadm version "${own}". Upgrade kubeadm first using the tool you used to install kubeadm`,
        ]
      : []),
    ...(compareVersions(target, current) < 0
      ? [`Specified version to upgrade to "${target}" is lower than the cluster's version "${current}"; the lab does not go back`]
      : []),
  ];
  if (problems.length === 0) return;
  throw new CommandError(
    `error execution phase preflight: [upgrade/version] FATAL: the --version argument is invalid due to these errors:\n\n${problems.map((problem) => `\t- ${problem}\n`).join('')}\nCan be bypassed if you pass the --force flag`,
  );
}

/** The kubelet's configuration of the cluster, on this machine. */
async function upgradeKubeletConfig(process: Process, cluster: ClusterConfiguration): Promise<void> {
  const files = kubeletFiles(cluster, nodeOf(process)).filter(({ path }) => path.endsWith('config.yaml'));
  writeFiles(process.files, files);
  await process.files.sync();
  await process.stdout.write(
    '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"\n[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n',
  );
}

/** kube-proxy follows once every control plane has the version. */
async function upgradeAddons({ stdout }: Process, client: RestClient, { kubernetesVersion }: ClusterConfiguration): Promise<void> {
  const behind = (await controlPlaneVersions(client)).filter(
    ({ component, version }) => component === 'kube-apiserver' && version !== kubernetesVersion,
  );
  if (behind.length > 0) {
    const nodes = behind.map(({ node }) => node).join(' ');
    await stdout.write(`[upgrade/addon] Skipping upgrade of addons because control plane instances [${nodes}] have not been upgraded\n`);
    return;
  }
  const image = `registry.k8s.io/kube-proxy:${kubernetesVersion}`;
  await client.patch(resources.daemonsets, 'kube-proxy', 'kube-system', 'strategic', {
    spec: { template: { spec: { containers: [{ name: 'kube-proxy', image }] } } },
  });
  await stdout.write('[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy\n');
}

async function uploadConfiguration({ stdout }: Process, client: RestClient, cluster: ClusterConfiguration): Promise<void> {
  await client.patch(resources.configmaps, 'kubeadm-config', 'kube-system', 'merge', {
    data: { ClusterConfiguration: clusterConfigurationText(cluster) },
  });
  await client.patch(resources.configmaps, 'kubelet-config', 'kube-system', 'merge', {
    data: { kubelet: writeYaml(kubeletConfiguration(cluster)) },
  });
  await stdout.write(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster\n',
  );
}

/** `upgrade apply VERSION`. */
export async function apply(invocation: Invocation): Promise<string> {
  const { process, flags, args, isDryRun } = invocation;
  const { stdout } = process;
  const own = releaseOf(process);
  const given = args[0] ?? own;
  const target = given.startsWith('v') ? given : `v${given}`;
  await stdout.write(`${READING}[upgrade/preflight] Running preflight checks\n`);
  if (!isControlPlane(process)) throw new CommandError('error execution phase preflight: this command must be run on a control-plane node');
  const client = clientOf(process, flags);
  const present = await readConfiguration(client);
  await stdout.write(
    `[upgrade] Running cluster health checks\n[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"\n[upgrade/versions] Cluster version: ${present.kubernetesVersion}\n[upgrade/versions] kubeadm version: ${own}\n`,
  );
  if (!flags.boolean('force', false)) checkVersion(own, present.kubernetesVersion, target);
  const cluster = { ...present, kubernetesVersion: target };
  if (isDryRun)
    return `${diffOf(process, cluster)}[dryrun] Would upgrade the static Pods of this node to "${target}"\n[dryrun] Finished dryrunning successfully!\n`;
  if (!flags.boolean('yes', false) && !flags.boolean('force', false))
    await confirm(invocation, 'upgrade', 'Are you sure you want to proceed?');
  await stdout.write('[upgrade/preflight] Pulling images required for setting up a Kubernetes cluster\n');
  await pullImages(process, target, () => undefined);
  await stdout.write(`[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${target}" (timeout: 5m0s)...\n`);
  if (flags.boolean('certificate-renewal', true)) renewAll(process);
  await upgradeStaticPods(process, client, cluster, nodeOf(process));
  await stdout.write('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!\n');
  await uploadConfiguration(process, client, cluster);
  await stdout.write('[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!\n');
  await upgradeKubeletConfig(process, cluster);
  await upgradeAddons(process, client, cluster);
  return `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${target}".\n\n[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n`;
}

/** `upgrade node`: this machine follows the version that the cluster has. */
export async function upgradeNode({ process, flags, isDryRun }: Invocation): Promise<string> {
  const { stdout, files } = process;
  await stdout.write(`${READING}[upgrade/preflight] Running pre-flight checks\n`);
  const isFull = isControlPlane(process);
  const path = flags.get('kubeconfig') ?? (files.stat(ADMIN_CONF) ? ADMIN_CONF : KUBELET_CONF);
  const client = clientAt(process, path);
  const cluster = await readConfiguration(client);
  if (isDryRun) return `${isFull ? diffOf(process, cluster) : ''}[dryrun] Would write the kubelet configuration of this node\n`;
  if (isFull) {
    await pullImages(process, cluster.kubernetesVersion, () => undefined);
    if (flags.boolean('certificate-renewal', true)) renewAll(process);
    await stdout.write(
      `[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${cluster.kubernetesVersion}"...\n`,
    );
    await upgradeStaticPods(process, client, cluster, nodeOf(process));
    await stdout.write('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!\n');
  } else
    await stdout.write(
      '[upgrade/preflight] Skipping prepull. Not a control plane node.\n[upgrade/control-plane] Skipping phase. Not a control plane node.\n[upgrade/kubeconfig] Skipping phase. Not a control plane node.\n',
    );
  await upgradeKubeletConfig(process, cluster);
  if (isFull) await upgradeAddons(process, client, cluster);
  else
    await stdout.write(
      '[upgrade/addon] Skipping the addon/coredns phase. Not a control plane node.\n[upgrade/addon] Skipping the addon/kube-proxy phase. Not a control plane node.\n',
    );
  return '';
}

/** What would change in this machine's manifests. */
function diffOf({ files, hostname, network }: Process, cluster: ClusterConfiguration): string {
  const node = { name: hostname, address: network.addresses[0] ?? '127.0.0.1' };
  return newManifests(cluster, node)
    .map(({ path, content }) => unifiedDiff(files.stat(path) ? files.readText(path) : '', content, { from: path, to: 'new manifest' }))
    .join('');
}

/** `upgrade diff [VERSION]`. */
export async function diff({ process, flags, args }: Invocation): Promise<string> {
  const client = clientAt(process, kubeconfigPath(process, flags));
  const present = await readConfiguration(client);
  const given = args[0] ?? releaseOf(process);
  return diffOf(process, { ...present, kubernetesVersion: given.startsWith('v') ? given : `v${given}` });
}
