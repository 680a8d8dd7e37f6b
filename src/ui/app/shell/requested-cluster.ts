/**
 * Chooses the stored cluster for a URL. If the cluster with the URL's name has a different spec than the URL asks for, that cluster is left
 * alone, and a derived name such as `default-1cp-2w` is used instead.
 */
import type { Lab } from '#lab';
import type { ClusterSpec } from '#spec';
import { UNVERSIONED } from '#releases';
import { addressTexts } from '#texts/en/address.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { Views } from '../../state/context.ts';
import { courseCluster } from '../../state/page-course.ts';
import { readParameters, specAddress } from '../../state/parameters.ts';
import { keepChoice, keptText } from '../../state/preferences/kept-choices.ts';

/** Resolves to a stored cluster's spec, or undefined if there is none with that name. */
export type StoredSpec = (cluster: string) => Promise<ClusterSpec | undefined>;

type Shape = Partial<ClusterSpec>;

/** The most characters kept of the original name. It leaves room for a suffix such as `-1cp-2w-2` within 63 characters. */
const STEM_MAX = 40;
const NAMES_MAX = 999;

const textOf = (value: unknown): string => String(Array.isArray(value) ? [...value].sort() : value);

/** Lists the requested fields that differ in the stored spec. */
function differences(requested: Shape, stored: ClusterSpec): (keyof Shape)[] {
  const named = (Object.keys(requested) as (keyof Shape)[]).filter((name) => name !== 'etcdMembers' || stored.topology === 'external');
  return named.filter((name) => textOf(requested[name]) !== textOf(stored[name] ?? ''));
}

/** Yields candidate names in a fixed order: `default`, `default-1cp-2w`, `default-1cp-2w-2` and so on. */
function* namesFor(cluster: string, { kubernetesVersion, topology, controlPlanes, workers, hosts }: Shape): Generator<string> {
  const version = kubernetesVersion && `v${kubernetesVersion.replace('.', '-')}`;
  const marks = [
    version,
    topology,
    controlPlanes && `${controlPlanes}cp`,
    workers !== undefined && `${workers}w`,
    hosts?.length && `${hosts.length}h`,
  ].filter(Boolean);
  const stem = [cluster.slice(0, STEM_MAX - (version?.length ?? 0) - (hosts?.length ? 4 : 0)), ...marks].join('-');
  yield cluster;
  if (marks.length > 0) yield stem;
  for (let number = 2; number <= NAMES_MAX; number++) yield `${stem}-${number}`;
}

/**
 * The storage key that records that the user has changed an embedded cluster's spec. A host page always loads the same URL, so without this
 * record the changed cluster would no longer match, and the frame would open another one.
 */
const reshapedKey = (cluster: string, requested: Shape): string => `reshaped/${cluster}/${JSON.stringify(requested)}`;

/** Serializes a spec. The `UNVERSIONED` version is left out, so that the text matches what was stored before specs had a version. */
const reshapedText = ({ kubernetesVersion, ...shape }: ClusterSpec): string =>
  JSON.stringify(kubernetesVersion === UNVERSIONED ? shape : { ...shape, kubernetesVersion });

/** Whether the user has changed the requested cluster into the stored one. Up to version 1.1.0, either text may have `keepsRemoved`. */
function wasReshaped(cluster: string, requested: Shape, stored: ClusterSpec): boolean {
  const migrated = (text = ''): string => text.replace(/,"keepsRemoved":\w+/, '');
  return migrated(keptText(reshapedKey(cluster, requested))) === migrated(reshapedText(stored));
}

/** Picks the first name that is free or has a matching cluster, and shows a notice if that isn't the URL's name. */
export async function chooseCluster(
  { lab, parameters, addressBar }: Views,
  storedSpec: StoredSpec,
  running?: ClusterSpec,
): Promise<{ name: string; isFresh: boolean }> {
  const { spec, embed } = parameters;
  const cluster = await courseCluster(parameters.cluster, storedSpec);
  for (const name of namesFor(cluster, spec)) {
    const [read] = await Promise.allSettled([storedSpec(name)]);
    // Ignore a read error here. Opening the cluster will fail in the same way and report it.
    if (read.status === 'rejected') return { name, isFresh: false };
    const stored = read.value ?? (name === cluster ? running : undefined);
    if (stored && differences(spec, stored).length > 0 && !wasReshaped(name, spec, stored)) continue;
    if (name !== cluster) {
      addressBar.setQuery({ cluster: name });
      if (!embed || !stored) lab.notify(() => addressTexts().otherShape(cluster, name));
    }
    return { name, isFresh: !stored };
  }
  throw new Error(addressTexts().noName(cluster));
}

async function noteShape({ parameters: { cluster, spec, embed }, addressBar }: Views, storedSpec: StoredSpec): Promise<void> {
  const stored = await storedSpec(cluster);
  if (!stored) return;
  if ((embed || parent !== window) && differences(spec, stored).length > 0) keepChoice(reshapedKey(cluster, spec), reshapedText(stored));
  const inUrl = readParameters(location.search);
  // If the URL's version also applies to lessons, remove it instead of updating it. An update would switch every lesson to this cluster's
  // version.
  const values = inUrl.courseVersion ? { ...stored, kubernetesVersion: undefined } : stored;
  const changed = differences(inUrl.spec, stored).map((name) => [name, values[name]] as const);
  if (changed.length > 0) addressBar.replaceQuery(specAddress(location.search, { ...Object.fromEntries(changed), untainted: undefined }));
}

/**
 * Keeps the URL pointing at this cluster after a reset or load changes its spec. It reads the stored spec, because the event may be for a
 * lesson's cluster. Returns a function that unsubscribes.
 */
export function followShape(followed: Lab, views: Views, storedSpec: StoredSpec): () => void {
  return followed.on('cluster', () => {
    noteShape(views, storedSpec).catch((error: unknown) => views.lab.notify(reasonOf(error), 'bad'));
  });
}
