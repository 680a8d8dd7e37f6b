/**
 * The last images that a node loads: the load balancers, user-defined `lab.local` images, and the generic substitutes for other images,
 * with their databases.
 */
import { standInImage, ownImage } from '#images';
import { loadBalancingImages } from '../images/load-balancing-images.ts';

const fallback: typeof standInImage = (reference, toleratesMistakes) => ownImage(reference) ?? standInImage(reference, toleratesMistakes);

export const remainingImages = () => ({
  images: loadBalancingImages(),
  fallback,
});
