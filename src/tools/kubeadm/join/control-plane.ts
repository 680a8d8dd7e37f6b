/** Checks that a control plane node can join, and adds its etcd member as a learner before promoting it. */
import { aggregateText } from '#client';
import type { Process } from '#host';
import { writeFiles } from '../write-files.ts';
import { CommandError } from '../command-error.ts';
import type { ClusterConfiguration, NodeConfiguration } from '../configuration.ts';
import type { Patches } from '../patches.ts';
import { PKI_DIRECTORY } from '../pki.ts';
import { etcdPod, manifestFile } from '../static-pods.ts';
import { Waiter } from '../waiter.ts';
import { etcdMembers } from './etcd-members.ts';

const unsatisfied = (cause: string): CommandError =>
  new CommandError(
    `\nOne or more conditions for hosting a new control plane instance is not satisfied.\n\n${cause}\n\nPlease ensure that:\n* The cluster has a stable controlPlaneEndpoint address.\n* The certificates that must be shared among control plane instances are provided.\n\n`,
  );

/** Throws CommandError if the cluster has no controlPlaneEndpoint, because it then can't take more control plane nodes. */
export function checkStableEndpoint({ controlPlaneEndpoint }: ClusterConfiguration): void {
  if (controlPlaneEndpoint === '')
    throw unsatisfied("unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address");
}

/** Throws CommandError with a list of the shared certificates and keys that are missing. */
export function checkSharedCertificates({ files }: Process, { etcd }: ClusterConfiguration): void {
  const shared = {
    CA: ['ca.crt', 'ca.key'],
    'service account': ['sa.key'],
    'front-proxy CA': ['front-proxy-ca.crt', 'front-proxy-ca.key'],
    'etcd CA': etcd.kind === 'local' ? ['etcd/ca.crt', 'etcd/ca.key'] : [],
  };
  const problems = Object.entries(shared).flatMap(([owner, names]) => {
    const path = names.map((name) => `${PKI_DIRECTORY}/${name}`).find((each) => !files.stat(each));
    if (path === undefined) return [];
    const [part, file] = path.endsWith('.key') ? ['key', 'private key'] : ['certificate', 'certificate'];
    return [`failure loading ${part} for ${owner}: couldn't load the ${file} file ${path}: open ${path}: no such file or directory`];
  });
  if (problems.length > 0) throw unsatisfied(aggregateText(problems));
}

/** Adds this machine to the etcd cluster at `endpoints` as a learner, writes its manifest, and promotes it. It's idempotent. */
export async function joinEtcd(
  process: Process,
  cluster: ClusterConfiguration,
  node: NodeConfiguration,
  endpoints: readonly string[],
  waiter = new Waiter(process),
  patches?: Patches,
): Promise<void> {
  const { files, stdout } = process;
  const etcdCluster = etcdMembers(waiter, endpoints);
  const { member, members } = await etcdCluster.addLearner(`https://${node.address}:2380`);
  await stdout.write(
    '[etcd] Announced new etcd member joining to the existing etcd cluster\n[etcd] Creating static Pod manifest for "etcd"\n',
  );
  const initial = members.map(({ id, name, peerUrls }) => ({
    name: id === member.id ? node.name : name,
    address: /\/\/([^:]+)/.exec(peerUrls[0] ?? '')?.[1] ?? '',
  }));
  const pod = etcdPod(cluster, node, initial, true);
  writeFiles(files, [manifestFile(patches ? await patches.applyTo('etcd', pod) : pod)]);
  await files.sync();
  await etcdCluster.promote(member.id);
  await stdout.write('[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s\n');
  await etcdCluster.awaitAvailable(await etcdCluster.voterEndpoints(), 8, 5_000);
}
