/** The load balancer's machine runs these systemd units from power-on. */
import type { management } from '#contracts';
import { BACKENDS_FILE } from '#provisioning';
import type { Unit } from '#systemd';
import { lazyAddon } from '../lazy/programs.ts';
import { loadBalancer } from '../load-balancer.ts';
import { cloudAddressOf } from '../machines/cloud-machines.ts';
import { keepingStartFiles } from '../machines/start-files.ts';

export const loadBalancerUnits = (boot: management.BootMessage): Unit[] => [
  {
    name: 'load-balancer',
    program: keepingStartFiles(loadBalancer),
    argv: ['--listen=6443', '--check=readyz', '--ca-file=/etc/haproxy/ca.crt', `--backends-file=${BACKENDS_FILE}`],
    restartMs: 1_000,
  },
  ...(cloudAddressOf(boot) ? [{ name: 'lab-cloud', program: lazyAddon('labCloud'), argv: [], restartMs: 1_000 }] : []),
];
