// Formats values as Go's %#v does, for validation errors about structs, maps and slices.
import { formatGoStringMap, goValue, maybeParseQuantity, maybeParseTime, type GoValue } from '#apimachinery';
import { quoteGo } from '#stdlib';
import { fieldValue } from './values.ts';
import { goFields, goTypeName } from './types.ts';
import { goJson } from './json.ts';

/** Fakes the address that Go prints for a nested pointer. It's a hash of the value, so that replays print the same text. */
function address(value: unknown): string {
  let hash = 0x811c9dc5;
  for (const char of JSON.stringify(value, (_, item: unknown) => (typeof item === 'bigint' ? String(item) : item)))
    hash = Math.imul(hash ^ char.charCodeAt(0), 0x01000193) >>> 0;
  return `0xc0${(hash & 0xfffffff8).toString(16).replace('-', '').padStart(8, '0')}`;
}

/** Prints resource.Quantity's internal fields: 1500m is 1500 at scale -3, and binary amounts are in whole units. */
function quantitySyntax(value: unknown): string {
  const text = value === undefined ? '' : String(value);
  const format = text === '' ? '' : /[KMGTPE]i$/.test(text) ? 'BinarySI' : /\d[eE][-+]?\d+$/.test(text) ? 'DecimalExponent' : 'DecimalSI';
  const [, sign = '', whole = '', fraction = '', suffix = ''] = /^([-+]?)(\d*)(?:\.(\d*))?(.*)$/s.exec(text) ?? [];
  const scales: Readonly<Record<string, number>> = { n: -9, u: -6, m: -3, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 };
  const scale = format === 'BinarySI' ? 0 : (scales[suffix] ?? Number(/^[eE]([-+]?\d+)$/.exec(suffix)?.[1] ?? 0)) - fraction.length;
  const units =
    format === 'BinarySI' ? (maybeParseQuantity(text)?.nanos ?? 0n) / 1_000_000_000n : BigInt(`${sign}${whole}${fraction}` || 0);
  return `resource.Quantity{i:resource.int64Amount{value:${units}, scale:${scale}}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:${quoteGo(text)}, Format:${quoteGo(format)}}`;
}

const months = 'January February March April May June July August September October November December'.split(' ');

function timeSyntax(value: unknown): string {
  const at = maybeParseTime(value as string | undefined);
  if (at === undefined) return 'time.Date(1, time.January, 1, 0, 0, 0, 0, time.UTC)';
  const date = new Date(at);
  const clock = [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds(), date.getUTCMilliseconds() * 1_000_000].join(', ');
  return `time.Date(${date.getUTCFullYear()}, time.${months[date.getUTCMonth()]!}, ${date.getUTCDate()}, ${clock}, time.Local)`;
}

function pointerSyntax(type: string, value: unknown): string {
  if (type === '*t') return value ? timeSyntax(value) : '<nil>';
  return `(${goTypeName(type)})(${value === undefined || value === null ? 'nil' : address(value)})`;
}

/** Formats a value as Go's %#v does. `type` uses the notation in types.ts. */
function syntax(type: string, value: unknown): string {
  if (type.startsWith('*')) return pointerSyntax(type, value);
  if (type === 's' || type.startsWith('s!')) return quoteGo(typeof value === 'string' ? value : '');
  if (type === 'b') return String(value === true);
  if (type === 't') return timeSyntax(value);
  if (type === 'i' || type === 'i32') return String(value ?? 0);
  if (type === 'q') return quantitySyntax(value);
  if (type === 'I') {
    const isText = typeof value === 'string';
    return `intstr.IntOrString{Type:${isText ? 1 : 0}, IntVal:${isText ? 0 : String(value ?? 0)}, StrVal:${quoteGo(isText ? value : '')}}`;
  }
  const isNil = value === undefined || value === null;
  if (isNil && (type === 'm' || type === 'R' || type.startsWith('[]'))) return `${goTypeName(type)}(nil)`;
  if (type === 'm') return formatGoStringMap(value as Record<string, string>);
  if (type === 'R') {
    const amounts = Object.entries(value as object).sort(([a], [b]) => (a < b ? -1 : 1));
    return `core.ResourceList{${amounts.map(([name, amount]) => `${quoteGo(name)}:${quantitySyntax(amount)}`).join(', ')}}`;
  }
  if (type.startsWith('[]')) return `${goTypeName(type)}{${(value as unknown[]).map((item) => syntax(type.slice(2), item)).join(', ')}}`;
  const fields = goFields(type).map((field) => `${field.name}:${syntax(field.type, fieldValue(value, field.json))}`);
  return `${goTypeName(type)}{${fields.join(', ')}}`;
}

/** Formats an error's invalid value. `type` uses the notation in types.ts. A top-level pointer is dereferenced, as in real errors. */
export function goSyntax(type: string, value: unknown): GoValue {
  const isNilPointer = type.startsWith('*') && (value === undefined || value === null);
  return goValue(isNilPointer ? '"null"' : syntax(type.replace(/^\*/, ''), value), goJson(type, value));
}
