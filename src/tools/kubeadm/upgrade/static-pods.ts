/**
 * Upgrades a control plane node's static pods, one manifest at a time. Like the real kubeadm, it never asks whether a pod is ready, so it
 * reports success for a component that crashes or can't serve.
 */
import type { Pod } from '#api';
import { deepEqual } from '#apimachinery';
import { resources, type RestClient } from '#client';
import type { Files, Process } from '#host';
import { errorMessage, fileNameTime, formatDuration, unifiedDiff } from '#stdlib';
import { readYaml, YamlError } from '#stdlib/yaml';
import { writeFiles } from '../write-files.ts';
import { CommandError } from '../command-error.ts';
import type { ClusterConfiguration, GeneratedFile, NodeConfiguration } from '../configuration.ts';
import { withoutSignerIfExternalCa } from '../pki.ts';
import { apiServerPod, controllerManagerPod, manifestFile, schedulerPod } from '../static-pods.ts';
import { DEADLINE_EXCEEDED, NotYet, withContext, type Wait, type Waiter } from '../waiter.ts';

const WAIT: Wait = { limit: 'upgradeManifests' };

type Manifests = readonly (GeneratedFile & { readonly name: string })[];
type Hashes = ReadonlyMap<string, string | undefined>;

/** The manifests of a control plane for the cluster's version, in the order they are replaced. */
export const newManifests = (files: Files, cluster: ClusterConfiguration, node: NodeConfiguration): Manifests =>
  [apiServerPod(cluster, node), controllerManagerPod(withoutSignerIfExternalCa(files, cluster)), schedulerPod(cluster)].map((pod) => ({
    name: pod.metadata.name,
    ...manifestFile(pod),
  }));

/** Returns a unified diff between this machine's manifests and the new ones. */
export const manifestsDiff = ({ files }: Process, manifests: readonly GeneratedFile[], contextLines?: number): string =>
  manifests
    .map(({ path, content }) =>
      unifiedDiff(files.stat(path) ? files.readText(path) : '', content, { from: path, to: 'new manifest' }, contextLines),
    )
    .join('');

/** Names a new directory for copies of the files that an upgrade replaces. */
export const backupDirectory = ({ clock }: Process, kind: string): string =>
  `/etc/kubernetes/tmp/kubeadm-${kind}-${fileNameTime(clock.wallMs())}`;

export interface Replacement {
  readonly waiter: Waiter;
  readonly client: RestClient;
  readonly node: NodeConfiguration;
  readonly backup: string;
}

/** Returns the hash of the manifest that the kubelet runs, from the component's mirror pod. */
async function mirrorHash({ client, node }: Replacement, name: string): Promise<string | undefined> {
  const { metadata } = await withContext(
    `failed to obtain static Pod hash for component ${name} on Node ${node.name}`,
    client.get(resources.pods, `${name}-${node.name}`, 'kube-system'),
  );
  return metadata.annotations?.['kubernetes.io/config.hash'];
}

/** Waits until each component has a mirror pod, and returns their hashes by name. */
export async function awaitHashes(replacement: Replacement, manifests: Manifests): Promise<Hashes> {
  const hashes = new Map<string, string | undefined>();
  for (const { name } of manifests) hashes.set(name, await replacement.waiter.until(WAIT, () => mirrorHash(replacement, name)));
  return hashes;
}

/** Waits until the kubelet has taken up the new manifest, and the component's pods on all nodes have the phase Running. */
async function awaitRestart(replacement: Replacement, name: string, oldHash: string | undefined): Promise<void> {
  const { waiter, client, node } = replacement;
  const { stdout } = waiter.process;
  const timeout = formatDuration(waiter.timeouts.upgradeManifests);
  await stdout.write(
    `[upgrade/staticpods] Waiting for the kubelet to restart the component\n[upgrade/staticpods] This can take up to ${timeout}\n`,
  );
  await waiter.until(WAIT, async () => {
    if ((await mirrorHash(replacement, name)) === oldHash)
      throw new NotYet(`static Pod hash for component ${name} on Node ${node.name} did not change after ${timeout}: ${DEADLINE_EXCEEDED}`);
  });
  const labelSelector = `component=${name}`;
  let count: number | undefined;
  await waiter.until(WAIT, async () => {
    const { items } = await client.list(resources.pods, { namespace: 'kube-system', labelSelector }).catch(async (error: unknown) => {
      await stdout.write(`[apiclient] Error getting Pods with label selector "${labelSelector}" [${errorMessage(error)}]\n`);
      throw error;
    });
    const pods = items as Pod[];
    if (pods.length !== count) await stdout.write(`[apiclient] Found ${pods.length} Pods for label selector ${labelSelector}\n`);
    count = pods.length;
    if (count === 0) throw new NotYet(`no Pod has the label ${labelSelector}`);
    const waiting = pods.find(({ status }) => status?.phase !== 'Running');
    if (waiting) throw new NotYet(`Pod ${waiting.metadata.name} is not Running`);
  });
}

/** Whether two manifests describe the same pod, whatever their formatting. Throws CommandError if the present one isn't YAML. */
function isSamePod(present: GeneratedFile, next: GeneratedFile): boolean {
  try {
    return deepEqual(readYaml(present.content), readYaml(next.content));
  } catch (error) {
    throw error instanceof YamlError ? new CommandError(`failed to unmarshal manifest for "${present.path}": ${error.message}`) : error;
  }
}

/** Replaces manifests one at a time. If a component doesn't restart, it restores the replaced ones and rejects with CommandError. */
export async function replaceManifests(replacement: Replacement, manifests: Manifests, oldHashes: Hashes): Promise<void> {
  const { waiter, backup } = replacement;
  const { files, stdout } = waiter.process;
  const replaced: GeneratedFile[] = [];
  for (const { name, ...manifest } of manifests) {
    const present = { ...manifest, content: files.readText(manifest.path) };
    await stdout.write(`[upgrade/staticpods] Preparing for "${name}" upgrade\n`);
    if (isSamePod(present, manifest)) {
      await stdout.write(`[upgrade/staticpods] Current and new manifests of ${name} are equal, skipping upgrade\n`);
      continue;
    }
    replaced.push(present);
    writeFiles(files, [{ ...present, path: `${backup}/${name}.yaml` }, manifest]);
    await files.sync();
    await stdout.write(
      `[upgrade/staticpods] Moving new manifest to "${manifest.path}" and backing up old manifest to "${backup}/${name}.yaml"\n`,
    );
    try {
      await awaitRestart(replacement, name, oldHashes.get(name));
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      writeFiles(files, replaced);
      await files.sync();
      throw new CommandError(
        `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${error.message}`,
      );
    }
    await stdout.write(`[upgrade/staticpods] Component "${name}" upgraded successfully!\n`);
  }
}
