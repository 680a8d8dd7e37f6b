// Drops the fields whose feature gates are off by default in a release. As in Kubernetes, this happens after admission and without
// a warning (unless the real release has the feature), and it leaves the claim templates of StatefulSets and ephemeral volumes alone. An object that already uses a feature keeps
// it, because a newer API server may have stored it during an upgrade.
import type { KubeObject } from '#apimachinery';
import type { Change, Release } from '#releases';
import { allContainers, sidecarsOf } from '#rules';
import { dropDisabledDeviceFields } from './resource/disabled-fields.ts';
import type * as types from './types.ts';

/** Marks a field whose feature gate is off in every release, or whose feature the lab lacks. */
const OFF = undefined;

/** The `OFF` fields of a spec that a real cluster acts on, each with the change that turns it on. Dropping one then causes a warning. */
const UNSIMULATED_FIELDS: ReadonlyMap<PropertyKey, Change> = new Map([
  ['clusterTrustBundle', 'projectsCertificates'],
  ['podCertificate', 'projectsCertificates'],
  ['preventPodSchedulingIfMissing', 'schedulerRequiresDrivers'],
]);

/**
 * Drops `holder[field]` if its feature gate is off, and returns whether it did. If `since` is given, only releases with that change drop
 * the field. Older releases keep it, and validation rejects it.
 */
type Drop = <T extends object>(gate: Change | typeof OFF, holder: T | undefined, field: keyof T, since?: Change) => boolean;

function dropImageVolumes(spec: types.PodSpec, containers: readonly Pick<types.Container, 'volumeMounts'>[], drop: Drop): void {
  const dropped = new Set(spec.volumes?.filter((volume) => drop('ImageVolume', volume, 'image')));
  if (dropped.size === 0) return;
  const names = new Set([...dropped].map(({ name }) => name));
  spec.volumes = spec.volumes?.filter((volume) => !dropped.has(volume));
  if (!spec.volumes?.length) delete spec.volumes;
  for (const container of containers) {
    container.volumeMounts = container.volumeMounts?.filter(({ name }) => !names.has(name));
    if (!container.volumeMounts?.length) delete container.volumeMounts;
  }
}

function dropFromVolume({ configMap, downwardAPI, emptyDir, projected, secret }: types.Volume, drop: Drop): void {
  drop(OFF, emptyDir, 'mode');
  for (const volume of [configMap, downwardAPI, projected, secret]) drop(OFF, volume, 'defaultUser');
  const withItems: ({ items?: { user?: number }[] } | undefined)[] = [configMap, downwardAPI, secret];
  for (const source of projected?.sources ?? []) {
    drop(OFF, source, 'clusterTrustBundle');
    drop(OFF, source, 'podCertificate');
    drop(OFF, source.serviceAccountToken, 'user');
    withItems.push(source.configMap, source.downwardAPI, source.secret);
  }
  for (const holder of withItems) for (const item of holder?.items ?? []) drop(OFF, item, 'user');
}

function dropFromPodSpec(spec: types.PodSpec | undefined, drop: Drop): void {
  if (!spec) return;
  drop('PodLevelResources', spec, 'resources');
  drop('DynamicResourceAllocation', spec, 'resourceClaims');
  drop('HostnameOverride', spec, 'hostnameOverride');
  drop(OFF, spec, 'workloadRef');
  drop(OFF, spec, 'schedulingGroup');
  drop(OFF, spec, 'evictionResponders');
  const containers = allContainers(spec);
  for (const container of containers) {
    const { resources, env = [], lifecycle, volumeMounts = [] } = container;
    const probes = [container.livenessProbe, container.readinessProbe, container.startupProbe];
    for (const handler of [...probes, lifecycle?.postStart, lifecycle?.preStop]) drop(OFF, handler?.httpGet, 'protocol');
    for (const probe of probes) drop(OFF, probe?.grpc, 'mode');
    for (const mount of volumeMounts) drop(OFF, mount, 'bindMountOptions');
    drop('DynamicResourceAllocation', resources, 'claims');
    drop('ContainerRestartRules', container, 'restartPolicyRules');
    if (!sidecarsOf(spec).includes(container)) drop('ContainerRestartRules', container, 'restartPolicy', 'dropsContainerRestartPolicy');
    for (const { valueFrom } of env) drop('EnvFiles', valueFrom, 'fileKeyRef');
    if (drop(OFF, lifecycle, 'stopSignal') && !lifecycle?.postStart && !lifecycle?.preStop) delete container.lifecycle;
  }
  for (const volume of spec.volumes ?? []) dropFromVolume(volume, drop);
  dropImageVolumes(spec, containers, drop);
}

function dropFromWorkload({ spec, status }: types.ReplicaSet, drop: Drop): void {
  dropFromPodSpec(spec?.template?.spec, drop);
  drop('DeploymentReplicaSetTerminatingReplicas', status, 'terminatingReplicas');
}

function dropFromJobSpec(spec: types.Job['spec'], drop: Drop): void {
  dropFromPodSpec(spec?.template?.spec, drop);
  drop(OFF, spec, 'scheduling');
}

const dropByKind: Readonly<Record<string, (object: never, drop: Drop) => void>> = {
  Pod({ spec, status = {} }: types.Pod, drop) {
    dropFromPodSpec(spec, drop);
    for (const field of ['resources', 'allocatedResources'] as const) drop('InPlacePodLevelResourcesVerticalScaling', status, field);
    drop(OFF, status, 'extendedResourceClaimStatus');
    drop(OFF, status, 'nodeAllocatableResourceClaimStatuses');
    drop(OFF, status, 'volumeHealth');
    drop('DynamicResourceAllocation', status, 'resourceClaimStatuses');
    for (const holder of [status, ...(status.conditions ?? [])]) drop('PodObservedGenerationTracking', holder, 'observedGeneration');
    for (const list of [status.initContainerStatuses, status.containerStatuses, status.ephemeralContainerStatuses])
      for (const container of list ?? []) {
        drop(OFF, container, 'allocatedResourcesStatus');
        for (const mount of container.volumeMounts ?? []) drop(OFF, mount, 'volumeStatus');
      }
  },
  DeviceClass: dropDisabledDeviceFields,
  ResourceClaim: dropDisabledDeviceFields,
  ResourceClaimTemplate: dropDisabledDeviceFields,
  PodTemplate: ({ template }: types.PodTemplate, drop) => dropFromPodSpec(template?.spec, drop),
  ReplicationController: dropFromWorkload,
  ReplicaSet: dropFromWorkload,
  Deployment: dropFromWorkload,
  DaemonSet: dropFromWorkload,
  Job: ({ spec }: types.Job, drop) => dropFromJobSpec(spec, drop),
  CronJob: ({ spec }: types.CronJob, drop) => dropFromJobSpec(spec?.jobTemplate.spec, drop),
  StatefulSet({ spec }: types.StatefulSet, drop) {
    dropFromPodSpec(spec?.template.spec, drop);
    drop('MaxUnavailableStatefulSet', spec?.updateStrategy?.rollingUpdate, 'maxUnavailable');
  },
  PersistentVolumeClaim({ spec, status }: types.PersistentVolumeClaim, drop) {
    if (spec?.dataSourceRef?.namespace) drop(OFF, spec, 'dataSourceRef');
    drop('VolumeAttributesClass', spec, 'volumeAttributesClassName');
    drop('VolumeAttributesClass', status, 'currentVolumeAttributesClassName');
    drop('VolumeAttributesClass', status, 'modifyVolumeStatus');
    drop(OFF, status, 'healthStatus');
  },
  PersistentVolume: ({ spec }: types.PersistentVolume, drop) => drop('VolumeAttributesClass', spec, 'volumeAttributesClassName'),
  HorizontalPodAutoscaler({ spec }: types.HorizontalPodAutoscaler, drop) {
    for (const rules of [spec?.behavior?.scaleUp, spec?.behavior?.scaleDown]) drop('HPAConfigurableTolerance', rules, 'tolerance');
  },
  Node({ spec, status }: types.Node, drop) {
    drop(OFF, spec, 'podPreemptionPolicy');
    drop(OFF, status, 'config');
    drop(OFF, status, 'declaredFeatures');
  },
  EndpointSlice({ endpoints }: types.EndpointSlice, drop) {
    for (const { hints } of endpoints ?? []) drop('PreferSameTrafficDistribution', hints, 'forNodes');
  },
  Lease({ spec }: types.Lease, drop) {
    drop(OFF, spec, 'strategy');
    drop(OFF, spec, 'preferredHolder');
  },
  CSIDriver({ spec }: types.CSIDriver, drop) {
    drop('MutableCSINodeAllocatableCount', spec, 'nodeAllocatableUpdatePeriodSeconds');
    drop(OFF, spec, 'preventPodSchedulingIfMissing');
  },
  CSINode: ({ status }: types.CSINode, drop) => drop(OFF, status, 'storageHealth'),
  VolumeAttachment({ status }: types.VolumeAttachment, drop) {
    for (const error of [status?.attachError, status?.detachError]) drop('MutableCSINodeAllocatableCount', error, 'errorCode');
  },
  CustomResourceDefinition({ status }: types.CustomResourceDefinition, drop) {
    for (const holder of [status, ...(status?.conditions ?? [])]) drop('CRDObservedGenerationTracking', holder, 'observedGeneration');
  },
};

const dropUnless =
  (isOn: (gate: Change) => boolean): Drop =>
  (gate, holder, field, since) =>
    holder?.[field] !== undefined && !(gate && isOn(gate)) && (!since || isOn(since)) && delete holder[field];

function gatesUsedBy(kindName: string, object: KubeObject): Set<Change> {
  const used = new Set<Change>();
  dropByKind[kindName]?.(object as never, (gate, holder, field) => {
    if (gate && holder?.[field] !== undefined) used.add(gate);
    return false;
  });
  return used;
}

/** Drops the disabled fields of a pod's or a template's spec, in place. */
export function dropDisabledPodFields(spec: types.PodSpec | undefined, release: Release): void {
  dropFromPodSpec(spec, dropUnless(release.has));
}

/** Drops the disabled fields of an object of a built-in kind, in place. */
export function dropDisabledFields(
  kindName: string,
  object: KubeObject,
  release: Release,
  old?: KubeObject,
  warn?: (text: string) => void,
): void {
  let used: Set<Change> | undefined;
  const isOn = (gate: Change): boolean => release.has(gate) || (old !== undefined && (used ??= gatesUsedBy(kindName, old)).has(gate));
  const drop = dropUnless(isOn);
  dropByKind[kindName]?.(object as never, (gate, holder, field, since) => {
    if (!drop(gate, holder, field, since)) return false;
    const change = UNSIMULATED_FIELDS.get(field);
    if (change && release.has(change)) warn?.(`the lab doesn't simulate ${String(field)}, so it has dropped that field`);
    return true;
  });
}
