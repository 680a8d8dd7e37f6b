/** PodSecurity: enforces the Pod Security Standard in a namespace's labels, and warns about workloads whose pods would violate it. */
import { kindByGroupKind, storageKey } from '#api';
import type { Core } from '../core.ts';
import { targetsResource, type AdmissionPlugin } from './plugin.ts';
import { loadChecks } from '../load-checks.ts';

const namespaces = kindByGroupKind('', 'Namespace')!;

function labelsOf(core: Core, namespace: string): Record<string, string> {
  return core.caches.of(namespaces).get(storageKey(namespaces, namespace))?.object.metadata.labels ?? {};
}

export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  isOnByDefault: true,
  async validate(attributes, core) {
    const { operation, object } = attributes;
    if (!object || (operation !== 'CREATE' && operation !== 'UPDATE')) return;
    const labels = targetsResource(attributes, '', 'namespaces') ? (object.metadata.labels ?? {}) : labelsOf(core, attributes.namespace);
    if (Object.keys(labels).some((key) => key.startsWith('pod-security.kubernetes.io/')))
      (await core.load(loadChecks)).checkPodSecurity(core, attributes, labels);
  },
};
