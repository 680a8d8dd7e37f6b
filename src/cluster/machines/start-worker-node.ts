/** Starts a worker node. This file is separate so that its worker loads none of the control plane's programs. */
import type { management } from '#contracts';
import type { Machine } from '#host';
import { rootShell } from '../shells/root-shell.ts';
import { workerUnits } from '../units/node-units.ts';
import { bootMachine, type MachineControl } from './boot-machine.ts';

export const startWorkerNode = (machine: Machine, boot: management.BootMessage): Promise<MachineControl> =>
  bootMachine({ units: workerUnits, shellPrograms: rootShell }, machine, boot);
