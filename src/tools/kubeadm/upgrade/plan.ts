/** `kubeadm upgrade plan` shows the cluster's current versions and the available upgrades. */
import { resources } from '#client';
import { compareVersions, minorNumber, newestVersion, releaseNamed, releaseOf } from '#releases';
import { formatTable } from '#stdlib';
import { CommandError } from '../command-error.ts';
import type { Invocation } from '../commands/command.ts';
import { controlPlaneVersions, CONTROL_PLANE_COMPONENTS, versionOfImage, type ComponentVersion } from './cluster-state.ts';
import { checkNodes } from './preflight.ts';
import { planUpgrade, type UpgradeRun } from './run.ts';
import { imageOf, type ClusterConfiguration } from '../configuration.ts';

const LINE = '_____________________________________________________________________\n';
const CONFIGS = `
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

API GROUP                 CURRENT VERSION   PREFERRED VERSION   MANUAL UPGRADE REQUIRED
kubeproxy.config.k8s.io   v1alpha1          v1alpha1            no
kubelet.config.k8s.io     v1beta1           v1beta1             no
${LINE}
`;

const table = (rows: readonly (readonly string[])[]): string => formatTable(rows, { minWidth: 10, padding: 3 }).replace(/ +$/gm, '');

interface Versions {
  readonly cluster: ClusterConfiguration;
  readonly components: readonly ComponentVersion[];
  readonly kubelets: readonly ComponentVersion[];
  readonly coreDns: string;
}

const seriesOf = (version: string): string => `version in the v1.${minorNumber(version)} series`;

/** Describes the upgrade to `target`. Returns an empty string if the cluster is already at that version. */
function offer({ process, flags, settings }: UpgradeRun, { cluster, components, kubelets, coreDns }: Versions, target: string): string {
  const kubeadm = releaseOf(process);
  const current = cluster.kubernetesVersion;
  const tagOf = (name: string): string => versionOfImage(imageOf({ ...cluster, kubernetesVersion: target }, name, kubeadm));
  const outdated = kubelets.filter(({ version }) => compareVersions(version, target) < 0);
  if (compareVersions(current, target) === 0 && outdated.length === 0) return '';
  const header = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
  const rowsOf = (name: string, to: string): string[][] =>
    [...components, ...outdated].filter(({ component }) => component === name).map(({ node, version }) => [name, node, version, to]);
  const rows = [
    ...CONTROL_PLANE_COMPONENTS.flatMap((name) => rowsOf(name, target)),
    ['kube-proxy', '', current, target],
    ['CoreDNS', '', coreDns, tagOf('coredns')],
    ...(flags.on('etcd-upgrade', settings.etcdUpgrade ?? true) ? rowsOf('etcd', tagOf('etcd')) : []),
  ];
  return [
    outdated.length > 0 &&
      `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':\n${table([header, ...rowsOf('kubelet', target)])}`,
    `Upgrade to the latest ${minorNumber(target) === minorNumber(current) ? seriesOf(current) : 'stable version'}:\n`,
    table([header, ...rows]),
    `You can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply ${target}\n`,
    compareVersions(kubeadm.version, target) < 0 && `Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.\n`,
    `${LINE}\n`,
  ]
    .filter(Boolean)
    .join('\n');
}

async function warnAboutMixedServers({ process }: UpgradeRun, components: readonly ComponentVersion[]): Promise<void> {
  const nodes = new Map<string, string[]>();
  for (const { component, version, node } of components)
    if (component === 'kube-apiserver') nodes.set(version, [...(nodes.get(version) ?? []), node]);
  if (nodes.size < 2) return;
  const found = [...nodes].map(([version, names]) => `${version} on nodes [${names.join(' ')}]`).join(', ');
  await process.stderr.write(
    `W Different API server versions in the cluster were discovered: ${found}. Please upgrade your control plane nodes to the same version of Kubernetes\n`,
  );
}

/**
 * Runs `kubeadm upgrade plan`. Without a version argument, it offers the newest patch release of the cluster's minor version, and the
 * newest of kubeadm's minor version.
 */
export async function plan(invocation: Invocation): Promise<string> {
  const run = planUpgrade(invocation, 'plan');
  const { process, client } = run;
  const kubeadm = releaseOf(process);
  await process.stdout.write('[preflight] Running pre-flight checks.\n');
  const cluster = await run.currentCluster();
  const current = cluster.kubernetesVersion;
  const kubelets = await checkNodes(run);
  if (run.version && compareVersions(run.version, current) < 0)
    throw new CommandError(`the version ${run.version} is older than the cluster's, ${current}`);
  const components = await controlPlaneVersions(client());
  await warnAboutMixedServers(run, components);
  const { items } = await client().list(resources.deployments, { namespace: 'kube-system', labelSelector: 'k8s-app=kube-dns' });
  const coreDns = versionOfImage(items[0]?.spec?.template.spec?.containers[0]?.image);
  const [newestPatch, target] = [newestVersion(releaseNamed(current)), run.version ?? newestVersion(kubeadm)];
  const offersPatch = !run.version && newestPatch !== target && newestPatch !== current;
  const offers = [...(offersPatch ? [newestPatch] : []), target]
    .filter((version) => compareVersions(version, current) >= 0)
    .map((version) => offer(run, { cluster, components, kubelets, coreDns }, version))
    .join('');
  return `[upgrade] Fetching available versions to upgrade to
[upgrade/versions] Cluster version: ${current.replace(/^v/, '')}
[upgrade/versions] kubeadm version: ${kubeadm.version}
[upgrade/versions] Target version: ${target}
[upgrade/versions] Latest ${seriesOf(current)}: ${newestPatch}

${offers ? offers + CONFIGS : "Awesome, you're up-to-date! Enjoy!\n\n"}`;
}
