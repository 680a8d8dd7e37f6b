/** An upgrade rewrites the kubelet's configuration and flags. The kubelet reads them when the administrator restarts it. */
import { resources } from '#client';
import { releaseOf } from '#releases';
import { readYaml, writeYaml } from '#stdlib/yaml';
import { SOCKET_ANNOTATION } from '../node-marks.ts';
import { CommandError } from '../command-error.ts';
import { INSTANCE_CONFIG, instanceConfigFile, KUBELET_CONFIG, KUBELET_FLAGS, kubeletFlagsFile } from '../kubelet-start.ts';
import type { UpgradeRun } from './run.ts';
import { backupDirectory } from './static-pods.ts';

const ENDPOINT_FLAG = '--container-runtime-endpoint=';

function readFlags({ process: { files } }: UpgradeRun): string[] {
  if (!files.stat(KUBELET_FLAGS))
    throw new CommandError(`error reading kubeadm flags file: open ${KUBELET_FLAGS}: no such file or directory`);
  return /^KUBELET_KUBEADM_ARGS="?([^"\n]*)/m.exec(files.readText(KUBELET_FLAGS))?.[1]?.match(/\S+/g) ?? [];
}

async function backUp({ process, changes }: UpgradeRun, kind: 'config' | 'env', path: string): Promise<void> {
  if (!process.files.stat(path)) return;
  const copy = backupDirectory(process, `kubelet-${kind}`) + path.slice(path.lastIndexOf('/'));
  await changes.perform(`back up kubelet ${kind} file to ${copy}`, async () => {
    await process.stdout.write(`[upgrade] Backing up kubelet ${kind} file to ${copy}\n`);
    await changes.write([{ path: copy, content: process.files.readText(path), mode: 0o644 }]);
  });
}

/**
 * Returns the text of instance-config.yaml. If the node doesn't have that file yet, it's built from the node's existing CRI socket setting.
 */
async function instanceConfig(run: UpgradeRun): Promise<string> {
  const { process, changes, node } = run;
  if (process.files.stat(INSTANCE_CONFIG)) return process.files.readText(INSTANCE_CONFIG);
  const flags = readFlags(run);
  const file = instanceConfigFile(flags.findLast((flag) => flag.startsWith(ENDPOINT_FLAG))?.slice(ENDPOINT_FLAG.length));
  await changes.perform(`remove the annotation ${SOCKET_ANNOTATION}`, () =>
    run.client().patch(resources.nodes, node.name, undefined, 'merge', { metadata: { annotations: { [SOCKET_ANNOTATION]: null } } }),
  );
  await changes.write([file, kubeletFlagsFile(flags.filter((flag) => !flag.startsWith(ENDPOINT_FLAG)))]);
  return file.content;
}

/** Returns the KubeletConfiguration from the kubelet-config ConfigMap, including any edits that administrators have made. */
export async function sharedKubeletConfig({ client }: UpgradeRun): Promise<string> {
  const text = (await client().get(resources.configmaps, 'kubelet-config', 'kube-system')).data?.['kubelet'];
  if (!text) throw new CommandError('unexpected error when reading kubelet-config ConfigMap: kubelet key value pair missing');
  return text;
}

export async function upgradeKubeletConfig(run: UpgradeRun): Promise<void> {
  const { process, changes } = run;
  await run.currentCluster();
  const [file] = await run.patches.applyToFiles([{ path: KUBELET_CONFIG, content: await sharedKubeletConfig(run), mode: 0o644 }]);
  let { content } = file!;
  await backUp(run, 'config', KUBELET_CONFIG);
  if (releaseOf(process).has('kubeadmInstanceConfig')) {
    content = writeYaml({ ...(readYaml(content) as object), ...(readYaml(await instanceConfig(run)) as object) });
    await process.stdout.write(
      '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"\n',
    );
  }
  await changes.write([{ ...file!, content }]);
  if (changes.isDryRun) return;
  await process.stdout.write(
    `[kubelet-start] Writing kubelet configuration to file "${KUBELET_CONFIG}"\n[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n`,
  );
}

/** Removes --pod-infra-container-image, because this release's kubelet won't start with it. */
export async function removeObsoleteFlags(run: UpgradeRun): Promise<void> {
  const { process, changes } = run;
  const release = releaseOf(process);
  if (!release.has('kubeadmDropsPauseFlag') || release.has('kubeadmKeepsKubeletFlags')) return;
  const flags = readFlags(run).filter((flag) => !flag.startsWith('--pod-infra-container-image='));
  await backUp(run, 'env', KUBELET_FLAGS);
  await changes.write([kubeletFlagsFile(flags)]);
  if (!changes.isDryRun)
    await process.stdout.write(`[kubelet-start] Writing kubelet environment file with flags to file "${KUBELET_FLAGS}"\n`);
}
