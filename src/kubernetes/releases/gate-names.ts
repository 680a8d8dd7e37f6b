/** These are the names that each release added to the components' `--feature-gates`, or removed. The lab can't switch a gate. */
import { removalWarning, type Release } from './release.ts';
import { MINORS, UNVERSIONED, type Minor } from './table.ts';

const GATE_NAMES: Partial<Record<Minor, Record<'added' | 'removed', string>>> = {
  '1.34': {
    added: `ClearingNominatedNodeNameAfterBinding ContainerRestartRules DRAConsumableCapacity DRADeviceBindingConditions
      DRAExtendedResource DRASchedulerFilterTimeout DetectCacheInconsistency EnvFiles HostnameOverride
      InPlacePodVerticalScalingExclusiveMemory KubeletPodResourcesListUseActivePods MatchLabelKeysInPodTopologySpreadSelectorMerge
      NominatedNodeNameForExpectation PodCertificateRequest PreventStaticPodAPIReferences ProbeHostPodSecurityStandards
      RelaxedServiceNameValidation SchedulerAsyncAPICalls SizeBasedListCostEstimate StatefulSetSemanticRevisionComparison
      StructuredAuthenticationConfigurationEgressSelector TokenRequestServiceAccountUIDValidation`,
    removed: 'DevicePluginCDIDevices ElasticIndexedJob LegacySidecarContainers PodDisruptionConditions StatefulSetStartOrdinal',
  },
  '1.35': {
    added: `AuthorizePodWebsocketUpgradeCreatePermission CRDObservedGenerationTracking CSIServiceAccountTokenSecrets
      ChangeContainerStatusOnKubeletRestart CloudControllerManagerWatchBasedRoutesReconciliation ConstrainedImpersonation
      DRADeviceTaintRules GangScheduling GenericWorkload InOrderInformersBatchProcess InPlacePodLevelResourcesVerticalScaling
      MutablePVNodeAffinity MutablePodResourcesForSuspendedJobs MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures
      OpportunisticBatching RestartAllContainersOnContainerExits StructuredAuthenticationConfigurationJWKSMetrics
      TaintTolerationComparisonOperators UserNamespacesHostNetworkSupport VolumeLimitScaling`,
    removed: `ComponentSLIs SizeMemoryBackedVolumes StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks
      UserNamespacesPodSecurityStandards`,
  },
  '1.36': {
    added: `AtomicFIFO ClientsAllowCARotation ClientsAllowTLSCacheGC DRAListTypeAttributes DRANodeAllocatableResources
      DRAResourcePoolStatus ExtendWebSocketsToKubelet ImageVolumeWithDigest ManifestBasedAdmissionControlConfig
      PLEGOnDemandRelist PersistentVolumeClaimUnusedSinceTime ReloadKubeletClientCAFile ServiceCIDRStatusFieldWiping
      StaleControllerConsistencyDaemonSet StaleControllerConsistencyJob TopologyAwareWorkloadScheduling
      UnlockWhileProcessingFIFO WorkloadAwarePreemption`,
    removed: `AllowServiceLBStatusOnNonLB CSIMigrationPortworx CronJobsScheduledAnnotation InTreePluginPortworxUnregister
      LoadBalancerIPMode MemoryManager PodIndexLabel ServiceTrafficDistribution StatefulSetAutoDeletePVC
      StructuredAuthorizationConfiguration TopologyAwareHints WatchFromStorageWithoutResourceVersion`,
  },
};

const minorThat = (verb: 'added' | 'removed', gate: string): Minor | undefined =>
  MINORS.find((minor) => GATE_NAMES[minor]?.[verb].split(/\s+/).includes(gate));

/** Throws the components' error for a gate that only other releases have. Returns the warnings about those that `keepsRemoved` keeps. */
export function checkGateNames(release: Release, gates: readonly string[]): string[] {
  return gates.flatMap((gate) => {
    const [added, removed] = [minorThat('added', gate), minorThat('removed', gate)];
    const isRemoved = removed && release.includes(removed);
    // A cluster that was stored without a version may name any gate, and it must still start.
    const isTooNew = added && !release.includes(added) && release.minor !== UNVERSIONED;
    if ((isRemoved || isTooNew) && !release.keepsRemoved) throw new Error(`unrecognized feature gate: ${gate}`);
    return isRemoved ? removalWarning(`The feature gate ${gate}`, removed) : [];
  });
}
