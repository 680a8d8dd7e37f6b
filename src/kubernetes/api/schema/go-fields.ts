// Facts that the published schema omits: whether a field is a pointer in Go, and whether Go writes it when it's unset. An entry is
// `Struct.field`, or a bare field name that applies to every struct. If structs share a name, the group and version come first.
import type { Change, Release } from '#releases';

const setOf = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** The fields whose zero value differs from an absent field. Nearly all of them are pointers in Go. */
const pointers = setOf(
  `$ref activeDeadlineSeconds allocateLoadBalancerNodePorts allowPrivilegeEscalation allowVolumeExpansion appProtocol attachRequired
  automountServiceAccountToken averageUtilization backoffLimit backoffLimitPerIndex blockOwnerDeletion borrowingLimitPercent
  cachingMode capacity collisionCount completionMode completions currentCPUUtilizationPercentage currentVolumeAttributesClassName
  defaultMode deletionGracePeriodSeconds deprecationWarning enableServiceLinks endPort endpointsNamespace errorCode expirationSeconds
  failedIndexes failedJobsHistoryLimit failurePolicy fsGroup fsGroupChangePolicy fsGroupPolicy gmsaCredentialSpec
  gmsaCredentialSpecName gracePeriodSeconds holderIdentity hostProcess hostUsers ignoreStoreReadErrorWithClusterBreakingPotential
  immutable ingressClassName initiatorName internalTrafficPolicy ipFamilyPolicy ipMode labelSelectorPath leaseDurationSeconds
  leaseTransitions lendablePercent loadBalancerClass localhostProfile managedBy manualSelector matchPolicy maxFailedIndexes maxItems
  maxLength maxProperties maximum minDomains minItems minLength minProperties minReplicas minimum mode mountPropagation multipleOf
  nodeAffinityPolicy nodeAllocatableUpdatePeriodSeconds nodeTaintsPolicy nominalConcurrencyShares optional optionalOldSelf
  orphanDependents parallelism parameterNotFoundAction pathType persistentVolumeName podInfoOnMount podReplacementPolicy
  preemptionPolicy preferredHolder privileged procMount progressDeadlineSeconds propagationPolicy readOnlyRootFilesystem reclaimPolicy
  recursiveReadOnly recursiveReadOnlyMounts reinvocationPolicy remainingItemCount requiresRepublish resourceClaimName
  resourceClaimTemplateName revisionHistoryLimit runAsGroup runAsNonRoot runAsUser runAsUserName runtimeClassName seLinuxChangePolicy
  seLinuxMount secretNamespace selectPolicy service serving setHostnameAsFQDN shareProcessNamespace sideEffects
  stabilizationWindowSeconds started startingDeadlineSeconds stopSignal storageCapacity succeededCount succeededIndexes
  successfulJobsHistoryLimit supplementalGroupsPolicy suspend targetCPUUtilizationPercentage terminating terminatingReplicas
  terminationGracePeriodSeconds timeZone tolerationSeconds trafficDistribution ttlSecondsAfterFinished unhealthyPodEvictionPolicy
  userNamespaces volumeAttributesClassName volumeBindingMode volumeMode x-kubernetes-list-type x-kubernetes-map-type
  x-kubernetes-preserve-unknown-fields zone AzureDiskVolumeSource.fsType AzureDiskVolumeSource.kind AzureDiskVolumeSource.readOnly
  CSIVolumeSource.fsType CSIVolumeSource.readOnly ClientIPConfig.timeoutSeconds ClusterTrustBundleProjection.name
  ClusterTrustBundleProjection.signerName Container.restartPolicy DeploymentSpec.replicas Endpoint.hostname Endpoint.nodeName
  EndpointAddress.nodeName EndpointConditions.ready discovery.v1.EndpointPort.name discovery.v1.EndpointPort.port discovery.v1.EndpointPort.protocol
  EphemeralContainer.restartPolicy FCVolumeSource.lun HorizontalPodAutoscalerStatus.observedGeneration HostPathVolumeSource.type
  IngressClassParametersReference.apiGroup IngressClassParametersReference.namespace IngressClassParametersReference.scope
  IngressPortStatus.error JobStatus.ready LeaseSpec.strategy LocalVolumeSource.fsType MutatingWebhook.timeoutSeconds
  NamedRuleWithOperations.scope NetworkPolicyPort.protocol OwnerReference.controller PersistentVolumeClaimSpec.storageClassName
  PodDNSConfigOption.value PodFailurePolicyOnExitCodesRequirement.containerName PodSpec.priority PortStatus.error
  Preconditions.resourceVersion Preconditions.uid ReplicaSetSpec.replicas ReplicationControllerSpec.replicas
  RollingUpdateStatefulSetStrategy.partition RuleWithOperations.scope ServiceReference.path ServiceReference.port
  StatefulSetSpec.replicas TypedLocalObjectReference.apiGroup TypedObjectReference.apiGroup TypedObjectReference.namespace
  HPAScalingRules.policies JSONSchemaProps.dependencies ValidatingWebhook.timeoutSeconds Validation.reason ValidationRule.reason VolumeNodeResources.count WebhookClientConfig.url`,
);

function isListed(list: ReadonlySet<string>, struct: string, field: string): boolean {
  return list.has(field) || list.has(`${struct.slice(struct.lastIndexOf('.') + 1)}.${field}`) || list.has(`${struct}.${field}`);
}

/** Looks up a field of a struct such as "core.v1.Container". */
export function goTraitsOf(struct: string, field: string): { isPointer: boolean; isGranular: boolean } {
  // For server-side apply, an ObjectReference is atomic, except for a PersistentVolume's `claimRef`, whose fields are owned individually.
  return { isPointer: isListed(pointers, struct, field), isGranular: field === 'claimRef' };
}

const transitionTime = { lastTransitionTime: null };

/** Optional fields that Go writes even when they're unset, because they are structs or have no omitempty. */
const alwaysWritten: Readonly<Record<string, Readonly<Record<string, null | string | number>>>> = {
  'apis.meta.v1.ObjectMeta': { creationTimestamp: null },
  'apis.meta.v1.Condition': transitionTime,
  'apiextensions.v1.CustomResourceDefinitionCondition': transitionTime,
  'apiregistration.v1.APIServiceCondition': transitionTime,
  'apps.v1.DaemonSetCondition': transitionTime,
  'apps.v1.DeploymentCondition': { lastUpdateTime: null, ...transitionTime },
  'apps.v1.ReplicaSetCondition': transitionTime,
  'apps.v1.StatefulSetCondition': transitionTime,
  'apps.v1.StatefulSetOrdinals': { start: 0 },
  'apps.v1.StatefulSetSpec': { serviceName: '' },
  'apps.v1.StatefulSetStatus': { availableReplicas: 0 },
  'autoscaling.v2.HorizontalPodAutoscalerCondition': transitionTime,
  'autoscaling.v2.HorizontalPodAutoscalerStatus': { currentMetrics: null },
  'batch.v1.JobCondition': { lastProbeTime: null, ...transitionTime },
  'core.v1.ContainerImage': { names: null },
  'core.v1.ContainerStateRunning': { startedAt: null },
  'core.v1.ContainerStateTerminated': { startedAt: null, finishedAt: null },
  'core.v1.Event': { firstTimestamp: null, lastTimestamp: null, eventTime: null, reportingComponent: '', reportingInstance: '' },
  'core.v1.EventSeries': { lastObservedTime: null },
  'core.v1.HTTPGetAction': { port: 0 },
  'core.v1.NamespaceCondition': transitionTime,
  'core.v1.NodeCondition': { lastHeartbeatTime: null, ...transitionTime },
  'core.v1.NodeRuntimeHandler': { name: '' },
  'core.v1.PersistentVolumeClaimCondition': { lastProbeTime: null, ...transitionTime },
  'core.v1.PodCondition': { lastProbeTime: null, ...transitionTime },
  'core.v1.ProjectedVolumeSource': { sources: null },
  'core.v1.ReplicationControllerCondition': transitionTime,
  'core.v1.ResourceFieldSelector': { divisor: '0' },
  'core.v1.TCPSocketAction': { port: 0 },
  'core.v1.TypedLocalObjectReference': { apiGroup: null },
  'core.v1.TypedObjectReference': { apiGroup: null },
  'events.v1.Event': { eventTime: null, deprecatedFirstTimestamp: null, deprecatedLastTimestamp: null },
  'flowcontrol.v1.FlowSchemaCondition': transitionTime,
  'flowcontrol.v1.PriorityLevelConfigurationCondition': transitionTime,
  'resource.v1.AllocatedDeviceStatus': { conditions: null },
  'resource.v1.DeviceCapacity': { value: '0' },
  'resource.v1.DeviceClaim': { requests: null },
  'resource.v1.ResourceSliceSpec': { devices: null },
  'storage.v1.CSINodeDriver': { topologyKeys: null },
  'storage.v1.VolumeError': { time: null },
};

/** The structs that stopped writing their unset fields, each with the release change that did so. */
const omittedSince: Readonly<Record<string, Change>> = {
  'apis.meta.v1.ObjectMeta': 'omitsUnsetCreationTimestamp',
  'resource.v1.ResourceSliceSpec': 'omitsUnsetDevices',
};

export function unsetValuesOf(struct: string, release: Release | undefined): (typeof alwaysWritten)[string] | undefined {
  const change = omittedSince[struct];
  return change && release?.has(change) ? undefined : alwaysWritten[struct];
}
