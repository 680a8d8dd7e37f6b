/** The manifests of the add-ons that come with the lab. Only the workstation has them on disk. */
import dashboardManifest from './dashboard/manifest.yaml?raw';
import disksManifest from './disks/manifest.yaml?raw';
import gatewayCrds from './gateway/crds.yaml?raw';
import gatewayManifest from './gateway/manifest.yaml?raw';
import ingressManifest from './ingress/manifest.yaml?raw';
import loggingManifest from './logging/manifest.yaml?raw';
import metricsServerManifest from './metrics-server/manifest.yaml?raw';
import monitoringManifest from './prometheus/manifest.yaml?raw';
import storageManifest from './storage/manifest.yaml?raw';

/** The text of ~/addons/NAME.yaml by name. */
export const addonManifests: Readonly<Record<string, string>> = {
  'metrics-server': metricsServerManifest,
  monitoring: monitoringManifest,
  ingress: ingressManifest,
  gateway: gatewayManifest + '---\n' + gatewayCrds,
  logging: loggingManifest,
  dashboard: dashboardManifest,
  storage: storageManifest,
  disks: disksManifest,
};
