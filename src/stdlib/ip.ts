/** IP addresses and CIDR ranges. The lab's network is IPv4; IPv6 only has to be validated and compared. */

/** Returns whether the text is a valid IPv4 address. As in Go, an octet can't have a leading zero. */
export function isIpv4(text: string): boolean {
  const octets = text.split('.');
  return octets.length === 4 && octets.every((octet) => /^(0|[1-9]\d{0,2})$/.test(octet) && Number(octet) <= 255);
}

/** Returns whether the text is four numbers joined by dots, even out of range. Programs treat that as an IP address, not a host name. */
export const isDottedQuad = (text: string): boolean => /^\d+\.\d+\.\d+\.\d+$/.test(text);

export function isIpv6(text: string): boolean {
  const halves = text.split('::');
  if (halves.length > 2) return false;
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  let count = groups.length;
  if (halves.at(-1)!.includes('.')) {
    if (!isIpv4(groups.pop()!)) return false;
    count++;
  }
  if (!groups.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))) return false;
  return halves.length === 2 ? count < 8 : count === 8;
}

/** Returns whether the text is a valid IPv4 or IPv6 address with a prefix length. */
export function isCidr(text: string): boolean {
  const [address = '', length = '', ...rest] = text.split('/');
  const lengthMax = isIpv4(address) ? 32 : isIpv6(address) ? 128 : -1;
  return rest.length === 0 && /^\d{1,3}$/.test(length) && Number(length) <= lengthMax;
}

/** Returns whether the text is a valid IPv4 address with a prefix length. */
export const isIpv4Cidr = (text: string): boolean => isCidr(text) && !text.includes(':');

const DOT = 46;
const ZERO = 48;

/** Converts the IPv4 address in the first `length` characters to a number, or to NaN. Every connection needs this, so it allocates nothing. */
export function ipv4ToNumber(text: string, length = text.length): number {
  let sum = 0;
  let octet = 0;
  for (let at = 0; at < length; at++) {
    const code = text.charCodeAt(at);
    if (code === DOT) sum = (sum + octet) * 256;
    else if (code < ZERO || code > ZERO + 9) return NaN;
    octet = code === DOT ? 0 : octet * 10 + code - ZERO;
  }
  return sum + octet;
}

export const numberToIpv4 = (value: number): string => [24, 16, 8, 0].map((shift) => Math.floor(value / 2 ** shift) % 256).join('.');

/** Returns the prefix length of a mask such as `255.255.255.0`, or undefined if the text isn't one. */
export function netmaskLength(mask: string): number | undefined {
  if (!isIpv4(mask)) return undefined;
  const length = Math.clz32(~ipv4ToNumber(mask));
  return ipv4ToNumber(mask) === 2 ** 32 - 2 ** (32 - length) ? length : undefined;
}

export interface Ipv4Range {
  /** The network address, as a number. */
  readonly base: number;
  /** How many addresses the range holds, including the network and broadcast addresses. */
  readonly size: number;
}

/** Returns the address range of an IPv4 CIDR such as `10.96.0.0/12`. The CIDR must be valid. */
export function ipv4Range(cidr: string): Ipv4Range {
  const [address = '', length = '32'] = cidr.split('/');
  const size = 2 ** (32 - Number(length));
  return { base: Math.floor(ipv4ToNumber(address) / size) * size, size };
}

/** Returns whether an IPv4 CIDR contains the address. */
export function cidrContains(cidr: string, address: string): boolean {
  const slash = cidr.indexOf('/');
  const size = 2 ** (32 - Number(cidr.slice(slash + 1)));
  return Math.floor(ipv4ToNumber(cidr, slash) / size) === Math.floor(ipv4ToNumber(address) / size);
}

function ipv6ToBigInt(address: string): bigint {
  const last = address.slice(address.lastIndexOf(':') + 1);
  const isMapped = last.includes('.');
  const [head = [], tail] = (isMapped ? `${address.slice(0, -last.length)}0:0` : address)
    .split('::')
    .map((half) => half.split(':').filter(Boolean));
  const groups = tail ? [...head, ...Array<string>(8 - head.length - tail.length).fill('0'), ...tail] : head;
  return groups.reduce((sum, group) => sum * 65_536n + BigInt(`0x${group}`), 0n) + BigInt(isMapped ? ipv4ToNumber(last) : 0);
}

function parseCidr(cidr: string): { value: bigint; bits: number; length: number } {
  const [address = '', length] = cidr.split('/');
  const isV6 = address.includes(':');
  return { value: isV6 ? ipv6ToBigInt(address) : BigInt(ipv4ToNumber(address)), bits: isV6 ? 128 : 32, length: Number(length) };
}

/** Returns whether one CIDR lies within another and is smaller. Both must be valid. */
export function isStrictSubnet(cidr: string, of: string): boolean {
  const [inner, outer] = [parseCidr(cidr), parseCidr(of)];
  const shift = BigInt(outer.bits - outer.length);
  return inner.bits === outer.bits && inner.length > outer.length && inner.value >> shift === outer.value >> shift;
}

function formatIpv6(value: bigint): string {
  const groups = Array.from({ length: 8 }, (_, index) => ((value >> BigInt(112 - 16 * index)) & 0xffffn).toString(16));
  const text = `:${groups.join(':')}:`;
  const longestZeros = (text.match(/(?::0){2,}(?=:)/g) ?? []).reduce((longest, run) => (run.length > longest.length ? run : longest), '');
  return (longestZeros ? text.replace(`${longestZeros}:`, '::') : text).replace(/^:(?!:)|(?<!:):$/g, '');
}

/** Returns an address in its standard spelling, or undefined if the text isn't one. Leading zeros and IPv4-mapped addresses are accepted. */
export function canonicalIp(text: string): string | undefined {
  if (isDottedQuad(text)) {
    const octets = text.split('.').map(Number);
    return octets.every((octet) => octet <= 255) ? octets.join('.') : undefined;
  }
  if (!isIpv6(text)) return undefined;
  const value = ipv6ToBigInt(text);
  return value >> 32n === 0xffffn ? numberToIpv4(Number(value & 0xffffffffn)) : formatIpv6(value);
}

/** Returns the first address of a valid CIDR. */
export function networkAddress(cidr: string): string {
  const { value, bits, length } = parseCidr(cidr);
  const shift = BigInt(bits - length);
  const first = (value >> shift) << shift;
  return bits === 32 ? numberToIpv4(Number(first)) : formatIpv6(first);
}
