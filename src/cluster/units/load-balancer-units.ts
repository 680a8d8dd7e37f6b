/** The systemd units that the load balancer's machine runs from power-on. */
import type { management } from '#contracts';
import { BACKENDS_FILE } from '#provisioning';
import { lazyAddon } from '../lazy/programs.ts';
import { loadBalancer } from '../load-balancer.ts';
import { cloudAddressOf } from '../machines/cloud-machines.ts';
import { componentService, type LabUnit } from './lab-unit.ts';

export const loadBalancerUnits = (boot: management.BootMessage): LabUnit[] => [
  componentService('load-balancer', loadBalancer, {
    description: 'Load balancer for the API servers',
    args: ['--listen=6443', '--check=readyz', `--backends-file=${BACKENDS_FILE}`],
    service: ['RestartSec=1'],
  }),
  ...(cloudAddressOf(boot)
    ? [componentService('lab-cloud', lazyAddon('labCloud'), { description: 'Simulated cloud provider', service: ['RestartSec=1'] })]
    : []),
];
