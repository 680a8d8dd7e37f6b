/** Shared code for disk faults. A disk has at most one fault at a time, and the same repair action clears any of them. */
import type { LabFault } from '../api/lab.ts';
import type { Fault, FaultAction, FaultContext } from './fault.ts';
import { isOn } from './machine-states.ts';

type DiskState = Extract<LabFault, { kind: 'disk' }>['fault'];

const present = ({ machine, faults }: FaultContext): DiskState | undefined =>
  faults.flatMap((each) => (each.kind === 'disk' && each.machine === machine?.name ? [each.fault] : []))[0];

const healDisk: FaultAction = {
  name: 'repair-disk',
  isPossible: (context) => isOn(context) && present(context) !== undefined,
  act: (lab, { machine }) => lab.disk.fault(machine, 'none'),
};

/** Defines the fault that puts a disk into `state`. */
export const diskFault = (state: DiskState, name: Fault['name']): Fault => ({
  name,
  of: 'disk',
  isPossible: (context) => isOn(context) && present(context) !== state,
  act: (lab, { machine }) => lab.disk.fault(machine, state),
  remedy: healDisk,
});

/** Returns the `draw` function, with which a randomized simulation injects and clears this disk fault. */
export const randomDiskFault =
  (state: DiskState): NonNullable<Fault['draw']> =>
  async (lab, { machine }) => {
    await lab.disk.fault(machine, state);
    return () => lab.disk.fault(machine, 'none');
  };
