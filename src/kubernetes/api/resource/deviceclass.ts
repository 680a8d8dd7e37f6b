// A DeviceClass selects a category of devices that claims can request (registry/resource/deviceclass).
import { defineKind } from '../define-kind.ts';
import { ageColumn, nameColumn } from '../tables.ts';
import type { DeviceClass } from '../types.ts';
import { warnOnCreate } from './warnings.ts';
import { deviceClassValidation } from './deviceclass-validation.ts';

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
    ...deviceClassValidation,
    warnings: warnOnCreate,
  },
  columns: [nameColumn(), ageColumn()],
});
