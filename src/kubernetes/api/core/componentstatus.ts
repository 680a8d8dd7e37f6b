// ComponentStatus: the health of etcd, the scheduler and the controller manager. Deprecated since 1.19, and never stored.
import type { KubeObject } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { nameColumn, textColumn } from '../tables.ts';
import type { ComponentStatus } from '../types.ts';

const condition = (object: ComponentStatus) => object.conditions?.find(({ type }) => type === 'Healthy');

function statusOf(object: ComponentStatus): string {
  const status = condition(object)?.status;
  if (status === 'True') return 'Healthy';
  return status === 'False' ? 'Unhealthy' : 'Unknown';
}

export const componentStatus = defineKind<ComponentStatus & KubeObject>({
  group: '',
  version: 'v1',
  kind: 'ComponentStatus',
  plural: 'componentstatuses',
  shortNames: ['cs'],
  scope: 'Cluster',
  schema: 'io.k8s.api.core.v1.ComponentStatus',
  storagePrefix: '',
  verbs: ['get', 'list'],
  deprecation: 'v1 ComponentStatus is deprecated in v1.19+',
  columns: [
    nameColumn(),
    textColumn('Status', 'Whether the component is healthy.', statusOf),
    textColumn('Message', 'The response to the health check.', (object) => condition(object)?.message ?? ''),
    textColumn('Error', 'The error from the health check.', (object) => condition(object)?.error ?? ''),
  ],
});
