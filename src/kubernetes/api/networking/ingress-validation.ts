// Validates Ingresses.
import {
  goValue,
  invalid,
  isDns1123Subdomain,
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
import { validateFormat } from '../field-rules.ts';
import type { ValidationContext, Validation } from '../kind.ts';
import { isServiceName } from '../metadata-rules.ts';
import type { Ingress, IngressBackend } from '../types.ts';
import { validateResource } from './ingress-resource.ts';

export const classAnnotation = 'kubernetes.io/ingress.class';

const spec = path('spec');
const pathTypes = ['Exact', 'ImplementationSpecific', 'Prefix'];

function validateDnsName(host: string, at: FieldPath): FieldError[] {
  return (host.includes('*') ? isWildcardDns1123Subdomain(host) : isDns1123Subdomain(host)).map((message) => invalid(at, host, message));
}

function validateHost(host: string, at: FieldPath): FieldError[] {
  const errors = isLegacyIp(host).length === 0 ? [invalid(at, host, 'must be a DNS name, not an IP address')] : [];
  return [...errors, ...validateDnsName(host, at)];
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

/** The sequences that Exact and Prefix paths must not contain, and the endings that they must not have. */
const badSequences = ['//', '/./', '/../', '%2f', '%2F'];
const badEnds = ['/..', '/.'];

type HttpPath = NonNullable<NonNullable<NonNullable<Ingress['spec']>['rules']>[number]['http']>['paths'][number];

function validatePath({ path: given = '', pathType, backend }: HttpPath, at: FieldPath, release: Release): FieldError[] {
  if (pathType === undefined) return [required(at.child('pathType'), 'pathType must be specified')];
  const errors: FieldError[] = [];
  const wrong = (detail: string): void => void errors.push(invalid(at.child('path'), given, detail));
  const isImplementationSpecific = pathType === 'ImplementationSpecific';
  if (!pathTypes.includes(pathType)) errors.push(notSupported(at.child('pathType'), pathType, pathTypes));
  else if (!given.startsWith('/') && !(isImplementationSpecific && given === '')) wrong('must be an absolute path');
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

/** Validates a new Ingress. If it has both the class annotation and ingressClassName, they must match. */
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

export const ingressValidation: Validation<Ingress> = {
  validate: validateCreate,
  validateUpdate: (object, _old, context) => validate(object, context),
  validateStatus,
};
