/** Changes to serialization and to the API server's default objects, by release. Changes to kinds and fields are in the schema. */
import type { Changes } from '../table.ts';

export const SCHEMA_CHANGES = {
  omitsUnsetCreationTimestamp: '1.34',
  endpointsElectionFlowSchemasRemoved: '1.34',
  monitoringReadsNodeMetrics: '1.34',
  omitsUnsetDevices: '1.35',
  /** The roles view, edit and system:node cover events.k8s.io. */
  rolesCoverEventsGroup: '1.35',
  /** DRADeviceTaints, DRAExtendedResource and DRAResourceClaimGranularStatusAuthorization add to the default roles. */
  rolesCoverBetaDeviceFeatures: '1.36',
  leaderRolesOmitConfigMaps: '1.35',
  statefulSetRoleEndsWithEvents: '1.35',
  volumeRolesOmitServices: '1.36',
  claimProtectionWritesStatus: '1.36',
  nodeControllerReadsLeases: '1.37',
  /** The default roles cover ClusterTrustBundle, PodCertificateRequest, DeviceTaintRule and StorageVersionMigration. */
  rolesCoverTrustTaintsAndMigration: '1.37',
} as const satisfies Changes;
