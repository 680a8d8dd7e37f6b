// The functions that Kubernetes adds to CEL for IP addresses and CIDRs.
import { isIpv4, isIpv6 } from '#stdlib';
import { CelError, Network, stringOf } from './values.ts';

const BITS = { 4: 32, 6: 128 } as const;

/** Returns the bits of a valid address as zeros and ones. */
function bitsOf(text: string): string {
  const binary = (value: number, width: number): string => value.toString(2).padStart(width, '0');
  if (!text.includes(':'))
    return text
      .split('.')
      .map((octet) => binary(Number(octet), 8))
      .join('');
  const groups = (part: string): string =>
    part
      .split(':')
      .filter(Boolean)
      .map((group) => (group.includes('.') ? bitsOf(group) : binary(parseInt(group, 16), 16)))
      .join('');
  const [head = '', tail = ''] = text.split('::').map(groups);
  return head.padEnd(BITS[6] - tail.length, '0') + tail;
}

/** Writes an address in its canonical form, in which `::` stands for the longest run of two or more zero groups. */
function formatBits(bits: string): string {
  if (bits.length === BITS[4])
    return bits
      .match(/.{8}/g)!
      .map((octet) => parseInt(octet, 2))
      .join('.');
  const text = bits
    .match(/.{16}/g)!
    .map((group) => parseInt(group, 2).toString(16))
    .join(':');
  const [longest] = [...text.matchAll(/\b0(?::0)+\b/g)].sort((a, b) => b[0].length - a[0].length);
  if (!longest) return text;
  return `${text.slice(0, longest.index).replace(/:$/, '')}::${text.slice(longest.index + longest[0].length + 1)}`;
}

function parseAddress(text: string): Network | undefined {
  if (!isIpv4(text) && !isIpv6(text)) return undefined;
  const bits = bitsOf(text);
  // Kubernetes refuses IPv4 addresses that are mapped to IPv6.
  return /^0{80}1{16}/.test(bits) ? undefined : new Network(bits, undefined, formatBits(bits));
}

function parseCidr(text: string): Network | undefined {
  const [, address = '', length] = /^(.+)\/(0|[1-9]\d*)$/.exec(text) ?? [];
  const bits = parseAddress(address)?.bits;
  return bits && Number(length) <= bits.length ? new Network(bits, Number(length), `${formatBits(bits)}/${length}`) : undefined;
}

function address(value: unknown): Network {
  if (value instanceof Network && value.prefixLength === undefined) return value;
  const parsed = parseAddress(stringOf(value));
  if (!parsed) throw new CelError(`IP Address "${stringOf(value)}" parse error during conversion from string`);
  return parsed;
}

function cidr(value: unknown): Network {
  if (value instanceof Network && value.prefixLength !== undefined) return value;
  const parsed = parseCidr(stringOf(value));
  if (!parsed) throw new CelError(`network address parse error during conversion from string: ${stringOf(value)}`);
  return parsed;
}

const contains = (outer: Network, inner: Network): boolean =>
  outer.bits.length === inner.bits.length &&
  outer.prefixLength! <= (inner.prefixLength ?? Infinity) &&
  inner.bits.startsWith(outer.bits.slice(0, outer.prefixLength));

/** Creates a CEL method that checks whether an IP address is in any of these CIDRs. */
const isIn =
  (...ranges: string[]) =>
  (value: unknown): boolean =>
    ranges.some((range) => contains(cidr(range), address(value)));

/** Functions without a receiver, such as `isIP(x)`. */
export const networkFunctions = Object.freeze({
  ip: address,
  'ip.isCanonical': (value: unknown) => address(value).text === value,
  cidr,
  isIP: (value: unknown) => parseAddress(stringOf(value)) !== undefined,
  isCIDR: (value: unknown) => parseCidr(stringOf(value)) !== undefined,
});

/** The functions that are called on an address or a CIDR: `ip(x).family()`. */
export const networkMethods = Object.freeze({
  family: (value: unknown) => (address(value).bits.length === BITS[4] ? 4 : 6),
  isUnspecified: (value: unknown) => !address(value).bits.includes('1'),
  isLoopback: isIn('127.0.0.0/8', '::1/128'),
  isLinkLocalUnicast: isIn('169.254.0.0/16', 'fe80::/10'),
  isLinkLocalMulticast: isIn('224.0.0.0/24', 'ff02::/16'),
  isGlobalUnicast: (value: unknown) =>
    !isIn('0.0.0.0/32', '255.255.255.255/32', '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/4', '::/127', 'fe80::/10', 'ff00::/8')(value),
  containsIP: (range: unknown, value: unknown) => contains(cidr(range), address(value)),
  containsCIDR: (range: unknown, value: unknown) => contains(cidr(range), cidr(value)),
  masked(range: unknown) {
    const { bits, prefixLength } = cidr(range);
    return cidr(`${formatBits(bits.slice(0, prefixLength).padEnd(bits.length, '0'))}/${prefixLength}`);
  },
  prefixLength: (range: unknown) => cidr(range).prefixLength,
  ip: (range: unknown) => address(cidr(range).text.split('/')[0]),
});
