/** The last images that a node loads: the load balancers, the placeholders for unsimulated applications, and the databases. */
import { standInImage, ownImage } from '#images';
import { loadBalancingImages } from '../images/load-balancing-images.ts';

const fallback: typeof standInImage = (reference, toleratesMistakes) => ownImage(reference) ?? standInImage(reference, toleratesMistakes);

export const remainingImages = () => ({
  images: loadBalancingImages(),
  fallback,
});
