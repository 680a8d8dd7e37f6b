/** Whole clusters in one Node thread: what `tabernetes/simulated` stands on, with the simulation in the test's own hands. */
export { simulatedLab } from '#lab/simulated';
export type { SimulatedLab } from '../../src/lab/simulated/simulated-lab.ts';
