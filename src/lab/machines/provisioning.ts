/**
 * Builds the description of the cluster that each machine gets at boot, and again when machines are added, removed or powered on or off.
 */
import type { workstation } from '#contracts';
import type { LabState } from '../state/lab-state.ts';

export type Provisioning = Readonly<Record<string, unknown>>;

/** Returns a function that describes the cluster as it is at that moment. */
export const createProvisioning = (state: LabState, course: workstation.Course | undefined) => (): Provisioning => {
  const { spec, createdWallMs, machines, builtImages } = state.stored;
  return {
    spec,
    machines: state.plan,
    createdWallMs,
    off: Object.keys(machines).filter((name) => machines[name]!.power === 'off'),
    ...(course && { course }),
    ...(builtImages && { builtImages }),
  };
};
