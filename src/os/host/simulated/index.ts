/**
 * Implements the host for simulations. All machines run in one thread on a virtual clock, and a seed makes runs repeatable.
 * Start reading at simulation.ts.
 */
export * from './disk.ts';
export * from './simulation.ts';
export { diskImageOf, withoutOutageParts } from '../snapshot/machine-image.ts';
