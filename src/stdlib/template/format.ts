/** Go's fmt for the values of a template: %v and its relatives, Sprint and Sprintf. */
import { quoteGo } from '../quote.ts';
import { bytesOf, hexOf, textOf } from './strings.ts';
import { floatOf, GoFloat, isNil, isWhole, itemsOf, sortedEntries, treeGuard, typeName, typeOf } from './values.ts';

/** The exponent from which Go prints a float in exponent form (1e+06). It also does that below 1e-4. */
const EXPONENT_FROM = 6;

const withGoExponent = (text: string): string => text.replace(/e([+-])(\d)$/, 'e$10$2');

/** Formats a float with the fewest digits that round-trip. */
function floatText(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  const [, exponent = '0'] = value.toExponential().split('e');
  if (value !== 0 && (Number(exponent) < -4 || Number(exponent) >= EXPONENT_FROM)) return withGoExponent(value.toExponential());
  return String(value);
}

interface Directive {
  readonly flags: string;
  readonly width: number | undefined;
  readonly precision: number | undefined;
  readonly verb: string;
}

/** Formats an integer. Returns undefined if the verb doesn't apply to integers. */
function wholeText(value: bigint | number, { verb, flags }: Directive): string | undefined {
  const number = BigInt(value);
  const inBase = (base: number): string => number.toString(base);
  const code = Number(number);
  const plus = verb === 'v' ? '' : flags.includes('+') && number >= 0n ? '+' : flags.includes(' ') && number >= 0n ? ' ' : '';
  switch (verb) {
    case 'v':
    case 'd':
      return plus + inBase(10);
    case 'x':
      return (flags.includes('#') ? '0x' : '') + inBase(16);
    case 'X':
      return (flags.includes('#') ? '0X' : '') + inBase(16).toUpperCase();
    case 'o':
      return inBase(8);
    case 'b':
      return inBase(2);
    case 'c':
      return String.fromCodePoint(code);
    case 'q':
      return code === 34 ? `'"'` : code === 39 ? `'\\''` : `'${quoteGo(String.fromCodePoint(code)).slice(1, -1)}'`;
    case 'U':
      return `U+${inBase(16).toUpperCase().padStart(4, '0')}`;
    default:
      return undefined;
  }
}

/** Formats a float like Go's %f, which rounds ties to even and never uses an exponent. */
function fixedText(value: number, places: number): string {
  if (Math.abs(value) >= 1e21) return `${BigInt(value)}${(0).toFixed(places).slice(1)}`;
  const isTie = (Math.abs(value) * 2 ** (places + 1)) % 2 === 1;
  const cut = isTie ? value.toFixed(places + 1).replace(/\.?5$/, '') : '';
  return /[02468]$/.test(cut) ? cut : value.toFixed(places);
}

function fractionText(value: number, directive: Directive): string | undefined {
  const { verb, precision, flags } = directive;
  const plus = flags.includes('+') && verb !== 'v' && value >= 0 ? '+' : '';
  if (!Number.isFinite(value)) return floatText(value);
  if (verb === 'E' || verb === 'G') return fractionText(value, { ...directive, verb: verb.toLowerCase() })!.toUpperCase();
  if (verb === 'f' || verb === 'F') return plus + fixedText(value, precision ?? 6);
  if (verb === 'e') return plus + withGoExponent(value.toExponential(precision ?? 6));
  if (verb === 'v' || verb === 'g')
    return plus + (precision === undefined ? floatText(value) : String(Number(value.toPrecision(precision || 1))));
  return undefined;
}

function formatString(value: string, { verb, precision, flags }: Directive): string | undefined {
  const cut = precision === undefined ? value : [...value].slice(0, precision).join('');
  if (verb === 'v' && flags.includes('#')) return quoteGo(value);
  if (verb === 'v' || verb === 's') return cut;
  if (verb === 'q') return quoteGo(cut);
  if (verb === 'x') return hexOf(bytesOf(cut));
  return verb === 'X' ? hexOf(bytesOf(cut)).toUpperCase() : undefined;
}

/** Formats a string, boolean or number. Returns undefined if the verb doesn't apply to its type. */
function scalarText(value: unknown, directive: Directive): string | undefined {
  if (typeof value === 'string') return formatString(value, directive);
  if (typeof value === 'boolean') return 'vt'.includes(directive.verb) ? String(value) : undefined;
  return isWhole(value) ? wholeText(value, directive) : fractionText(floatOf(value)!, directive);
}

function formatted(value: unknown, directive: Directive, guard = treeGuard(), depth = 0): string {
  const { verb } = directive;
  guard(depth, value);
  if (verb === 'T') return padded(typeName(value), directive);
  if (isNil(value) && depth > 0 && directive.flags.includes('#')) return 'interface {}(nil)';
  if (isNil(value)) return verb === 'v' || depth > 0 ? padded('<nil>', directive) : `%!${verb}(<nil>)`;
  const type = typeOf(value);
  const text = type?.text ?? (value instanceof Uint8Array && 'sqxX'.includes(verb) ? textOf(value) : undefined);
  if (text !== undefined || typeof value !== 'object' || value instanceof GoFloat)
    return padded(scalarText(text ?? value, directive) ?? `%!${verb}(${typeName(value)}=${goText(value)})`, directive);
  const inner = (item: unknown): string => formatted(item, directive, guard, depth + 1);
  const items = itemsOf(value);
  if (verb === 'v' && directive.flags.includes('#')) {
    const parts = items?.map(inner) ?? sortedEntries(value).map(([key, item]) => `${inner(key)}:${inner(item)}`);
    return `${typeName(value)}{${parts.join(', ')}}`;
  }
  if (items) return `[${items.map(inner).join(' ')}]`;
  if (type?.kind) return `${type.kind === 'ptr' ? '&' : ''}{${Object.values(value).map(inner).join(' ')}}`;
  return `map[${sortedEntries(value)
    .map(([key, item]) => `${inner(key)}:${inner(item)}`)
    .join(' ')}]`;
}

/** A value as %v prints it. */
export const goText = (value: unknown): string =>
  typeof value === 'string' ? value : formatted(value, { flags: '', width: undefined, precision: undefined, verb: 'v' });

/** Formats a value in Go syntax, like %#v. */
export const goSource = (value: unknown): string =>
  isNil(value) ? 'interface {}(nil)' : formatted(value, { flags: '#', width: undefined, precision: undefined, verb: 'v' });

/** A value as %s prints it. */
export const goStringText = (value: unknown): string => formatted(value, { flags: '', width: undefined, precision: undefined, verb: 's' });

/** The largest width or precision, as in Go's fmt. */
const WIDTH_MAX = 1_000_000;

function padded(text: string, { flags, width = 0 }: Directive): string {
  if (width === 0) return text;
  const missing = width - [...text].length;
  if (missing <= 0) return text;
  if (flags.includes('-')) return text + ' '.repeat(missing);
  if (!flags.includes('0')) return ' '.repeat(missing) + text;
  const [, sign = '', digits = ''] = /^([+-]?)(.*)$/s.exec(text)!;
  return sign + '0'.repeat(missing) + digits;
}

const DIRECTIVE = /%([-+# 0]*)(?:\[(\d+)\])?(\*|\d+)?(?:\.(\*|\d*))?(?:\[(\d+)\])?([^]?)/gu;

export function sprintf(format: string, values: readonly unknown[]): string {
  let next = 0;
  let isReordered = false;
  const take = (): unknown => values[next++];
  const countOf = (text: string | undefined): number | undefined =>
    text === undefined ? undefined : text === '*' ? Number(take()) : Number(text || 0);
  const text = format.replace(
    DIRECTIVE,
    (_, flags: string, first?: string, width?: string, precision?: string, second?: string, verb = '') => {
      if (verb === '%') return '%';
      if (verb === '') return '%!(NOVERB)';
      const position = first ?? second;
      const wide = countOf(width);
      const exact = countOf(precision);
      if (Math.abs(wide ?? 0) > WIDTH_MAX) return '%!(BADWIDTH)';
      if ((exact ?? 0) > WIDTH_MAX) return '%!(BADPREC)';
      if (position !== undefined) [next, isReordered] = [Number(position) - 1, true];
      if (next >= values.length) return position === undefined ? `%!${verb}(MISSING)` : `%!${verb}(BADINDEX)`;
      const directive: Directive = {
        flags: wide !== undefined && wide < 0 ? `${flags}-` : flags,
        width: wide && Math.abs(wide),
        precision: exact,
        verb,
      };
      return formatted(take(), directive);
    },
  );
  if (isReordered || next >= values.length) return text;
  const extra = values
    .slice(next)
    .map((value) => (value === undefined || value === null ? '<nil>' : `${typeName(value)}=${goText(value)}`));
  return `${text}%!(EXTRA ${extra.join(', ')})`;
}

/** Like Go's Sprint, which adds a space between two values only if neither is a string. */
export const sprint = (values: readonly unknown[]): string =>
  values
    .map((value, at) => (at > 0 && typeof value !== 'string' && typeof values[at - 1] !== 'string' ? ' ' : '') + goText(value))
    .join('');
