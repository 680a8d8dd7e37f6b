// Checks the string formats in a CRD's schema (kube-openapi's strfmt). An unknown format accepts any string.
import { isValidCidr, isValidIp } from '#apimachinery';
import { tryParseDuration } from '#stdlib';
import { isLegacyIp } from '../address-rules.ts';
import type { JsonSchema } from './json-schema.ts';

const anyUuid = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i;
const randomUuid = /^[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$/i;
const byteText = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const dateTime = /^\d{4}-\d{2}-\d{2}[Tt ]\d{2}:\d{2}:\d{2}(?:\.\d+)?(?:[Zz]|[+-]\d{2}:?\d{2})$/;
const hostname = /^(?=.{1,255}$)[a-zA-Z0-9_](?:[a-zA-Z0-9_-]{0,62})?(?:\.[a-zA-Z0-9_](?:[a-zA-Z0-9_-]{0,62})?)*\.?$/;

function isDate(text: string): boolean {
  if (!/^\d{4}-\d{2}-\d{2}$/.test(text)) return false;
  const time = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(time.getTime()) && time.toISOString().startsWith(text);
}

const isDuration = (text: string): boolean =>
  tryParseDuration(text) !== undefined ||
  /^\d+ *(ns|us|µs|ms|s|m|h|d|w|nanos?|micros?|millis?|seconds?|minutes?|hours?|days?|weeks?)$/.test(text);

function isUri(text: string): boolean {
  return /^[a-zA-Z][a-zA-Z0-9+.-]*:.+$/.test(text) || text.startsWith('/');
}

const checks: Readonly<Record<string, (text: string) => boolean>> = {
  bsonobjectid: (text) => /^[0-9a-f]{24}$/i.test(text),
  byte: (text) => byteText.test(text),
  cidr: (text) => isValidCidr(text).length === 0,
  date: isDate,
  'date-time': (text) => dateTime.test(text) && !Number.isNaN(new Date(text).getTime()),
  datetime: (text) => dateTime.test(text) && !Number.isNaN(new Date(text).getTime()),
  duration: isDuration,
  email: (text) => /^[^\s@<>]+@[^\s@<>]+$/.test(text),
  hexcolor: (text) => /^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$/.test(text),
  hostname: (text) => hostname.test(text),
  ipv4: (text) => text.includes('.') && isLegacyIp(text).length === 0,
  ipv6: (text) => text.includes(':') && isValidIp(text).length === 0,
  mac: (text) => /^[0-9a-f]{2}([:-][0-9a-f]{2}){5}$/i.test(text),
  uri: isUri,
  uuid: (text) => anyUuid.test(text),
  uuid3: (text) => /^[0-9a-f]{8}-?[0-9a-f]{4}-?3[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i.test(text),
  uuid4: (text) => randomUuid.test(text),
  uuid5: (text) => /^[0-9a-f]{8}-?[0-9a-f]{4}-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$/i.test(text),
};

export function hasFormat(text: string, format: string): boolean {
  return checks[format]?.(text) ?? true;
}

/** The formats that Kubernetes knows but the lab doesn't check. */
const UNCHECKED = 'creditcard isbn isbn10 isbn13 password rgbcolor ssn'.split(' ');

/** Lists the formats of a schema's strings that Kubernetes doesn't know. */
export function unknownFormats(schema: JsonSchema | boolean | undefined): string[] {
  if (!schema || schema === true) return [];
  const { type, format = '', items, properties, additionalProperties } = schema;
  const name = format.replaceAll('-', '');
  const own = type === 'string' && format && !Object.hasOwn(checks, name) && !UNCHECKED.includes(name) ? [format] : [];
  return [...own, ...[items, ...Object.values(properties ?? {}), additionalProperties].flatMap(unknownFormats)];
}
