/** Writes YAML as sigs.k8s.io/yaml does, with sorted keys, unindented lists and Go's quoting rules. */

const RESOLVES_TO_OTHER =
  /^(?:~|null|Null|NULL|true|True|TRUE|false|False|FALSE|yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF|y|Y|n|N|<<|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/;
const NUMBER =
  /^[-+]?(?:0[bB][01_]+|0[oO]?[0-7_]+|0[xX][0-9a-fA-F_]+|[0-9][0-9_]*(?:\.[0-9_]*)?(?:[eE][-+]?[0-9]+)?|\.[0-9]+(?:[eE][-+]?[0-9]+)?)$/;
const SEXAGESIMAL = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/;
const TIMESTAMP =
  /^\d{4}-(?:0?[1-9]|1[0-2])-(?:0?[1-9]|[12]\d|3[01])(?:[Tt]\d\d?:\d\d?:\d\d?(?:\.\d+)?(?:Z|[-+]\d\d:\d\d)| +\d\d?:\d\d?:\d\d?(?:\.\d+)?)?$/;

/** The characters that libyaml escapes, including everything beyond U+FFFF, such as emoji. */
export const UNPRINTABLE: RegExp = /[^\n -~\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/;
/** The longest key that is written as `key: value`. A longer key is written after `? `, on a line of its own. */
const SIMPLE_KEY_LENGTH_MAX = 128;

/** Whether Go would read the text as a number. A float that overflows, such as the commit hash `1234e567`, stays a string. */
const isNumber = (text: string): boolean => NUMBER.test(text) && Math.abs(Number(text)) !== Infinity;

export function plainAllowed(text: string): boolean {
  if (text === '' || /^ | $/.test(text) || text.includes('\n')) return false;
  if (/^[,[\]{}#&*!|>'"%@`]/.test(text) || /^[-?:]( |$)/.test(text) || /^(---|\.\.\.)/.test(text)) return false;
  return !/: |:$| #/.test(text);
}

function escapedParts(text: string): string[] {
  const escapes: Readonly<Record<string, string>> = {
    '"': '\\"',
    '\\': '\\\\',
    '\n': '\\n',
    '\r': '\\r',
    '\t': '\\t',
    '\0': '\\0',
    '\x07': '\\a',
    '\b': '\\b',
    '\x0b': '\\v',
    '\f': '\\f',
    '\x1b': '\\e',
    '\u2028': '\\L',
    '\u2029': '\\P',
  };
  const escaped = [...text].map((char) => {
    const code = char.codePointAt(0)!;
    if (escapes[char]) return escapes[char];
    if (code < 0x20 || code === 0x7f) return `\\x${code.toString(16).padStart(2, '0').toUpperCase()}`;
    if (code >= 0x80 && code < 0xa0) return `\\x${code.toString(16).toUpperCase()}`;
    const digits = code.toString(16).toUpperCase();
    return code > 0xffff ? `\\U${digits.padStart(8, '0')}` : code === 0xfeff || code > 0xfffd ? `\\u${digits}` : char;
  });
  return escaped;
}

/** The column beyond which a line is broken at the next single space, as libyaml does. */
const WIDTH = 80;

/** A scalar's starting column, and the indentation of its continuation lines. */
interface Place {
  readonly column: number;
  readonly continuation: string;
}

/** Joins characters and wraps lines where libyaml would. A quoted scalar never breaks at its first or last character. */
function folded(parts: readonly string[], { column, continuation }: Place, style: 'plain' | 'single' | 'double'): string {
  let result = '';
  let at = column;
  let afterSpace = false;
  for (const [index, part] of parts.entries()) {
    const isInside = style === 'plain' || (index > 0 && index < parts.length - 1);
    const isBeforeSpace = parts[index + 1] === ' ';
    if (part === ' ' && !afterSpace && at > WIDTH && isInside && (style === 'double' || !isBeforeSpace)) {
      result += `\n${continuation}`;
      at = continuation.length;
      if (style === 'double' && isBeforeSpace) {
        result += '\\';
        at++;
      }
    } else {
      result += part;
      at += [...part].length;
    }
    afterSpace = part === ' ';
  }
  return result;
}

export function doubleQuoted(text: string, place?: Place): string {
  const parts = escapedParts(text);
  return `"${place ? folded(parts, { ...place, column: place.column + 1 }, 'double') : parts.join('')}"`;
}

function textScalar(text: string, indent: string, column?: number, isPretty = false): string {
  const place = column === undefined || isPretty ? undefined : { column, continuation: `${indent}  ` };
  if (RESOLVES_TO_OTHER.test(text) || isNumber(text) || SEXAGESIMAL.test(text) || TIMESTAMP.test(text) || text === '')
    return doubleQuoted(text, place);
  if (UNPRINTABLE.test(isPretty && text.includes('\n') ? text.replaceAll('\t', '') : text)) return doubleQuoted(text, place);
  if (text.includes('\n')) {
    if (/ (?:\n|$)/.test(text)) return doubleQuoted(text, place);
    const chomp = text.endsWith('\n') ? (text.endsWith('\n\n') || text === '\n' ? '+' : '') : '-';
    const hint = /^[ \n]/.test(text) ? '2' : '';
    const lines = text.replace(/\n$/, '').split('\n');
    return `|${hint}${chomp}\n${lines.map((line) => (line === '' ? '' : `${indent}  ${line}`)).join('\n')}`;
  }
  if (plainAllowed(text)) return place && text.includes(' ') ? folded([...text], place, 'plain') : text;
  const parts = [...text].map((char) => (char === "'" ? "''" : char));
  return `'${place ? folded(parts, { ...place, column: place.column + 1 }, 'single') : parts.join('')}'`;
}

/**
 * Formats a number as Go does. A whole number is written as an integer unless `isPretty` is set. Other numbers get an exponent if they're
 * at least 1e+06 or below 0.0001.
 */
export function numberScalar(value: number, isPretty: boolean): string {
  const size = Math.abs(value);
  const isInteger = Number.isInteger(value) && !isPretty && value < 2 ** 64 && value >= -(2 ** 63);
  return isInteger || size === 0 || (size >= 1e-4 && size < 1e6) ? String(value) : value.toExponential().replace(/(?<=e[-+])\d$/, '0$&');
}

const isEmptyCollection = (value: unknown): boolean => typeof value === 'object' && value !== null && Object.keys(value).length === 0;

function scalar(value: unknown, indent: string, column: number, isPretty: boolean): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return textScalar(value, indent, column, isPretty);
  if (typeof value === 'number') return numberScalar(value, isPretty);
  if (Array.isArray(value)) return '[]';
  return typeof value === 'object' ? '{}' : String(value as boolean | bigint);
}

const LETTER = /\p{L}/u;

/** Returns a key's sort rank at a position: the value and width of the run of digits there. A letter sorts after every number. */
function rankAt(key: string, at: number): { readonly value: bigint | number; readonly width: number } {
  if (LETTER.test(key[at]!)) return { value: Infinity, width: 0 };
  const around = /(?<=(\d*))\d*/y;
  around.lastIndex = at;
  const [after, before] = around.exec(key)!;
  const digits = before! + after;
  return { value: BigInt(digits), width: digits.length };
}

/** Orders keys by their first difference: `a_`, `a1`, `a01`, `a2`, `a10`, `aB`, `ab`. */
function compareKeys(a: string, b: string): number {
  const shared = Math.min(a.length, b.length);
  let at = 0;
  while (at < shared && a[at] === b[at]) at++;
  if (at === shared) return a.length - b.length;
  const left = rankAt(a, at);
  const right = rankAt(b, at);
  if (left.value !== right.value) return left.value < right.value ? -1 : 1;
  return left.width - right.width || a.charCodeAt(at) - b.charCodeAt(at);
}

function lines(value: unknown, indent: string, into: string[], lead: string, isPretty: boolean): void {
  if (typeof value !== 'object' || value === null || isEmptyCollection(value)) {
    into.push(`${lead}${scalar(value, indent.slice(2), lead.length, isPretty)}`);
    return;
  }
  const inner = `${indent}  `;
  let first = lead;
  if (Array.isArray(value)) {
    for (const item of value as unknown[]) {
      lines(item, inner, into, `${first}- `, isPretty);
      first = indent;
    }
    return;
  }
  const record = value as Record<string, unknown>;
  for (const key of Object.keys(record).sort(compareKeys)) {
    const item = record[key];
    if (item === undefined) continue;
    if (key.length > SIMPLE_KEY_LENGTH_MAX || /[\r\n]/.test(key)) {
      lines(key, inner, into, `${first}? `, isPretty);
      lines(item, inner, into, `${indent}: `, isPretty);
    } else if (typeof item === 'object' && item !== null && !isEmptyCollection(item)) {
      into.push(`${first}${textScalar(key, '')}:`);
      const below = Array.isArray(item) && !isPretty ? indent : inner;
      lines(item, below, into, below, isPretty);
    } else lines(item, inner, into, `${first}${textScalar(key, '')}: `, isPretty);
    first = indent;
  }
}

function documentText(value: unknown, isPretty: boolean): string {
  const into: string[] = [];
  lines(value, '', into, '', isPretty);
  return `${into.join('\n')}\n`;
}

/** Formats a JSON value as a YAML document that ends with a newline. */
export const writeYaml = (value: unknown): string => documentText(value, false);

/** Formats a value as Go's yaml.v3 does: it indents lists and doesn't fold long lines. A `number` is a float, and a `bigint` an integer. */
export const writePrettyYaml = (value: unknown): string => documentText(value, true);
