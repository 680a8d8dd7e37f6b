/** DefaultIngressClass: an Ingress that names no class gets the default one, or the newest of several defaults. */
import { kindByGroupKind, type Ingress, type IngressClass } from '#api';
import { targetsResource, type AdmissionPlugin } from './plugin.ts';

const DEFAULT = 'ingressclass.kubernetes.io/is-default-class';
const OLD_CLASS = 'kubernetes.io/ingress.class';
const classes = kindByGroupKind('networking.k8s.io', 'IngressClass')!;

export const defaultIngressClass: AdmissionPlugin = {
  name: 'DefaultIngressClass',
  isOnByDefault: true,
  resources: ['ingresses'],
  async admit(attributes, core) {
    if (attributes.operation !== 'CREATE' || !targetsResource(attributes, 'networking.k8s.io', 'ingresses')) return;
    const ingress = attributes.object as Ingress;
    if (ingress.spec?.ingressClassName || ingress.metadata.annotations?.[OLD_CLASS]) return;
    const cache = core.caches.of(classes);
    await cache.start();
    const defaults = cache
      .list()
      .map(({ object }) => object as IngressClass)
      .filter(({ metadata }) => metadata.annotations?.[DEFAULT] === 'true');
    const created = ({ metadata }: IngressClass): string => metadata.creationTimestamp ?? '';
    const newest = defaults.find((each) => defaults.every((other) => created(other) <= created(each)));
    if (!newest) return;
    ingress.spec = { ...ingress.spec, ingressClassName: newest.metadata.name };
  },
};
