/** `import … from 'tabernetes/simulated'`: the same cluster in one Node thread, on a virtual clock, for tests. */
import { DEFAULT_SPEC, type ClusterSpec, type Downloads, type Lab, type PreparedClusterCache } from '#lab';
import { createPreparedClusters as createCache, simulatedLab } from '#lab/simulated';
import { drivenLab } from './driven-lab.ts';

export type * from './types.ts';
export type { PreparedClusterCache };

/** Returns an empty cache for the option `prepared`. */
export const createPreparedClusters = (): PreparedClusterCache => createCache();

/** Longer than Kubernetes takes to evict the pods of a lost node. */
const LIMIT_MS = 600_000;

/** What a simulation has besides its cluster's spec. */
export interface SimulationOptions {
  /** A call that takes more lab time rejects. Default: ten minutes. */
  readonly limitMs?: number;
  /** From `createPreparedClusters()`. Each shape boots once, and later labs resume it. A spec with a `seed` boots all the same. */
  readonly prepared?: PreparedClusterCache;
  /** Supplies the files at outside URLs. Lab time stands still while it works, so it must not wait for the lab. */
  readonly downloads?: Downloads;
}

/**
 * Starts a simulated cluster; without a spec one control plane and one worker. Lab time passes only while a call is under way, as fast
 * as the processor can: `await lab.ready`, `await lab.run(…)`, `await lab.time.step(ms)`. Rejects for a spec that cannot be built.
 */
export async function createLab(
  spec: Partial<ClusterSpec> = {},
  { limitMs = LIMIT_MS, prepared, downloads }: SimulationOptions = {},
): Promise<Lab> {
  if (!(Number.isFinite(limitMs) && limitMs > 0)) throw new RangeError(`limitMs: ${limitMs} is not a number of milliseconds above 0`);
  const { lab, settle } = await simulatedLab(String(spec.seed ?? DEFAULT_SPEC.seed), spec, undefined, { prepared, downloads });
  return drivenLab(lab, (promise, what) => settle(promise, limitMs, what));
}
