// Validates the IP addresses and host names in networking kinds (util/validation ip.go). Fields that existed before 1.33 accept
// spellings such as 010.0.0.1 with a warning, until strict-addresses.ts refuses them.
import {
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  isValidCidr,
  isValidIp,
  required,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { canonicalIp, cidrContains, networkAddress, quoteGo } from '#stdlib';
import { validateFormat } from './field-rules.ts';

export const futureRelease = 'will be considered invalid in a future Kubernetes release';

/** The transport protocols of a port, in the order that errors list them. */
export const portProtocols: readonly string[] = ['SCTP', 'TCP', 'UDP'];

/** Returns an address's IP family, or undefined if the text isn't an IP address. */
export function ipFamilyOf(text: string): 'IPv4' | 'IPv6' | undefined {
  const address = canonicalIp(text);
  if (address === undefined) return undefined;
  return address.includes(':') ? 'IPv6' : 'IPv4';
}

/** Returns a CIDR in its standard spelling with the host bits kept, or undefined if the text isn't a CIDR. */
export function canonicalCidr(text: string): string | undefined {
  const [, address = '', length] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  const canonical = canonicalIp(address) ?? '';
  // The prefix length of an IPv4-mapped range includes the 96 bits before the IPv4 address.
  const isMapped = address.includes(':') && !canonical.includes(':');
  const cidr = `${canonical}/${Number(length) - (isMapped ? 96 : 0)}`;
  return isValidCidr(cidr).length === 0 ? cidr : undefined;
}

/** Checks an IP address, allowing legacy spellings such as 010.0.0.1. */
export const isLegacyIp = (text: string): string[] => isValidIp(canonicalIp(text) ?? '');

/** Checks a CIDR, allowing legacy spellings such as 010.0.0.0/8. */
export const isLegacyCidr = (text: string): string[] => isValidCidr(canonicalCidr(text) ?? '');

/** Checks an address that other machines must be able to reach. */
export function isRoutableIp(text: string): string[] {
  const address = canonicalIp(text);
  if (address === undefined) return [...isValidIp(''), 'must be a valid IP address'];
  const isIn = (cidr: string, ipv6: RegExp): boolean => (address.includes(':') ? ipv6.test(address) : cidrContains(cidr, address));
  if (isIn('0.0.0.0/32', /^::$/)) return [`may not be unspecified (${text})`];
  if (isIn('127.0.0.0/8', /^::1$/)) return ['may not be in the loopback range (127.0.0.0/8, ::1/128)'];
  if (isIn('169.254.0.0/16', /^fe[89ab][\da-f]:/)) return ['may not be in the link-local range (169.254.0.0/16, fe80::/10)'];
  return isIn('224.0.0.0/24', /^ff[\da-f]2:/) ? ['may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'] : [];
}

/** Warns about an address that isn't in its standard spelling. */
export function ipWarnings(at: FieldPath, text: string | undefined): string[] {
  const address = text && canonicalIp(text);
  if (!text || !address || address === text) return [];
  return address.includes(':')
    ? [`${String(at)}: IPv6 address ${quoteGo(text)} should be in RFC 5952 canonical format (${quoteGo(address)})`]
    : [`${String(at)}: non-standard IP address ${quoteGo(text)} ${futureRelease}: use ${quoteGo(address)}`];
}

/** Warns about a range that has host bits set or isn't in its standard spelling. */
export function cidrWarnings(at: FieldPath, text: string): string[] {
  const cidr = canonicalCidr(text);
  if (cidr === undefined) return [];
  const [address = '', length = ''] = cidr.split('/');
  const network = `${networkAddress(cidr)}/${length}`;
  const isV6 = address.includes(':');
  const start = `${String(at)}: `;
  const single = quoteGo(`${address}/${isV6 ? 128 : 32}`);
  const warnings =
    network === cidr
      ? []
      : [`${start}CIDR value ${quoteGo(text)} is ambiguous in this context (should be ${quoteGo(network)} or ${single}?)`];
  if (cidr === text) return warnings;
  if (!isV6) return [...warnings, `${start}non-standard CIDR value ${quoteGo(text)} ${futureRelease}: use ${quoteGo(network)}`];
  return warnings.length
    ? warnings
    : [`${start}IPv6 CIDR value ${quoteGo(text)} should be in RFC 5952 canonical format (${quoteGo(cidr)})`];
}

/** Checks a domain name with at least two labels, which may end in a dot. */
export function validateDomainName(at: FieldPath, text: string): FieldError[] {
  if (!text) return [required(at)];
  const name = text.replace(/\.$/, '');
  const problems = isDns1123Subdomain(name);
  if (problems.length) return [invalid(at, name, problems.join(','))];
  if (!name.includes('.')) return [invalid(at, name, 'should be a domain with at least two segments separated by dots')];
  return name.split('.').flatMap((label) => validateFormat(at, label, isDns1123Label));
}

/** Checks the host name of a load balancer's status. */
export function isLoadBalancerHostname(text: string): string[] {
  return [...isDns1123Subdomain(text), ...(canonicalIp(text) ? ['must be a DNS name, not an IP address'] : [])];
}
