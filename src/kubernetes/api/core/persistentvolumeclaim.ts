// PersistentVolumeClaim: a request for storage (registry/core/persistentvolumeclaim).
import {
  compareQuantity,
  deepCopy,
  forbiddenField,
  invalid,
  isDns1123Subdomain,
  isQualifiedName,
  maybeParseQuantity,
  notSupported,
  path,
  required,
  validateLabelSelector,
  zeroQuantity,
  type FieldError,
  type FieldPath,
  type LabelSelector,
} from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { validateEnum, validateFormat, validateImmutable } from '../field-rules.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from '../types.ts';
import { formatAccessModes, validateAccessModes, volumeModes } from './access-modes.ts';
import { normalizeDataSources, validateDataSources } from './claim-data-source.ts';
import { defaultClaimSpec } from './pod-defaults.ts';
import { validateAmount } from './resource-names.ts';
import { claimWarnings } from './storage-warnings.ts';
import { claimSpecDifference } from './pod-difference.ts';
import type { ValidationContext } from '../kind.ts';

const spec = path('spec');
const attributesClass = spec.child('volumeAttributesClassName');
const resizeStatuses = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];
const betaClass = 'volume.beta.kubernetes.io/storage-class';
const immutableText = 'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';

/** Validates a claim's spec. Also used for the claim templates in StatefulSets and ephemeral volumes. */
export function validateClaimSpec(claim: PersistentVolumeClaimSpec | undefined, at: FieldPath): FieldError[] {
  const { accessModes, resources, volumeMode, selector } = claim ?? {};
  const errors = validateAccessModes(accessModes, at.child('accessModes'), 'at least 1 access mode is required');
  errors.push(...validateLabelSelector(selector as LabelSelector | undefined, at.child('selector')));
  const storage = resources?.requests?.['storage'];
  const amount = maybeParseQuantity(storage);
  if (storage === undefined) errors.push(required(at.child('resources').key('storage')));
  else if (amount && compareQuantity(amount, zeroQuantity) <= 0)
    errors.push(invalid(at.child('resources').key('storage'), String(storage), 'must be greater than zero'));
  return [
    ...errors,
    ...validateFormat(at.child('storageClassName'), claim?.storageClassName || undefined, isDns1123Subdomain),
    ...validateEnum(at.child('volumeMode'), volumeMode, volumeModes),
    ...validateDataSources(claim ?? {}, at),
  ];
}

function validate(object: PersistentVolumeClaim): FieldError[] {
  return [
    ...validateClaimSpec(object.spec, spec),
    ...validateFormat(attributesClass, object.spec?.volumeAttributesClassName || undefined, isDns1123Subdomain),
  ];
}

/** Rejects clearing volumeAttributesClassName once a class has been applied to the volume. */
function validateClassChange(name: string | undefined, old: PersistentVolumeClaim): FieldError[] {
  if (name || name === old.spec?.volumeAttributesClassName || old.status?.currentVolumeAttributesClassName === undefined) return [];
  const value = name === undefined ? 'nil' : 'empty string';
  return [forbiddenField(attributesClass, `update to ${value} is forbidden when status.currentVolumeAttributesClassName is not nil`)];
}

function validateUpdate(object: PersistentVolumeClaim, old: PersistentVolumeClaim, { release }: ValidationContext): FieldError[] {
  const errors = validate(object);
  const [now, before] = [deepCopy(object.spec ?? {}), deepCopy(old.spec ?? {})];
  normalizeDataSources(before, before);
  // Mask the allowed changes: setting volumeName once and, on a bound claim, changing the size or the attributes class.
  if (!before.volumeName) delete now.volumeName;
  if (old.status?.phase === 'Bound' && now.resources?.requests && before.resources?.requests)
    now.resources.requests['storage'] = before.resources.requests['storage']!;
  if (old.status?.phase === 'Bound') now.volumeAttributesClassName = before.volumeAttributesClassName;
  // Allow setting a storage class that was unset, because such a claim may get the default class later.
  if (before.storageClassName === undefined) now.storageClassName = undefined;
  if (!equalAs('core.v1.PersistentVolumeClaimSpec', now, before))
    errors.push(forbiddenField(spec, `${immutableText}\n${claimSpecDifference(before, now, release)}`));
  const [wanted, was, capacity] = [object.spec?.resources?.requests, old.spec?.resources?.requests, old.status?.capacity].map(
    (amounts) => maybeParseQuantity(amounts?.['storage'])?.nanos ?? 0n,
  ) as [bigint, bigint, bigint];
  if (wanted < was && wanted <= capacity)
    errors.push(forbiddenField(spec.child('resources', 'requests', 'storage'), 'field can not be less than status.capacity'));
  return [
    ...errors,
    ...validateImmutable(path('volumeMode'), object.spec?.volumeMode, old.spec?.volumeMode),
    ...validateClassChange(object.spec?.volumeAttributesClassName, old),
  ];
}

function validateStatus({ status = {} }: PersistentVolumeClaim, _old: PersistentVolumeClaim, { release }: ValidationContext): FieldError[] {
  const at = path('status');
  const validateName = (name: string, field: FieldPath): FieldError[] => {
    const errors = validateFormat(field, name, isQualifiedName);
    const isNative = !name.includes('/') || name.includes('kubernetes.io/');
    return errors.length === 0 && isNative && name !== 'storage' ? [notSupported(field, name, ['storage'])] : errors;
  };
  const statuses = at.child(release.has('namesAllocatedResourceStatuses') ? 'allocatedResourceStatuses' : 'allocatedResourceStatus');
  return [
    ...Object.entries(status.capacity ?? {}).flatMap(([name, amount]) => validateAmount('storage', amount, at.child('capacity').key(name))),
    ...Object.entries(status.allocatedResourceStatuses ?? {}).flatMap(([name, value]) => [
      ...validateName(name, statuses),
      ...(resizeStatuses.includes(value) ? [] : [notSupported(statuses, name, resizeStatuses)]),
    ]),
    ...Object.entries(status.allocatedResources ?? {}).flatMap(([name, amount]) => {
      const errors = validateName(name, at.child('allocatedResources'));
      return errors.length ? errors : validateAmount('storage', amount, at.child('allocatedResources').key(name));
    }),
  ];
}

function statusCell(object: PersistentVolumeClaim): string {
  return object.metadata.deletionTimestamp ? 'Terminating' : (object.status?.phase ?? '');
}

/** Returns the claim's status only if it has a volume. */
const bound = (object: PersistentVolumeClaim): PersistentVolumeClaim['status'] | undefined =>
  object.spec?.volumeName ? object.status : undefined;

export const persistentVolumeClaim = defineKind<PersistentVolumeClaim>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolumeClaim',
  plural: 'persistentvolumeclaims',
  shortNames: ['pvc'],
  schema: 'io.k8s.api.core.v1.PersistentVolumeClaim',
  storageVersionHash: 'QWTyNDq0dC4=',
  cachedOnDemand: true,
  subresources: [statusSubresource<PersistentVolumeClaim>('PersistentVolumeClaim', validateStatus)],
  strategy: {
    warnings: claimWarnings,
    setDefaults(object) {
      defaultClaimSpec(object.spec);
      object.status ??= {};
      object.status.phase ||= 'Pending';
    },
    prepareForCreate(object) {
      object.status = { phase: 'Pending' };
      normalizeDataSources(object.spec);
    },
    prepareForUpdate(object, old) {
      keepOldStatus(object, old);
      normalizeDataSources(object.spec, old.spec);
    },
    validate,
    validateUpdate,
  },
  columns: [
    nameColumn(),
    textColumn('Status', 'Pending, Bound or Lost.', statusCell),
    textColumn('Volume', 'The volume it is bound to.', (object) => object.spec?.volumeName ?? ''),
    textColumn('Capacity', 'Size of that volume.', (object) => (bound(object) ? String(object.status?.capacity?.['storage'] ?? 0) : '')),
    textColumn('Access Modes', 'Ways the volume can be mounted.', (object) => formatAccessModes(bound(object)?.accessModes)),
    textColumn(
      'StorageClass',
      'The requested StorageClass.',
      (object) => object.metadata.annotations?.[betaClass] ?? object.spec?.storageClassName ?? '',
    ),
    textColumn('VolumeAttributesClass', 'Its VolumeAttributesClass.', (object) => object.spec?.volumeAttributesClassName ?? '<unset>'),
    ageColumn(),
    textColumn('VolumeMode', 'Filesystem or Block.', (object) => object.spec?.volumeMode ?? '<unset>', 1),
  ],
});
