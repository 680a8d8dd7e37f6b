/** The formats of `printf`, and the backslash escapes that it shares with `echo`. It leaves out `%a` and `%n`. */
import { textOf, bytesOf } from '#stdlib';
import { messageFor, type Dialect, type DialectMessage } from './dialect.ts';
import { checkTextLength } from './input.ts';
import { FLOAT_PREFIX, formatFloat, formatInteger, INTEGER_PREFIX, type NumberFormat } from './number-format.ts';

const CONTROLS: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  E: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/** The escapes that each shell reads in a format, in the argument of `%b`, and in `echo`. */
const ESCAPES: Readonly<Record<Dialect, { format: RegExp; argument: RegExp; echo?: RegExp }>> = {
  bash: {
    format: /\\([0-7]{1,3}|x\p{AHex}{1,2}|u\p{AHex}{1,4}|U\p{AHex}{1,8}|[abeEfnrtv\\'"?])/gu,
    argument: /\\(0?[0-7]{1,3}|x\p{AHex}{1,2}|u\p{AHex}{1,4}|U\p{AHex}{1,8}|[abeEfnrtv\\]|c[^]*)/gu,
    echo: /\\(0[0-7]{0,3}|x\p{AHex}{1,2}|u\p{AHex}{1,4}|U\p{AHex}{1,8}|[abeEfnrtv\\]|c[^]*)/gu,
  },
  ash: {
    format: /\\([0-3]?[0-7]{1,2}|x\p{AHex}{1,2}|[abefnrtv\\]|c[^]*)/gu,
    argument: /\\(0?[0-3]?[0-7]{1,2}|x\p{AHex}{1,2}|[abefnrtv\\]|c[^]*)/gu,
  },
  dash: { format: /\\([0-7]{1,3}|[abefnrtv\\])/g, argument: /\\(0?[0-7]{1,3}|[abefnrtv\\]|c[^]*)/g },
};

interface Unescaped {
  readonly text: string;
  /** Whether a `\c` has ended the output. */
  readonly stop: boolean;
}

function replaceEscapes(source: string, escapes: RegExp): Unescaped {
  let [stop, hasBytes] = [false, false];
  const text = source.replace(escapes, (_, escape: string) => {
    stop = escape.startsWith('c');
    if (!/^[\dxuU]/.test(escape)) return stop ? '' : (CONTROLS[escape] ?? escape);
    const code = /^\d/.test(escape) ? parseInt(escape, 8) : parseInt(escape.slice(1), 16);
    if (/^u/i.test(escape)) return code > 0x10ffff ? '\ufffd' : String.fromCodePoint(code);
    hasBytes = true;
    return textOf(Uint8Array.of(code));
  });
  // Decode again, because adjacent byte escapes such as `\xc3\xa4` may form one UTF-8 character.
  return { text: hasBytes ? textOf(bytesOf(text)) : text, stop };
}

/** Reads bash's escapes. With `octalZero`, an octal number needs a leading 0, as in echo. */
export const readEscapes = (text: string, octalZero: boolean): Unescaped =>
  replaceEscapes(text, ESCAPES.bash[octalZero ? 'echo' : 'format']!);

/** Reads the inside of `$'…'`, which also has control characters such as `\cA`, and ends at a NUL. */
export function readDollarQuoted(source: string, dialect: Dialect = 'bash'): string {
  if (dialect === 'dash') return `$${source}`;
  if (dialect === 'ash') return replaceEscapes(source, /\\([0-7]{1,3}|x\p{AHex}{1,2}|[abfnrtv\\'"])/gu).text.replaceAll('\0', '');
  const text = source.replace(/\\\\|\\c(.)/g, (whole, char?: string) => (char ? String.fromCharCode(char.charCodeAt(0) & 31) : whole));
  return readEscapes(text, false).text.split('\0', 1)[0]!;
}

/** Returns what `echo` prints, with its newline. */
export function echoText(args: readonly string[], dialect: Dialect = 'bash', readsEscapes = false): string {
  let count = 0;
  if (dialect === 'dash') count = Number(args[0] === '-n');
  else while (/^-[neE]+$/.test(args[count] ?? '')) count++;
  const letters = (readsEscapes || dialect === 'dash' ? 'e' : '') + args.slice(0, count).join('');
  const text = args.slice(count).join(' ') + (letters.includes('n') ? '' : '\n');
  const { argument, echo = argument } = ESCAPES[dialect];
  return letters.lastIndexOf('e') > (dialect === 'ash' ? -1 : letters.lastIndexOf('E')) ? replaceEscapes(text, echo).text : text;
}

export interface PrintfResult {
  readonly text: string;
  /** The messages, without the `bash: printf: ` prefix. */
  readonly errors: readonly string[];
  readonly status: number;
}

interface PrintfOptions {
  readonly dialect?: Dialect;
  /** Formats as awk does: escapes have already been processed, `%d` accepts fractions, and widths count characters instead of bytes. */
  readonly isAwk?: boolean;
  /** Implements `%(FORMAT)T`. */
  readonly formatTime?: ((seconds: number, format: string) => string) | undefined;
}

const DIRECTIVE = /[^%]+|%%|%([-+ 0#']*)(\*|\d*)(?:\.(\*|\d*))?([hljztL]*)(\([^)]*\)T|[^]?)/g;

class Formatter implements PrintfResult {
  text = '';
  status = 0;
  readonly errors: string[] = [];
  /** How many arguments the conversions have taken. */
  used = 0;
  private isStopped = false;
  private readonly dialect: Dialect;

  constructor(
    private readonly args: readonly string[],
    private readonly quote: (text: string) => string,
    private readonly options: PrintfOptions,
  ) {
    this.dialect = options.dialect ?? 'bash';
  }

  /** Goes through the format once, and returns whether it reached the end. */
  pass(format: string): boolean {
    for (const match of format.matchAll(DIRECTIVE)) {
      const [whole] = match;
      if (whole.startsWith('%')) this.text += whole === '%%' ? '%' : this.convert(match);
      else this.text += this.options.isAwk ? whole : this.unescape(whole, 'format');
      checkTextLength(this.text.length);
      if (this.isStopped) return false;
    }
    return true;
  }

  private report(message: DialectMessage, status = 1): void {
    this.errors.push(messageFor(message, this.dialect));
    this.status = Math.max(this.status, status);
  }

  private unescape(source: string, place: 'format' | 'argument'): string {
    const { text, stop } = replaceEscapes(source, ESCAPES[this.dialect][place]);
    this.isStopped = stop;
    return text;
  }

  /** Takes an argument, and returns the part of it that counts as a number. */
  private number(pattern: RegExp): string {
    const text = this.args[this.used++] ?? '';
    if (/^['"]/.test(text)) {
      const [, char = '\0'] = text;
      const bytes = bytesOf(char);
      return String(this.dialect === 'bash' && bytes.length > 1 ? char.codePointAt(0) : bytes[0]);
    }
    const valid = pattern.exec(text)?.[0] ?? '';
    if (valid === text && !(text === '' && this.dialect === 'ash' && pattern === INTEGER_PREFIX)) return text;
    this.report({
      bash: `${text}: invalid ${/^0\d/.test(text) ? 'octal ' : text.startsWith('0x') ? 'hex ' : ''}number`,
      dash: `${text}: ${valid ? 'not completely converted' : 'expected numeric value'}`,
      ash: `invalid number '${text}'`,
    });
    return this.dialect === 'ash' ? '' : valid;
  }

  private integer(isSigned = true): bigint {
    if (this.options.isAwk) {
      const value = Math.trunc(Number(this.number(FLOAT_PREFIX)));
      return Number.isFinite(value) ? BigInt(value) : 0n;
    }
    const text = this.number(INTEGER_PREFIX);
    const [, sign, digits = '0'] = INTEGER_PREFIX.exec(text.slice(0, 100)) ?? [];
    const value = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
    const limit = 2n ** (isSigned ? 63n : 64n);
    if (value >= -limit && value < limit) return value;
    const dash = `${text}: Numerical result out of range`;
    this.report({ bash: `warning: ${dash}`, dash, ash: `invalid number '${text}'` }, Number(this.dialect !== 'bash'));
    return this.dialect === 'ash' ? 0n : isSigned && value < 0n ? -limit : limit - 1n;
  }

  private string({ letter, precision }: NumberFormat): string {
    const cut = (text: string, length = precision): string =>
      length === undefined || this.options.isAwk ? text.slice(0, length) : textOf(bytesOf(text).subarray(0, length));
    if (letter.length > 1)
      return cut(this.options.formatTime!(this.used < this.args.length ? Number(this.integer()) : -1, letter.slice(1, -2) || '%X'));
    const arg = this.args[this.used++] ?? '';
    if (letter === 'c') return cut(arg || (this.options.isAwk ? '' : '\0'), 1);
    if (letter === 'Q') return this.quote(cut(arg));
    return cut(letter === 'q' ? this.quote(arg) : letter === 'b' ? this.unescape(arg, 'argument') : arg);
  }

  private convert(match: RegExpExecArray): string {
    const [whole, flags = '', widthText, precisionText, size = '', given = ''] = match;
    const { dialect } = this;
    const width = Number(widthText === '*' ? this.integer() : widthText);
    const digits = Number(precisionText === '*' ? this.integer() : precisionText);
    const letter = given.length > 1 && this.options.formatTime ? given : (dialect === 'dash' ? size + given : given).slice(0, 1);
    const format = { flags, letter, precision: digits >= 0 ? digits : undefined };
    const isInteger = /^[diouxX]/.test(letter);
    const isText = { bash: /^[csbqQ]|.T$/, dash: /[csb]/, ash: whole === '%b' ? /b/ : /[cs]/ }[dialect].test(letter);
    if (!isInteger && !isText && !/[efg]/i.test(letter)) {
      const bash = letter ? `\`${letter}': invalid format character` : `\`${whole}': missing format character`;
      const dash = letter ? `${whole.slice(0, -(size + given).length)}${letter}: invalid directive` : 'missing format character';
      this.report({ bash, dash, ash: `${match.input.slice(match.index)}: invalid format` }, dialect === 'dash' ? 2 : 1);
      this.isStopped = true;
      return '';
    }
    checkTextLength(this.text.length + Math.max(Math.abs(width), isText ? 0 : (format.precision ?? 0)));
    const text = isText
      ? this.string(format)
      : isInteger
        ? formatInteger(this.integer('di'.includes(letter)), format)
        : formatFloat(this.number(FLOAT_PREFIX), format, dialect === 'bash' && !this.options.isAwk ? 64 : 53);
    if (width === 0) return text;
    const gap = Math.max(0, Math.abs(width) - (this.options.isAwk ? text : bytesOf(text)).length);
    if (flags.includes('-') || width < 0) return text + ' '.repeat(gap);
    const hasZeros = flags.includes('0') && !isText && (isInteger ? format.precision === undefined : /\d/.test(text));
    return hasZeros ? text.replace(/^[-+ ]?(0x)?/i, (prefix) => prefix + '0'.repeat(gap)) : ' '.repeat(gap) + text;
  }
}

/** Returns what `printf format args…` prints. The format repeats while arguments are left. `quote` implements `%q`. */
export function formatPrintf(
  format: string,
  args: readonly string[],
  quote: (text: string) => string,
  options: PrintfOptions = {},
): PrintfResult {
  const formatter = new Formatter(args, quote, options);
  while (formatter.pass(format) && formatter.used > 0 && formatter.used < args.length);
  return formatter;
}

/** awk's printf, which ignores extra arguments. */
export function formatWithoutEscapes(format: string, args: readonly string[]): string {
  const formatter = new Formatter(args, (text) => text, { isAwk: true });
  formatter.pass(format);
  return formatter.text;
}
