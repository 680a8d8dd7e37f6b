/** Lazy code: the simulated software download sites. curl and wget load them on the first request to such a site. */
export { softwarePage } from '#node-tools';
