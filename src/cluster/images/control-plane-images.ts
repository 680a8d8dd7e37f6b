/** The images only the control plane's hosts carry: etcd, kube-apiserver and the controller managers, as their manifests name them. */
import { kubeApiserver } from '#apiserver';
import type { Catalog } from '#containerd/oci';
import { kubeControllerManager } from '#controllers';
import { etcd } from '#etcd';
import { CLOUD_MANAGER_REPOSITORY } from '#provisioning';
import { lazyAddon } from '../lazy/programs.ts';
import { componentImage, kubernetesImage } from './component-image.ts';
import { clusterEtcdImage } from './etcd-image.ts';
import { nodeCatalog } from './node-images.ts';
import { schedulerImage } from './scheduler-image.ts';

const MIB = 1024 ** 2;

/** What the registries hold for a control-plane or etcd host: the whole cluster's images. */
export const controlPlaneCatalog = (kubernetesVersion: string): Catalog =>
  nodeCatalog(kubernetesVersion, [
    clusterEtcdImage(etcd),
    kubernetesImage(kubernetesVersion, {
      name: 'kube-apiserver',
      about:
        'The API server checks and stores the objects of the API and answers requests for them; every other component goes through it.',
      flags: async () => (await import('../lazy/flag-help.ts')).apiServerFlags,
      program: kubeApiserver,
      sizeBytes: 30_071_307,
      cpuMillis: 40,
      memoryBytes: 260 * MIB,
    }),
    kubernetesImage(kubernetesVersion, {
      name: 'kube-controller-manager',
      about: 'The controller manager runs the loops that bring the cluster from the state it is in to the state that is asked for.',
      flags: async () => (await import('../lazy/flag-help.ts')).controllerManagerFlags,
      printsUsage: true,
      program: kubeControllerManager,
      sizeBytes: 27_635_030,
      cpuMillis: 15,
      memoryBytes: 60 * MIB,
    }),
    componentImage({
      repository: CLOUD_MANAGER_REPOSITORY,
      version: kubernetesVersion,
      program: lazyAddon('cloudControllerManager'),
      path: '/usr/local/bin/cloud-controller-manager',
      sizeBytes: 21_400_000,
      cpuMillis: 3,
      memoryBytes: 25 * MIB,
    }),
    schedulerImage(kubernetesVersion),
  ]);
