/** minikube start, status, stop and delete. */
import { MINORS } from '#releases';
import { enableAddon, resolveAddon } from './addons.ts';
import { DEFAULT_PROFILE, MinikubeError, USAGE_EXIT_CODE, wantsJson, type Command, type Invocation } from './command.ts';
import { hasAdmin, restoreAdmin } from './kubeconfig.ts';
import { INEFFECTIVE_IN_START } from './ineffective-flags.ts';
import { addNode, findNode, listMachines, listNodes, setPower, type LabNode } from './nodes.ts';
import { clusterVersion, removeProfile, writeContext } from './profiles.ts';
import { compareSizes, readSizes } from './sizes.ts';
import { asAdmin, confirm, kubectl, readKubeconfig, tryKubectl } from './tools.ts';

const HA_NODES = 3;
const WAIT_MS = 2 * 60_000;
const POLL_MS = 1_000;

/** Polls until the API server responds and reports every node as Ready. If the first try fails, it repairs the kubeconfig. */
async function awaitCluster(invocation: Invocation): Promise<void> {
  const { clock } = invocation.process;
  const waitMs = invocation.flags.durationMs('wait-timeout', WAIT_MS);
  let isRestored = false;
  for (const endMs = clock.monotonicMs() + waitMs; ; await clock.sleep(POLL_MS)) {
    if (!isRestored && !(await hasAdmin(invocation))) {
      isRestored = await restoreAdmin(invocation);
      // A node that was just powered on can't supply the credentials yet.
      const isBooting = (await listNodes(invocation)).some(({ state }) => state === 'booting');
      if (!isRestored && isBooting && clock.monotonicMs() <= endMs) continue;
    }
    const { code, stderr } = await tryKubectl(
      invocation,
      await asAdmin(invocation),
      'wait',
      'nodes',
      '--all',
      '--for=condition=Ready',
      '--timeout=3s',
      '--request-timeout=5s',
    );
    if (code === 0) return;
    isRestored ||= await restoreAdmin(invocation);
    if (clock.monotonicMs() > endMs)
      throw new MinikubeError(`The cluster isn't ready after ${waitMs / 1000} seconds: ${stderr.trim()}`, 80);
  }
}

async function growCluster(invocation: Invocation): Promise<void> {
  const { flags, note } = invocation;
  const nodes = await listNodes(invocation);
  const controlPlaneCount = nodes.filter(({ role }) => role === 'control-plane').length;
  const missing = flags.on('ha') ? Math.max(0, HA_NODES - controlPlaneCount) : 0;
  for (let count = 0; count < missing; count++) await addNode(invocation, 'control-plane');
  if (!flags.given('nodes')) return;
  const total = nodes.length + missing;
  if (total > flags.number('nodes')) await note(`! The cluster keeps its ${total} nodes. To remove one, run "minikube node delete".`);
  for (let count = total; count < flags.number('nodes'); count++) await addNode(invocation, 'worker');
}

/** The lab's minikube doesn't upgrade the cluster, so it warns if the cluster's version isn't the requested one. */
async function compareVersion(invocation: Invocation): Promise<void> {
  const { flags, print, note } = invocation;
  const version = await clusterVersion(invocation);
  if (version) await print(`* The cluster runs Kubernetes ${version}.`);
  if (`${version}.`.startsWith(`${flags.text('kubernetes-version').replace(/^v?/, 'v')}.`)) return;
  await note('! --kubernetes-version has no effect, because the cluster keeps its version until you upgrade it with kubeadm.');
  await note(`! For a new cluster, you can choose one of these versions on the page: ${MINORS.join(', ')}.`);
}

async function start(invocation: Invocation): Promise<void> {
  const { flags, profile, print, note } = invocation;
  if (!/^[a-zA-Z0-9][a-zA-Z0-9-]+$/.test(profile))
    throw new MinikubeError(
      `Profile name '${profile}' is not valid. Only alphanumeric and dashes '-' are permitted. Minimum 2 characters, starting with alphanumeric.`,
      USAGE_EXIT_CODE,
    );
  for (const addon of flags.list('addons')) resolveAddon(invocation, addon);
  const sizes = readSizes(invocation);
  if (flags.on('dry-run')) return print('* dry-run validation complete!');
  if (flags.on('download-only')) return print('* The lab needs no downloads. Nothing was started.');
  await print('* Using the existing cluster');
  if (profile !== DEFAULT_PROFILE) await note(`! The lab has one cluster, so the profile "${profile}" is another name for it.`);
  await Promise.all((await listMachines(invocation)).map((machine) => setPower(invocation, machine, true)));
  await print('* Verifying Kubernetes components ...');
  await awaitCluster(invocation);
  await compareSizes(invocation, sizes);
  if (flags.given('kubernetes-version')) await compareVersion(invocation);
  await growCluster(invocation);
  for (const addon of flags.list('addons')) await enableAddon(invocation, addon);
  await writeContext(invocation);
  await print(`* The nodes are ${(await listNodes(invocation)).map(({ name }) => name).join(', ')}.`);
  if (flags.on('keep-context')) return print(`* To connect to this cluster, use: --context=${profile}`);
  await kubectl(invocation, 'config', 'use-context', profile);
  await print(
    `* Done! kubectl is now configured to use "${profile}" cluster and "${flags.get('namespace') ?? 'default'}" namespace by default`,
  );
}

function statusOf({ name, role, state, components }: LabNode, kubeconfig: string): Record<string, string | boolean> {
  const isOff = state === 'off' || state === 'down';
  const component = (wanted: string): string => {
    const own = components[wanted] ?? '';
    return state === 'frozen' || own === 'frozen' ? 'Paused' : !isOff && own.startsWith('running') ? 'Running' : 'Stopped';
  };
  const Worker = role === 'worker';
  return {
    Name: name,
    Host: isOff ? 'Stopped' : state === 'booting' ? 'Starting' : 'Running',
    Kubelet: component('kubelet'),
    APIServer: Worker ? 'Irrelevant' : component('kube-apiserver'),
    Kubeconfig: Worker ? 'Irrelevant' : kubeconfig,
    Worker,
  };
}

/** Runs `minikube status`. As in minikube, the exit code has one bit each for the host, the components and the kubeconfig. */
async function status(invocation: Invocation): Promise<number> {
  const { flags, print } = invocation;
  const isJson = wantsJson(invocation, 'text');
  const nodes = await listNodes(invocation);
  const config = await readKubeconfig(invocation);
  const kubeconfig = config.contexts?.some(({ name }) => name === config['current-context']) ? 'Configured' : 'Misconfigured';
  const all = (flags.given('node') ? [findNode(invocation, nodes, flags.text('node'))] : nodes).map((node) => statusOf(node, kubeconfig));
  if (isJson) await print(JSON.stringify(all.length === 1 ? all[0] : all));
  else
    for (const { Name, Host, Kubelet, APIServer, Kubeconfig, Worker } of all) {
      const rest = Worker ? '' : `apiserver: ${APIServer}\nkubeconfig: ${Kubeconfig}\n`;
      await print(`${Name}\ntype: ${Worker ? 'Worker' : 'Control Plane'}\nhost: ${Host}\nkubelet: ${Kubelet}\n${rest}`);
    }
  const fails = (...fields: string[]): number =>
    Number(all.some((node) => fields.some((field) => !['Running', 'Configured', 'Irrelevant'].includes(String(node[field])))));
  return fails('Host') + 2 * fails('Kubelet', 'APIServer') + 4 * fails('Kubeconfig');
}

async function stop(invocation: Invocation): Promise<void> {
  const nodes = await listNodes(invocation);
  for (const node of nodes.toReversed()) await setPower(invocation, node, false);
  await invocation.print(`* ${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'} stopped. To continue, run "minikube start".`);
}

async function remove(invocation: Invocation): Promise<void> {
  const { flags, profile, print, askLab } = invocation;
  if (profile !== DEFAULT_PROFILE && !flags.on('all')) {
    await removeProfile(invocation);
    return print(`* Removed the profile "${profile}". The lab's cluster keeps running.`);
  }
  await confirm(
    invocation,
    "This deletes the lab's cluster and the files in your home directory, and starts a new cluster with nodes of the same size.",
  );
  await askLab({ do: 'prepare-undo' });
  await print('* Deleting the cluster ...');
  await askLab({ do: 'reset' });
}

export const clusterCommands: readonly Command[] = [
  {
    name: 'start',
    short: "Power on the lab's cluster, and switch to the context minikube",
    flags: {
      int: 'nodes,n',
      list: 'addons',
      duration: 'wait-timeout',
      bool: 'ha keep-context dry-run download-only',
      string: 'namespace cpus memory,m disk-size kubernetes-version',
    },
    ineffective: INEFFECTIVE_IN_START,
    run: start,
  },
  { name: 'status', short: 'Print the state of each node', flags: { string: 'node,n output,o' }, run: status },
  { name: 'stop', short: 'Power off all nodes', flags: { bool: 'all' }, run: stop },
  { name: 'delete', short: 'Replace the cluster with a new one, after asking', flags: { bool: 'all purge' }, run: remove },
];
