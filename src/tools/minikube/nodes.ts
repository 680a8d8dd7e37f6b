/** minikube node, ip and ssh. */
import type { workstation } from '#contracts';
import { DEFAULT_PROFILE, MinikubeError, type Command, type Invocation } from './command.ts';
import { asAdmin, confirm, kubectl, tryKubectl } from './tools.ts';

export type LabNode = workstation.LabMachine;

export const listMachines = async ({ askLab }: Invocation): Promise<readonly LabNode[]> => (await askLab({ do: 'list' })).machines!;

/** The machines that are Kubernetes nodes, control plane nodes first. */
export async function listNodes(invocation: Invocation): Promise<LabNode[]> {
  const machines = await listMachines(invocation);
  return ['control-plane', 'worker'].flatMap((wanted) => machines.filter(({ role }) => role === wanted));
}

/** Whether the cluster has minikube's names, which the lab's profile `minikube` gives it. */
export const hasMinikubeNode = async (invocation: Invocation): Promise<boolean> =>
  (await listNodes(invocation)).some(({ name, role }) => name === DEFAULT_PROFILE && role === 'control-plane');

/** Returns the default node for `minikube ip`, `ssh` and `service`: the first running node, or else the first node. */
export function mainNodeOf(nodes: readonly LabNode[]): LabNode {
  const node = nodes.find(({ state }) => state === 'running') ?? nodes[0];
  if (!node) throw new MinikubeError('The cluster has no nodes.');
  return node;
}

/** Finds a node by its own name, or by minikube's: `minikube` is the first, and `minikube-m02` or `m02` is the second. */
export function findNode({ profile }: Invocation, nodes: readonly LabNode[], name: string): LabNode {
  const number = name === profile ? 1 : Number(/^m(\d+)$/.exec(name.replace(`${profile}-`, ''))?.[1]);
  const node = nodes.find((each) => each.name === name || each.name === `${DEFAULT_PROFILE}-${name}`) ?? nodes[number - 1];
  if (!node) throw new MinikubeError(`Node ${name} does not exist. The nodes are ${nodes.map((each) => each.name).join(', ')}.`);
  return node;
}

const namedNode = async (invocation: Invocation, name: string): Promise<LabNode> => findNode(invocation, await listNodes(invocation), name);

export async function addNode({ askLab, print }: Invocation, role: 'control-plane' | 'worker'): Promise<void> {
  await askLab({ do: 'prepare-undo' });
  await print(`* Adding a ${role === 'worker' ? 'worker' : 'control plane'} node ...`);
  const [added] = (await askLab({ do: 'add', role })).machines!;
  await print(`* Successfully added ${added!.name}!`);
}

export async function setPower({ askLab, print }: Invocation, { name, state }: LabNode, isOn: boolean): Promise<void> {
  if (isOn && state === 'frozen') await print(`* Thawing node "${name}" ...`);
  else if (isOn === (state === 'off' || state === 'down')) await print(`* ${isOn ? 'Starting' : 'Stopping'} node "${name}" ...`);
  else return;
  await askLab({ do: !isOn ? 'power-off' : state === 'frozen' ? 'thaw' : 'power-on', machine: name });
}

async function switchNode(invocation: Invocation, isOn: boolean): Promise<void> {
  const name = invocation.args[0]!;
  // Allow starting any machine, even an etcd host that isn't a node. A learner can run `poweroff` on such a host, and in an exam
  // `minikube node start` is the only way to turn it back on.
  const machine = isOn ? (await listMachines(invocation)).find((each) => each.name === name) : undefined;
  const node = machine ?? (await namedNode(invocation, name));
  await setPower(invocation, node, isOn);
  await invocation.print(`* Node ${node.name} is ${isOn ? 'running' : 'stopped'}.`);
}

async function deleteNode(invocation: Invocation): Promise<void> {
  const { name, role } = await namedNode(invocation, invocation.args[0]!);
  if (role !== 'worker')
    throw new MinikubeError(`${name} is a control plane node. Run "kubeadm reset" on it first, and then remove it in the lab's Settings.`);
  await confirm(invocation, `This deletes the node ${name} with its disk and the pods on it.`);
  await invocation.askLab({ do: 'prepare-undo' });
  await kubectl(invocation, await asAdmin(invocation), 'delete', 'node', name, '--ignore-not-found');
  await invocation.askLab({ do: 'remove', machine: name });
  await invocation.print(`* Node ${name} was successfully deleted.`);
}

/**
 * Runs `minikube ip`. It prints the address of the ingress controller's node if there is one, because tutorials send Ingress
 * requests to that address.
 */
async function ip(invocation: Invocation): Promise<void> {
  const name = invocation.flags.get('node');
  if (name !== undefined) return invocation.print((await namedNode(invocation, name)).address);
  const query = ['get', 'pods', '-n', 'ingress-nginx', '-l', 'app.kubernetes.io/component=controller', '--request-timeout=2s'];
  const { stdout } = await tryKubectl(invocation, await asAdmin(invocation), ...query, '-o', 'jsonpath={.items[*].status.hostIP}');
  const nodes = await listNodes(invocation);
  const serving = nodes.find(({ address, state }) => state === 'running' && stdout.split(' ').includes(address));
  await invocation.print((serving ?? mainNodeOf(nodes)).address);
}

async function ssh(invocation: Invocation): Promise<number> {
  const { process, programs, flags, args } = invocation;
  const nodes = await listNodes(invocation);
  const { name, state } = flags.given('node') ? findNode(invocation, nodes, flags.text('node')) : mainNodeOf(nodes);
  if (state === 'off') throw new MinikubeError(`The node ${name} is not running. To start it, run: "minikube node start ${name}"`, 83);
  return process.exec(programs.get('ssh')!, { name: 'ssh', argv: ['--', name, ...args] });
}

async function list(invocation: Invocation): Promise<void> {
  for (const { name, address } of await listNodes(invocation)) await invocation.print(`${name}\t${address}`);
}

const ONE_NODE = { usage: 'NODE', argCount: [1, 1] } as const;

export const nodeCommands: readonly Command[] = [
  { name: 'ip', short: "Print a node's IP address", flags: { string: 'node,n' }, run: ip },
  { name: 'ssh', short: 'Log in to a node', usage: '[-- COMMAND]', flags: { string: 'node,n' }, argCount: [0, Infinity], run: ssh },
  { name: 'node list', short: 'List the nodes', run: list },
  {
    name: 'node add',
    short: 'Add a node',
    flags: { bool: 'control-plane worker' },
    run(invocation) {
      const { flags } = invocation;
      if (!flags.on('control-plane') && !flags.on('worker', true)) throw new MinikubeError('A node needs --worker or --control-plane.');
      return addNode(invocation, flags.on('control-plane') ? 'control-plane' : 'worker');
    },
  },
  { name: 'node start', short: 'Power on a node', ...ONE_NODE, run: (invocation) => switchNode(invocation, true) },
  { name: 'node stop', short: 'Power off a node', ...ONE_NODE, run: (invocation) => switchNode(invocation, false) },
  { name: 'node delete', short: 'Delete a worker node, after asking', ...ONE_NODE, run: deleteNode },
];
