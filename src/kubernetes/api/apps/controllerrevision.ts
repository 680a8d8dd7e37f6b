// ControllerRevision: a saved template of a DaemonSet or StatefulSet (registry/apps/controllerrevision).
import {
  controllerOf,
  deepEqual,
  formatGroupResource,
  immutableFieldMessage,
  invalid,
  parseGroupVersion,
  path,
  required,
  type FieldError,
} from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ControllerRevision } from '../types.ts';
import { validateNotNegative } from './workload.ts';

function validate(object: ControllerRevision): FieldError[] {
  const data: unknown = object.data;
  const isObject = typeof data === 'object' && !Array.isArray(data);
  const detail = data === undefined ? 'data is mandatory' : 'data must be a valid JSON object';
  return [...(isObject ? [] : [required(path('data'), detail)]), ...validateNotNegative(object.revision, path('revision'))];
}

function controllerCell(object: ControllerRevision): string {
  const owner = controllerOf(object);
  if (!owner) return '<none>';
  return `${formatGroupResource({ group: parseGroupVersion(owner.apiVersion).group, resource: owner.kind.toLowerCase() })}/${owner.name}`;
}

export const controllerRevision = defineKind<ControllerRevision>({
  group: 'apps',
  version: 'v1',
  kind: 'ControllerRevision',
  plural: 'controllerrevisions',
  schema: 'io.k8s.api.apps.v1.ControllerRevision',
  storageVersionHash: '85nkx63pcBU=',
  strategy: {
    validate,
    validateUpdate(object, old) {
      const errors = validateNotNegative(object.revision, path('revision'));
      if (!deepEqual(object.data, old.data)) errors.push(invalid(path('data'), object.data, immutableFieldMessage));
      return errors;
    },
  },
  columns: [
    nameColumn(),
    textColumn('Controller', 'The controller that owns the revision.', controllerCell),
    textColumn('Revision', 'Number of the revision.', (object) => object.revision),
    ageColumn(),
  ],
});
