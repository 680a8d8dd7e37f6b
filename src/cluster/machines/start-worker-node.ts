/** Starts a worker node. This file is separate so that its Web Worker loads none of the control plane's programs. */
import type { management } from '#contracts';
import type { Machine } from '#host';
import { workerUnits } from '../units/node-units.ts';
import { bootMachine, type MachineControl } from './boot-machine.ts';
import { nodeRuntime } from './node-runtime.ts';

export const startWorkerNode = (machine: Machine, boot: management.BootMessage): Promise<MachineControl> =>
  bootMachine({ units: workerUnits, runtime: nodeRuntime }, machine, boot);
