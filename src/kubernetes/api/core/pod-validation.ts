// Validation of pods and pod templates (validation.ValidatePodSpec), with the API server's error messages in the same order.
import {
  duplicate,
  forbiddenField,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  isInRange,
  isQualifiedName,
  path,
  required,
  tooLong,
  validateLabels,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import type { Release } from '#releases';
import { isLegacyIp } from '../address-rules.ts';
import { validateEnum, validateFormat } from '../field-rules.ts';
import { goSyntax } from '../go/syntax.ts';
import type { Container, Pod, PodSpec } from '../types.ts';
import { validateContainers, validateEphemeralContainers, validateInitContainers } from './container-validation.ts';
import { validateAffinity, validateTolerations, validateTopologySpread } from './scheduling-validation.ts';
import { validateVolumes } from './volume-validation.ts';
import { containersOf } from './container-with-path.ts';
import { validatePodResources, validateResources } from './resource-validation.ts';
import { validateHostProcess, validateOs, validatePodSecurity } from './security-validation.ts';
import { validateAppArmorAgreement, validatePodAnnotations } from './pod-annotations.ts';
import { validatePodClaims } from './resource-claim-validation.ts';
import { validateEnvFileVolumes } from './env-validation.ts';

const restartPolicies = ['Always', 'OnFailure', 'Never'];
const dnsPolicies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const maxInt32 = 2_147_483_647;
const maxNameservers = 3;
const maxSearches = 32;
const maxHostnameLength = 64;

/** Validates a DNS search domain. It may end in a dot, and its labels may start with an underscore. */
function validateSearch(domain: string, at: FieldPath): FieldError[] {
  if (domain === '.') return [];
  const name = domain.replace(/\.$/, '');
  return isDns1123Subdomain(name.replace(/(^|\.)_(?=[a-z0-9])/g, '$1').replaceAll('_', '-')).map((message) =>
    invalid(at, name, message.replace("characters, '-'", "characters, '_', '-'")),
  );
}

function validateDnsConfig({ dnsConfig, dnsPolicy }: PodSpec, at: FieldPath): FieldError[] {
  if (!dnsConfig) return dnsPolicy === 'None' ? [required(at, 'must provide `dnsConfig` when `dnsPolicy` is None')] : [];
  const { nameservers = [], searches = [], options = [] } = dnsConfig;
  if (dnsPolicy === 'None' && !nameservers.length)
    return [required(at.child('nameservers'), 'must provide at least one DNS nameserver when `dnsPolicy` is None')];
  const atMost = (name: string, list: string[], max: number, noun: string): FieldError[] =>
    list.length > max ? [invalid(at.child(name), goSyntax('[]s', list), `must not have more than ${max} ${noun}`)] : [];
  return [
    ...atMost('nameservers', nameservers, maxNameservers, 'nameservers'),
    ...nameservers.flatMap((address, index) => validateFormat(at.child('nameservers').index(index), address, isLegacyIp)),
    ...atMost('searches', searches, maxSearches, 'search paths'),
    ...searches.flatMap((domain, index) => validateSearch(domain, at.child('searches').index(index))),
    ...options.flatMap(({ name }, index) => (name ? [] : [required(at.child('options').index(index), 'must not be empty')])),
  ];
}

/**
 * With host networking, each `hostPort` must equal its `containerPort`. A template may omit `hostPort`, because it's defaulted when a pod
 * is created.
 */
function validateHostPorts(containers: readonly Container[], at: FieldPath): FieldError[] {
  return containers.flatMap(({ ports = [] }, index) =>
    ports.flatMap(({ hostPort, containerPort }, position) => {
      if (!hostPort || hostPort === containerPort) return [];
      const field = at.index(index).child('ports').index(position).child('hostPort');
      return [invalid(field, hostPort, 'must match `containerPort` when `hostNetwork` is true')];
    }),
  );
}

function validateGates({ readinessGates = [], schedulingGates = [] }: PodSpec, at: FieldPath): FieldError[] {
  const errors = readinessGates.flatMap(({ conditionType }, index) =>
    validateFormat(at.child('readinessGates').index(index).child('conditionType'), conditionType, isQualifiedName),
  );
  const names = new Set<string>();
  schedulingGates.forEach(({ name }, index) => {
    const field = at.child('schedulingGates').index(index);
    errors.push(...validateFormat(field, name, isQualifiedName));
    if (names.has(name)) errors.push(duplicate(field, name));
    names.add(name);
  });
  return errors;
}

function validateHostAliases({ hostAliases = [] }: PodSpec, at: FieldPath): FieldError[] {
  return hostAliases.flatMap(({ ip, hostnames = [] }, index) => [
    ...validateFormat(at.index(index).child('ip'), ip, isLegacyIp),
    ...hostnames.flatMap((name, position) => validateFormat(at.index(index).child('hostnames').index(position), name, isDns1123Subdomain)),
  ]);
}

function refuseDevices(spec: PodSpec, at: FieldPath): FieldError[] {
  return containersOf(spec, at).flatMap((entry) =>
    entry.container.volumeDevices ? [forbiddenField(entry.at.child('volumeDevices'), 'when `hostUsers` is false')] : [],
  );
}

function validateHostnameOverride(spec: PodSpec, at: FieldPath): FieldError[] {
  const { hostnameOverride: name } = spec;
  if (name === undefined) return [];
  const conflicts = (['setHostnameAsFQDN', 'hostNetwork'] as const).filter((field) => spec[field]);
  return [
    ...conflicts.map((field) => forbiddenField(at, `may not be specified when ${field} is true`)),
    ...(name.length > maxHostnameLength ? [tooLong(at, maxHostnameLength)] : []),
    ...validateFormat(at, name, isDns1123Subdomain),
  ];
}

/** Validates a pod's or a template's spec. `at` is "spec" or "spec.template.spec", and `podName` is undefined for a template. */
export function validatePodSpec(spec: PodSpec, at: FieldPath, release: Release, podName?: string): FieldError[] {
  const { containers = [], initContainers = [], ephemeralContainers = [], restartPolicy } = spec;
  const { errors, valid: volumes } = validateVolumes(spec.volumes ?? [], at.child('volumes'), release, podName);
  const pod = {
    volumes,
    restartPolicy,
    gracePeriodSeconds: spec.terminationGracePeriodSeconds ?? 0,
    hostUsers: spec.hostUsers ?? true,
    claims: spec.resourceClaims,
    release,
  };
  const oneOf = (name: 'restartPolicy' | 'dnsPolicy' | 'preemptionPolicy', supported: readonly string[]): FieldError[] =>
    spec[name] ? validateEnum(at.child(name), spec[name], supported) : [required(at.child(name))];
  return [
    ...errors,
    ...validatePodClaims(spec, at.child('resourceClaims')),
    ...validateContainers(containers, pod, at.child('containers')),
    ...validateInitContainers(initContainers, containers, pod, at.child('initContainers')),
    ...validateEphemeralContainers(ephemeralContainers, [...containers, ...initContainers], pod, at.child('ephemeralContainers')),
    ...validatePodResources(spec, at.child('resources')),
    ...(spec.hostNetwork ? validateHostPorts(containers, at.child('containers')) : []),
    ...oneOf('restartPolicy', restartPolicies),
    ...oneOf('dnsPolicy', dnsPolicies),
    ...validateLabels(spec.nodeSelector, at.child('nodeSelector')),
    ...validatePodSecurity(spec, at),
    ...validateAffinity(spec.affinity, at.child('affinity')),
    ...validateDnsConfig(spec, at.child('dnsConfig')),
    ...validateGates(spec, at),
    ...validateTopologySpread(spec.topologySpreadConstraints ?? [], at.child('topologySpreadConstraints'), release),
    ...validateHostProcess(spec, at),
    ...(release.has('refusesDevicesInUserNamespaces') && !pod.hostUsers ? refuseDevices(spec, at) : []),
    ...validateHostnameOverride(spec, at.child('hostnameOverride')),
    ...validateFormat(at.child('serviceAccountName'), spec.serviceAccountName || undefined, isDns1123Subdomain),
    ...validateFormat(at.child('nodeName'), spec.nodeName || undefined, isDns1123Subdomain),
    ...validateFormat(at.child('activeDeadlineSeconds'), spec.activeDeadlineSeconds, (seconds) => isInRange(seconds, 1, maxInt32)),
    ...validateFormat(at.child('hostname'), spec.hostname, isDns1123Label),
    ...validateFormat(at.child('subdomain'), spec.subdomain, isDns1123Label),
    ...validateTolerations(spec.tolerations ?? [], at.child('tolerations')),
    ...validateHostAliases(spec, at.child('hostAliases')),
    ...validateFormat(at.child('priorityClassName'), spec.priorityClassName || undefined, isDns1123Subdomain),
    ...validateFormat(at.child('runtimeClassName'), spec.runtimeClassName, isDns1123Subdomain),
    ...(spec.preemptionPolicy === undefined ? [] : oneOf('preemptionPolicy', ['PreemptLowerPriority', 'Never'])),
    ...(spec.overhead ? validateResources({ limits: spec.overhead }, at.child('overhead')) : []),
    ...validateOs(spec, at),
    ...validateEnvFileVolumes(spec, at),
  ];
}

/** Validates a pod, except for the generic metadata rules. `onCreate` adds rules such as the ban on ephemeral containers. */
export function validatePod(pod: Pod, release: Release, onCreate = false): FieldError[] {
  const spec = pod.spec ?? { containers: [] };
  const at = path('spec');
  const { name, annotations } = pod.metadata;
  const errors = [
    ...validatePodAnnotations(annotations, spec, path('metadata', 'annotations')),
    ...validatePodSpec(spec, at, release, name),
  ];
  // Whitespace around an image name is allowed in a template, but not in a pod.
  for (const { container, at: place } of containersOf(spec, at)) {
    const { image = '' } = container;
    if (image.trim() !== image) errors.push(invalid(place.child('image'), image, 'must not have leading or trailing whitespace'));
  }
  if (!onCreate) return errors;
  if (spec.ephemeralContainers?.length) errors.push(forbiddenField(at.child('ephemeralContainers'), 'cannot be set on create'));
  if (spec.nodeName && spec.schedulingGates?.length)
    errors.push(forbiddenField(at.child('nodeName'), 'cannot be set until all schedulingGates have been cleared'));
  return [...errors, ...validateAppArmorAgreement(annotations, spec)];
}
