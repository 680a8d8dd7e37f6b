/** PodTopologyLabels: a pod gets the zone and the region of its node as labels, so that it can read them through the downward API. */
import { kindByGroupKind, storageKey, type Pod } from '#api';
import type { AdmissionPlugin } from './plugin.ts';

const nodes = kindByGroupKind('', 'Node')!;
const COPIED = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];

export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  isOnByDefault: true,
  resources: ['pods', 'bindings'],
  since: 'PodTopologyLabelsAdmission',
  async admit({ kind, operation, subresource, object }, core) {
    if (!object || operation !== 'CREATE' || kind.group !== '' || !['pods', 'bindings'].includes(kind.plural)) return;
    const isBinding = subresource === 'binding' || kind.plural === 'bindings';
    const nodeName = isBinding ? (object as { target?: { name?: string } }).target?.name : (object as Pod).spec?.nodeName;
    if (!nodeName) return;
    const labels = core.caches.of(nodes).get(storageKey(nodes, nodeName))?.object.metadata.labels;
    for (const key of COPIED) if (labels?.[key] !== undefined) (object.metadata.labels ??= {})[key] = labels[key];
  },
};
