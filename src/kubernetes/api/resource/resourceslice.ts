// In a ResourceSlice, a driver lists devices and the nodes that can reach them (registry/resource/resourceslice).
import { defineKind } from '../define-kind.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ResourceSlice } from '../types.ts';
import { warnOnCreate } from './warnings.ts';
import { dropDisabledDeviceFields } from './disabled-fields.ts';
import { resourceSliceValidation } from './resourceslice-validation.ts';

export const resourceSlice = defineKind<ResourceSlice>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceSlice',
  plural: 'resourceslices',
  scope: 'Cluster',
  schema: 'io.k8s.api.resource.v1.ResourceSlice',
  storageVersionHash: 'z6Bc9vgk6yE=',
  cachedOnDemand: true,
  strategy: {
    prepareForCreate(slice) {
      slice.metadata.generation = 1;
      dropDisabledDeviceFields(slice);
    },
    prepareForUpdate(slice, old) {
      // Compare the specs before dropping the disabled fields, because Kubernetes raises the generation even for a change to one of those.
      if (!equalAs('resource.v1.ResourceSliceSpec', slice.spec, old.spec)) slice.metadata.generation = (old.metadata.generation ?? 0) + 1;
      dropDisabledDeviceFields(slice);
    },
    ...resourceSliceValidation,
    warnings: warnOnCreate,
  },
  selectableFields: [
    { name: 'spec.nodeName', value: ({ spec }) => spec.nodeName ?? '' },
    { name: 'spec.driver', value: ({ spec }) => spec.driver },
  ],
  columns: [
    nameColumn(),
    textColumn('Node', 'The node that has the devices.', ({ spec }) => spec.nodeName ?? ''),
    textColumn('Driver', 'The driver that manages the devices.', ({ spec }) => spec.driver),
    textColumn('Pool', 'The pool that the slice belongs to.', ({ spec }) => spec.pool.name),
    ageColumn(),
  ],
});
