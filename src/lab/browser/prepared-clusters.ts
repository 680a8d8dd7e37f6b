/**
 * Downloads the snapshots of booted clusters that the build has prepared. Each file is snapshot JSON, compressed by repeats.ts and gzip.
 */
import { decodeSnapshot, restoreRepeats, type ClusterSnapshot, type PreparedClusters } from '#lab';
import { shapeKey } from '#spec';
import { gunzipped, type PreparedAddresses } from './prepared-files.ts';

async function downloadCluster(addresses: readonly string[]): Promise<ClusterSnapshot> {
  const files = await Promise.all(addresses.map(gunzipped));
  const json = files.reduce((base, packed) => restoreRepeats(packed, base), new Uint8Array());
  return decodeSnapshot(JSON.parse(new TextDecoder().decode(json)) as unknown[]);
}

export const preparedClustersAt =
  (addresses: PreparedAddresses): PreparedClusters =>
  (spec) => {
    const files = addresses[shapeKey(spec)]?.files;
    return files === undefined ? undefined : () => downloadCluster(files);
  };
