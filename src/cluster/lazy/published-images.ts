/** Lazy code: the images that a cluster does not boot from, with the shell and userlands that they hold. */
import { lazyProgram } from '#host';
import { genericImages, standInImage, ownImage } from '#images';
import { addonImages } from '../images/addon-images.ts';
import { workloadEtcdImage } from '../images/etcd-image.ts';
import { flannelImages } from '../images/flannel-images.ts';
import { kubectlImages } from '../images/kubectl-images.ts';
import { schedulerImage } from '../images/scheduler-image.ts';

const etcdServer = () => import('./etcd.ts');

const fallback: typeof standInImage = (reference) => ownImage(reference) ?? standInImage(reference);

/** Any node may run a scheduler beside the first ("Configure Multiple Schedulers"). */
export const publishedImages = (kubernetesVersion: string) => ({
  images: [
    schedulerImage(kubernetesVersion),
    workloadEtcdImage(lazyProgram(etcdServer, ({ etcd }) => etcd)),
    ...addonImages(),
    ...flannelImages(),
    ...genericImages,
    ...kubectlImages(),
  ],
  fallback,
});
