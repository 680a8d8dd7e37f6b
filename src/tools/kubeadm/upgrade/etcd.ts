/**
 * Upgrades the node's stacked etcd member, which happens before its API server is upgraded. Unlike the real kubeadm, it doesn't back up the
 * data directory, so after a failure it restores only the manifest.
 */
import { compareVersions } from '#releases';
import { CommandError } from '../command-error.ts';
import { imageOf, type ClusterConfiguration } from '../configuration.ts';
import { etcdEndpoints, etcdMembers } from '../join/etcd-members.ts';
import type { Patches } from '../patches.ts';
import { etcdPod, manifestFile } from '../static-pods.ts';
import { withContext } from '../waiter.ts';
import { writeFiles } from '../write-files.ts';
import { versionOfImage } from './cluster-state.ts';
import { awaitHashes, replaceManifests, type Replacement } from './static-pods.ts';

const AVAILABILITY_ATTEMPTS = 10;
const AVAILABILITY_INTERVAL_MS = 15_000;

export async function upgradeEtcd(replacement: Replacement, cluster: ClusterConfiguration, patches: Patches): Promise<void> {
  const { waiter, node } = replacement;
  const { files, stdout } = waiter.process;
  const members = etcdMembers(waiter, [...(await etcdEndpoints(replacement.client)), `https://${node.address}:2379`]);
  const voters = await withContext('failed to create etcd client', members.voterEndpoints());
  await members.checkHealth(voters);
  // List only this node in --initial-cluster, as kubeadm does, because a member that has data ignores the flag.
  const manifest = { name: 'etcd', ...manifestFile(etcdPod(cluster, node, [node], false)) };
  const previous = files.stat(manifest.path) ? files.readText(manifest.path) : '';
  const image = /\bimage: *["']?([^\s"']+)/.exec(previous)?.[1];
  if (!image) throw new CommandError(`failed to retrieve the current etcd version from ${manifest.path}`);
  const [current, target] = [versionOfImage(image), versionOfImage(imageOf(cluster, 'etcd'))];
  if (compareVersions(target, current) < 0)
    return stdout.write(
      `[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version "${target}" is older than the currently installed "${current}". Skipping etcd upgrade\n`,
    );
  const manifests = await patches.applyToFiles([manifest]);
  const hashes = await awaitHashes(replacement, manifests);
  const awaitAvailable = (): Promise<void> => members.awaitAvailable(voters, AVAILABILITY_ATTEMPTS, AVAILABILITY_INTERVAL_MS);
  try {
    await replaceManifests(replacement, manifests, hashes);
    await stdout.write('[upgrade/etcd] Waiting for etcd to become available\n');
    return await awaitAvailable();
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    writeFiles(files, [{ ...manifest, content: previous }]);
    await files.sync();
    await stdout.write(
      `[upgrade/etcd] Failed to upgrade etcd: ${error.message}\n[upgrade/etcd] Waiting for previous etcd to become available\n`,
    );
    await withContext('fatal error rolling back local etcd cluster manifest', awaitAvailable());
    await stdout.write('[upgrade/etcd] Etcd was rolled back and is now available\n');
    throw new CommandError(
      `fatal error when trying to upgrade the etcd cluster, rolled the state back to pre-upgrade state: ${error.message}`,
    );
  }
}
