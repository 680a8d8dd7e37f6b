// The explicit list of kinds and the lookups over it.
import { mutatingAdmissionPolicy, mutatingAdmissionPolicyBinding } from './admissionregistration/mutatingadmissionpolicy.ts';
import { validatingAdmissionPolicy, validatingAdmissionPolicyBinding } from './admissionregistration/validatingadmissionpolicy.ts';
import { mutatingWebhookConfiguration, validatingWebhookConfiguration } from './admissionregistration/webhookconfiguration.ts';
import { customResourceDefinition } from './apiextensions/customresourcedefinition.ts';
import { apiService } from './apiregistration/apiservice.ts';
import { controllerRevision } from './apps/controllerrevision.ts';
import { daemonSet } from './apps/daemonset.ts';
import { deployment } from './apps/deployment.ts';
import { replicaSet } from './apps/replicaset.ts';
import { statefulSet } from './apps/statefulset.ts';
import { horizontalPodAutoscaler, horizontalPodAutoscalerV1 } from './autoscaling/horizontalpodautoscaler.ts';
import { cronJob } from './batch/cronjob.ts';
import { job } from './batch/job.ts';
import { certificateSigningRequest } from './certificates/certificatesigningrequest.ts';
import { lease } from './coordination/lease.ts';
import { componentStatus } from './core/componentstatus.ts';
import { configMap } from './core/configmap.ts';
import { endpoints } from './core/endpoints.ts';
import { event, eventsV1Event } from './core/event.ts';
import { limitRange } from './core/limitrange.ts';
import { namespace } from './core/namespace.ts';
import { node } from './core/node.ts';
import { persistentVolume } from './core/persistentvolume.ts';
import { persistentVolumeClaim } from './core/persistentvolumeclaim.ts';
import { pod } from './core/pod.ts';
import { podTemplate } from './core/podtemplate.ts';
import { replicationController } from './core/replicationcontroller.ts';
import { resourceQuota } from './core/resourcequota.ts';
import { secret } from './core/secret.ts';
import { service } from './core/service.ts';
import { serviceAccount } from './core/serviceaccount.ts';
import { endpointSlice } from './discovery/endpointslice.ts';
import { flowSchema } from './flowcontrol/flowschema.ts';
import { priorityLevelConfiguration } from './flowcontrol/prioritylevelconfiguration.ts';
import { apiVersionOf, type Kind } from './kind.ts';
import { ingress } from './networking/ingress.ts';
import { ingressClass } from './networking/ingressclass.ts';
import { ipAddress } from './networking/ipaddress.ts';
import { networkPolicy } from './networking/networkpolicy.ts';
import { serviceCidr } from './networking/servicecidr.ts';
import { runtimeClass } from './node/runtimeclass.ts';
import { podDisruptionBudget } from './policy/poddisruptionbudget.ts';
import { clusterRole } from './rbac/clusterrole.ts';
import { clusterRoleBinding } from './rbac/clusterrolebinding.ts';
import { role } from './rbac/role.ts';
import { roleBinding } from './rbac/rolebinding.ts';
import { deviceClass } from './resource/deviceclass.ts';
import { resourceClaim, resourceClaimTemplate } from './resource/resourceclaim.ts';
import { resourceSlice } from './resource/resourceslice.ts';
import { priorityClass } from './scheduling/priorityclass.ts';
import { csiDriver } from './storage/csidriver.ts';
import { csiNode } from './storage/csinode.ts';
import { csiStorageCapacity } from './storage/csistoragecapacity.ts';
import { storageClass } from './storage/storageclass.ts';
import { volumeAttachment } from './storage/volumeattachment.ts';
import { volumeAttributesClass } from './storage/volumeattributesclass.ts';

/** Every kind with its own REST paths, the most basic first. Use `hasSchema` to check whether a release serves one. */
export const kinds: readonly Kind[] = Object.freeze([
  namespace,
  node,
  pod,
  deployment,
  replicaSet,
  daemonSet,
  statefulSet,
  job,
  cronJob,
  service,
  endpointSlice,
  endpoints,
  configMap,
  secret,
  serviceAccount,
  event,
  eventsV1Event,
  lease,
  role,
  roleBinding,
  clusterRole,
  clusterRoleBinding,
  priorityClass,
  podDisruptionBudget,
  controllerRevision,
  serviceCidr,
  ipAddress,
  persistentVolumeClaim,
  persistentVolume,
  storageClass,
  ingress,
  ingressClass,
  networkPolicy,
  horizontalPodAutoscaler,
  horizontalPodAutoscalerV1,
  resourceQuota,
  limitRange,
  replicationController,
  podTemplate,
  runtimeClass,
  csiDriver,
  csiNode,
  csiStorageCapacity,
  volumeAttachment,
  volumeAttributesClass,
  deviceClass,
  resourceClaim,
  resourceClaimTemplate,
  resourceSlice,
  certificateSigningRequest,
  mutatingWebhookConfiguration,
  validatingWebhookConfiguration,
  validatingAdmissionPolicy,
  validatingAdmissionPolicyBinding,
  mutatingAdmissionPolicy,
  mutatingAdmissionPolicyBinding,
  flowSchema,
  priorityLevelConfiguration,
  apiService,
  customResourceDefinition,
  componentStatus,
] as readonly unknown[] as readonly Kind[]);

function indexByName(all: readonly Kind[]): ReadonlyMap<string, readonly Kind[]> {
  const index = new Map<string, Kind[]>();
  for (const kind of all) index.set(kind.kind, [...(index.get(kind.kind) ?? []), kind]);
  return index;
}

/** An index of the kinds by name, because every request and owner reference looks one up. */
const kindsByName = indexByName(kinds);

/** The kind served at /apis/GROUP/VERSION/PLURAL. */
export function kindByResource(group: string, version: string, plural: string): Kind | undefined {
  return kinds.find((kind) => kind.plural === plural && kind.group === group && kind.version === version);
}

/** Finds a kind by an object's `apiVersion` and `kind`. */
export function kindOf(apiVersion: string, name: string): Kind | undefined {
  return kindsByName.get(name)?.find((kind) => apiVersionOf(kind) === apiVersion);
}

/** Finds a kind by its group and name, in its preferred version. */
export function kindByGroupKind(group: string, name: string): Kind | undefined {
  return kindsByName.get(name)?.find((kind) => kind.group === group);
}
