/** The image of kube-scheduler: a control plane boots from it, other nodes load it when they are asked to. */
import type { CatalogImage } from '#images';
import { kubeScheduler } from '#scheduler';
import { kubernetesImage } from './component-image.ts';

/** For `kubernetesVersion`. */
export const schedulerImage = (kubernetesVersion: string): CatalogImage =>
  kubernetesImage(kubernetesVersion, {
    name: 'kube-scheduler',
    about: 'The scheduler finds a node for each pod: it filters those where the pod may run, and takes the best of them.',
    flags: async () => (await import('../lazy/flag-help.ts')).schedulerFlags,
    printsUsage: true,
    program: kubeScheduler,
    sizeBytes: 21_775_548,
    cpuMillis: 4,
    memoryBytes: 30 * 1024 ** 2,
  });
