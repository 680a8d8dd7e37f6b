// Ingress: which HTTP requests from outside go to which Service (registry/networking/ingress). An ingress controller does the work.
import { defineKind } from '../define-kind.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Ingress } from '../types.ts';
import { classAnnotation, ingressValidation } from './ingress-validation.ts';

const LONGEST_ADDRESS = 16;
const MAX_HOSTS_SHOWN = 3;

function hostsCell(object: Ingress): string {
  const hosts = [...new Set((object.spec?.rules ?? []).map(({ host }) => host ?? '').filter(Boolean))];
  if (hosts.length === 0) return '*';
  return hosts.length > MAX_HOSTS_SHOWN
    ? `${hosts.slice(0, MAX_HOSTS_SHOWN).join(',')} + ${hosts.length - MAX_HOSTS_SHOWN} more...`
    : hosts.join(',');
}

function addressCell(object: Ingress): string {
  const text = (object.status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '').join(',');
  return text.length > LONGEST_ADDRESS && !text.includes('.') ? `${text.slice(0, LONGEST_ADDRESS - 3)}...` : text;
}

export const ingress = defineKind<Ingress>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'Ingress',
  plural: 'ingresses',
  shortNames: ['ing'],
  schema: 'io.k8s.api.networking.v1.Ingress',
  storagePrefix: '/registry/ingress',
  storageVersionHash: '39NQlfNR+bo=',
  cachedOnDemand: true,
  subresources: [statusSubresource<Ingress>('Ingress')],
  strategy: {
    tracksGeneration: true,
    prepareForCreate(object) {
      object.status = { loadBalancer: {} };
    },
    prepareForUpdate: keepOldStatus,
    ...ingressValidation,
    warnings: ({ metadata, spec }, old) =>
      !old && metadata.annotations?.[classAnnotation] !== undefined && !spec?.ingressClassName
        ? [`annotation "${classAnnotation}" is deprecated, please use 'spec.ingressClassName' instead`]
        : [],
  },
  columns: [
    nameColumn(),
    textColumn(
      'Class',
      'The class of its controller.',
      (object) => object.spec?.ingressClassName ?? object.metadata.annotations?.[classAnnotation] ?? '<none>',
    ),
    textColumn('Hosts', 'The host names that its rules match.', hostsCell),
    textColumn('Address', 'Where it can be reached.', addressCell),
    textColumn('Ports', '80, and 443 with TLS.', (object) => (object.spec?.tls?.length ? '80, 443' : '80')),
    ageColumn(),
  ],
});
