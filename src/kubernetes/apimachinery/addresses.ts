// Validates IP addresses and CIDRs (apimachinery's util/validation).
import { isCidr, isIpv4, isIpv6 } from '#stdlib';

/** Returns the error messages for a value that isn't an IPv4 or IPv6 address. */
export function isValidIp(value: string): string[] {
  return isIpv4(value) || isIpv6(value) ? [] : ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'];
}

/** Returns the error messages for a value that isn't a CIDR. */
export function isValidCidr(value: string): string[] {
  return isCidr(value) ? [] : ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'];
}
