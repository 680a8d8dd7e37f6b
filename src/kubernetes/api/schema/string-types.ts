// The names of Go's types for string fields, which decoding errors print. The published schema doesn't have them.
// The entries were read from the errors of kube-apiserver.

const entries = `CSIDriverSpec.volumeLifecycleModes=VolumeLifecycleMode Capabilities.add=Capability Capabilities.drop=Capability
CertificateSigningRequestSpec.usages=KeyUsage Container.imagePullPolicy=PullPolicy Container.restartPolicy=ContainerRestartPolicy
Container.terminationMessagePolicy=TerminationMessagePolicy ContainerPort.protocol=Protocol
ContainerResizePolicy.restartPolicy=ResourceResizeRestartPolicy ContainerStatus.stopSignal=Signal
CronJobSpec.concurrencyPolicy=ConcurrencyPolicy CustomResourceDefinitionSpec.scope=ResourceScope
DaemonSetUpdateStrategy.type=DaemonSetUpdateStrategyType DeleteOptions.propagationPolicy=DeletionPropagation
DeploymentCondition.status=ConditionStatus DeploymentCondition.type=DeploymentConditionType
DeploymentStrategy.type=DeploymentStrategyType EmptyDirVolumeSource.medium=StorageMedium EndpointPort.protocol=Protocol
EndpointSlice.addressType=AddressType FlowDistinguisherMethod.type=FlowDistinguisherMethodType
HPAScalingRules.selectPolicy=ScalingPolicySelect HTTPIngressPath.pathType=PathType HostPathVolumeSource.type=HostPathType
JSONSchemaProps.$schema=JSONSchemaURL JobSpec.completionMode=CompletionMode JobSpec.podReplacementPolicy=PodReplacementPolicy
LabelSelectorRequirement.operator=LabelSelectorOperator LimitRangeItem.type=LimitType LimitResponse.type=LimitResponseType
LoadBalancerIngress.ipMode=LoadBalancerIPMode MatchResources.matchPolicy=MatchPolicyType MetricSpec.type=MetricSourceType
MetricTarget.type=MetricTargetType MutatingWebhook.matchPolicy=MatchPolicyType NamedRuleWithOperations.operations=OperationType
NamedRuleWithOperations.scope=ScopeType NamespaceCondition.status=ConditionStatus NamespaceStatus.phase=NamespacePhase
NetworkPolicyPort.protocol=Protocol NetworkPolicySpec.policyTypes=PolicyType NodeCondition.status=ConditionStatus
NodeSelectorRequirement.operator=NodeSelectorOperator ParamRef.parameterNotFoundAction=ParameterNotFoundActionType
PersistentVolumeClaimCondition.status=ConditionStatus PersistentVolumeClaimSpec.accessModes=PersistentVolumeAccessMode
PersistentVolumeClaimSpec.volumeMode=PersistentVolumeMode PersistentVolumeClaimStatus.accessModes=PersistentVolumeAccessMode
PersistentVolumeClaimStatus.phase=PersistentVolumeClaimPhase PersistentVolumeSpec.accessModes=PersistentVolumeAccessMode
PersistentVolumeSpec.persistentVolumeReclaimPolicy=PersistentVolumeReclaimPolicy PersistentVolumeSpec.volumeMode=PersistentVolumeMode
PersistentVolumeStatus.phase=PersistentVolumePhase PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy=UnhealthyPodEvictionPolicyType
PodFailurePolicyOnExitCodesRequirement.operator=PodFailurePolicyOnExitCodesOperator
PodFailurePolicyOnPodConditionsPattern.status=ConditionStatus PodFailurePolicyRule.action=PodFailurePolicyAction PodOS.name=OSName
PodReadinessGate.conditionType=PodConditionType PodSecurityContext.seLinuxChangePolicy=PodSELinuxChangePolicy
PodSecurityContext.supplementalGroupsPolicy=SupplementalGroupsPolicy PodSpec.dnsPolicy=DNSPolicy
PodSpec.preemptionPolicy=PreemptionPolicy PodSpec.restartPolicy=RestartPolicy PriorityClass.preemptionPolicy=PreemptionPolicy
PriorityLevelConfigurationSpec.type=PriorityLevelEnablement ResourceMetricSource.name=ResourceName
ResourceQuotaSpec.scopes=ResourceQuotaScope RuleWithOperations.operations=OperationType RuleWithOperations.scope=ScopeType
ScopedResourceSelectorRequirement.operator=ScopeSelectorOperator ScopedResourceSelectorRequirement.scopeName=ResourceQuotaScope
SeccompProfile.type=SeccompProfileType Secret.type=SecretType SecurityContext.procMount=ProcMountType ServicePort.protocol=Protocol
ServiceSpec.externalTrafficPolicy=ServiceExternalTrafficPolicy ServiceSpec.internalTrafficPolicy=ServiceInternalTrafficPolicy
ServiceSpec.ipFamilies=IPFamily ServiceSpec.ipFamilyPolicy=IPFamilyPolicy ServiceSpec.sessionAffinity=ServiceAffinity
ServiceSpec.type=ServiceType StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted=PersistentVolumeClaimRetentionPolicyType
StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled=PersistentVolumeClaimRetentionPolicyType
StatefulSetUpdateStrategy.type=StatefulSetUpdateStrategyType StorageClass.volumeBindingMode=VolumeBindingMode Taint.effect=TaintEffect
Toleration.effect=TaintEffect Toleration.operator=TolerationOperator TopologySpreadConstraint.nodeTaintsPolicy=NodeInclusionPolicy
TopologySpreadConstraint.whenUnsatisfiable=UnsatisfiableConstraintAction ValidatingWebhook.sideEffects=SideEffectClass
ExactDeviceRequest.allocationMode=DeviceAllocationMode DeviceSubRequest.allocationMode=DeviceAllocationMode
DeviceConstraint.matchAttribute=FullyQualifiedName DeviceConstraint.distinctAttribute=FullyQualifiedName
VolumeMount.recursiveReadOnly=RecursiveReadOnlyMode`;

/** Returns the type of a string field, or of a list's strings, in a struct such as "core.v1.ServiceSpec": "v1.ServiceType" or "string". */
export function stringTypeOf(struct: string, field: string): string {
  const [version = '', name = ''] = struct.split('.').slice(-2);
  if (field === 'uid' && ['ObjectMeta', 'ObjectReference', 'OwnerReference', 'Preconditions', 'BoundObjectReference'].includes(name))
    return 'types.UID';
  const entry = entries.split(/\s/).find((each) => each.startsWith(`${name}.${field}=`));
  return entry ? `${version}.${entry.slice(entry.indexOf('=') + 1)}` : 'string';
}
