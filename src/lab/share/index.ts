/** Exports a learner's work, either as a link that replays it or as manifests for a real cluster. */
export { LINK_LENGTH_MAX, linkTo, readWork, type Work } from './link.ts';
export { exportObjects } from './own-objects.ts';
