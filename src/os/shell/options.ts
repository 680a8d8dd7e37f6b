/** Reads a command line as getopt_long does. The whole line is read before a program acts, so an unknown option changes nothing. */

/** Ends a program with `name: message` on stderr and an exit code. */
export class UsageError extends Error {
  /** Whether only BusyBox rejects this command line, before doing anything. `applet` may then run it again as GNU's program. */
  isGnuOnly = false;

  constructor(
    message: string,
    readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** Invalid options or operands. The program prints the message, if there is one, and a usage hint. */
export class MisuseError extends UsageError {}

/** An option that getopt rejects. The message is getopt's, and the fields are for programs that have their own wording. */
export class OptionError extends MisuseError {
  constructor(
    readonly kind: 'unknown' | 'ambiguous' | 'missing-value' | 'unexpected-value',
    /** The option as the message names it, such as `-x` or `--name`. */
    readonly option: string,
    message: string,
  ) {
    super(message);
  }

  get letter(): string | undefined {
    return this.option.length === 2 ? this.option[1] : undefined;
  }
}

/** Thrown for `--help` if the program has no help of its own. */
export class HelpRequest extends OptionError {}

/** Options a program takes: letters without a value, letters with one, and the long names of both. */
export interface OptionSpec {
  readonly flags?: string;
  readonly values?: string;
  /** Letters whose optional value is attached without a space (`-i.bak`). */
  readonly optionalValues?: string;
  /** Long name → letter (or any name of several characters for an option that has only a long form). */
  readonly long?: Readonly<Record<string, string>>;
  /** Long names that take no value and have no letter. */
  readonly longFlags?: readonly string[];
  /** Long names that take a value though they have no letter in `values`. */
  readonly longValues?: readonly string[];
  /** Long names whose value, if any, follows an equals sign (`--backup=numbered`). */
  readonly longOptionalValues?: readonly string[];
  /** Accepts a unique prefix of a long name. Set it only if nearly all real options are listed, or a prefix may match the wrong one. */
  readonly abbreviations?: boolean;
  /** Accepts unknown options instead of failing. Set it only for programs that change nothing, where a misread option is harmless. */
  readonly allowUnknown?: boolean;
  /** The hint that GNU's program prints after a usage error, instead of `Try 'NAME --help' …`. */
  readonly usageHint?: string;
  /** The exit code of BusyBox's applet after a usage error. The default is 1. */
  readonly busyboxExitCode?: number;
  /** Options end at the first operand (env, xargs, watch). */
  readonly stopAtOperand?: boolean;
  /** Whether a negative number such as `-5` is an operand, as in seq. */
  readonly isNegativeOperand?: boolean;
  /** The option that a bare number sets. It's `n` in head and tail, where `-5` means `-n 5`. */
  readonly numberLetter?: string;
  /** Whether the first word is a group of option letters without a dash, followed by their values, as in `tar cf FILE`. */
  readonly bundle?: boolean;
  /** Validates each option as it's parsed, for a program that reports a bad value before a later unknown option. */
  readonly check?: (option: Argument) => void;
  /** Whether the program has no long options, so that `--name` is parsed as the letters `-`, `n`, `a` and so on. */
  readonly hasOnlyLetters?: boolean;
  /** Option letters that the lab doesn't implement. They're refused, because ignoring them would give a wrong result. */
  readonly unsupported?: string;
  /** Declared letters, or a list of long names, that have no effect in the lab. `applet` warns about them. */
  readonly ignored?: string | readonly string[];
  /** The options of BusyBox's applet, where they differ. */
  readonly busybox?: OptionSpec;
}

/** An option with its value, or an operand, which has no name. */
export interface Argument {
  readonly name?: string;
  readonly value: string;
}

export interface GivenOptions {
  has(name: string): boolean;
  value(name: string): string | undefined;
  values(name: string): readonly string[];
  /** The one of these options that was given last, for options that override each other (`-f` and `-i`). */
  last(...names: readonly string[]): Argument | undefined;
  readonly operands: readonly string[];
  /** Options and operands in the order of the command line. */
  readonly sequence: readonly Argument[];
}

/** Rewrites tar-style `cf - x` as `-c -f - x`. */
function unbundled(argv: readonly string[], spec: OptionSpec): readonly string[] {
  const [bundle, ...rest] = argv;
  if (bundle === undefined || bundle.startsWith('-')) return argv;
  const options = [...bundle].flatMap((letter) => {
    if (!spec.values?.includes(letter)) return [`-${letter}`];
    const value = rest.shift();
    if (value === undefined) throw new UsageError(`Old option '${letter}' requires an argument.`, 2);
    return [`-${letter}`, value];
  });
  return [...options, ...rest];
}

/** The long name that `typed` stands for, if the spec knows one. */
function findLongName(typed: string, spec: OptionSpec): string | undefined {
  const { long = {}, longFlags = [], longValues = [], longOptionalValues = [] } = spec;
  const names = new Set([...Object.keys(long), ...longFlags, ...longValues, ...longOptionalValues]);
  if (names.has(typed)) return typed;
  const candidates = spec.abbreviations && typed !== '' ? [...names].filter((name) => name.startsWith(typed)) : [];
  if (candidates.length > 1)
    throw new OptionError(
      'ambiguous',
      `--${typed}`,
      `option '--${typed}' is ambiguous; possibilities: ${candidates.map((name) => `'--${name}'`).join(' ')}`,
    );
  return candidates[0];
}

/** Reads `--name`, `--name=value` or `--name value`; `takeNext` consumes the next word. */
function readLong(word: string, spec: OptionSpec, takeNext: () => string | undefined): Argument {
  const equals = word.indexOf('=');
  const [typed, attached] = equals < 0 ? [word.slice(2), undefined] : [word.slice(2, equals), word.slice(equals + 1)];
  const longName = findLongName(typed, spec);
  if (longName === undefined) {
    if (spec.allowUnknown) return { name: typed, value: attached ?? '' };
    throw new (word === '--help' ? HelpRequest : OptionError)('unknown', word, `unrecognized option '${word}'`);
  }
  const name = spec.long?.[longName] ?? longName;
  const isLetter = name.length === 1;
  if (spec.longOptionalValues?.includes(longName) || (isLetter && spec.optionalValues?.includes(name)))
    return { name, value: attached ?? '' };
  if (isLetter ? spec.values?.includes(name) : spec.longValues?.includes(name)) {
    const value = attached ?? takeNext();
    if (value === undefined) throw new OptionError('missing-value', `--${longName}`, `option '--${longName}' requires an argument`);
    return { name, value };
  }
  if (attached !== undefined)
    throw new OptionError('unexpected-value', `--${longName}`, `option '--${longName}' doesn't allow an argument`);
  return { name, value: '' };
}

/** Reads a group of letters such as `-rf` or `-n5`; `takeNext` consumes the next word. */
function readLetters(word: string, spec: OptionSpec, takeNext: () => string | undefined): Argument[] {
  const found: Argument[] = [];
  for (let index = 1; index < word.length; index++) {
    const [name, rest] = [word[index]!, word.slice(index + 1)];
    if (spec.unsupported?.includes(name)) throw new UsageError(`the lab doesn't support the option -${name}`);
    if (spec.optionalValues?.includes(name)) return [...found, { name, value: rest }];
    if (spec.values?.includes(name)) {
      const value = rest || takeNext();
      if (value === undefined) throw new OptionError('missing-value', `-${name}`, `option requires an argument -- '${name}'`);
      return [...found, { name, value }];
    }
    if (!spec.flags?.includes(name) && !spec.allowUnknown) throw new OptionError('unknown', `-${name}`, `invalid option -- '${name}'`);
    found.push({ name, value: '' });
  }
  return found;
}

/** Parses options as getopt_long does. Throws UsageError with getopt's messages. */
export function readOptions(given: readonly string[], spec: OptionSpec): GivenOptions {
  const argv = spec.bundle ? unbundled(given, spec) : given;
  const sequence: Argument[] = [];
  let at = 0;
  const takeNext = (): string | undefined => argv[at++];
  let areOptionsOver = false;
  for (let word = takeNext(); word !== undefined; word = takeNext()) {
    if (areOptionsOver || !/^-[^]/.test(word) || (spec.isNegativeOperand && /^-[\d.]/.test(word))) {
      sequence.push({ value: word });
      areOptionsOver ||= spec.stopAtOperand === true;
    } else if (word === '--') areOptionsOver = true;
    else if (word.startsWith('--') && !spec.hasOnlyLetters) sequence.push(readLong(word, spec, takeNext));
    else if (spec.numberLetter && /^-\d+$/.test(word)) sequence.push({ name: spec.numberLetter, value: word.slice(1) });
    else
      for (const option of readLetters(word, spec, takeNext)) {
        spec.check?.(option);
        sequence.push(option);
      }
  }
  const options = sequence.filter(({ name }) => name !== undefined);
  const byName = new Map<string | undefined, string[]>();
  for (const { name, value } of sequence) if (!byName.get(name)?.push(value)) byName.set(name, [value]);
  return {
    has: (name) => byName.has(name),
    value: (name) => byName.get(name)?.at(-1),
    values: (name) => byName.get(name) ?? [],
    last: (...names) => options.findLast(({ name }) => names.includes(name!)),
    operands: byName.get(undefined) ?? [],
    sequence,
  };
}

/** Looks up an option's value in `keywords`, and accepts a unique prefix, as in `--backup=num`. Throws MisuseError. */
export function readKeyword<Meaning>(option: string, typed: string, keywords: Readonly<Record<string, Meaning>>): Meaning {
  if (Object.hasOwn(keywords, typed)) return keywords[typed]!;
  const meanings = new Set(Object.keys(keywords).flatMap((keyword) => (keyword.startsWith(typed) ? [keywords[keyword]!] : [])));
  if (meanings.size === 1) return [...meanings][0]!;
  const valid = [...new Set(Object.values(keywords))].map((meaning) => {
    const synonyms = Object.keys(keywords).filter((keyword) => keywords[keyword] === meaning);
    return `\n  - ${synonyms.map((keyword) => `'${keyword}'`).join(', ')}`;
  });
  throw new MisuseError(
    `${meanings.size ? 'ambiguous' : 'invalid'} argument '${typed}' for '${option}'\nValid arguments are:${valid.join('')}`,
  );
}
