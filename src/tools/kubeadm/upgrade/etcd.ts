/**
 * Upgrades the node's stacked etcd member, which happens before its API server is upgraded. Unlike the real kubeadm, it doesn't back up the
 * data directory, so after a failure it restores only the manifest.
 */
import { compareVersions } from '#releases';
import { CommandError } from '../command-error.ts';
import { imageOf, type ClusterConfiguration } from '../configuration.ts';
import { awaitEtcdEndpoints, etcdMembers } from '../join/etcd-members.ts';
import type { Patches } from '../patches.ts';
import { etcdPod, manifestFile } from '../static-pods.ts';
import { withContext } from '../waiter.ts';
import { writeFiles } from '../write-files.ts';
import { versionOfImage } from './cluster-state.ts';
import { awaitHashes, replaceManifests, type Replacement } from './static-pods.ts';

const AVAILABILITY_ATTEMPTS = 10;
const AVAILABILITY_INTERVAL_MS = 15_000;

/** Finds the voting members through their mirror pods, and returns the two checks of their health. */
async function connect({ waiter, client }: Replacement): Promise<{ checkHealth(): Promise<void>; awaitAvailable(): Promise<void> }> {
  const members = etcdMembers(waiter, await awaitEtcdEndpoints(waiter, client));
  const voters = await members.voterEndpoints();
  return {
    checkHealth: () => members.checkHealth(voters),
    awaitAvailable: () => members.awaitAvailable(voters, AVAILABILITY_ATTEMPTS, AVAILABILITY_INTERVAL_MS),
  };
}

/** Resolves to the message of an expected failure, or to undefined after a success. */
async function failureOf(work: Promise<void>): Promise<string | undefined> {
  try {
    await work;
    return undefined;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return error.message;
  }
}

export async function upgradeEtcd(replacement: Replacement, cluster: ClusterConfiguration, patches: Patches): Promise<void> {
  const { waiter, node } = replacement;
  const { files, stdout } = waiter.process;
  const before = await withContext('failed to create etcd client', connect(replacement));
  await before.checkHealth();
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
  const say = (message: string): Promise<void> => stdout.write(`[upgrade/etcd] ${message}\n`);
  const awaitRollback = async (failure: string, reason: string): Promise<never> => {
    await say('Waiting for previous etcd to become available');
    const problem = await failureOf(before.awaitAvailable());
    await say(problem === undefined ? 'Etcd was rolled back and is now available' : `Failed to healthcheck previous etcd: ${problem}`);
    if (problem !== undefined) throw new CommandError(`fatal error rolling back local etcd cluster manifest: ${problem}`);
    throw new CommandError(`${failure}, rolled the state back to pre-upgrade state: ${reason}`);
  };
  // If the member doesn't restart, replaceManifests restores the manifest.
  const restartProblem = await failureOf(replaceManifests(replacement, manifests, hashes));
  if (restartProblem !== undefined) {
    await say(`Failed to upgrade etcd: ${restartProblem}`);
    return awaitRollback('fatal error when trying to upgrade the etcd cluster', restartProblem);
  }
  const after = await withContext('fatal error creating etcd client', connect(replacement));
  await say('Waiting for etcd to become available');
  const healthProblem = await failureOf(after.awaitAvailable());
  if (healthProblem === undefined) return undefined;
  await say(`Failed to healthcheck etcd: ${healthProblem}`);
  await say('Rolling back etcd manifest');
  writeFiles(files, [{ ...manifest, content: previous }]);
  await files.sync();
  return awaitRollback('fatal error upgrading local etcd cluster', healthProblem);
}
