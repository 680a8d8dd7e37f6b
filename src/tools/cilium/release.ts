/** The commands that change Cilium's Helm release. */
import type { DaemonSet } from '#api';
import { CILIUM_VERSIONS } from '#pod-networks/manifests';
import { CiliumError, type Session } from './session.ts';
import { installedVersion, waitUntilReady } from './status.ts';

export const DEFAULT_VERSION = CILIUM_VERSIONS[0]!;
/** Helm's flags that decide whether an upgrade keeps the earlier values. */
export const REUSE_NAMES: readonly string[] = ['reuse-values', 'reset-values', 'reset-then-reuse-values'];
const HELM_FLAGS: readonly string[] = ['set', 'set-string', 'set-file', 'values', ...REUSE_NAMES];
/** A plain name won't do, because Helm prefers a local file, and the program itself is often unpacked as ./cilium. */
const CHART = 'oci://quay.io/cilium/charts/cilium';
const WARNING = /^WARNING: .*$/m;

/** Runs Helm with the chart and the user's values, which override `presets`. */
async function deploy(session: Session, verb: string, version: string, presets: readonly string[]): Promise<void> {
  const { flags } = session;
  const directory = flags.text('chart-directory');
  const chart = directory ? [directory] : [CHART, `--version=${version.replace(/^v/, '')}`];
  const given = flags.entries
    .map(([name, value]) => [name.replace(/^helm-/, ''), value] as const)
    .filter(([name]) => HELM_FLAGS.includes(name));
  const preview = verb === 'install' ? ['template'] : [verb, '--dry-run=client'];
  // This version of the CLI has Helm 3 built in, which applies on the client.
  const action = flags.on('dry-run') ? preview : [verb, '--server-side=false'];
  const output = await session.helm(...action, 'cilium', ...chart, ...presets, ...given.map(([name, value]) => `--${name}=${value}`));
  const shown = flags.on('dry-run') ? output : WARNING.exec(output)?.[0];
  if (shown) await session.print(shown);
  if (flags.on('wait') && !flags.on('dry-run')) await waitUntilReady(session);
}

/** Returns the values that let Cilium replace kube-proxy, if the cluster has none. */
async function detectedValues(session: Session, note: (line: string) => Promise<void>): Promise<object> {
  const daemonSets = await session.list<DaemonSet>('daemonsets', '--namespace=kube-system');
  if (daemonSets.some(({ metadata }) => metadata.name === 'kube-proxy')) {
    await note('🔮 Auto-detected kube-proxy has been installed');
    return {};
  }
  const server = new URL(await session.kubectl('config', 'view', '--minify', '--output=jsonpath={.clusters[0].cluster.server}'));
  await note('🔮 Auto-detected kube-proxy has not been installed\nℹ️  Cilium will fully replace all functionalities of kube-proxy');
  return { kubeProxyReplacement: true, k8sServiceHost: server.hostname, k8sServicePort: server.port || '443' };
}

export async function install(session: Session): Promise<void> {
  const version = session.flags.text('version') || DEFAULT_VERSION;
  const note = (line: string): Promise<void> => (session.flags.on('dry-run') ? Promise.resolve() : session.print(line));
  await note(`ℹ️  Using Cilium version ${version.replace(/^v/, '')}`);
  const values = { operator: { replicas: 1 }, ...(await detectedValues(session, note)) };
  // A file comes before the user's files, which --set wouldn't.
  await session.withFile(JSON.stringify(values), (path) => deploy(session, 'install', version, [`--values=${path}`]));
}

export function upgrade(session: Session): Promise<void> {
  const choosesValues = REUSE_NAMES.some((name) => session.flags.given(name));
  return deploy(session, 'upgrade', session.flags.text('version') || DEFAULT_VERSION, choosesValues ? [] : ['--reset-then-reuse-values']);
}

export async function uninstall(session: Session): Promise<void> {
  await session.helm('uninstall', 'cilium', ...(session.flags.on('wait') ? ['--wait'] : []));
  await session.print('Uninstalled Cilium. Before you install another pod network, delete /etc/cni/net.d/05-cilium.conflist on each node.');
}

export async function switchHubble(session: Session, isOn: boolean): Promise<void> {
  const { flags } = session;
  const version = await installedVersion(session);
  if (!version) throw new CiliumError('Cilium is not installed. Run "cilium install" first.');
  const values = `hubble.relay.enabled=${isOn && flags.on('relay', true)},hubble.ui.enabled=${isOn && flags.on('ui')}`;
  await deploy(session, 'upgrade', version, ['--reuse-values', `--set=${values}`]);
  if (isOn) await session.print("Hubble's pods will start, but the lab doesn't record flows, so there is nothing to observe.");
}
