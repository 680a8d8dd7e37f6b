/** Prepares a cluster that the build ships. It runs in Node, in the simulator. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { encodeSnapshot, type ClusterSpec } from '#lab';
import { prepareCluster } from '../../src/lab/simulated/prepared-clusters.ts';
import { removeRepeats, restoreRepeats } from '../../src/lab/snapshots/repeats.ts';

/** Returns the file of a prepared cluster, as `src/lab/browser/prepared-clusters.ts` reads it. */
export async function clusterFile(spec: ClusterSpec, wallMs: number, baseFile?: Uint8Array): Promise<Uint8Array> {
  const json = Buffer.from(JSON.stringify(encodeSnapshot(await prepareCluster(spec, wallMs), true)));
  return gzipSync(removeRepeats(json, baseFile && restoreRepeats(gunzipSync(baseFile))), { level: 9 });
}
