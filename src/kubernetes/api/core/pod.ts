// Pod: a group of containers that run together on one node (registry/core/pod: strategy, subresources, selectable fields).
import {
  deepCopy,
  forbiddenField,
  formatTime,
  invalid,
  isDns1123Subdomain,
  isQualifiedName,
  path,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import type { Release } from '#releases';
import { isPodTerminal } from '#rules';
import { defineKind } from '../define-kind.ts';
import type { StrategyContext, Subresource, SubresourceStrategy, ValidationContext } from '../kind.ts';
import { keepOld, keepOldStatus, readWriteVerbs, statusSubresource } from '../status-subresource.ts';
import type { Pod } from '../types.ts';
import { podColumns, podRowConditions } from './pod-columns.ts';
import { defaultPod } from './pod-defaults.ts';
import { podQosClass } from './pod-qos.ts';
import { validateEphemeralContainersUpdate, validatePodUpdate } from './pod-update-validation.ts';
import { podWarnings } from './pod-warnings.ts';
import { validatePod } from './pod-validation.ts';
import { validateFormat, validateImmutable } from '../field-rules.ts';
import { ipFamilyOf, isLegacyIp } from '../address-rules.ts';
import { resizeStrategy } from './pod-resize.ts';
import { completePodResources } from './pod-resources.ts';
import { syncAppArmor } from './pod-annotations.ts';
import { validateClaimStatuses } from './resource-claim-validation.ts';

/** Turns the matchLabelKeys and mismatchLabelKeys of affinities and spread constraints into requirements on the pod's own label values. */
function mergeLabelKeys({ spec, metadata }: Pod, release: Release): void {
  const terms = [spec?.affinity?.podAffinity, spec?.affinity?.podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution?.map(({ podAffinityTerm }) => podAffinityTerm) ?? []),
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
  ]);
  if (release.has('MatchLabelKeysInPodTopologySpreadSelectorMerge')) terms.push(...(spec?.topologySpreadConstraints ?? []));
  for (const { labelSelector, matchLabelKeys, mismatchLabelKeys } of terms) {
    for (const [operator, keys = []] of Object.entries({ In: matchLabelKeys, NotIn: mismatchLabelKeys })) {
      for (const key of keys) {
        const value = metadata.labels?.[key];
        if (labelSelector && value !== undefined) (labelSelector.matchExpressions ??= []).push({ key, operator, values: [value] });
      }
    }
  }
}

function prepareForCreate(pod: Pod, context: StrategyContext): void {
  mergeLabelKeys(pod, context.release);
  syncAppArmor(pod, context);
  completePodResources(pod.spec, context.release);
  pod.status = { phase: 'Pending', qosClass: podQosClass(pod.spec) };
  if (!pod.spec?.schedulingGates?.length) return;
  const message = 'Scheduling is blocked due to non-empty scheduling gates';
  const times = { lastProbeTime: null as never, lastTransitionTime: formatTime(context.nowMs) };
  pod.status.conditions = [{ type: 'PodScheduled', status: 'False', ...times, reason: 'SchedulingGated', message }];
}

/** Chooses a deletion's grace period, like upstream's podStrategy.CheckGracefulDelete. */
function gracePeriodSeconds(pod: Pod, request: { gracePeriodSeconds?: number }): number {
  if (!pod.spec?.nodeName || isPodTerminal(pod)) return 0;
  const requested = request.gracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30;
  return requested < 0 ? 1 : requested;
}

const ephemeralContainers: SubresourceStrategy<Pod> = {
  prepareForUpdate(pod, old) {
    const wanted = deepCopy(pod.spec?.ephemeralContainers);
    keepOld(pod, old, 'spec');
    keepOldStatus(pod, old);
    if (pod.spec && wanted) pod.spec.ephemeralContainers = wanted;
  },
  validateUpdate: validateEphemeralContainersUpdate,
};

function validateFamilies(addresses: readonly { ip: string }[] | undefined, at: FieldPath): FieldError[] {
  if (!addresses || addresses.length < 2) return [];
  const families = new Set(addresses.map(({ ip }) => ipFamilyOf(ip)));
  const isDualStack = addresses.length === 2 && families.has('IPv4') && families.has('IPv6');
  return isDualStack ? [] : [invalid(at, addresses, 'may specify no more than one IP for each IP family')];
}

const validateObserved = (at: FieldPath, generation = 0): FieldError[] =>
  generation < 0 ? [invalid(at.child('observedGeneration'), generation, 'must be a non-negative integer')] : [];

function validateStatus(pod: Pod, old: Pod, { release }: ValidationContext): FieldError[] {
  const { status = {} } = pod;
  const at = path('status');
  const errors = validateFormat(at.child('nominatedNodeName'), status.nominatedNodeName, isDns1123Subdomain);
  const isNominated = status.nominatedNodeName && status.nominatedNodeName !== old.status?.nominatedNodeName;
  if (isNominated && old.spec?.nodeName && release.has('ClearingNominatedNodeNameAfterBinding'))
    errors.push(forbiddenField(at.child('nominatedNodeName'), 'may not be set on pods that are already bound to a node'));
  errors.push(...validateObserved(at, status.observedGeneration), ...validateClaimStatuses(pod, at.child('resourceClaimStatuses')));
  status.conditions?.forEach(({ type, observedGeneration }, index) =>
    errors.push(
      ...validateObserved(at.child('conditions').index(index), observedGeneration),
      ...validateFormat(at.child('conditions').index(index).child('Type'), type, isQualifiedName),
    ),
  );
  status.podIPs?.forEach(({ ip }, index) => errors.push(...validateFormat(at.child('podIPs').index(index), ip, isLegacyIp)));
  errors.push(
    ...validateImmutable(at.child('qosClass'), status.qosClass, old.status?.qosClass ?? status.qosClass),
    ...validateFamilies(status.podIPs, at.child('podIPs')),
    ...validateFamilies(status.hostIPs, at.child('hostIPs')),
  );
  const firstHostIp = status.hostIPs?.[0]?.ip;
  if (firstHostIp !== undefined && firstHostIp !== (status.hostIP ?? ''))
    errors.push(invalid(at.child('hostIPs').index(0).child('ip'), firstHostIp, 'must be equal to `hostIP`'));
  status.hostIPs?.forEach(({ ip }, index) => errors.push(...validateFormat(at.child('hostIPs').index(index), ip, isLegacyIp)));
  return errors;
}

/** Keeps the stored `observedGeneration` fields if an update omits them, because an older kubelet doesn't know them. */
function keepObservedGenerations({ status }: Pod, old: Pod): void {
  if (status && old.status?.observedGeneration) status.observedGeneration ??= old.status.observedGeneration;
  for (const condition of status?.conditions ?? []) {
    const before = old.status?.conditions?.find(({ type }) => type === condition.type)?.observedGeneration;
    if (before) condition.observedGeneration ??= before;
  }
}

const statusRules = statusSubresource<Pod>('Pod', validateStatus);
const podStatus: Subresource<Pod> = {
  ...statusRules,
  strategy: {
    ...statusRules.strategy,
    prepareForUpdate(pod, old) {
      // Nothing changes the spec after this, so it isn't copied. That also makes the later comparisons with the stored pod trivial.
      pod.spec = old.spec;
      keepOld(pod.metadata, old.metadata, 'ownerReferences');
      if (old.status?.qosClass) (pod.status ??= {}).qosClass ??= old.status.qosClass;
      keepObservedGenerations(pod, old);
    },
  },
};

const streamVerbs = ['create', 'get'] as const;

export const pod = defineKind<Pod>({
  group: '',
  version: 'v1',
  kind: 'Pod',
  plural: 'pods',
  shortNames: ['po'],
  categories: ['all'],
  schema: 'io.k8s.api.core.v1.Pod',
  storageVersionHash: 'xPOwRZ+Yhw8=',
  subresources: [
    { name: 'attach', kind: 'PodAttachOptions', verbs: streamVerbs },
    { name: 'binding', kind: 'Binding', verbs: ['create'] },
    { name: 'ephemeralcontainers', kind: 'Pod', verbs: readWriteVerbs, strategy: ephemeralContainers },
    { name: 'eviction', kind: 'Eviction', group: 'policy', version: 'v1', verbs: ['create'] },
    { name: 'exec', kind: 'PodExecOptions', verbs: streamVerbs },
    { name: 'log', kind: 'Pod', verbs: ['get'] },
    { name: 'portforward', kind: 'PodPortForwardOptions', verbs: streamVerbs },
    { name: 'proxy', kind: 'PodProxyOptions', verbs: ['create', 'delete', 'get', 'patch', 'update'] },
    { name: 'resize', kind: 'Pod', verbs: readWriteVerbs, strategy: resizeStrategy },
    podStatus,
  ],
  strategy: {
    tracksGeneration: true,
    setDefaults: defaultPod,
    prepareForCreate,
    prepareForUpdate: keepOldStatus,
    validate: (object, { release }) => validatePod(object, release, true),
    validateUpdate: validatePodUpdate,
    warnings: podWarnings,
    gracePeriodSeconds,
  },
  columns: podColumns,
  rowConditions: podRowConditions,
  selectableFields: [
    { name: 'spec.nodeName', value: (object) => object.spec?.nodeName ?? '' },
    { name: 'spec.restartPolicy', value: (object) => object.spec?.restartPolicy ?? '' },
    { name: 'spec.schedulerName', value: (object) => object.spec?.schedulerName ?? '' },
    { name: 'spec.serviceAccountName', value: (object) => object.spec?.serviceAccountName ?? '' },
    { name: 'spec.hostNetwork', value: (object) => String(object.spec?.hostNetwork ?? false) },
    { name: 'status.phase', value: (object) => object.status?.phase ?? '' },
    { name: 'status.podIP', value: (object) => object.status?.podIP ?? object.status?.podIPs?.[0]?.ip ?? '' },
    { name: 'status.podIPs', value: (object) => object.status?.podIPs?.[0]?.ip ?? object.status?.podIP ?? '' },
    { name: 'status.nominatedNodeName', value: (object) => object.status?.nominatedNodeName ?? '' },
  ],
});
