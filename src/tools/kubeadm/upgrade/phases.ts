/** The phases of `kubeadm upgrade apply` on the first control plane and of `kubeadm upgrade node` on every other machine. */
import { isNotFound } from '#apimachinery';
import { resources, type Resource } from '#client';
import { releaseOf } from '#releases';
import { formatDuration, isObject } from '#stdlib';
import { readYaml, writeYaml, YamlError } from '#stdlib/yaml';
import { coreDnsObjects, coreDnsOfRelease } from '../addons/coredns.ts';
import { kubeProxyDaemonSet } from '../addons/kube-proxy.ts';
import { bootstrapTokenObjects, uploadConfigObjects } from '../bootstrap-objects.ts';
import { CommandError } from '../command-error.ts';
import { renewAll } from '../commands/certs.ts';
import { confirm } from '../commands/command.ts';
import { deprecationsOf } from '../configuration-file.ts';
import { imageOf } from '../configuration.ts';
import { isKubeletConfigObject } from '../init/cluster-phases.ts';
import { readCa } from '../pki.ts';
import { checkImages, ignoredChecksOf } from '../preflight.ts';
import { withContext } from '../waiter.ts';
import type { Phase } from '../workflow.ts';
import { controlPlaneVersions } from './cluster-state.ts';
import { upgradeEtcd } from './etcd.ts';
import { removeObsoleteFlags, sharedKubeletConfig, upgradeKubeletConfig } from './kubelet.ts';
import { checkNodes, enforcePolicy } from './preflight.ts';
import type { UpgradeRun } from './run.ts';
import { awaitHashes, backupDirectory, manifestsDiff, newManifests, replaceManifests } from './static-pods.ts';

type UpgradePhase = Phase<UpgradeRun>;

const FLAGS = 'config dry-run kubeconfig';

async function pull(run: UpgradeRun): Promise<void> {
  const ignoredChecks = ignoredChecksOf(run.flags, run.settings.ignorePreflightErrors);
  await checkImages({ ...run, ignoredChecks }, await run.cluster(), run.settings, 'upgrade/preflight');
}

const applyPreflight: UpgradePhase = {
  name: 'preflight',
  about: 'Check the version, ask for confirmation and pull the images',
  flags: `${FLAGS} allow-experimental-upgrades allow-release-candidate-upgrades force ignore-preflight-errors yes`,
  async run(run) {
    const { process, flags, settings, changes } = run;
    const [{ kubernetesVersion: current }, { kubernetesVersion: target }] = [await run.currentCluster(), await run.cluster()];
    await process.stdout.write('[upgrade/preflight] Running preflight checks\n');
    await enforcePolicy(run, current, target, await checkNodes(run));
    const isForced = flags.on('force', settings.forceUpgrade);
    if (!isForced && !flags.on('yes') && !changes.isDryRun) await confirm(process, 'upgrade', 'Are you sure you want to proceed?');
    await pull(run);
  },
};

const nodePreflight: UpgradePhase = {
  name: 'preflight',
  about: "Read the cluster's version and pull the images",
  flags: 'config ignore-preflight-errors',
  async run(run) {
    const { stdout } = run.process;
    await run.cluster();
    await stdout.write('[upgrade/preflight] Running pre-flight checks\n');
    await (run.isControlPlane ? pull(run) : stdout.write('[upgrade/preflight] Skipping prepull. Not a control plane node.\n'));
  },
};

async function upgradeStaticPods(run: UpgradeRun, manifests: ReturnType<typeof newManifests>): Promise<void> {
  const { process, flags, settings, waiter, node } = run;
  const cluster = await run.cluster();
  const replacement = { waiter, client: run.client(), node, backup: backupDirectory(process, 'backup-manifests') };
  const hashes = await awaitHashes(replacement, manifests);
  if (flags.on('certificate-renewal', settings.certificateRenewal ?? true)) await renewAll(process, cluster);
  await process.files.sync();
  if (cluster.etcd.kind === 'local' && flags.on('etcd-upgrade', settings.etcdUpgrade ?? true))
    await upgradeEtcd(replacement, cluster, run.patches);
  await replaceManifests(replacement, manifests, hashes);
}

const controlPlane: UpgradePhase = {
  name: 'control-plane',
  about: 'Upgrade the control plane instance on this node, if there is one',
  flags: `${FLAGS} certificate-renewal etcd-upgrade patches`,
  async run(run) {
    const { process, changes, node } = run;
    const { stdout } = process;
    if (!run.isControlPlane) return stdout.write('[upgrade/control-plane] Skipping phase. Not a control plane node.\n');
    const cluster = await run.cluster();
    const manifests = await run.patches.applyToFiles(newManifests(process.files, cluster, node));
    if (changes.isDryRun) await stdout.write(manifestsDiff(process, manifests));
    return changes.perform(`upgrade the static Pods of this node to "${cluster.kubernetesVersion}"`, async () => {
      await stdout.write(
        `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${cluster.kubernetesVersion}" (timeout: ${formatDuration(run.waiter.timeouts.upgradeManifests)})...\n`,
      );
      await withContext("couldn't complete the static pod upgrade", upgradeStaticPods(run, manifests));
      await stdout.write('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!\n');
    });
  },
};

const uploadPart = (name: 'kubeadm' | 'kubelet', message: string): UpgradePhase => ({
  name,
  about: `Upload the ${name} configuration to a ConfigMap`,
  flags: FLAGS,
  async run(run) {
    const objects = uploadConfigObjects(await run.cluster()).filter(
      (object) => object.kind === 'ConfigMap' && isKubeletConfigObject(object) === (name === 'kubelet'),
    );
    await run.process.stdout.write(message);
    const kept = name === 'kubelet' && { data: { kubelet: await sharedKubeletConfig(run) } };
    await run.changes.apply(
      run.client,
      objects.map((object) => ({ ...object, ...kept })),
    );
  },
});

const uploadConfig: UpgradePhase = {
  name: 'upload-config',
  about: 'Store the new configuration in the cluster',
  parts: [
    uploadPart('kubeadm', '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n'),
    uploadPart(
      'kubelet',
      '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster\n',
    ),
  ],
};

/**
 * This phase only prints a message. In the real kubeadm it points a control plane node's kubelet at the local API server, which the lab's
 * kubelets already use.
 */
const kubeconfig: UpgradePhase = {
  name: 'kubeconfig',
  about: 'Upgrade the kubeconfig files for this node',
  flags: FLAGS,
  isHidden: true,
  run: ({ process, isControlPlane }) =>
    process.stdout.write(
      `[upgrade/kubeconfig] ${isControlPlane ? 'The kubeconfig files for this node were successfully upgraded!' : 'Skipping phase. Not a control plane node.'}\n`,
    ),
};

const kubeletConfig: UpgradePhase = {
  name: 'kubelet-config',
  about: "Rewrite this node's kubelet configuration",
  flags: `${FLAGS} patches`,
  run: upgradeKubeletConfig,
};

const bootstrapToken: UpgradePhase = {
  name: 'bootstrap-token',
  about: 'Update the RBAC rules that let nodes join',
  flags: FLAGS,
  async run(run) {
    const { files, crypto, stdout } = run.process;
    const objects = bootstrapTokenObjects(crypto, { ca: { certificate: readCa(files, crypto) } }, await run.cluster(), run.node, '', 0);
    await stdout.write('[bootstrap-token] Configuring the RBAC rules of bootstrap tokens and of the cluster-info ConfigMap\n');
    await run.changes.apply(
      run.client,
      objects.filter(({ kind }) => kind.includes('Role')),
    );
  },
};

/**
 * Replaces the CoreDNS Deployment, keeping its replica count. Patches are applied to a freshly generated Deployment, so that a second
 * upgrade doesn't apply them twice.
 */
async function replaceCoreDns(run: UpgradeRun): Promise<void> {
  const { spec } = await run.client().get(resources.deployments, 'coredns', 'kube-system');
  const fresh = coreDnsObjects(await run.cluster(), releaseOf(run.process)).find(({ kind }) => kind === 'Deployment')!;
  const scaled = { ...fresh, spec: { ...(fresh['spec'] as object), replicas: spec?.replicas } };
  await run.changes.apply(run.client, [await run.patches.applyTo('corednsdeployment', scaled)]);
}

/** Writes the default `mode` into kube-proxy's configuration if it names none, and warns about a deprecated one. */
async function setProxyMode({ process, client }: UpgradeRun): Promise<void> {
  const release = releaseOf(process);
  if (!release.has('kubeadmSetsProxyMode')) return;
  const { data } = await client().get(resources.configmaps, 'kube-proxy', 'kube-system');
  let config: unknown;
  try {
    config = readYaml(data?.['config.conf'] ?? '');
  } catch (error) {
    throw error instanceof YamlError ? new CommandError(`failed to get component configs: ${error.message}`) : error;
  }
  if (!isObject(config)) throw new CommandError('unexpected error when reading kube-proxy ConfigMap: config.conf key value pair missing');
  for (const warning of deprecationsOf(release, config)) await process.stderr.write(`W ${warning}\n`);
  if (config['mode']) return;
  const patch = { data: { 'config.conf': writeYaml({ ...config, mode: 'iptables' }) } };
  await client().patch(resources.configmaps, 'kube-proxy', 'kube-system', 'strategic', patch);
}

/** Updates an add-on's image once every control plane node has been upgraded. An add-on that was deleted isn't recreated. */
async function upgradeAddon(run: UpgradeRun, resource: Resource, name: string, shown: string): Promise<void> {
  const { stdout, stderr } = run.process;
  if (!run.isControlPlane) return stdout.write(`[upgrade/addon] Skipping the addon/${name} phase. Not a control plane node.\n`);
  const cluster = await run.cluster();
  const { kubernetesVersion, dns, proxy } = cluster;
  if ((name === 'coredns' ? dns : proxy)?.disabled)
    return stdout.write(`[upgrade/addon] Skipping the addon/${name} phase. The addon is disabled.\n`);
  const container = name === 'coredns' ? coreDnsOfRelease(cluster, releaseOf(run.process)) : { name, image: imageOf(cluster, name) };
  return run.changes.perform(`upgrade the addon ${shown} to ${container.image}`, async () => {
    const versions = await controlPlaneVersions(run.client());
    const behind = versions.filter(({ component, version }) => component === 'kube-apiserver' && version !== kubernetesVersion);
    const nodes = behind.map(({ node }) => node).join(' ');
    if (nodes)
      return stdout.write(`[upgrade/addon] Skipping upgrade of addons because control plane instances [${nodes}] have not been upgraded\n`);
    try {
      if (name === 'kube-proxy') await setProxyMode(run);
      if (name === 'coredns' && run.patches.has('corednsdeployment')) await replaceCoreDns(run);
      else if (name === 'kube-proxy' && run.patches.has('kubeproxydaemonset'))
        await run.changes.apply(run.client, [await run.patches.applyTo('kubeproxydaemonset', kubeProxyDaemonSet(cluster))]);
      else
        await run.client().patch(resource, name, 'kube-system', 'strategic', { spec: { template: { spec: { containers: [container] } } } });
    } catch (error) {
      if (!isNotFound(error)) throw error;
      return stderr.write(`W [upgrade/addon] ${shown} is not deployed in this cluster. Skipping the addon/${name} phase.\n`);
    }
    return stdout.write(`[addons] Applied essential addon: ${shown}\n`);
  });
}

const addon: UpgradePhase = {
  name: 'addon',
  about: 'Upgrade the add-ons once every control plane node has the new version',
  parts: [
    {
      name: 'coredns',
      about: 'Set the image of CoreDNS',
      flags: `${FLAGS} patches`,
      run: (run) => upgradeAddon(run, resources.deployments as Resource, 'coredns', 'CoreDNS'),
    },
    {
      name: 'kube-proxy',
      about: 'Set the image of kube-proxy',
      flags: FLAGS,
      run: (run) => upgradeAddon(run, resources.daemonsets as Resource, 'kube-proxy', 'kube-proxy'),
    },
  ],
};

const postUpgrade: UpgradePhase = {
  name: 'post-upgrade',
  about: 'Do the tasks that are special to a release',
  flags: FLAGS,
  run: removeObsoleteFlags,
};

/** The phases of `upgrade apply`, in order. */
export const applyPhases: readonly UpgradePhase[] = [
  applyPreflight,
  controlPlane,
  uploadConfig,
  kubeconfig,
  kubeletConfig,
  bootstrapToken,
  addon,
  postUpgrade,
];

/** The phases of `upgrade node`, in order. */
export const nodePhases: readonly UpgradePhase[] = [nodePreflight, controlPlane, kubeconfig, kubeletConfig, addon, postUpgrade];
