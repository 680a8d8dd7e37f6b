/** The stable and beta APIs that Kubernetes has deprecated, for the warnings of `helm lint`. */

/** A deprecated API. `since` and `removed` are the Kubernetes minor versions that deprecated and removed it. */
type Deprecation = readonly [apiVersion: string, kinds: string, since: number, removed?: number | undefined, replacement?: string];

const FLOW_CONTROL = 'flowcontrol.apiserver.k8s.io';
const FLOW_KINDS = 'FlowSchema PriorityLevelConfiguration';
const ADMISSION = 'admissionregistration.k8s.io';

const DEPRECATIONS: readonly Deprecation[] = [
  ['v1', 'ComponentStatus', 19],
  ['v1', 'Endpoints', 33, undefined, 'discovery.k8s.io/v1 EndpointSlice'],
  [`${ADMISSION}/v1beta1`, 'MutatingWebhookConfiguration ValidatingWebhookConfiguration', 16, 22, `${ADMISSION}/v1`],
  [`${ADMISSION}/v1beta1`, 'ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding', 31, 34],
  ['apps/v1beta1', 'Deployment StatefulSet ControllerRevision', 8, 16, 'apps/v1'],
  ['apps/v1beta2', 'Deployment DaemonSet ReplicaSet StatefulSet ControllerRevision', 9, 16, 'apps/v1'],
  ['autoscaling/v2beta1', 'HorizontalPodAutoscaler', 22, 25, 'autoscaling/v2'],
  ['autoscaling/v2beta2', 'HorizontalPodAutoscaler', 23, 26, 'autoscaling/v2'],
  ['batch/v1beta1', 'CronJob', 21, 25, 'batch/v1'],
  ['certificates.k8s.io/v1beta1', 'CertificateSigningRequest', 19, 22, 'certificates.k8s.io/v1'],
  ['coordination.k8s.io/v1beta1', 'Lease', 19, 22, 'coordination.k8s.io/v1'],
  ['discovery.k8s.io/v1beta1', 'EndpointSlice', 21, 25, 'discovery.k8s.io/v1'],
  ['events.k8s.io/v1beta1', 'Event', 22, 25],
  ['extensions/v1beta1', 'Deployment DaemonSet ReplicaSet', 8, 16, 'apps/v1'],
  ['extensions/v1beta1', 'Ingress', 14, 22, 'networking.k8s.io/v1'],
  ['extensions/v1beta1', 'NetworkPolicy', 9, 16, 'networking.k8s.io/v1'],
  [`${FLOW_CONTROL}/v1beta1`, FLOW_KINDS, 23, 26, `${FLOW_CONTROL}/v1beta3`],
  [`${FLOW_CONTROL}/v1beta2`, FLOW_KINDS, 26, 29, `${FLOW_CONTROL}/v1beta3`],
  [`${FLOW_CONTROL}/v1beta3`, FLOW_KINDS, 29, 32, `${FLOW_CONTROL}/v1`],
  ['networking.k8s.io/v1beta1', 'Ingress IngressClass', 19, 22, 'networking.k8s.io/v1'],
  ['networking.k8s.io/v1beta1', 'IPAddress ServiceCIDR', 34, 37],
  ['node.k8s.io/v1beta1', 'RuntimeClass', 22, 25],
  ['policy/v1beta1', 'PodDisruptionBudget', 21, 25, 'policy/v1'],
  ['rbac.authorization.k8s.io/v1beta1', 'Role RoleBinding ClusterRole ClusterRoleBinding', 17, 22, 'rbac.authorization.k8s.io/v1'],
  ['scheduling.k8s.io/v1beta1', 'PriorityClass', 14, 22, 'scheduling.k8s.io/v1'],
  ['storage.k8s.io/v1beta1', 'StorageClass CSIDriver VolumeAttachment', 19, 22, 'storage.k8s.io/v1'],
  ['storage.k8s.io/v1beta1', 'CSINode', 17, 22, 'storage.k8s.io/v1'],
  ['storage.k8s.io/v1beta1', 'CSIStorageCapacity', 24, 27, 'storage.k8s.io/v1'],
  ['storage.k8s.io/v1beta1', 'VolumeAttributesClass', 34, 37, 'storage.k8s.io/v1'],
];

/** Returns the warning for a kind that is deprecated in a version of Kubernetes, such as `v1.33.0`. */
export function deprecationWarning(apiVersion: string, kind: string, kubeVersion: string): string | undefined {
  const found = DEPRECATIONS.find(([version, kinds]) => version === apiVersion && kinds.split(' ').includes(kind));
  if (!found) return undefined;
  const [, , since, removed, replacement] = found;
  const [major = 0, minor = 0] = kubeVersion.slice(1).split('.').map(Number);
  if (major < 1 || (major === 1 && minor < since)) return undefined;
  const advice = replacement ? `; use ${replacement.includes(' ') ? replacement : `${replacement} ${kind}`}` : '';
  return `${apiVersion} ${kind} is deprecated in v1.${since}+${removed ? `, unavailable in v1.${removed}+` : ''}${advice}`;
}
