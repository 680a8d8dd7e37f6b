/** Opens a whole cluster in one Node thread. The test drives its simulation. */
import { simulatedLab as openLab } from '#lab/simulated';
import { CURRENT } from '#releases';

export type { SimulatedLab } from '../../src/lab/simulated/simulated-lab.ts';

/**
 * Names the current release, as a new script would, unless the spec names another. `kubernetesVersion: undefined` gives the
 * default of a spec without a version.
 */
export const simulatedLab: typeof openLab = (seed, spec, ...rest) => openLab(seed, { kubernetesVersion: CURRENT, ...spec }, ...rest);
