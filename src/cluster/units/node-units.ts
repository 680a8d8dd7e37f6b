/** Every node runs these systemd units from power-on. The kubelet starts the rest. */
import { bridgeNetwork, nodeNetwork } from '#cni';
import { containerd, inspectSandboxes, resumeShims } from '#containerd';
import type { Catalog } from '#containerd/oci';
import type { management } from '#contracts';
import type { Program } from '#host';
import { courseStandInHooks, standInHooks } from '#images';
import { kubelet } from '#kubelet';
import { afterJoin, NODE_NETWORK_KUBECONFIG, type PlannedCluster } from '#provisioning';
import type { Unit } from '#systemd';
import { nodeCatalog } from '../images/node-images.ts';
import { kubeletUnit } from './kubelet-unit.ts';
import { keepingStartFiles } from '../machines/start-files.ts';

const CONTAINERD_RESTART_MS = 5_000;

const kubeletProgram = ({ provisioning }: management.BootMessage): Program =>
  keepingStartFiles((process) => kubelet(process, provisioning.course ? courseStandInHooks : standInHooks));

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
    kubeletUnit(boot, boot.role === 'worker' ? afterJoin(kubeletProgram(boot)) : kubeletProgram(boot), withApi),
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

export const workerUnits = (boot: management.BootMessage, cluster: PlannedCluster): Unit[] =>
  nodeUnits(boot, nodeCatalog(cluster.configuration.kubernetesVersion), true);
