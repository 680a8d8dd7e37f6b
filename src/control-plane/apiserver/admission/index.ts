/**
 * Admission plugins can modify or reject a write before it's stored. This file lists them in kube-apiserver's order.
 * Start with plugin.ts, which defines a plugin and runs the chain.
 */
import type { ApiServerConfig } from '../config.ts';
import type { Core } from '../core.ts';
import { alwaysAdmit, alwaysDeny } from './always-deny.ts';
import { alwaysPullImages } from './always-pull-images.ts';
import { certificateApproval, certificateSigning, certificateSubjectRestriction } from './certificate-requests.ts';
import type { AdmissionChain } from './chain.ts';
import { defaultIngressClass } from './default-ingress-class.ts';
import { defaultStorageClass } from './default-storage-class.ts';
import { defaultTolerationSeconds } from './default-toleration-seconds.ts';
import { denyServiceExternalIps } from './deny-service-external-ips.ts';
import { extendedResourceToleration } from './extended-resource-toleration.ts';
import { limitPodHardAntiAffinityTopology } from './limit-pod-hard-anti-affinity-topology.ts';
import { limitRanger } from './limit-ranger.ts';
import { mutatingAdmissionPolicyAdmission } from './mutating-admission-policy.ts';
import { namespaceAutoProvision } from './namespace-auto-provision.ts';
import { namespaceExists } from './namespace-exists.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { nodeRestriction } from './node-restriction.ts';
import { persistentVolumeClaimResize } from './persistent-volume-claim-resize.ts';
import { createAdmissionChain, type AdmissionPlugin } from './plugin.ts';
import { podNodeSelector } from './pod-node-selector.ts';
import { podResizeValidator } from './pod-resize.ts';
import { podSecurity } from './pod-security.ts';
import { podTopologyLabels } from './pod-topology-labels.ts';
import { priorityAdmission } from './priority.ts';
import { resourceQuotaAdmission } from './resource-quota.ts';
import { runtimeClassAdmission } from './runtime-class.ts';
import { serviceAccountAdmission } from './service-account.ts';
import { storageObjectInUseProtection } from './storage-object-in-use-protection.ts';
import { taintNodesByCondition } from './taint-nodes-by-condition.ts';
import { validatingAdmissionPolicyAdmission } from './validating-admission-policy.ts';
import { mutatingWebhooks, validatingWebhooks } from './webhooks.ts';

const admissionPlugins: readonly AdmissionPlugin[] = Object.freeze([
  alwaysAdmit,
  namespaceAutoProvision,
  namespaceLifecycle,
  namespaceExists,
  limitPodHardAntiAffinityTopology,
  limitRanger,
  serviceAccountAdmission,
  nodeRestriction,
  taintNodesByCondition,
  alwaysPullImages,
  podSecurity,
  podNodeSelector,
  priorityAdmission,
  defaultTolerationSeconds,
  extendedResourceToleration,
  defaultStorageClass,
  storageObjectInUseProtection,
  persistentVolumeClaimResize,
  runtimeClassAdmission,
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  defaultIngressClass,
  denyServiceExternalIps,
  podTopologyLabels,
  podResizeValidator,
  mutatingAdmissionPolicyAdmission,
  mutatingWebhooks,
  validatingAdmissionPolicyAdmission,
  validatingWebhooks,
  resourceQuotaAdmission,
  alwaysDeny,
]);

/** Real plugins that the flags accept, but that have no effect in the lab. */
const withoutEffect: readonly string[] = Object.freeze([
  'ClusterTrustBundleAttest',
  'EventRateLimit',
  'ImagePolicyWebhook',
  'NodeDeclaredFeatureValidator',
  'OwnerReferencesPermissionEnforcement',
  'PodTolerationRestriction',
]);

/** Validates --enable-admission-plugins and --disable-admission-plugins, with kube-apiserver's messages. */
export function admissionFlagErrors({ enabledAdmission, disabledAdmission }: ApiServerConfig): string[] {
  const known = [...admissionPlugins.map(({ name }) => name), ...withoutEffect];
  const unknown = (flag: string, names: readonly string[]): string[] =>
    names.filter((name) => !known.includes(name)).map((name) => `${flag} plugin ${JSON.stringify(name)} is unknown`);
  const both = [...new Set(enabledAdmission.filter((name) => disabledAdmission.includes(name)))].sort();
  return [
    ...unknown('enable-admission-plugins', enabledAdmission),
    ...unknown('disable-admission-plugins', disabledAdmission),
    ...(both.length > 0 ? [`[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`] : []),
  ];
}

/** Returns the explicitly enabled plugins that have no effect in the lab. */
export const unimplementedAdmissionPlugins = ({ enabledAdmission }: ApiServerConfig): string[] =>
  enabledAdmission.filter((name) => withoutEffect.includes(name));

export function admissionFor({ release, enabledAdmission, disabledAdmission }: ApiServerConfig): AdmissionChain<Core> {
  const isOn = ({ name, isOnByDefault, since }: AdmissionPlugin): boolean =>
    (!since || release.has(since)) && !disabledAdmission.includes(name) && (isOnByDefault || enabledAdmission.includes(name));
  return createAdmissionChain(admissionPlugins.filter(isOn));
}
