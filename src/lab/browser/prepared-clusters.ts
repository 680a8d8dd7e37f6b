/**
 * Downloads the snapshots of booted clusters that the build has prepared. Each file is snapshot JSON, compressed by repeats.ts and gzip.
 */
import { decodeSnapshot, restoreRepeats, shapeKey, type ClusterSnapshot, type PreparedClusters } from '#lab';
import { completeSpec, type ClusterSpec } from '#spec';
import { download } from '#loader';

/**
 * The URLs of each prepared (already booted) cluster, by the `shapeKey` of its spec. Each of its `files` is a delta against the previous
 * file, so all of them have to be decoded in order to get the snapshot.
 */
export type PreparedAddresses = Readonly<Record<string, { readonly files: readonly string[]; readonly picture: string }>>;

async function gunzipped(address: string): Promise<Uint8Array> {
  const { body } = await download(address);
  return new Uint8Array(await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
}

async function downloadCluster(addresses: readonly string[]): Promise<ClusterSnapshot> {
  const files = await Promise.all(addresses.map(gunzipped));
  const json = files.reduce((base, packed) => restoreRepeats(packed, base), new Uint8Array());
  return decodeSnapshot(JSON.parse(new TextDecoder().decode(json)) as unknown[]);
}

/** Returns the URLs of the prepared cluster for a spec. A spec with a seed has none, because such a cluster always boots from scratch. */
export const addressesOf = (addresses: PreparedAddresses, spec: Partial<ClusterSpec>): PreparedAddresses[string] | undefined =>
  spec.seed === undefined ? addresses[shapeKey(completeSpec(spec))] : undefined;

export async function downloadPicture(addresses: PreparedAddresses, spec: Partial<ClusterSpec>): Promise<string | undefined> {
  const address = addressesOf(addresses, spec)?.picture;
  return address && new TextDecoder().decode(await gunzipped(address));
}

export const preparedClustersAt =
  (addresses: PreparedAddresses): PreparedClusters =>
  (spec) => {
    const files = addresses[shapeKey(spec)]?.files;
    return files === undefined ? undefined : () => downloadCluster(files);
  };
