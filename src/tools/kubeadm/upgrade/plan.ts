/** `kubeadm upgrade plan`: which versions the cluster has, and which it could have. */
import { releaseOf } from '#releases';
import { formatTable } from '#stdlib';
import { CommandError } from '../command-error.ts';
import type { Invocation } from '../commands/command.ts';
import { compareVersions, controlPlaneVersions, CONTROL_PLANE_COMPONENTS, kubeletVersions } from './cluster-state.ts';
import { planUpgrade } from './run.ts';

/** The newest patch of the release that there is; the lab asks no Internet. */
const NEWEST_RELEASE = 'v1.33.14';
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

/** The text of the plan. */
export async function plan(invocation: Invocation): Promise<string> {
  const run = planUpgrade(invocation, 'plan');
  const { process, version: target = NEWEST_RELEASE } = run;
  const own = releaseOf(process).version;
  await process.stdout.write('[preflight] Running pre-flight checks.\n');
  const { kubernetesVersion: current } = await run.present();
  await process.stdout.write('[upgrade] Running cluster health checks\n');
  const client = run.client();
  if (compareVersions(target, current) < 0) throw new CommandError(`the version ${target} is older than the cluster's, ${current}`);
  const heading = `[upgrade] Fetching available versions to upgrade to\n[upgrade/versions] Cluster version: ${current.replace(/^v/, '')}\n[upgrade/versions] kubeadm version: ${own}\n[upgrade/versions] Target version: ${target}\n[upgrade/versions] Latest version in the v1.33 series: ${NEWEST_RELEASE}\n\n`;
  const [components, kubelets] = [await controlPlaneVersions(client), await kubeletVersions(client)];
  const outdated = kubelets.filter(({ version }) => compareVersions(version, target) < 0);
  if (compareVersions(current, target) === 0 && outdated.length === 0) return `${heading}Awesome, you're up-to-date! Enjoy!\n\n`;
  const header = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
  const manual =
    outdated.length === 0
      ? ''
      : `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':\n${table([header, ...outdated.map(({ component, node, version }) => [component, node, version, target])])}\n`;
  const rows = CONTROL_PLANE_COMPONENTS.flatMap((name) =>
    components.filter(({ component }) => component === name).map(({ node, version }) => [name, node, version, target]),
  );
  const showsEtcd = run.flags.on('etcd-upgrade', run.settings.etcdUpgrade ?? true);
  const etcd = components
    .filter(({ component }) => showsEtcd && component === 'etcd')
    .map(({ node, version }) => ['etcd', node, version, releaseOf(process).images.etcd]);
  const addons = [
    ['kube-proxy', '', current, target],
    ['CoreDNS', '', releaseOf(process).images.coredns, releaseOf(process).images.coredns],
  ];
  const note =
    compareVersions(own, target) < 0 ? `Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.\n\n` : '';
  return `${heading}${manual}Upgrade to the latest version in the v1.33 series:\n\n${table([header, ...rows, ...addons, ...etcd])}\nYou can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply ${target}\n\n${note}${LINE}\n${CONFIGS}`;
}
