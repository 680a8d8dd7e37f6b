// A VolumeAttributesClass names settings that a CSI driver can apply to an existing volume (registry/storage/volumeattributesclass).
import { forbiddenField, invalid, isQualifiedName, path, required, semanticEqual, type FieldError } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { validateRequired } from '../field-rules.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { VolumeAttributesClass } from '../types.ts';

function validate({ driverName, parameters }: VolumeAttributesClass): FieldError[] {
  const errors = validateRequired(path('driverName'), driverName, (name) => isQualifiedName(name.toLowerCase()));
  if (!parameters) errors.push(required(path('parameters'), 'must contain at least one key/value pair'));
  else if (Object.hasOwn(parameters, '')) errors.push(invalid(path('parameters'), '', 'field can not be empty.'));
  return errors;
}

function validateUpdate(object: VolumeAttributesClass, old: VolumeAttributesClass): FieldError[] {
  const changed = (['driverName', 'parameters'] as const).filter((field) => !semanticEqual(object[field], old[field]));
  return [...validate(object), ...changed.map((field) => forbiddenField(path(field), `updates to ${field} are forbidden.`))];
}

export const volumeAttributesClass = defineKind<VolumeAttributesClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'VolumeAttributesClass',
  plural: 'volumeattributesclasses',
  shortNames: ['vac'],
  scope: 'Cluster',
  schema: 'io.k8s.api.storage.v1.VolumeAttributesClass',
  storageVersionHash: 'Bl3MtjZ/n/s=',
  cachedOnDemand: true,
  strategy: { validate, validateUpdate },
  columns: [
    nameColumn(),
    textColumn('DriverName', 'The CSI driver that applies the settings.', ({ driverName }) => driverName),
    ageColumn(),
  ],
});
