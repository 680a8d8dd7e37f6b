// Ingress: which HTTP requests from outside go to which Service (registry/networking/ingress). An ingress controller does the work.
import {
  goValue,
  invalid,
  isDns1123Subdomain,
  isPathSegmentName,
  isValidPortName,
  isValidPortNumber,
  isWildcardDns1123Subdomain,
  notSupported,
  path,
  required,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import type { Release } from '#releases';
import { isLegacyIp, isLoadBalancerHostname } from '../address-rules.ts';
import { defineKind } from '../define-kind.ts';
import { validateFormat } from '../field-rules.ts';
import type { ValidationContext } from '../kind.ts';
import { isServiceName } from '../metadata-rules.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Ingress, IngressBackend } from '../types.ts';

const spec = path('spec');
const classAnnotation = 'kubernetes.io/ingress.class';
const pathTypes = ['Exact', 'ImplementationSpecific', 'Prefix'];

function validateDnsName(host: string, at: FieldPath): FieldError[] {
  return (host.includes('*') ? isWildcardDns1123Subdomain(host) : isDns1123Subdomain(host)).map((message) => invalid(at, host, message));
}

function validateHost(host: string, at: FieldPath): FieldError[] {
  const errors = isLegacyIp(host).length === 0 ? [invalid(at, host, 'must be a DNS name, not an IP address')] : [];
  return [...errors, ...validateDnsName(host, at)];
}

/** Checks a reference to an object of any kind. */
export function validateResource({ apiGroup, kind, name }: NonNullable<IngressBackend['resource']>, at: FieldPath): FieldError[] {
  const errors = validateFormat(at.child('apiGroup'), apiGroup ?? undefined, isDns1123Subdomain);
  for (const [field, value] of Object.entries({ kind, name })) {
    if (!value) errors.push(required(at.child(field), `${field} is required`));
    else errors.push(...isPathSegmentName(value).map((message) => invalid(at.child(field), value, message)));
  }
  return errors;
}

function validateBackend({ service, resource }: IngressBackend, at: FieldPath, release: Release): FieldError[] {
  if (service && resource) return [invalid(at, '', 'cannot set both resource and service backends')];
  if (resource) return validateResource(resource, at.child('resource'));
  if (!service) return [invalid(at, '', 'resource or service backend is required')];
  const errors: FieldError[] = [];
  const field = at.child('service');
  if (!service.name) errors.push(required(field.child('name')));
  else errors.push(...isServiceName(service.name, release).map((message) => invalid(field.child('name'), service.name, message)));
  const { name = '', number = 0 } = service.port ?? {};
  if (name && number) errors.push(invalid(at, '', 'cannot set both port name & port number'));
  else if (name) errors.push(...isValidPortName(name).map((message) => invalid(field.child('port', 'name'), name, message)));
  else if (number) errors.push(...isValidPortNumber(number).map((message) => invalid(field.child('port', 'number'), number, message)));
  else errors.push(required(at, 'port name or number is required'));
  return errors;
}

/** What no path may hold, and what none may end with. */
const badSequences = ['//', '/./', '/../', '%2f', '%2F'];
const badEnds = ['/..', '/.'];

type HttpPath = NonNullable<NonNullable<NonNullable<Ingress['spec']>['rules']>[number]['http']>['paths'][number];

function validatePath({ path: given = '', pathType, backend }: HttpPath, at: FieldPath, release: Release): FieldError[] {
  if (pathType === undefined) return [required(at.child('pathType'), 'pathType must be specified')];
  const errors: FieldError[] = [];
  const wrong = (detail: string): void => void errors.push(invalid(at.child('path'), given, detail));
  const isFree = pathType === 'ImplementationSpecific';
  if (!pathTypes.includes(pathType)) errors.push(notSupported(at.child('pathType'), pathType, pathTypes));
  else if (!given.startsWith('/') && !(isFree && given === '')) wrong('must be an absolute path');
  if (pathType === 'Exact' || pathType === 'Prefix') {
    for (const text of badSequences) if (given.includes(text)) wrong(`must not contain '${text}'`);
    for (const text of badEnds) if (given.endsWith(text)) wrong(`cannot end with '${text}'`);
  }
  return [...errors, ...validateBackend(backend, at.child('backend'), release)];
}

function validate(object: Ingress, { release }: ValidationContext): FieldError[] {
  const { rules = [], defaultBackend, tls = [], ingressClassName } = object.spec ?? {};
  const errors: FieldError[] = [];
  if (rules.length === 0 && !defaultBackend)
    errors.push(invalid(spec, goValue('[]networking.IngressRule(nil)', 'null'), 'either `defaultBackend` or `rules` must be specified'));
  if (defaultBackend) errors.push(...validateBackend(defaultBackend, spec.child('defaultBackend'), release));
  rules.forEach((rule, index) => {
    const at = spec.child('rules').index(index);
    if (rule.host) errors.push(...validateHost(rule.host, at.child('host')));
    if (rule.http && !rule.http.paths?.length) errors.push(required(at.child('http', 'paths')));
    rule.http?.paths?.forEach((each, position) => errors.push(...validatePath(each, at.child('http', 'paths').index(position), release)));
  });
  tls.forEach(({ hosts = [], secretName }, index) => {
    const at = spec.child('tls').index(index);
    hosts.forEach((host, position) => errors.push(...validateDnsName(host, at.child('hosts').index(position))));
    if (secretName) errors.push(...isDns1123Subdomain(secretName).map((message) => invalid(at.child('secretName'), secretName, message)));
  });
  if (ingressClassName !== undefined)
    errors.push(
      ...isDns1123Subdomain(ingressClassName).map((message) => invalid(spec.child('ingressClassName'), ingressClassName, message)),
    );
  return errors;
}

/** A new Ingress may name its class twice, but not two classes. */
function validateCreate(object: Ingress, context: ValidationContext): FieldError[] {
  const [annotated, named] = [object.metadata.annotations?.[classAnnotation], object.spec?.ingressClassName];
  const errors = validate(object, context);
  if (annotated !== undefined && named !== undefined && annotated !== named) {
    const at = path('annotations').child(classAnnotation);
    errors.push(invalid(at, annotated, 'must match `ingressClassName` when both are specified'));
  }
  return errors;
}

function validateStatus({ status }: Ingress): FieldError[] {
  return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }, index) => {
    const at = path('status', 'loadBalancer', 'ingress').index(index);
    return [
      ...validateFormat(at.child('ip'), ip || undefined, isLegacyIp),
      ...validateFormat(at.child('hostname'), hostname || undefined, isLoadBalancerHostname),
    ];
  });
}

const LONGEST_ADDRESS = 16;
const MOST_HOSTS = 3;

function hostsCell(object: Ingress): string {
  const hosts = [...new Set((object.spec?.rules ?? []).map(({ host }) => host ?? '').filter(Boolean))];
  if (hosts.length === 0) return '*';
  return hosts.length > MOST_HOSTS ? `${hosts.slice(0, MOST_HOSTS).join(',')} + ${hosts.length - MOST_HOSTS} more...` : hosts.join(',');
}

function addressCell(object: Ingress): string {
  const text = (object.status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '').join(',');
  return text.length > LONGEST_ADDRESS && !text.includes('.') ? `${text.slice(0, LONGEST_ADDRESS - 3)}...` : text;
}

/** The kind Ingress. */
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
  subresources: [statusSubresource<Ingress>('Ingress', validateStatus)],
  strategy: {
    tracksGeneration: true,
    prepareForCreate(object) {
      object.status = { loadBalancer: {} };
    },
    prepareForUpdate: keepOldStatus,
    validate: validateCreate,
    validateUpdate: (object, _old, context) => validate(object, context),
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
    textColumn('Hosts', 'Hosts it answers for.', hostsCell),
    textColumn('Address', 'Where it can be reached.', addressCell),
    textColumn('Ports', '80, and 443 with TLS.', (object) => (object.spec?.tls?.length ? '80, 443' : '80')),
    ageColumn(),
  ],
});
