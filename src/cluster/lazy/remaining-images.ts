/**
 * The last images that a node loads: the load balancers, the images of users and courses, and the generic substitutes for other images,
 * with their databases.
 */
import { assembleImage, standInImage, ownImage } from '#images';
import { loadBalancingImages } from '../images/load-balancing-images.ts';

const fallback: typeof standInImage = (reference) => ownImage(reference) ?? standInImage(reference);

export const remainingImages = () => ({
  images: loadBalancingImages(),
  fallback,
  assemble: assembleImage,
});
