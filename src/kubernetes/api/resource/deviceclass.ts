// A DeviceClass selects a category of devices that claims can request (registry/resource/deviceclass).
import { path, type FieldError } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import type { ValidationContext } from '../kind.ts';
import { ageColumn, nameColumn } from '../tables.ts';
import type { DeviceClass } from '../types.ts';
import { validateConfiguration, validateList, validateSelectors, warnOnCreate } from './device-rules.ts';

const validate = ({ spec }: DeviceClass, context: ValidationContext): FieldError[] => [
  ...validateSelectors(path('spec', 'selectors'), spec.selectors, context),
  ...validateList(path('spec', 'config'), spec.config, validateConfiguration),
];

export const deviceClass = defineKind<DeviceClass>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'DeviceClass',
  plural: 'deviceclasses',
  scope: 'Cluster',
  schema: 'io.k8s.api.resource.v1.DeviceClass',
  storageVersionHash: 'weQRMT6DeYM=',
  cachedOnDemand: true,
  strategy: {
    tracksGeneration: true,
    usesRegexps: true,
    validate,
    validateUpdate: (object, _old, context) => validate(object, context),
    warnings: warnOnCreate,
  },
  columns: [nameColumn(), ageColumn()],
});
