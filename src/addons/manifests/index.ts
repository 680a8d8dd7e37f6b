/** The add-ons that come with the lab. Only the workstation carries their manifests. */
import { dashboardManifest } from './dashboard.ts';
import { ingressManifest } from './ingress.ts';
import { loggingManifest } from './logging.ts';
import { metricsServerManifest } from './metrics-server.ts';
import { monitoringManifest } from './monitoring.ts';
import { storageManifest } from './storage.ts';

/** The text of ~/addons/NAME.yaml by name. */
export const addonManifests: Readonly<Record<string, string>> = {
  'metrics-server': metricsServerManifest,
  monitoring: monitoringManifest,
  ingress: ingressManifest,
  logging: loggingManifest,
  dashboard: dashboardManifest,
  storage: storageManifest,
};
