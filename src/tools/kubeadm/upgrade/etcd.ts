/**
 * Upgrades the node's stacked etcd member, which happens before its API server is upgraded. Unlike the real kubeadm, it doesn't back up the
 * data directory.
 */
import { compareVersions } from '#releases';
import { CommandError } from '../command-error.ts';
import { imageOf, type ClusterConfiguration } from '../configuration.ts';
import { etcdMembers } from '../join/etcd-members.ts';
import type { Patches } from '../patches.ts';
import { etcdPod, manifestFile } from '../static-pods.ts';
import { versionOfImage } from './cluster-state.ts';
import { replaceManifests, type Replacement } from './static-pods.ts';

export async function upgradeEtcd(
  replacement: Replacement,
  cluster: ClusterConfiguration,
  patches: Patches,
  callTimeoutMs?: number,
): Promise<void> {
  const { process, node } = replacement;
  const { files, stdout } = process;
  // List only this node in --initial-cluster, as kubeadm does, because a member that has data ignores the flag.
  const manifest = { name: 'etcd', ...manifestFile(etcdPod(cluster, node, [node], false)) };
  const image = files.stat(manifest.path) && /\bimage: *["']?([^\s"']+)/.exec(files.readText(manifest.path))?.[1];
  if (!image) throw new CommandError(`failed to retrieve the current etcd version from ${manifest.path}`);
  const [current, target] = [versionOfImage(image), versionOfImage(imageOf(cluster, 'etcd'))];
  if (current === target && !patches.has('etcd'))
    return stdout.write(
      '[upgrade/staticpods] Preparing for "etcd" upgrade\n[upgrade/staticpods] Current and new manifests of etcd are equal, skipping upgrade\n',
    );
  if (compareVersions(target, current) < 0)
    return stdout.write(
      `[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version "${target}" is older than the currently installed "${current}". Skipping etcd upgrade\n`,
    );
  const members = etcdMembers(process, [`https://${node.address}:2379`], callTimeoutMs);
  // Require all members to be healthy first. If another member is down, restarting this one could lose the quorum.
  await members.checkHealth(undefined);
  await replaceManifests(replacement, await patches.applyToFiles([manifest]));
  await stdout.write('[upgrade/etcd] Waiting for etcd to become available\n');
  return members.checkHealth(undefined);
}
