/** A node loads this code last: the stand-ins with their databases, and the control plane's components as ordinary workloads. */
import { lazyProgram } from '#host';
import { standInImage, ownImage } from '#images';
import { workloadEtcdImage } from '../images/etcd-image.ts';
import { schedulerImage } from '../images/scheduler-image.ts';

const etcdServer = () => import('./etcd.ts');

const fallback: typeof standInImage = (reference) => ownImage(reference) ?? standInImage(reference);

/** Any node may run a scheduler beside the first ("Configure Multiple Schedulers"). */
export const remainingImages = (kubernetesVersion: string) => ({
  images: [schedulerImage(kubernetesVersion), workloadEtcdImage(lazyProgram(etcdServer, ({ etcd }) => etcd))],
  fallback,
});
