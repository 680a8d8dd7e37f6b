// The field order and types of Kubernetes' internal Go structs (pkg/apis). Only structs that validation errors print are listed.

/** `name` is the Go name, and `json` the JSON name. `json` is '' for an embedded struct, whose fields are inlined. */
export interface GoField {
  readonly name: string;
  readonly type: string;
  readonly json: string;
}

/**
 * Each field is `Name:type`, or `Name=jsonName:type`. A leading ^ marks an embedded field, and + one that is printed only in JSON.
 * Types: `s` string, `b` bool, `i` int64, `i32` int32, `q` Quantity, `t` Time, `m` map[string]string, `R` ResourceList, `I` IntOrString,
 * `*X` pointer, `[]X` slice, `s!Name` named string. Any other word is a struct, in package core unless it's qualified.
 */
const layouts: Readonly<Record<string, string>> = {
  PodTemplateSpec: 'ObjectMeta=metadata:v1.ObjectMeta Spec:PodSpec',
  'v1.ObjectMeta': `Name:s GenerateName:s Namespace:s SelfLink:s UID:s ResourceVersion:s Generation:i CreationTimestamp:t DeletionTimestamp:*t
    DeletionGracePeriodSeconds:*i Labels:m Annotations:m OwnerReferences:[]v1.OwnerReference Finalizers:[]s ManagedFields:[]v1.ManagedFieldsEntry`,
  'v1.ManagedFieldsEntry': 'Manager:s Operation:s APIVersion:s Time:*t FieldsType:s FieldsV1:*v1.FieldsV1 Subresource:s',
  'v1.OwnerReference': 'APIVersion:s Kind:s Name:s UID:s Controller:*b BlockOwnerDeletion:*b',
  PodSpec: `Volumes:[]Volume InitContainers:[]Container Containers:[]Container EphemeralContainers:[]EphemeralContainer RestartPolicy:s
    TerminationGracePeriodSeconds:*i ActiveDeadlineSeconds:*i DNSPolicy:s NodeSelector:m ServiceAccountName:s AutomountServiceAccountToken:*b
    NodeName:s SecurityContext:*PodSecurityContext ImagePullSecrets:[]LocalObjectReference Hostname:s Subdomain:s SetHostnameAsFQDN:*b
    Affinity:*Affinity SchedulerName:s Tolerations:[]Toleration HostAliases:[]HostAlias PriorityClassName:s Priority:*i32 PreemptionPolicy:*s!PreemptionPolicy
    DNSConfig:*PodDNSConfig ReadinessGates:[]PodReadinessGate RuntimeClassName:*s Overhead:R EnableServiceLinks:*b
    TopologySpreadConstraints:[]TopologySpreadConstraint OS:*PodOS SchedulingGates:[]PodSchedulingGate ResourceClaims:[]PodResourceClaim
    Resources:*ResourceRequirements +HostnameOverride:*s`,
  Container: `Name:s Image:s Command:[]s Args:[]s WorkingDir:s Ports:[]ContainerPort EnvFrom:[]EnvFromSource Env:[]EnvVar
    Resources:ResourceRequirements ResizePolicy:[]ContainerResizePolicy RestartPolicy:*s!ContainerRestartPolicy
    +RestartPolicyRules:[]ContainerRestartRule VolumeMounts:[]VolumeMount VolumeDevices:[]VolumeDevice
    LivenessProbe:*Probe ReadinessProbe:*Probe StartupProbe:*Probe Lifecycle:*Lifecycle TerminationMessagePath:s TerminationMessagePolicy:s
    ImagePullPolicy:s SecurityContext:*SecurityContext Stdin:b StdinOnce:b TTY:b`,
  EphemeralContainer: '^EphemeralContainerCommon:Container TargetContainerName:s',
  FileKeySelector: 'VolumeName:s Path:s Key:s Optional:*b',
  ContainerRestartRule: 'Action:s ExitCodes:*ContainerRestartRuleOnExitCodes',
  ContainerRestartRuleOnExitCodes: 'Operator:s Values:[]i32',
  EphemeralVolumeSource: '+VolumeClaimTemplate:*PersistentVolumeClaimTemplate',
  PersistentVolumeClaimTemplate: 'ObjectMeta=metadata:v1.ObjectMeta Spec:PersistentVolumeClaimSpec',
  Taint: 'Key:s Value:s Effect:s TimeAdded:*t',
  'rbac.RoleRef': 'APIGroup:s Kind:s Name:s',
  ImageVolumeSource: 'Reference:s PullPolicy:s',
  ServicePort: 'Name:s Protocol:s AppProtocol:*s Port:i TargetPort:I NodePort:i',
  ContainerPort: 'Name:s HostPort:i ContainerPort:i Protocol:s HostIP:s',
  EnvVar: 'Name:s Value:s ValueFrom:*EnvVarSource',
  EnvVarSource:
    'FieldRef:*ObjectFieldSelector ResourceFieldRef:*ResourceFieldSelector ConfigMapKeyRef:*ConfigMapKeySelector SecretKeyRef:*SecretKeySelector +FileKeyRef:*FileKeySelector',
  ObjectFieldSelector: 'APIVersion:s FieldPath:s',
  ResourceFieldSelector: 'ContainerName:s Resource:s Divisor:q',
  ConfigMapKeySelector: '^LocalObjectReference:LocalObjectReference Key:s Optional:*b',
  SecretKeySelector: '^LocalObjectReference:LocalObjectReference Key:s Optional:*b',
  EnvFromSource: 'Prefix:s ConfigMapRef:*ConfigMapEnvSource SecretRef:*SecretEnvSource',
  ConfigMapEnvSource: '^LocalObjectReference:LocalObjectReference Optional:*b',
  SecretEnvSource: '^LocalObjectReference:LocalObjectReference Optional:*b',
  LocalObjectReference: 'Name:s',
  ResourceRequirements: 'Limits:R Requests:R Claims:[]ResourceClaim',
  ResourceClaim: 'Name:s Request:s',
  ContainerResizePolicy: 'ResourceName:s RestartPolicy:s',
  VolumeMount:
    'Name:s ReadOnly:b RecursiveReadOnly:*s!RecursiveReadOnlyMode MountPath:s SubPath:s MountPropagation:*s!MountPropagationMode SubPathExpr:s',
  VolumeDevice: 'Name:s DevicePath:s',
  Probe: `^ProbeHandler:ProbeHandler InitialDelaySeconds:i TimeoutSeconds:i PeriodSeconds:i SuccessThreshold:i FailureThreshold:i
    TerminationGracePeriodSeconds:*i`,
  ProbeHandler: 'Exec:*ExecAction HTTPGet:*HTTPGetAction TCPSocket:*TCPSocketAction GRPC:*GRPCAction',
  ExecAction: 'Command:[]s',
  HTTPGetAction: 'Path:s Port:I Host:s Scheme:s HTTPHeaders:[]HTTPHeader',
  HTTPHeader: 'Name:s Value:s',
  TCPSocketAction: 'Port:I Host:s',
  GRPCAction: 'Port:i Service:*s',
  Lifecycle: 'PostStart:*LifecycleHandler PreStop:*LifecycleHandler StopSignal:*s!Signal',
  LifecycleHandler: 'Exec:*ExecAction HTTPGet:*HTTPGetAction TCPSocket:*TCPSocketAction Sleep:*SleepAction',
  SleepAction: 'Seconds:i',
  SecurityContext: `Capabilities:*Capabilities Privileged:*b SELinuxOptions:*SELinuxOptions WindowsOptions:*WindowsSecurityContextOptions RunAsUser:*i
    RunAsGroup:*i RunAsNonRoot:*b ReadOnlyRootFilesystem:*b AllowPrivilegeEscalation:*b ProcMount:*s!ProcMountType SeccompProfile:*SeccompProfile
    AppArmorProfile:*AppArmorProfile`,
  Capabilities: 'Add:[]s!Capability Drop:[]s!Capability',
  SELinuxOptions: 'User:s Role:s Type:s Level:s',
  WindowsSecurityContextOptions: 'GMSACredentialSpecName:*s GMSACredentialSpec:*s RunAsUserName:*s HostProcess:*b',
  SeccompProfile: 'Type:s LocalhostProfile:*s',
  AppArmorProfile: 'Type:s LocalhostProfile:*s',
  PodSecurityContext: `HostNetwork:b HostPID:b HostIPC:b ShareProcessNamespace:*b HostUsers:*b SELinuxOptions:*SELinuxOptions
    WindowsOptions:*WindowsSecurityContextOptions RunAsUser:*i RunAsGroup:*i RunAsNonRoot:*b SupplementalGroups:[]i SupplementalGroupsPolicy:*s!SupplementalGroupsPolicy
    FSGroup:*i FSGroupChangePolicy:*s!PodFSGroupChangePolicy Sysctls:[]Sysctl SeccompProfile:*SeccompProfile AppArmorProfile:*AppArmorProfile SELinuxChangePolicy:*s!PodSELinuxChangePolicy`,
  Sysctl: 'Name:s Value:s',
  Volume: 'Name:s ^VolumeSource:VolumeSource',
  VolumeSource: `HostPath:*HostPathVolumeSource EmptyDir:*EmptyDirVolumeSource GCEPersistentDisk:*GCEPersistentDiskVolumeSource
    AWSElasticBlockStore:*AWSElasticBlockStoreVolumeSource GitRepo:*GitRepoVolumeSource Secret:*SecretVolumeSource NFS:*NFSVolumeSource
    ISCSI:*ISCSIVolumeSource Glusterfs:*GlusterfsVolumeSource PersistentVolumeClaim:*PersistentVolumeClaimVolumeSource RBD:*RBDVolumeSource
    Quobyte:*QuobyteVolumeSource FlexVolume:*FlexVolumeSource Cinder:*CinderVolumeSource CephFS=cephfs:*CephFSVolumeSource
    Flocker:*FlockerVolumeSource DownwardAPI:*DownwardAPIVolumeSource FC:*FCVolumeSource AzureFile:*AzureFileVolumeSource
    ConfigMap:*ConfigMapVolumeSource VsphereVolume:*VsphereVirtualDiskVolumeSource AzureDisk:*AzureDiskVolumeSource
    PhotonPersistentDisk:*PhotonPersistentDiskVolumeSource Projected:*ProjectedVolumeSource PortworxVolume:*PortworxVolumeSource
    ScaleIO:*ScaleIOVolumeSource StorageOS=storageos:*StorageOSVolumeSource CSI:*CSIVolumeSource Ephemeral:*EphemeralVolumeSource
    Image:*ImageVolumeSource`,
  HostPathVolumeSource: 'Path:s Type:*s',
  EmptyDirVolumeSource: 'Medium:s SizeLimit:*q',
  SecretVolumeSource: 'SecretName:s Items:[]KeyToPath DefaultMode:*i32 Optional:*b',
  NFSVolumeSource: 'Server:s Path:s ReadOnly:b',
  PersistentVolumeClaimVolumeSource: 'ClaimName:s ReadOnly:b',
  DownwardAPIVolumeSource: 'Items:[]DownwardAPIVolumeFile DefaultMode:*i32',
  DownwardAPIVolumeFile: 'Path:s FieldRef:*ObjectFieldSelector ResourceFieldRef:*ResourceFieldSelector Mode:*i32',
  ConfigMapVolumeSource: '^LocalObjectReference:LocalObjectReference Items:[]KeyToPath DefaultMode:*i32 Optional:*b',
  KeyToPath: 'Key:s Path:s Mode:*i32',
  ProjectedVolumeSource: 'Sources:[]VolumeProjection DefaultMode:*i32',
  VolumeProjection: `Secret:*SecretProjection DownwardAPI:*DownwardAPIProjection ConfigMap:*ConfigMapProjection
    ServiceAccountToken:*ServiceAccountTokenProjection +ClusterTrustBundle:*s +PodCertificate:*s`,
  SecretProjection: '^LocalObjectReference:LocalObjectReference Items:[]KeyToPath Optional:*b',
  DownwardAPIProjection: 'Items:[]DownwardAPIVolumeFile',
  ConfigMapProjection: '^LocalObjectReference:LocalObjectReference Items:[]KeyToPath Optional:*b',
  ServiceAccountTokenProjection: 'Audience:s ExpirationSeconds:i Path:s',
  CSIVolumeSource: 'Driver:s ReadOnly:*b FSType:*s VolumeAttributes:m NodePublishSecretRef:*LocalObjectReference',
  Affinity: 'NodeAffinity:*NodeAffinity PodAffinity:*PodAffinity PodAntiAffinity:*PodAntiAffinity',
  NodeAffinity: `RequiredDuringSchedulingIgnoredDuringExecution:*NodeSelector
    PreferredDuringSchedulingIgnoredDuringExecution:[]PreferredSchedulingTerm`,
  NodeSelector: 'NodeSelectorTerms:[]NodeSelectorTerm',
  NodeSelectorTerm: 'MatchExpressions:[]NodeSelectorRequirement MatchFields:[]NodeSelectorRequirement',
  NodeSelectorRequirement: 'Key:s Operator:s Values:[]s',
  PreferredSchedulingTerm: 'Weight:i Preference:NodeSelectorTerm',
  PodAffinity: `RequiredDuringSchedulingIgnoredDuringExecution:[]PodAffinityTerm
    PreferredDuringSchedulingIgnoredDuringExecution:[]WeightedPodAffinityTerm`,
  PodAntiAffinity: `RequiredDuringSchedulingIgnoredDuringExecution:[]PodAffinityTerm
    PreferredDuringSchedulingIgnoredDuringExecution:[]WeightedPodAffinityTerm`,
  PodAffinityTerm: `LabelSelector:*v1.LabelSelector Namespaces:[]s TopologyKey:s NamespaceSelector:*v1.LabelSelector MatchLabelKeys:[]s
    MismatchLabelKeys:[]s`,
  WeightedPodAffinityTerm: 'Weight:i PodAffinityTerm:PodAffinityTerm',
  VolumeNodeAffinity: 'Required:*NodeSelector',
  Toleration: 'Key:s Operator:s Value:s Effect:s TolerationSeconds:*i',
  HostAlias: 'IP:s Hostnames:[]s',
  PodDNSConfig: 'Nameservers:[]s Searches:[]s Options:[]PodDNSConfigOption',
  PodDNSConfigOption: 'Name:s Value:*s',
  PodReadinessGate: 'ConditionType:s',
  TopologySpreadConstraint: `MaxSkew:i TopologyKey:s WhenUnsatisfiable:s LabelSelector:*v1.LabelSelector MinDomains:*i32 NodeAffinityPolicy:*s
    NodeTaintsPolicy:*s MatchLabelKeys:[]s`,
  PodOS: 'Name:s',
  PodSchedulingGate: 'Name:s',
  PodResourceClaim: 'Name:s ResourceClaimName:*s ResourceClaimTemplateName:*s',
  'v1.LabelSelector': 'MatchLabels:m MatchExpressions:[]v1.LabelSelectorRequirement',
  'v1.LabelSelectorRequirement': 'Key:s Operator:s Values:[]s',
  PersistentVolumeClaimSpec: `AccessModes:[]s!PersistentVolumeAccessMode Selector:*v1.LabelSelector Resources:VolumeResourceRequirements VolumeName:s
    StorageClassName:*s VolumeMode:*s!PersistentVolumeMode DataSource:*TypedLocalObjectReference DataSourceRef:*TypedObjectReference VolumeAttributesClassName:*s`,
  VolumeResourceRequirements: 'Limits:R Requests:R',
  TypedLocalObjectReference: 'APIGroup:*s Kind:s Name:s',
  TypedObjectReference: 'APIGroup:*s Kind:s Name:s Namespace:*s',
  'apps.DeploymentStrategy': 'Type:s RollingUpdate:*apps.RollingUpdateDeployment',
  'apps.DaemonSetUpdateStrategy': 'Type:s RollingUpdate:*apps.RollingUpdateDaemonSet',
  'apps.StatefulSetUpdateStrategy': 'Type:s RollingUpdate:*apps.RollingUpdateStatefulSetStrategy',
  'apps.RollingUpdateStatefulSetStrategy': 'Partition:i MaxUnavailable:*I',
  'apps.RollingUpdateDeployment': 'MaxUnavailable:I MaxSurge:I',
  'apps.RollingUpdateDaemonSet': 'MaxUnavailable:I MaxSurge:I',
  'batch.PodFailurePolicyOnExitCodesRequirement': 'ContainerName:*s Operator:s Values:[]i32',
  'batch.PodFailurePolicy': 'Rules:[]batch.PodFailurePolicyRule',
  'batch.PodFailurePolicyRule': `Action:s OnExitCodes:*batch.PodFailurePolicyOnExitCodesRequirement
    OnPodConditions:[]batch.PodFailurePolicyOnPodConditionsPattern`,
  'batch.PodFailurePolicyOnPodConditionsPattern': 'Type:s Status:s',
  'batch.SuccessPolicy': 'Rules:[]batch.SuccessPolicyRule',
  'batch.SuccessPolicyRule': 'SucceededIndexes:*s SucceededCount:*i32',
  'apiextensions.CustomResourceDefinitionVersion': `Name:s Served:b Storage:b Deprecated:b DeprecationWarning:*s
    Schema:*apiextensions.CustomResourceValidation Subresources:*apiextensions.CustomResourceSubresources
    AdditionalPrinterColumns:[]apiextensions.CustomResourceColumnDefinition SelectableFields:[]apiextensions.SelectableField`,
  'apiextensions.CustomResourceColumnDefinition': 'Name:s Type:s Format:s Description:s Priority:i JSONPath=jsonPath:s',
  'apiextensions.ValidationRule': `Rule:s Message:s MessageExpression:s Reason:*s!apiextensions.FieldValueErrorReason FieldPath:s
    OptionalOldSelf:*b`,
  'apiextensions.SelectableField': 'JSONPath=jsonPath:s',
  'resource.ResourceClaimTemplateSpec': 'ObjectMeta=metadata:v1.ObjectMeta Spec:resource.ResourceClaimSpec',
  'resource.ResourceClaimSpec': 'Devices:resource.DeviceClaim',
  'resource.DeviceClaim':
    'Requests:[]resource.DeviceRequest Constraints:[]resource.DeviceConstraint Config:[]resource.DeviceClaimConfiguration',
  'resource.DeviceRequest': 'Name:s Exactly:*resource.ExactDeviceRequest FirstAvailable:[]resource.DeviceSubRequest',
  'resource.ExactDeviceRequest': `DeviceClassName:s Selectors:[]resource.DeviceSelector AllocationMode:s Count:i AdminAccess:*b
    Tolerations:[]resource.DeviceToleration Capacity:*resource.CapacityRequirements`,
  'resource.DeviceSubRequest': `Name:s DeviceClassName:s Selectors:[]resource.DeviceSelector AllocationMode:s Count:i
    Tolerations:[]resource.DeviceToleration Capacity:*resource.CapacityRequirements`,
  'resource.DeviceToleration': 'Key:s Operator:s Value:s Effect:s TolerationSeconds:*i',
  'resource.DeviceSelector': 'CEL:*resource.CELDeviceSelector',
  'resource.CELDeviceSelector': 'Expression:s',
  'resource.DeviceConstraint': 'Requests:[]s MatchAttribute:*s DistinctAttribute:*s',
  'resource.DeviceClaimConfiguration': 'Requests:[]s Opaque:*resource.OpaqueDeviceConfiguration',
  'resource.OpaqueDeviceConfiguration': 'Driver:s Parameters:*runtime.RawExtension',
  'resource.DeviceAttribute': 'IntValue=int:*i BoolValue=bool:*b StringValue=string:*s VersionValue=version:*s',
  'resource.AllocationResult': 'Devices:resource.DeviceAllocationResult NodeSelector:*NodeSelector AllocationTimestamp:*t',
  'resource.DeviceAllocationResult': 'Results:[]resource.DeviceRequestAllocationResult Config:[]resource.DeviceAllocationConfiguration',
  'resource.DeviceRequestAllocationResult': `Request:s Driver:s Pool:s Device:s AdminAccess:*b Tolerations:[]resource.DeviceToleration
    BindingConditions:[]s BindingFailureConditions:[]s ShareID:*s ConsumedCapacity:R`,
  'resource.DeviceAllocationConfiguration': 'Source:s Requests:[]s Opaque:*resource.OpaqueDeviceConfiguration',
  'policy.PodDisruptionBudgetSpec':
    'MinAvailable:*I Selector:*v1.LabelSelector MaxUnavailable:*I UnhealthyPodEvictionPolicy:*s!UnhealthyPodEvictionPolicyType',
};

const typeCodes: ReadonlySet<string> = new Set(['R', 'I']);

/** Whether a type string, in the notation of `layouts`, names a struct, such as `PodSpec` or `v1.ObjectMeta`. */
export function isStruct(type: string): boolean {
  return /^([a-z0-9]+\.)?[A-Z]/.test(type) && !typeCodes.has(type);
}

/** Derives a field's JSON name from its Go name: "DNSPolicy" → "dnsPolicy", "TTY" → "tty", "SELinuxOptions" → "seLinuxOptions". */
function jsonName(name: string): string {
  const capitals = /^[A-Z]+/.exec(name)?.[0] ?? '';
  const lowered = capitals.length === name.length || capitals.length === 1 ? capitals.length : capitals.length - 1;
  return name.slice(0, lowered).toLowerCase() + name.slice(lowered);
}

export const hasLayout = (struct: string): boolean => struct in layouts;

/** Returns a struct's fields. A volume source that `layouts` omits has none, and any other unknown struct throws. */
export function goFields(struct: string, isForJson = false): readonly GoField[] {
  const layout = layouts[struct];
  if (layout === undefined && struct.endsWith('VolumeSource')) return [];
  if (layout === undefined) throw new Error(`the Go types do not hold ${struct}`);
  const fields = layout.split(/\s+/).filter((text) => isForJson || !text.startsWith('+'));
  return fields.map((text) => {
    const [names = '', type = ''] = text.replace('+', '').split(':');
    const [name = '', json = jsonName(name)] = names.split('=');
    return name.startsWith('^') ? { name: name.slice(1), type, json: '' } : { name, type, json };
  });
}

const namedTypes: Readonly<Record<string, string>> = {
  s: 'string',
  b: 'bool',
  i: 'int64',
  i32: 'int32',
  t: 'v1.Time',
  q: 'resource.Quantity',
  m: 'map[string]string',
  R: 'core.ResourceList',
  I: 'intstr.IntOrString',
};

/** A type as Go prints it: []core.Container, map[string]string. */
export function goTypeName(type: string): string {
  if (type.startsWith('[]')) return `[]${goTypeName(type.slice(2))}`;
  if (type.startsWith('*')) return `*${goTypeName(type.slice(1))}`;
  if (type.startsWith('s!')) return goTypeName(type.slice(2));
  return namedTypes[type] ?? (type.includes('.') ? type : `core.${type}`);
}
