/** Lazy code: the programs of add-ons and of the cloud. */
export {
  cloudControllerManager,
  csiDriver,
  dnsClient,
  fileServer,
  kubeRbacProxy,
  kubeStateMetrics,
  labCloud,
  logAgent,
  logStore,
  metricsServer,
  nodeExporter,
  noisyClient,
  webhookCertgen,
} from '#addons';
