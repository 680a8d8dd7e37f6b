/** Downloads the clusters that the build has prepared. Each file is JSON in snapshot format 1, without its long repetitions and gzipped. */
import { decodeSnapshot, restoreRepeats, shapeKey, type ClusterSnapshot, type PreparedClusters } from '#lab';
import { download } from '#loader';

/** The files of each shape, by its key. Each file is the base of the next, and the last one is the cluster. */
export type PreparedAddresses = Readonly<Record<string, readonly string[]>>;

async function gunzipped(address: string): Promise<Uint8Array> {
  const { body } = await download(address);
  return new Uint8Array(await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
}

async function downloadCluster(addresses: readonly string[]): Promise<ClusterSnapshot> {
  const files = await Promise.all(addresses.map(gunzipped));
  const json = files.reduce((base, packed) => restoreRepeats(packed, base), new Uint8Array());
  return decodeSnapshot(JSON.parse(new TextDecoder().decode(json)) as unknown[]);
}

export const preparedClustersAt =
  (addresses: PreparedAddresses): PreparedClusters =>
  (spec) => {
    const files = addresses[shapeKey(spec)];
    return files === undefined ? undefined : () => downloadCluster(files);
  };
