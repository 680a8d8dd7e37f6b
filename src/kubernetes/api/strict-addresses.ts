// The feature gate StrictIPCIDRValidation refuses the spellings of IP addresses and ranges that programs read in different ways, such as
// 010.0.0.1 and 10.0.0.1/8. Each kind's own validation refuses what isn't an address at all.
import { invalid, path, type FieldError, type FieldPath, type KubeObject } from '#apimachinery';
import type { Release } from '#releases';
import { canonicalIp, networkAddress } from '#stdlib';
import { canonicalCidr } from './address-rules.ts';
import { sourceRangesAnnotation } from './core/service-validation.ts';
import type { Kind } from './kind.ts';

/** Whether an address has a decimal part with a leading 0. In the hexadecimal parts of an IPv6 address, that's allowed. */
const hasLeadingZero = (address: string): boolean => address.includes('.') && /(^|\.)0\d/.test(address.split(':').at(-1)!);
const isMapped = (address: string): boolean => address.includes(':') && !canonicalIp(address)!.includes(':');

function ipProblem(text: string): string | undefined {
  if (canonicalIp(text) === undefined) return undefined;
  if (hasLeadingZero(text)) return 'must not have leading 0s';
  return isMapped(text) ? 'must not be an IPv4-mapped IPv6 address' : undefined;
}

function cidrProblem(text: string): string | undefined {
  const cidr = canonicalCidr(text);
  if (cidr === undefined) return undefined;
  const [address = '', length = ''] = text.split('/');
  if (hasLeadingZero(address) || /^0\d/.test(length)) return 'must not have leading 0s in IP or prefix length';
  if (isMapped(address)) return 'must not have an IPv4-mapped IPv6 address';
  return networkAddress(cidr) === canonicalIp(address) ? undefined : 'must not have bits set beyond the prefix length';
}

/** The paths of a kind's addresses and ranges. A path leads through every item of a list. */
interface AddressFields {
  readonly ips?: readonly string[];
  readonly cidrs?: readonly string[];
}

const inPodSpec = (at: string): string[] => [`${at}.dnsConfig.nameservers`, `${at}.hostAliases.ip`];
const inPeers = (at: string): string[] => [`${at}.ipBlock.cidr`, `${at}.ipBlock.except`];
const WORKLOAD: AddressFields = { ips: inPodSpec('spec.template.spec') };
const LOAD_BALANCER = 'status.loadBalancer.ingress.ip';

const FIELDS: Readonly<Record<string, AddressFields>> = {
  Pod: { ips: [...inPodSpec('spec'), 'status.podIPs.ip', 'status.hostIPs.ip'] },
  PodTemplate: { ips: inPodSpec('template.spec') },
  ReplicationController: WORKLOAD,
  ReplicaSet: WORKLOAD,
  Deployment: WORKLOAD,
  DaemonSet: WORKLOAD,
  StatefulSet: WORKLOAD,
  Job: WORKLOAD,
  CronJob: { ips: inPodSpec('spec.jobTemplate.spec.template.spec') },
  Service: { ips: ['spec.clusterIPs', 'spec.externalIPs', LOAD_BALANCER], cidrs: ['spec.loadBalancerSourceRanges'] },
  Endpoints: { ips: ['subsets.addresses.ip', 'subsets.notReadyAddresses.ip'] },
  EndpointSlice: { ips: ['endpoints.addresses'] },
  Ingress: { ips: [LOAD_BALANCER] },
  NetworkPolicy: { cidrs: [...inPeers('spec.ingress.from'), ...inPeers('spec.egress.to')] },
  Node: { cidrs: ['spec.podCIDRs'] },
};

/** Errors name these fields differently. */
const NAMES_IN_ERRORS: Readonly<Record<string, string>> = { loadBalancerSourceRanges: 'LoadBalancerSourceRanges' };

type Found = readonly [at: FieldPath, text: string];

function textsAt(value: unknown, names: readonly string[], at: FieldPath): Found[] {
  if (value === undefined || value === null) return [];
  if (typeof value === 'string') return [[at, value.trim()]];
  if (Array.isArray(value)) return value.flatMap((item, index) => textsAt(item, names, at.index(index)));
  const [name = '', ...rest] = names;
  const inner = (value as Record<string, unknown>)[name];
  return inner === undefined ? [] : textsAt(inner, rest, at.child(NAMES_IN_ERRORS[name] ?? name));
}

const textsIn = (object: KubeObject, fields: readonly string[] = []): Found[] =>
  fields.flatMap((field) => {
    const [first = '', ...rest] = field.split('.');
    return textsAt(Reflect.get(object, first), rest, path(first));
  });

function rangesIn(kindName: string, object: KubeObject): Found[] {
  const listed = textsIn(object, FIELDS[kindName]?.cidrs);
  // A Service's annotation counts only if its field is empty.
  const annotated = kindName === 'Service' && listed.length === 0 && object.metadata.annotations?.[sourceRangesAnnotation];
  if (!annotated) return listed;
  return annotated.split(',').map((range) => [path('metadata', 'annotations').key(sourceRangesAnnotation), range.trim()]);
}

/** Refuses the ambiguous addresses and ranges of an object. An update may keep those that the stored object has, also in another place. */
export function validateStrictAddresses(
  { kind, ownSchema }: Pick<Kind, 'kind' | 'ownSchema'>,
  object: KubeObject,
  release: Release,
  old?: KubeObject,
): FieldError[] {
  const fields = FIELDS[kind];
  if (!fields || ownSchema || !release.has('StrictIPCIDRValidation')) return [];
  const check = (find: (each: KubeObject) => Found[], problemOf: (text: string) => string | undefined): FieldError[] => {
    let stored: Set<string> | undefined;
    return find(object).flatMap(([at, text]) => {
      const problem = problemOf(text);
      if (!problem) return [];
      stored ??= new Set(old && find(old).map(([, before]) => before));
      return stored.has(text) ? [] : [invalid(at, text, problem)];
    });
  };
  return [...check((each) => textsIn(each, fields.ips), ipProblem), ...check((each) => rangesIn(kind, each), cidrProblem)];
}
