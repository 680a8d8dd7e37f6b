/** Late code: the programs of add-ons and of the cloud. */
export {
  cloudControllerManager,
  csiDriver,
  fileServer,
  ingressNginx,
  kubeRbacProxy,
  kubeStateMetrics,
  labCloud,
  logAgent,
  logStore,
  metricsServer,
  nodeExporter,
  prometheus,
  waitShutdown,
  webhookCertgen,
} from '#addons';
