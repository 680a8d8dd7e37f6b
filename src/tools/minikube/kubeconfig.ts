/** Repairs the kubeconfig. The real minikube keeps its own credentials, and the lab's copies kubeadm's from a control plane node. */
import { isObject } from '#stdlib';
import { readYaml } from '#stdlib/yaml';
import { DEFAULT_PROFILE, type Invocation } from './command.ts';
import { hasMinikubeNode, listNodes } from './nodes.ts';
import { ADMIN, capture, kubeadmContextOf, kubectl, readKubeconfig, type Kubeconfig, type NamedContext } from './tools.ts';

/** Writes a cluster or a user in place of any with that name. */
export async function writeEntry(
  invocation: Invocation,
  kind: 'cluster' | 'user',
  name: string,
  fields: Readonly<Record<string, string>> = {},
): Promise<void> {
  const present = (await readKubeconfig(invocation))[`${kind}s`]?.some((entry) => entry.name === name);
  if (present) await kubectl(invocation, 'config', `delete-${kind}`, name);
  for (const [field, value] of Object.entries(fields))
    if (typeof value === 'string') await kubectl(invocation, 'config', 'set', `${kind}s.${name}.${field}`, value);
}

/** Writes the administrator's cluster, user and context again, and keeps all other entries. Returns false if no node can supply them. */
export async function restoreAdmin(invocation: Invocation): Promise<boolean> {
  const node = (await listNodes(invocation)).find(({ role, state }) => role === 'control-plane' && state === 'running');
  const copied = node && (await capture(invocation, 'ssh', ['--', node.name, 'sudo cat /etc/kubernetes/admin.conf']));
  const parsed = copied?.code === 0 ? readYaml(copied.stdout) : undefined;
  const { clusters, users } = (isObject(parsed) ? parsed : {}) as Partial<Kubeconfig>;
  const [cluster, user] = [clusters?.[0], users?.[0]];
  if (!cluster || !user) return false;
  const admin = await adminEntries(invocation, cluster.name);
  await writeEntry(invocation, 'cluster', admin.cluster, cluster.cluster);
  await writeEntry(invocation, 'user', admin.user, user.user);
  await kubectl(invocation, 'config', 'set-context', admin.context, `--cluster=${admin.cluster}`, `--user=${admin.user}`);
  return true;
}

/** Returns the names of the administrator's entries. They're kubeadm's, except in a cluster that has minikube's names. */
async function adminEntries(invocation: Invocation, clusterName: string): Promise<Record<'cluster' | 'user' | 'context', string>> {
  const present = kubeadmContextOf(await readKubeconfig(invocation));
  if (!present && (await hasMinikubeNode(invocation))) return { cluster: DEFAULT_PROFILE, user: DEFAULT_PROFILE, context: DEFAULT_PROFILE };
  const cluster = present?.context.cluster && !isRenamed(present) ? present.context.cluster : clusterName;
  return { cluster, user: ADMIN, context: present?.name ?? `${ADMIN}@${cluster}` };
}

/** Whether version 0.5.0 has replaced the administrator's cluster with minikube's, so that the entry `kubernetes` is missing. */
const isRenamed = ({ context }: NamedContext): boolean => context.cluster === DEFAULT_PROFILE;

export async function hasAdmin(invocation: Invocation): Promise<boolean> {
  const config = await readKubeconfig(invocation);
  const present = kubeadmContextOf(config);
  if (present) return !isRenamed(present);
  const own = config.contexts?.find(({ name }) => name === DEFAULT_PROFILE);
  return own?.context.user === DEFAULT_PROFILE && hasMinikubeNode(invocation);
}
