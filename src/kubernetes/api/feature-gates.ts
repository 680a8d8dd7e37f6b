// Drops the fields whose feature gates are off by default in a release. As in Kubernetes, this happens after admission and without
// a warning, and it leaves the claim templates of StatefulSets and ephemeral volumes alone.
import type { KubeObject } from '#apimachinery';
import type { Release } from '#releases';
import { dropDisabledDeviceFields } from './resource/disabled-fields.ts';
import type * as types from './types.ts';

function dropImageVolumes(spec: types.PodSpec, containers: readonly Pick<types.Container, 'volumeMounts'>[]): void {
  const names = new Set(spec.volumes?.filter(({ image }) => image).map(({ name }) => name));
  spec.volumes = spec.volumes?.filter(({ image }) => !image);
  if (!spec.volumes?.length) delete spec.volumes;
  for (const container of containers) {
    container.volumeMounts = container.volumeMounts?.filter(({ name }) => !names.has(name));
    if (!container.volumeMounts?.length) delete container.volumeMounts;
  }
}

/** Drops the disabled fields of a pod's or a template's spec, in place. */
export function dropDisabledPodFields(spec: types.PodSpec | undefined, release: Release): void {
  if (!spec) return;
  if (!release.has('PodLevelResources')) delete spec.resources;
  if (!release.has('DynamicResourceAllocation')) delete spec.resourceClaims;
  if (!release.has('HostnameOverride')) delete spec.hostnameOverride;
  const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? []), ...(spec.ephemeralContainers ?? [])];
  for (const container of containers) {
    if (!release.has('DynamicResourceAllocation')) delete container.resources?.claims;
    if (!release.has('EnvFiles')) for (const { valueFrom } of container.env ?? []) delete valueFrom?.fileKeyRef;
    if (!release.has('ContainerRestartRules')) delete container.restartPolicyRules;
    if (container.lifecycle?.stopSignal === undefined) continue;
    delete container.lifecycle.stopSignal;
    if (!container.lifecycle.postStart && !container.lifecycle.preStop) delete container.lifecycle;
  }
  for (const { projected } of spec.volumes ?? []) {
    for (const source of projected?.sources ?? []) {
      delete source.clusterTrustBundle;
      delete source.podCertificate;
    }
  }
  if (!release.has('ImageVolume') && spec.volumes?.some(({ image }) => image)) dropImageVolumes(spec, containers);
}

function dropOfWorkload({ spec, status }: types.ReplicaSet, release: Release): void {
  dropDisabledPodFields(spec?.template?.spec, release);
  if (!release.has('DeploymentReplicaSetTerminatingReplicas')) delete status?.terminatingReplicas;
}

const dropByKind: Readonly<Record<string, (object: never, release: Release) => void>> = {
  Pod({ spec, status = {} }: types.Pod, release) {
    dropDisabledPodFields(spec, release);
    delete status.extendedResourceClaimStatus;
    if (!release.has('DynamicResourceAllocation')) delete status.resourceClaimStatuses;
    if (!release.has('PodObservedGenerationTracking'))
      for (const holder of [status, ...(status.conditions ?? [])]) delete holder.observedGeneration;
    for (const list of [status.initContainerStatuses, status.containerStatuses, status.ephemeralContainerStatuses])
      for (const container of list ?? []) delete container.allocatedResourcesStatus;
  },
  DeviceClass: dropDisabledDeviceFields,
  ResourceClaim: dropDisabledDeviceFields,
  ResourceClaimTemplate: dropDisabledDeviceFields,
  PodTemplate: ({ template }: types.PodTemplate, release) => dropDisabledPodFields(template?.spec, release),
  ReplicationController: dropOfWorkload,
  ReplicaSet: dropOfWorkload,
  Deployment: dropOfWorkload,
  DaemonSet: dropOfWorkload,
  Job: dropOfWorkload,
  CronJob: ({ spec }: types.CronJob, release) => dropDisabledPodFields(spec?.jobTemplate.spec?.template.spec, release),
  StatefulSet({ spec }: types.StatefulSet, release) {
    dropDisabledPodFields(spec?.template.spec, release);
    delete spec?.updateStrategy?.rollingUpdate?.maxUnavailable;
  },
  PersistentVolumeClaim({ spec, status }: types.PersistentVolumeClaim, release) {
    if (spec?.dataSourceRef?.namespace) delete spec.dataSourceRef;
    if (release.has('VolumeAttributesClass')) return;
    delete spec?.volumeAttributesClassName;
    delete status?.currentVolumeAttributesClassName;
    delete status?.modifyVolumeStatus;
  },
  PersistentVolume({ spec }: types.PersistentVolume, release) {
    if (!release.has('VolumeAttributesClass')) delete spec?.volumeAttributesClassName;
  },
  HorizontalPodAutoscaler({ spec }: types.HorizontalPodAutoscaler, release) {
    if (release.has('HPAConfigurableTolerance')) return;
    delete spec?.behavior?.scaleUp?.tolerance;
    delete spec?.behavior?.scaleDown?.tolerance;
  },
  Node: ({ status }: types.Node) => delete status?.config,
  Lease({ spec }: types.Lease) {
    delete spec?.strategy;
    delete spec?.preferredHolder;
  },
  CSIDriver: ({ spec }: types.CSIDriver) => delete spec.nodeAllocatableUpdatePeriodSeconds,
  VolumeAttachment({ status }: types.VolumeAttachment) {
    delete status?.attachError?.errorCode;
    delete status?.detachError?.errorCode;
  },
};

/** Drops the disabled fields of an object of a built-in kind, in place. */
export function dropDisabledFields(kindName: string, object: KubeObject, release: Release): void {
  dropByKind[kindName]?.(object as never, release);
}
