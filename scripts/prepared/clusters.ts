/** Prepares a cluster that the build ships. It runs in Node, in the simulator. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { encodeSnapshot, type ClusterSpec } from '#lab';
import { prepareCluster } from '../../src/lab/simulated/prepared-clusters.ts';
import { removeRepeats, restoreRepeats } from '../../src/lab/snapshots/repeats.ts';

async function clusterJson(spec: ClusterSpec, wallMs: number): Promise<Uint8Array> {
  const snapshot = await prepareCluster(spec, wallMs);
  const texts = encodeSnapshot(snapshot)
    .filter((value): value is string[] => Array.isArray(value))
    .flat();
  // gzip finds repetitions only within 32 KiB, so texts that start alike, apart from their numbers, go next to each other.
  const keyed = texts.map((text) => [text.slice(0, 400).replace(/[0-9a-f]{6,}|\d+/g, ''), text] as const);
  const sorted = keyed.sort(([one], [other]) => Number(one > other) - Number(one < other)).map(([, text]) => text);
  return Buffer.from(JSON.stringify(encodeSnapshot(snapshot, sorted)));
}

/** Returns the file of a prepared cluster, as `src/lab/browser/prepared-clusters.ts` reads it. */
export async function clusterFile(spec: ClusterSpec, wallMs: number, baseFile?: Uint8Array): Promise<Uint8Array> {
  return gzipSync(removeRepeats(await clusterJson(spec, wallMs), baseFile && restoreRepeats(gunzipSync(baseFile))), { level: 9 });
}
