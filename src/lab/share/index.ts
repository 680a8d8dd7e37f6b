/** The front door of what a student takes out of a lab for others: a link that does the same again, and manifests for a real cluster. */
export { LINK_LENGTH_MAX, linkTo, readWork, type Work } from './link.ts';
export { exportObjects } from './own-objects.ts';
