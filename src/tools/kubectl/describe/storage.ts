/** kubectl describe for storage: claims, volumes, storage classes. */
import { claimNamesOf, isDefaultClass, type PersistentVolume, type PersistentVolumeClaim, type Pod, type StorageClass } from '#api';
import { ageOf, type KubeObject } from '#apimachinery';
import type { Description } from './description.ts';
import {
  assignments,
  clusterHead,
  commaList,
  conditionTable,
  goList,
  identity,
  labelsAndAnnotations,
  trueOrFalse,
  typedReference,
  type Pairs,
} from './fields.ts';
import { hanging, indent, orNone, stacked, type Outline } from './outline.ts';
import { volumeSource } from './volume-sources.ts';

const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';
const SHORT: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};
const modesText = (modes: readonly string[] | undefined): string =>
  Object.keys(SHORT)
    .filter((mode) => modes?.includes(mode))
    .map((mode) => SHORT[mode])
    .join(',');

function statusText({ metadata }: KubeObject, phase: string | undefined, nowMs: number): string {
  return metadata.deletionTimestamp ? `Terminating (lasts ${ageOf(metadata.deletionTimestamp, nowMs)})` : (phase ?? '');
}

/** Describes a PersistentVolumeClaim, and fetches the pods that use it. */
export const describeClaim: Description<PersistentVolumeClaim> = async (object, { session, nowMs }) => {
  const { metadata, spec, status } = object;
  const { items } = await session.json<{ items: Pod[] }>({ method: 'GET', path: `/api/v1/namespaces/${metadata.namespace ?? ''}/pods` });
  return {
    ...identity(metadata),
    StorageClass: metadata.annotations?.[CLASS_ANNOTATION] ?? spec?.storageClassName,
    Status: statusText(object, status?.phase, nowMs),
    Volume: spec?.volumeName,
    ...labelsAndAnnotations(metadata),
    Finalizers: goList(metadata.finalizers),
    Capacity: spec?.volumeName && status?.capacity?.['storage'],
    'Access Modes': spec?.volumeName && modesText(status?.accessModes),
    'VolumeMode?': spec?.volumeMode,
    'DataSource?': typedReference(spec?.dataSource),
    'Used By': stacked(items.filter((pod) => claimNamesOf(pod).includes(metadata.name)).map((pod) => pod.metadata.name)),
    'Conditions?': conditionTable(status?.conditions, ['lastProbeTime', 'lastTransitionTime', 'reason', 'message'], 5),
  };
};

/** Like `section`, but the label takes part in the column alignment of the fields around it. */
const alignedSection = (label: string, body: readonly Outline[] | undefined): Outline => [
  { [label]: body?.length ? '' : '<none>' },
  indent(body),
];

const requirementText = ({ key, operator = 'In', values }: { key: string; operator?: string; values?: readonly string[] }): string =>
  `${key} ${operator.toLowerCase()}${values?.length ? ` [${values.join(', ')}]` : ''}`;

export const describeVolume: Description<PersistentVolume> = (object, { nowMs }) => {
  const { metadata, spec = {}, status } = object;
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms?.map(({ matchExpressions }, at) =>
    hanging(`Term ${at}`, matchExpressions?.length ? matchExpressions.map(requirementText) : ['<none>']),
  );
  return [
    {
      ...clusterHead(metadata),
      Finalizers: goList(metadata.finalizers),
      StorageClass: metadata.annotations?.[CLASS_ANNOTATION] ?? spec.storageClassName,
      Status: statusText(object, status?.phase, nowMs),
      Claim: spec.claimRef && `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`,
      'Reclaim Policy': spec.persistentVolumeReclaimPolicy,
      'Access Modes': modesText(spec.accessModes),
      'VolumeMode?': spec.volumeMode,
      Capacity: spec.capacity?.['storage'],
    },
    alignedSection('Node Affinity', terms && [alignedSection('Required Terms', terms)]),
    { Message: status?.message, Source: indent(volumeSource(spec, true)) },
  ];
};

export const describeAttributesClass: Description<KubeObject & { driverName: string; parameters?: Pairs }> = (object) => ({
  Name: object.metadata.name,
  Annotations: commaList(assignments(object.metadata.annotations)),
  DriverName: object.driverName,
  Parameters: commaList(assignments(object.parameters)),
});

export const describeStorageClass: Description<StorageClass> = (object) => {
  const terms = object.allowedTopologies?.map(({ matchLabelExpressions = [] }, at) =>
    hanging(`Term ${at}`, matchLabelExpressions.map(requirementText)),
  );
  return [
    {
      Name: object.metadata.name,
      IsDefaultClass: isDefaultClass(object) ? 'Yes' : 'No',
      Annotations: commaList(assignments(object.metadata.annotations)),
      Provisioner: object.provisioner,
      Parameters: commaList(assignments(object.parameters)),
      AllowVolumeExpansion: object.allowVolumeExpansion === undefined ? '<unset>' : trueOrFalse(object.allowVolumeExpansion),
      MountOptions: orNone(object.mountOptions),
      ReclaimPolicy: object.reclaimPolicy,
      VolumeBindingMode: object.volumeBindingMode,
    },
    !!terms?.length && alignedSection('AllowedTopologies', terms),
  ];
};
