/** curl and wget load this code when they request a software download site. */
export { softwarePage } from '#node-tools';
