/** Boots clusters in the simulator and takes a snapshot of each. The build ships such snapshots, and tests start from them. */
import { withoutOutageParts } from '#host/simulated';
import type { ClusterSnapshot, Lab, PreparedClusterCache } from '#lab';
import { shapeKey, type ClusterSpec } from '#spec';
import { simulatedLab, SIMULATED_START_MS } from './simulated-lab.ts';

/** How long to keep running after the cluster is ready, so that the last status updates are in the snapshot. */
const SETTLE_MS = 5_000;
const DAY_MS = 24 * 60 * 60 * 1_000;

/** Boots a cluster whose clock starts at `wallMs`, and returns its snapshot. `inspect` gets the lab right after the snapshot. */
export async function prepareCluster(
  spec: ClusterSpec,
  wallMs: number,
  inspect?: (lab: Lab) => Promise<unknown>,
): Promise<ClusterSnapshot> {
  const { lab, settle, simulation } = await simulatedLab('prepared', spec, undefined, { wallMs });
  try {
    await settle(lab.ready);
    await simulation.run(SETTLE_MS);
    const snapshot = await lab.snapshots.read((await settle(lab.snapshots.take())).id);
    if (inspect) await settle(inspect(lab));
    const machines = Object.entries(snapshot.machines).map(
      ([name, image]) => [name, { ...image, memory: withoutOutageParts(image.memory!) }] as const,
    );
    return { ...snapshot, machines: Object.fromEntries(machines) };
  } finally {
    lab.close();
  }
}

/** Returns an empty cache. It boots a cluster for each spec on first use, with its clock one day before `SIMULATED_START_MS`. */
export function createPreparedClusters(): PreparedClusterCache {
  const known = new Map<string, Promise<ClusterSnapshot>>();
  return {
    get(spec) {
      const key = shapeKey(spec);
      if (!known.has(key)) known.set(key, prepareCluster(spec, SIMULATED_START_MS - DAY_MS));
      return known.get(key)!;
    },
  };
}
