// Validation of Services and their status (validation.ValidateService), with the API server's error messages.
import {
  duplicate,
  forbiddenField,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isValidPortName,
  isValidPortNumber,
  path,
  required,
  validateLabels,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import type { Release } from '#releases';
import { ipFamilyOf, isLegacyCidr, isLegacyIp, isLoadBalancerHostname, isRoutableIp, portProtocols } from '../address-rules.ts';
import { validateEnum, validateFormat, validateRequired } from '../field-rules.ts';
import type { Service, ServicePort } from '../types.ts';
import { validateAddressChange, validateAddresses, validateNoAddresses } from './service-addresses.ts';
import { isExternallyAccessible, needsHealthCheckPort } from './service-type-change.ts';
import { goSyntax } from '../go/syntax.ts';
import type { ValidationContext } from '../kind.ts';

type Spec = NonNullable<Service['spec']>;

const at = path('spec');
const types = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const trafficPolicies = ['Cluster', 'Local'];
export const sourceRangesAnnotation = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const onlyForLoadBalancers = "may only be used when `type` is 'LoadBalancer'";
const maxAffinitySeconds = 86_400;

function validatePort(port: ServicePort, field: FieldPath, needsName: boolean, names: Set<string>): FieldError[] {
  const { name, protocol, targetPort } = port;
  const errors = name || needsName ? validateRequired(field.child('name'), name, isDns1123Label) : [];
  if (name && names.has(name)) errors.push(duplicate(field.child('name'), name));
  if (name) names.add(name);
  return [
    ...errors,
    ...validateFormat(field.child('port'), port.port, isValidPortNumber),
    ...validateEnum(field.child('protocol'), protocol, portProtocols),
    ...(typeof targetPort === 'number'
      ? validateFormat(field.child('targetPort'), targetPort, isValidPortNumber)
      : validateFormat(field.child('targetPort'), targetPort, isValidPortName)),
    ...validateFormat(field.child('appProtocol'), port.appProtocol, isQualifiedName),
  ];
}

function validatePortNumbers({ ports = [], type }: Spec): FieldError[] {
  const forbidden: FieldError[] = [];
  const repeatedNodePorts: FieldError[] = [];
  const repeatedPorts: FieldError[] = [];
  const seen = new Set<string>();
  ports.forEach(({ protocol = '', port, nodePort }, index) => {
    const field = at.child('ports').index(index);
    if (nodePort && type === 'ClusterIP')
      forbidden.push(forbiddenField(field.child('nodePort'), "may not be used when `type` is 'ClusterIP'"));
    if (nodePort && seen.has(`node ${protocol}/${nodePort}`)) repeatedNodePorts.push(duplicate(field.child('nodePort'), nodePort));
    if (seen.has(`${protocol}/${port}`)) {
      repeatedPorts.push(duplicate(field, goSyntax('ServicePort', { protocol, port })));
    }
    seen.add(`${protocol}/${port}`).add(`node ${protocol}/${nodePort ?? 0}`);
  });
  return [...forbidden, ...repeatedNodePorts, ...repeatedPorts];
}

function validateForType(spec: Spec): FieldError[] {
  const { type, clusterIP, ports = [], externalName = '' } = spec;
  if (type === 'ExternalName')
    return [
      ...validateNoAddresses(spec),
      ...validateRequired(at.child('externalName'), externalName.replace(/\.$/, ''), isDns1123Subdomain),
    ];
  if (clusterIP !== 'None') return ports.length ? [] : [required(at.child('ports'))];
  if (type !== 'NodePort' && type !== 'LoadBalancer') return [];
  return [invalid(at.child('clusterIPs').index(0), 'None', `may not be set to 'None' for ${type} services`)];
}

function validateAffinity({ sessionAffinity, sessionAffinityConfig }: Spec): FieldError[] {
  const errors = validateEnum(at.child('sessionAffinity'), sessionAffinity, ['ClientIP', 'None']);
  const seconds = sessionAffinityConfig?.clientIP?.timeoutSeconds;
  if (sessionAffinity === 'ClientIP' && seconds !== undefined && (seconds <= 0 || seconds > maxAffinitySeconds)) {
    const field = at.child('sessionAffinityConfig', 'clientIP', 'timeoutSeconds');
    errors.push(invalid(field, seconds, `must be greater than 0 and less than ${maxAffinitySeconds}`));
  }
  return errors;
}

function validateSourceRanges({ metadata, spec = {} }: Service): FieldError[] {
  const { type, loadBalancerSourceRanges: listed = [] } = spec;
  const annotated = metadata.annotations?.[sourceRangesAnnotation]?.trim();
  if (!listed.length && annotated === undefined) return [];
  const field = listed.length ? at.child('LoadBalancerSourceRanges') : path('metadata', 'annotations').key(sourceRangesAnnotation);
  return [
    ...(type === 'LoadBalancer' ? [] : [forbiddenField(field, onlyForLoadBalancers)]),
    ...listed.flatMap((range, index) => validateFormat(field.index(index), range.trim(), isLegacyCidr)),
    ...(annotated && !listed.length ? annotated.split(',') : []).flatMap((range) => validateFormat(field, range.trim(), isLegacyCidr)),
  ];
}

function validateLoadBalancer({ type, allocateLoadBalancerNodePorts, loadBalancerClass }: Spec): FieldError[] {
  if (type === 'LoadBalancer') return validateFormat(at.child('loadBalancerClass'), loadBalancerClass, isQualifiedName);
  return Object.entries({ allocateLoadBalancerNodePorts, loadBalancerClass })
    .filter(([, value]) => value !== undefined)
    .map(([name]) => forbiddenField(at.child(name), onlyForLoadBalancers));
}

function validateTraffic(spec: Spec): FieldError[] {
  const { externalTrafficPolicy, healthCheckNodePort } = spec;
  const errors: FieldError[] = [];
  const policy = at.child('externalTrafficPolicy');
  if (isExternallyAccessible(spec)) errors.push(...validateEnum(policy, externalTrafficPolicy, trafficPolicies));
  else if (externalTrafficPolicy) errors.push(invalid(policy, externalTrafficPolicy, 'may only be set for externally-accessible services'));
  if (healthCheckNodePort && !needsHealthCheckPort(spec)) {
    const detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
    errors.push(invalid(at.child('healthCheckNodePort'), healthCheckNodePort, detail));
  } else errors.push(...validateFormat(at.child('healthCheckNodePort'), healthCheckNodePort || undefined, isValidPortNumber));
  return [...errors, ...validateEnum(at.child('internalTrafficPolicy'), spec.internalTrafficPolicy, trafficPolicies)];
}

function validateDistribution({ spec }: Service, release: Release): FieldError[] {
  const newer = release.has('PreferSameTrafficDistribution') ? ['PreferSameZone', 'PreferSameNode'] : [];
  return validateEnum(at.child('trafficDistribution'), spec?.trafficDistribution, ['PreferClose', ...newer]);
}

function validateFields(service: Service): FieldError[] {
  const spec = service.spec ?? {};
  const { ports = [], externalIPs = [] } = spec;
  const names = new Set<string>();
  return [
    ...validateForType(spec),
    ...ports.flatMap((port, index) => validatePort(port, at.child('ports').index(index), ports.length > 1, names)),
    ...validateLabels(spec.selector, at.child('selector')),
    ...validateAffinity(spec),
    ...externalIPs.flatMap((address, index) =>
      validateFormat(at.child('externalIPs').index(index), address, ipFamilyOf(address) ? isRoutableIp : isLegacyIp),
    ),
    ...validateEnum(at.child('type'), spec.type, types),
    ...validatePortNumbers(spec),
    ...validateSourceRanges(service),
    ...validateLoadBalancer(spec),
    ...validateTraffic(spec),
  ];
}

export function validateService(service: Service, { release }: ValidationContext): FieldError[] {
  const errors = validateAddresses(service.spec ?? {});
  return errors.length ? errors : [...validateFields(service), ...validateDistribution(service, release)];
}

export function validateServiceUpdate(service: Service, old: Service, { release }: ValidationContext): FieldError[] {
  const [now, before] = [service.spec ?? {}, old.spec ?? {}];
  const errors = validateAddresses(now);
  if (errors.length) return errors;
  errors.push(...validateAddressChange(now, before));
  if (now.type === 'LoadBalancer' && before.type === 'LoadBalancer' && now.loadBalancerClass !== before.loadBalancerClass)
    errors.push(invalid(at.child('loadBalancerClass'), now.loadBalancerClass, 'may not change once set'));
  if (needsHealthCheckPort(now) && needsHealthCheckPort(before) && now.healthCheckNodePort !== before.healthCheckNodePort)
    errors.push(forbiddenField(at.child('healthCheckNodePort'), 'field is immutable'));
  return [...errors, ...validateFields(service), ...validateDistribution(service, release)];
}

export function validateServiceStatus({ spec, status }: Service): FieldError[] {
  const field = path('status', 'loadBalancer', 'ingress');
  const points = status?.loadBalancer?.ingress ?? [];
  if (points.length && spec?.type !== 'LoadBalancer') return [forbiddenField(field, "may only be used when `spec.type` is 'LoadBalancer'")];
  return points.flatMap(({ ip, ipMode, hostname }, index) => {
    const point = field.index(index);
    return [
      ...validateFormat(point.child('ip'), ip || undefined, isLegacyIp),
      ...(ipMode !== undefined && !ip
        ? [forbiddenField(point.child('ipMode'), 'may not be specified when `ip` is not set')]
        : validateEnum(point.child('ipMode'), ipMode, ['Proxy', 'VIP'])),
      ...validateFormat(point.child('hostname'), hostname || undefined, isLoadBalancerHostname),
    ];
  });
}
