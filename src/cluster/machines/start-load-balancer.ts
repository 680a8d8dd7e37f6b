/** Starts the load balancer. This file is separate so that its Web Worker loads neither the kubelet nor containerd. */
import type { management } from '#contracts';
import type { Machine } from '#host';
import { loadBalancerUnits } from '../units/load-balancer-units.ts';
import { bootMachine, type MachineControl } from './boot-machine.ts';

export const startLoadBalancer = (machine: Machine, boot: management.BootMessage): Promise<MachineControl> =>
  bootMachine({ units: loadBalancerUnits }, machine, boot);
