/** The release in which each component flag or behavior changed. */
import type { Changes } from '../table.ts';

export const COMPONENTS_CHANGES = {
  /** A leader reads its Lease before it releases it. */
  readsLeaseBeforeRelease: '1.34',
  coordinatedLeadershipFlags: '1.34',
  kubeletLegacyFlagsRemoved: '1.34',
  /** Preemption doesn't look for victims on a node that is too small even when it's empty. */
  preemptionSkipsSmallNodes: '1.34',
  resizeCompletedEvent: '1.34',
  schedulerHidesTaints: '1.34',
  claimsDoNotBlockDeletion: '1.35',
  containerEventsWithoutName: '1.35',
  kubeletRestartKeepsStatus: '1.35',
  ipvsDeprecated: '1.35',
  minCompatibilityVersionFlag: '1.35',
  podInfraImageFlagRemoved: '1.35',
  resizeProgressEvents: '1.35',
  resourceClaimSyncsFlag: '1.36',
  tlsCurvesFlag: '1.36',
  cadvisorFlagsRemoved: '1.37',
  disruptionSyncsFlag: '1.37',
  /** A StatefulSet's `currentRevision` catches up under the OnDelete strategy too. */
  onDeleteCompletesUpdate: '1.37',
  preemptionNamesNode: '1.37',
  serviceSyncsFlagRemoved: '1.37',
  /** A false PodReadyToStartContainers condition has a reason and a message. */
  explainsMissingSandbox: '1.37',
  warnsOfDefaultProxyMode: '1.37',
} as const satisfies Changes;
