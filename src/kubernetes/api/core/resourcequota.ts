// ResourceQuota: how much a namespace may use and has used (registry/core/resourcequota).
import { defineKind } from '../define-kind.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ResourceQuota } from '../types.ts';
import { resourceQuotaValidation } from './resourcequota-validation.ts';

const isLimit = (name: string): boolean => name.startsWith('limits.');

/** Formats used/hard, sorted by name: `cpu: 1/2, pods: 1/4`. */
function usage(object: ResourceQuota, isWanted: (name: string) => boolean): string {
  const { hard = {}, used = {} } = object.status ?? {};
  return Object.keys(hard)
    .filter(isWanted)
    .sort()
    .map((name) => `${name}: ${used[name] ?? 0}/${hard[name]}`)
    .join(', ');
}

export const resourceQuota = defineKind<ResourceQuota>({
  group: '',
  version: 'v1',
  kind: 'ResourceQuota',
  plural: 'resourcequotas',
  shortNames: ['quota'],
  schema: 'io.k8s.api.core.v1.ResourceQuota',
  storageVersionHash: '8uhSgffRX6w=',
  subresources: [statusSubresource<ResourceQuota>('ResourceQuota')],
  strategy: {
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    ...resourceQuotaValidation,
  },
  columns: [
    nameColumn(),
    textColumn('Request', 'The usage and quota for requests and object counts.', (object) => usage(object, (name) => !isLimit(name))),
    textColumn('Limit', 'The usage and quota for limits.', (object) => usage(object, isLimit)),
    ageColumn(),
  ],
});
