/** The list of all controllers, in teaching order. */
import { attachDetachController } from './attach-detach.ts';
import { bootstrapSigner } from './bootstrap-signer.ts';
import { certificateApproving } from './certificatesigningrequest-approving.ts';
import { certificateCleaner } from './certificatesigningrequest-cleaner.ts';
import { certificateSigning } from './certificatesigningrequest-signing.ts';
import { cronjobController } from './cronjob.ts';
import { daemonsetController } from './daemonset.ts';
import { deploymentController } from './deployment.ts';
import { disruptionController } from './disruption.ts';
import { endpointSliceMirroringController } from './endpointslice-mirroring.ts';
import { endpointSliceController } from './endpointslice.ts';
import { endpointsController } from './endpoints.ts';
import { garbageCollectorController } from './garbage-collector.ts';
import { horizontalPodAutoscalerController } from './horizontal-pod-autoscaler.ts';
import { jobController } from './job.ts';
import { clusterRoleAggregation } from './clusterrole-aggregation.ts';
import { ephemeralVolumeController } from './ephemeral-volume.ts';
import { replicationControllerController } from './replicationcontroller.ts';
import { ttlController } from './ttl.ts';
import { namespaceController } from './namespace.ts';
import { nodeIpamController } from './node-ipam.ts';
import { nodeLifecycleController } from './node-lifecycle.ts';
import { localPathProvisioner } from './local-path-provisioner.ts';
import { persistentVolumeBinder } from './persistentvolume-binder.ts';
import { claimProtection } from './persistentvolumeclaim-protection.ts';
import { volumeProtection } from './persistentvolume-protection.ts';
import { podGarbageCollector } from './pod-garbage-collector.ts';
import { replicasetController } from './replicaset.ts';
import { resourceClaimController } from './resourceclaim.ts';
import { resourceQuotaController } from './resourcequota.ts';
import { rootCaCertificatePublisher } from './root-ca-certificate-publisher.ts';
import { serviceAccountTokenController } from './serviceaccount-token.ts';
import { serviceAccountController } from './serviceaccount.ts';
import { statefulsetController } from './statefulset.ts';
import { taintEvictionController } from './taint-eviction.ts';
import { tokenCleaner } from './token-cleaner.ts';
import { ttlAfterFinishedController } from './ttl-after-finished.ts';
import { attributesClassProtection } from './volumeattributesclass-protection.ts';
import type { ManagerController } from './manager/settings.ts';

export const controllers: readonly ManagerController[] = Object.freeze([
  serviceAccountTokenController,
  serviceAccountController,
  rootCaCertificatePublisher,
  namespaceController,
  nodeIpamController,
  nodeLifecycleController,
  ttlController,
  taintEvictionController,
  podGarbageCollector,
  garbageCollectorController,
  replicasetController,
  replicationControllerController,
  deploymentController,
  daemonsetController,
  statefulsetController,
  jobController,
  cronjobController,
  disruptionController,
  horizontalPodAutoscalerController,
  ttlAfterFinishedController,
  endpointsController,
  endpointSliceController,
  endpointSliceMirroringController,
  persistentVolumeBinder,
  attachDetachController,
  claimProtection,
  volumeProtection,
  attributesClassProtection,
  localPathProvisioner,
  ephemeralVolumeController,
  resourceClaimController,
  resourceQuotaController,
  certificateApproving,
  certificateSigning,
  certificateCleaner,
  clusterRoleAggregation,
  bootstrapSigner,
  tokenCleaner,
]);
