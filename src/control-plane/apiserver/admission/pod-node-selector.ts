/** PodNodeSelector: adds the node selector from the namespace's annotation to pods. Its configuration file isn't supported. */
import { kindByGroupKind, storageKey, type Pod } from '#api';
import { badRequest } from '#apimachinery';
import { targetsResource, refuse, type AdmissionPlugin } from './plugin.ts';

const ANNOTATION = 'scheduler.alpha.kubernetes.io/node-selector';

/** Parses key=value,key=value. Throws 400. */
function labelsOf(text: string): Record<string, string> {
  const pairs = text.split(',').map((pair) => pair.trim());
  return Object.fromEntries(
    pairs
      .filter((pair) => pair !== '')
      .map((pair) => {
        const [key = '', value, ...more] = pair.split('=').map((part) => part.trim());
        if (value === undefined || more.length > 0) throw badRequest(`invalid selector: ${pair}`);
        return [key, value];
      }),
  );
}

export const podNodeSelector: AdmissionPlugin = {
  name: 'PodNodeSelector',
  isOnByDefault: false,
  async admit(attributes, core) {
    if (attributes.operation !== 'CREATE' || !targetsResource(attributes, '', 'pods')) return;
    const namespaces = kindByGroupKind('', 'Namespace')!;
    const namespace = core.caches.of(namespaces).get(storageKey(namespaces, attributes.namespace))?.object;
    const wanted = labelsOf(namespace?.metadata.annotations?.[ANNOTATION] ?? '');
    const { spec } = attributes.object as Pod;
    if (!spec || Object.keys(wanted).length === 0) return;
    const own = spec.nodeSelector ?? {};
    if (Object.entries(wanted).some(([key, value]) => own[key] !== undefined && own[key] !== value))
      throw refuse(attributes, 'pod node label selector conflicts with its namespace node label selector');
    spec.nodeSelector = { ...wanted, ...own };
  },
};
