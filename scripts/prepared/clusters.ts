/** Prepares a cluster that the build ships. It runs in Node, in the simulator. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { encodeSnapshot, type Lab } from '#lab';
import type { ClusterSpec } from '#spec';
import { prepareCluster } from '../../src/lab/simulated/prepared-clusters.ts';
import { removeRepeats, restoreRepeats } from '../../src/lab/snapshots/repeats.ts';
import { encodePicture } from '../../src/ui/model/map-picture.ts';

async function pictureOf(lab: Lab): Promise<string> {
  const list = async <T>(path: string): Promise<T[]> => ((await (await lab.fetch(path)).json()) as { items: T[] }).items;
  return encodePicture({
    wallMs: lab.time.now,
    topology: lab.spec.topology,
    faults: lab.faults.list(),
    machines: await lab.machines.list(),
    pods: await list('/api/v1/pods'),
    nodes: await list('/api/v1/nodes'),
    leases: await list('/apis/coordination.k8s.io/v1/leases'),
  });
}

export type ClusterFiles = Readonly<Record<'cluster' | 'picture', Uint8Array>>;

/** Returns the files of a prepared cluster, as `src/lab/browser/prepared-clusters.ts` reads them. */
export async function clusterFiles(spec: ClusterSpec, wallMs: number, baseFile?: Uint8Array): Promise<ClusterFiles> {
  let picture = '';
  const snapshot = await prepareCluster(spec, wallMs, async (lab) => (picture = await pictureOf(lab)));
  const json = Buffer.from(JSON.stringify(encodeSnapshot(snapshot, true)));
  return {
    cluster: gzipSync(removeRepeats(json, baseFile && restoreRepeats(gunzipSync(baseFile))), { level: 9 }),
    picture: gzipSync(picture, { level: 9 }),
  };
}
