/** Lazy code: the common images. A node loads them for the first pod that isn't one of the cluster's own. */
export { commonImages as images } from '#images';
