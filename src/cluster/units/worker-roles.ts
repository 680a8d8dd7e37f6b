/** What machines without a control plane run from power-on, and what every node runs: its systemd units. The kubelet starts the rest. */
import { bridgeNetwork, nodeNetwork } from '#cni';
import { containerd, inspectSandboxes, resumeShims } from '#containerd';
import type { Catalog } from '#containerd/oci';
import type { management } from '#contracts';
import type { Program } from '#host';
import { standInHooks } from '#images';
import { kubelet } from '#kubelet';
import { afterJoin, NODE_NETWORK_KUBECONFIG, BACKENDS_FILE, type PlannedCluster } from '#provisioning';
import type { Unit } from '#systemd';
import { nodeCatalog } from '../images/node-images.ts';
import { lazyAddon } from '../lazy/programs.ts';
import { loadBalancer } from '../load-balancer.ts';
import { cloudAddressOf } from '../machines/cloud-machines.ts';
import { kubeletUnit } from './kubelet-unit.ts';
import { keepingStartFiles } from '../machines/start-files.ts';

const CONTAINERD_RESTART_MS = 5_000;

const kubeletProgram: Program = keepingStartFiles((process) => kubelet(process, standInHooks));

/** containerd and the kubelet; `withApi` where the kubelet has an API server to register with, whose pod network it joins. */
export function nodeUnits(boot: management.BootMessage, catalog: Catalog, withApi: boolean): Unit[] {
  return [
    {
      name: 'containerd',
      description: 'containerd container runtime',
      program: keepingStartFiles(containerd(catalog, bridgeNetwork)),
      inspectDetached: inspectSandboxes,
      resumeDetached: ({ kernel }) => resumeShims(kernel!, catalog),
      argv: [],
      restartMs: CONTAINERD_RESTART_MS,
    },
    kubeletUnit(boot, boot.role === 'worker' ? afterJoin(kubeletProgram) : kubeletProgram, withApi),
    ...(withApi
      ? [
          {
            name: 'node-network',
            program: keepingStartFiles(nodeNetwork),
            argv: [`--kubeconfig=${NODE_NETWORK_KUBECONFIG}`],
            restartMs: CONTAINERD_RESTART_MS,
          },
        ]
      : []),
  ];
}

/** The units of a worker host, the load balancer or the workstation. Throws for a role that carries a control plane. */
export function workerUnitsOf(boot: management.BootMessage, cluster: PlannedCluster): Unit[] {
  switch (boot.role) {
    case 'worker':
      return nodeUnits(boot, nodeCatalog(cluster.configuration.kubernetesVersion), true);
    case 'load-balancer':
      return [
        {
          name: 'load-balancer',
          program: keepingStartFiles(loadBalancer),
          argv: ['--listen=6443', '--check=readyz', '--ca-file=/etc/haproxy/ca.crt', `--backends-file=${BACKENDS_FILE}`],
          restartMs: 1_000,
        },
        ...(cloudAddressOf(boot) ? [{ name: 'lab-cloud', program: lazyAddon('labCloud'), argv: [], restartMs: 1_000 }] : []),
      ];
    case 'workstation':
      return [];
    case 'control-plane':
    case 'etcd':
      throw new Error(`${boot.machine} has the role ${boot.role}, whose programs a worker machine does not carry`);
  }
}
