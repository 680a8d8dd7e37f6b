// Checks the string formats in a CRD's schema (kube-openapi's strfmt). An unknown format accepts any string.
import { maybeParseSchemaDuration, isDns1123Label, isDns1123Subdomain } from '#apimachinery';
import type { Release } from '#releases';
import { isUuid } from '#stdlib';
import { isLegacyCidr, isLegacyIp } from '../address-rules.ts';
import type { JsonSchema } from './json-schema.ts';

const byteText = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const timeOfDay = /^(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:.\d+)?(?:z|[+-]\d\d:\d\d)$/;
const hardwareAddress = /^(?:[0-9a-f]{2}([:-])[0-9a-f]{2}(?:\1[0-9a-f]{2})+|[0-9a-f]{4}(?:\.[0-9a-f]{4})+)$/i;
/** The hexadecimal digits in an Ethernet, EUI-64 and InfiniBand address. */
const HARDWARE_DIGITS: readonly number[] = [12, 16, 40];
const HOSTNAME_MAX = 255;
const LABEL_MAX = 63;

function isUuidOfVersion(text: string, version: '3' | '4' | '5'): boolean {
  const digits = text.replaceAll('-', '').toLowerCase();
  // Kubernetes checks the variant digit only for versions 4 and 5.
  return isUuid(text) && digits[12] === version && (version === '3' || '89ab'.includes(digits[16]!));
}

function isDate(text: string): boolean {
  if (!/^\d{4}-\d{2}-\d{2}$/.test(text)) return false;
  const time = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(time.getTime()) && time.toISOString().startsWith(text);
}

function isDateTime(text: string): boolean {
  const [date = '', time = ''] = text.toLowerCase().split('t');
  return isDate(date) && timeOfDay.test(time);
}

/** This is stricter than DNS: a name without dots may have a dash only in second place, and a top-level domain has only letters. */
function isHostname(text: string): boolean {
  const labels = text.split('.');
  if (text.length > HOSTNAME_MAX || labels.some(({ length }) => length > LABEL_MAX)) return false;
  if (labels.length === 1) return /^[\d\p{L}\p{S}]-?[\d\p{L}\p{S}]*$/u.test(text);
  return /^\p{L}{2,}$/u.test(labels.pop()!) && labels.every((label) => /^(?!-)[-\d\p{L}\p{S}]+(?<!-)$/u.test(label));
}

/** Accepts `kim@example.com` and `Kim <kim@example.com>`. */
function isEmail(text: string): boolean {
  const address = /^[^<>]*<([^<>]*)>$/.exec(text.trim())?.[1] ?? text.trim();
  const at = address.lastIndexOf('@');
  const isDotted = (part: string): boolean => part.split('.').every((atom) => /^[^\s()<>[\]:;@\\,"]+$/.test(atom));
  const local = address.slice(0, at);
  return at > 0 && (isDotted(local) || /^"[^"]+"$/.test(local)) && isDotted(address.slice(at + 1));
}

/** Accepts what can be the target of an HTTP request: an absolute URL, an absolute path or `*`. */
function isUri(text: string): boolean {
  if (/^[^?]*%(?![0-9a-f]{2})/i.test(text)) return false;
  const authority = /^[a-z][a-z0-9+.-]*:\/\/([^/?]*)/i.exec(text)?.[1];
  if (authority !== undefined) return /^(?:[^\s@]*@)?(?:\[[^\]]*\]|[^\s:]*)(?::\d*)?$/.test(authority);
  return text === '*' || /^(?:\/|[a-z][a-z0-9+.-]*:)/i.test(text);
}

/** Whether the digits' weighted sum is a multiple of `modulus`. An `X` counts as 10. */
function hasChecksum(digits: string, modulus: number, weigh: (digit: number, fromEnd: number) => number): boolean {
  const terms = [...digits].reverse().map((char, fromEnd) => weigh(char === 'X' ? 10 : Number(char), fromEnd));
  return terms.reduce((sum, term) => sum + term, 0) % modulus === 0;
}

function isIsbn10(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{9}[\dX]$/.test(digits) && hasChecksum(digits, 11, (digit, fromEnd) => digit * (fromEnd + 1));
}

function isIsbn13(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{13}$/.test(digits) && hasChecksum(digits, 10, (digit, fromEnd) => (fromEnd % 2 ? digit * 3 : digit));
}

/** Checks the length and the Luhn checksum. Of the issuer's prefix, it checks only the first digit. */
function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D/g, '');
  const doubled = (digit: number): number => (digit < 5 ? digit * 2 : digit * 2 - 9);
  return /^[3-6]\d{12,15}$/.test(digits) && hasChecksum(digits, 10, (digit, fromEnd) => (fromEnd % 2 ? doubled(digit) : digit));
}

function isRgbColor(text: string): boolean {
  const parts = /^rgb\((.*)\)$/.exec(text)?.[1]?.split(',') ?? [];
  return parts.length === 3 && parts.every((part) => /^(?:0|[1-9]\d*)$/.test(part.trim()) && Number(part) <= 255);
}

/** The checks by format name. Dashes in a name don't count. */
const checks: Readonly<Record<string, (text: string) => boolean>> = {
  bsonobjectid: (text) => /^[0-9a-f]{24}$/i.test(text),
  byte: (text) => text !== '' && byteText.test(text),
  cidr: (text) => isLegacyCidr(text).length === 0,
  creditcard: isCreditCard,
  date: isDate,
  datetime: isDateTime,
  duration: (text) => maybeParseSchemaDuration(text) !== undefined,
  email: isEmail,
  hexcolor: (text) => /^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$/.test(text),
  hostname: isHostname,
  ipv4: (text) => text.includes('.') && isLegacyIp(text).length === 0,
  ipv6: (text) => text.includes(':') && isLegacyIp(text).length === 0,
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  mac: (text) => hardwareAddress.test(text) && HARDWARE_DIGITS.includes(text.replace(/\W/g, '').length),
  password: () => true,
  rgbcolor: isRgbColor,
  ssn: (text) => /^\d{3}[- ]\d{2}[- ]\d{4}$/.test(text),
  uri: isUri,
  uuid: isUuid,
  uuid3: (text) => isUuidOfVersion(text, '3'),
  uuid4: (text) => isUuidOfVersion(text, '4'),
  uuid5: (text) => isUuidOfVersion(text, '5'),
};

const NAME_CHECKS: ReadonlyMap<string, (text: string) => boolean> = new Map([
  ['k8sshortname', (text: string) => isDns1123Label(text).length === 0],
  ['k8slongname', (text: string) => isDns1123Subdomain(text).length === 0],
]);

function checkOf(format: string, release: Release | undefined): ((text: string) => boolean) | undefined {
  const name = format.replaceAll('-', '');
  if (NAME_CHECKS.has(name) && release?.has('checksNameFormats')) return NAME_CHECKS.get(name);
  return Object.hasOwn(checks, name) ? checks[name] : undefined;
}

export function hasFormat(text: string, format: string, release?: Release): boolean {
  return checkOf(format, release)?.(text) ?? true;
}

/** Lists the formats of a schema's strings that Kubernetes doesn't know. */
export function unknownFormats(schema: JsonSchema | boolean | undefined, release?: Release): string[] {
  if (!schema || schema === true) return [];
  const { type, format = '', items, properties, additionalProperties } = schema;
  const own = type === 'string' && format && !checkOf(format, release) ? [format] : [];
  return [...own, ...[items, ...Object.values(properties ?? {}), additionalProperties].flatMap((each) => unknownFormats(each, release))];
}
