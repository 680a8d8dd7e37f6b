/** The front door of addons: what one installs into a cluster. */
export { metricsServer } from './metrics-server/metrics-server.ts';
export { addonManifests } from './manifests/index.ts';
