/**
 * The command lines of Go programs: spf13/pflag, which Kubernetes uses, and Go's own `flag` package.
 * A program declares its flags, and the reader refuses everything else with the library's error text.
 */
import { parseDuration } from './duration.ts';
import { errorMessage } from './errors.ts';
import { plainValue, splitCsv, type FlagType } from './flag-values.ts';
import { quoteGo } from './quote.ts';
import { StrconvError } from './strconv.ts';

export interface FlagSpec {
  readonly name: string;
  /** With pflag, the one-letter shorthand. With Go's `flag` package, a second name of any length. */
  readonly short?: string;
  readonly type: FlagType;
  /** The value if the flag is given without one (pflag's NoOptDefVal). Any other value then needs `=`. Booleans default to `true`. */
  readonly bare?: string;
  /** The default, as text. */
  readonly initial?: string;
}

export interface FlagOptions {
  /** `go` is Go's `flag` package: one dash or two before any name, no grouped shorthands, and the first argument ends the flags. */
  readonly dialect?: 'pflag' | 'go';
  /** Whether flags may follow arguments. The default is true for pflag and false for Go's `flag` package. */
  readonly isInterspersed?: boolean;
  /** In Go's dialect, whether `-it` means `-i -t`, as it does with urfave/cli. */
  readonly groupsShorthands?: boolean;
  /** Whether `--a_b` means `--a-b`, as it does in Kubernetes' programs. */
  readonly normalizesUnderscores?: boolean;
  /** Keeps undeclared flags as text instead of refusing them. Such a flag takes the next word unless that begins with a dash. */
  readonly keepsUnknown?: boolean;
}

/** A parsed command line. A missing flag returns the `fallback`, then its `initial` value, then its type's zero value. */
export interface Flags {
  /** Whether the flag was on the command line. */
  given(name: string): boolean;
  /** The last value on the command line, or undefined. */
  get(name: string): string | undefined;
  text(name: string): string;
  /** The value of a boolean flag. */
  on(name: string, fallback?: boolean): boolean;
  number(name: string, fallback?: number): number;
  durationMs(name: string, fallback?: number): number;
  /** Every value in order. They are split at commas, without empty items, unless the flag's type is `array`. */
  list(name: string): readonly string[];
  /** The long names of the flags that were given. */
  readonly names: readonly string[];
  /** The long names of the flags that were given, but that the program hasn't read yet. */
  unread(): readonly string[];
  /** Each flag on the command line, in order, by its long name and with its value as it was typed. */
  readonly entries: readonly (readonly [name: string, value: string])[];
  /** The words that are not flags, including those after `--`. */
  readonly args: readonly string[];
  /** How many of `args` came before `--`; -1 without one. */
  readonly dashAt: number;
}

/** A command line that cannot be read. The message is the one that the Go library prints. */
export class FlagError extends Error {}

/** Flag names by type, separated by white space, with a shorthand after a comma: `{ bool: 'force,f dry-run', int: 'port' }`. */
export type FlagNames = Readonly<Partial<Record<FlagType, string>>>;

/** Declares flags that need no default and no help. */
export function declareFlags(namesByType: FlagNames): FlagSpec[] {
  return Object.entries(namesByType).flatMap(([type, names]) =>
    (names.match(/\S+/g) ?? []).map((entry) => {
      if (!entry.includes(',')) return { name: entry, type: type as FlagType };
      const [name = '', short = ''] = entry.split(',');
      return { name, type: type as FlagType, short };
    }),
  );
}

/** A flag's name as it's typed: `-f` or `--force`. */
export const withDashes = (name: string): string => `${name.length > 1 ? '--' : '-'}${name}`;

/**
 * Formats the last part of a help text: the real program's options that the lab refuses or ignores. Pass the same lists that produce the
 * errors and warnings, so that the help always matches them.
 */
export function limitsHelp(refused: readonly string[], ignored: readonly string[] = []): string {
  const section = (heading: string, names: readonly string[]): string =>
    names.length > 0 ? `\n${heading} in the lab:\n${names.join(', ').replace(/(.{1,76}(?:,|$)) ?/g, '  $1\n')}` : '';
  return section('Not supported', refused) + section('No effect', ignored);
}

interface ParseState {
  readonly args: readonly string[];
  readonly specs: readonly FlagSpec[];
  readonly options: FlagOptions;
  /** The normalized values, by the flag's long name. */
  readonly values: Map<string, string[]>;
  readonly entries: [name: string, value: string][];
  /** The index of the next word in `args`. */
  at: number;
}

const bareOf = (spec: FlagSpec): string | undefined => spec.bare ?? (spec.type === 'bool' ? 'true' : undefined);

function invalidValue({ options }: ParseState, spec: FlagSpec, name: string, value: string, error: unknown): FlagError {
  if (options.dialect !== 'go') {
    const shown = `${spec.short ? `-${spec.short}, ` : ''}--${spec.name}`;
    return new FlagError(`invalid argument ${quoteGo(value)} for "${shown}" flag: ${errorMessage(error)}`);
  }
  if (spec.type === 'bool') return new FlagError(`invalid boolean value ${quoteGo(value)} for -${name}: parse error`);
  const reason = error instanceof StrconvError && error.reason === 'value out of range' ? error.reason : 'parse error';
  return new FlagError(`invalid value ${quoteGo(value)} for flag -${name}: ${reason}`);
}

function set(parseState: ParseState, spec: FlagSpec, value: string, name = spec.name): void {
  const values = parseState.values.get(spec.name) ?? [];
  try {
    values.push(plainValue(spec.type, value));
  } catch (error) {
    throw invalidValue(parseState, spec, name, value, error);
  }
  parseState.values.set(spec.name, values);
  parseState.entries.push([spec.name, value]);
}

function keepUnknown(parseState: ParseState, name: string, attached: string | undefined): void {
  const hasValueWord = parseState.args[parseState.at]?.startsWith('-') === false;
  set(parseState, { name, type: 'string' }, attached ?? (hasValueWord ? parseState.args[parseState.at++]! : 'true'));
}

/** Reads `--name`, `--name=value` or `--name value`; in Go's dialect also with one dash. */
function readNamed(parseState: ParseState, word: string): void {
  const { specs, options } = parseState;
  const isGo = options.dialect === 'go';
  const body = word.slice(word.startsWith('--') ? 2 : 1);
  if (/^[-=]/.test(body)) throw new FlagError(`bad flag syntax: ${word}`);
  const equals = body.indexOf('=');
  const [name, attached] = equals < 0 ? [body, undefined] : [body.slice(0, equals), body.slice(equals + 1)];
  const wanted = options.normalizesUnderscores ? name.replaceAll('_', '-') : name;
  const spec = specs.find((one) => one.name === wanted || (isGo && one.short === wanted));
  const isGroup = options.groupsShorthands && [...word.slice(1)].every((letter) => specs.some(({ short }) => short === letter));
  if (!spec && isGroup) return readShorthands(parseState, word);
  if (!spec && options.keepsUnknown) return keepUnknown(parseState, wanted, attached);
  if (!spec) throw new FlagError(isGo ? `flag provided but not defined: -${name}` : `unknown flag: --${name}`);
  const value = attached ?? bareOf(spec) ?? parseState.args[parseState.at++];
  if (value === undefined) throw new FlagError(`flag needs an argument: ${isGo ? `-${name}` : word}`);
  set(parseState, spec, value, name);
}

/** Quotes an unknown shorthand for an error message. Like pflag, it quotes only the first byte, as if that were a character. */
function quoteShorthand(letters: string): string {
  const [byte = 0] = new TextEncoder().encode(letters.slice(0, 2));
  return `'${byte === 0x22 ? '"' : quoteGo(String.fromCharCode(byte)).slice(1, -1).replace("'", "\\'")}'`;
}

/** Reads `-f`, `-abc`, `-v2`, `-v=2` or `-v 2`. */
function readShorthands(parseState: ParseState, word: string): void {
  for (let index = 1; index < word.length; index++) {
    const spec = parseState.specs.find(({ short }) => short === word[index]);
    const rest = word.slice(index + 1);
    const afterEquals = rest.length > 1 && rest.startsWith('=') ? rest.slice(1) : undefined;
    const where = (): string => `${quoteShorthand(word.slice(index))} in -${word.slice(index)}`;
    if (!spec && parseState.options.keepsUnknown) return keepUnknown(parseState, word[index]!, afterEquals ?? (rest || undefined));
    if (!spec) throw new FlagError(`unknown shorthand flag: ${where()}`);
    const bare = afterEquals === undefined ? bareOf(spec) : undefined;
    const value = bare ?? afterEquals ?? (rest || parseState.args[parseState.at++]);
    if (value === undefined) throw new FlagError(`flag needs an argument: ${where()}`);
    set(parseState, spec, value);
    if (bare === undefined) return;
  }
}

function flagsOf({ specs, values, entries }: ParseState, args: readonly string[], dashAt: number): Flags {
  const specOf = (name: string): FlagSpec | undefined => specs.find((one) => one.name === name);
  const unread = new Set(values.keys());
  const valuesOf = (name: string): readonly string[] | undefined => {
    unread.delete(name);
    return values.get(name);
  };
  const get = (name: string): string | undefined => valuesOf(name)?.at(-1);
  const text = (name: string): string => get(name) ?? specOf(name)?.initial ?? '';
  const read = <T>(name: string, fallback: T | undefined, convert: (value: string) => T): T =>
    fallback !== undefined && !values.has(name) ? fallback : convert(text(name));
  return {
    given: (name) => valuesOf(name) !== undefined,
    get,
    text,
    on: (name, fallback) => read(name, fallback, (value) => value === 'true'),
    number: (name, fallback) => read(name, fallback, Number),
    durationMs: (name, fallback) => read(name, fallback, (value) => parseDuration(value || '0s')),
    list(name) {
      const { type, initial } = specOf(name) ?? {};
      const given = valuesOf(name) ?? (initial ? [initial] : []);
      if (type === 'array') return given;
      return given.flatMap((value) => (type === 'list' ? splitCsv(value) : value.split(','))).filter((item) => item !== '');
    },
    names: [...values.keys()],
    unread: () => [...unread],
    entries,
    args,
    dashAt,
  };
}

/**
 * Reads a command line, without the program's name. If two specs have the same name, the first one is used.
 * `--help` is a flag like any other: declare it to accept it. Throws FlagError and nothing else.
 */
export function parseFlags(argv: readonly string[], specs: readonly FlagSpec[], options: FlagOptions = {}): Flags {
  const parseState: ParseState = { args: argv, specs, options, values: new Map(), entries: [], at: 0 };
  const isGo = options.dialect === 'go';
  const args: string[] = [];
  while (parseState.at < argv.length) {
    const word = argv[parseState.at++]!;
    if (word === '--') return flagsOf(parseState, args.concat(argv.slice(parseState.at)), args.length);
    if (word.length < 2 || !word.startsWith('-')) {
      args.push(word);
      if (!(options.isInterspersed ?? !isGo)) break;
    } else if (isGo || word.startsWith('--')) readNamed(parseState, word);
    else readShorthands(parseState, word);
  }
  return flagsOf(parseState, args.concat(argv.slice(parseState.at)), -1);
}
