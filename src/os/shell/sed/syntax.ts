/** Parses a sed script into addresses and commands. */
import { PatternError, type Pattern as Compiled, type Regexps } from '#stdlib';
import { fromByteString, toByteString } from '../record-reader.ts';

/** A syntax error in a sed script. `at` is its character position, if GNU sed's message includes one. */
export class SedSyntaxError extends Error {
  constructor(
    readonly at: number | undefined,
    message: string,
    readonly busyboxMessage = message,
  ) {
    super(message);
  }
}

/** GNU sed reports an unclosed block at character 0 of its expression. */
export class UnmatchedBraceError extends SedSyntaxError {}

/** A compiled regular expression, or undefined for the empty pattern `//`, which reuses the previous one. */
export type Pattern = Compiled | undefined;

/** Which lines a command is for. */
export type Address =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'pattern'; readonly pattern: Pattern }
  /** `first~step`. As the end of a range, it means the next multiple of `step`. */
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  /** `+N` as the end of a range: the N lines after its start. */
  | { readonly kind: 'more'; readonly count: number };

/** A part of an `s` command's replacement: text, a group reference, or a case conversion. */
export type ReplacementPart = { readonly text: string } | { readonly group: number } | { readonly letters: 'U' | 'L' | 'u' | 'l' | 'E' };

export interface Command {
  readonly from?: Address;
  readonly to?: Address;
  readonly isNegated: boolean;
  readonly letter: string;
  /** The text of `a`, `i` and `c`, the label of `b`, `t`, `T` and `:`, or the file of `r` and `R`. */
  readonly text: string;
  /** The characters that y replaces. */
  readonly mapping?: ReadonlyMap<string, string>;
  readonly pattern?: Pattern;
  readonly replacement?: readonly ReplacementPart[];
  /** Which match `s` replaces. This and the next fields come from the flags of `s`. */
  readonly nth: number;
  readonly isGlobal: boolean;
  readonly isPrinted: boolean;
  /** The file that w, W or the flag w writes. */
  readonly file?: string;
  /** The exit code of q and Q, or the width of l. */
  readonly number?: number;
  /** The index of the command to jump to: a block's closing `}`, or a branch's label. */
  end: number;
}

const plain = (letter: string): Command => ({
  isNegated: false,
  letter,
  text: '',
  nth: 1,
  isGlobal: false,
  isPrinted: false,
  end: 0,
});

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', v: '\v', a: '\x07' };

const BASES: Readonly<Record<string, number>> = { x: 16, o: 8, d: 10 };
const BYTE_ESCAPE = /\\(x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3}|[^])/g;
const byteOf = (escape: string): number => parseInt(escape.slice(1), BASES[escape[0]!]) & 0xff;

const unescaped = (text: string): string =>
  fromByteString(
    toByteString(text).replace(BYTE_ESCAPE, (_, escape: string) =>
      escape.length > 1 ? String.fromCharCode(byteOf(escape)) : (ESCAPES[escape] ?? escape),
    ),
  );

/** Decodes a pattern's escaped non-ASCII bytes as UTF-8, so that `\xEF\xBB\xBF` matches a byte order mark. */
const withHighBytes = (source: string): string =>
  fromByteString(
    toByteString(source).replace(BYTE_ESCAPE, (all, escape: string) => (byteOf(escape) > 127 ? String.fromCharCode(byteOf(escape)) : all)),
  );

function replacementOf(source: string): ReplacementPart[] {
  return Array.from(source.matchAll(/&|\\(\d)|\\([ULulE])|(?:[^&\\]|\\[^\dULulE])+/g), ([text, group, letters]) => {
    if (text === '&' || group) return { group: Number(group ?? 0) };
    return letters ? { letters: letters as 'U' } : { text: unescaped(text) };
  });
}

class Reader {
  at = 0;

  constructor(
    private readonly script: string,
    private readonly isExtended: boolean,
    private readonly regexps: Regexps,
  ) {}

  fail(text: string, busyboxText = text, at = this.at): never {
    throw new SedSyntaxError(Math.min(at, this.script.length), text, busyboxText);
  }

  private skip(characters: RegExp): void {
    while (this.at < this.script.length && characters.test(this.script[this.at]!)) this.at++;
  }

  /** Reads up to the next unescaped delimiter on the same line. In a pattern, a delimiter inside `[…]` doesn't count. */
  private delimited(delimiter: string, isPattern: boolean, subject: string): string {
    const unit = isPattern ? /\\[^]|\[\^?\]?(?:\[:[a-z]+:\]|[^\]\n])*\]?|[^\n]/y : /\\[^]|[^\n]/y;
    let text = '';
    while (this.script[this.at] !== delimiter) {
      unit.lastIndex = this.at;
      const [next] = unit.exec(this.script) ?? this.fail(`unterminated ${subject}`, `unmatched '${delimiter}'`);
      this.at += next.length;
      text += next === `\\${delimiter}` && delimiter !== '&' ? delimiter : next;
    }
    this.at++;
    return text;
  }

  /**
   * The position after a following `;` or newline. GNU sed reports errors in an `s` command's pattern there, because it has already read
   * that far.
   */
  private get afterSeparator(): number {
    return this.at + Number(/[;\n]/.test(this.script[this.at] ?? ''));
  }

  private compile(source: string, flags = ''): Pattern {
    if (source === '') return undefined;
    try {
      const dialect = this.isExtended ? 'extended' : 'basic';
      return this.regexps.compile(withHighBytes(source), {
        dialect,
        program: 'sed',
        ignoreCase: flags.includes('i'),
        multiline: flags.includes('m'),
      });
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      const at = error.mistake === 'class-outside-brackets' ? undefined : this.afterSeparator;
      throw new SedSyntaxError(at, error.message, `bad regex '${source}': ${error.message}`);
    }
  }

  private address(isEnd: boolean): Address | undefined {
    const rest = this.script.slice(this.at);
    const relative = isEnd ? /^([+~])(\d+)/.exec(rest) : undefined;
    if (relative) {
      this.at += relative[0].length;
      const count = Number(relative[2]);
      return relative[1] === '+' ? { kind: 'more', count } : { kind: 'step', first: 0, step: count };
    }
    const number = /^(\d+)(?:~(\d+))?/.exec(rest);
    if (number) {
      this.at += number[0].length;
      return number[2] === undefined
        ? { kind: 'line', line: Number(number[1]) }
        : { kind: 'step', first: Number(number[1]), step: Number(number[2]) };
    }
    if (rest[0] === '$') {
      this.at++;
      return { kind: 'last' };
    }
    if (rest[0] !== '/' && rest[0] !== '\\') return undefined;
    if (rest[0] === '\\') this.at++;
    const delimiter = this.script[this.at++] ?? this.fail('unterminated address regex');
    const source = this.delimited(delimiter, true, 'address regex');
    const flags = /^[IM \t]*/.exec(this.script.slice(this.at))![0];
    this.at += flags.length;
    return { kind: 'pattern', pattern: this.compile(source, flags.toLowerCase()) };
  }

  private substitution(): Partial<Command> {
    const delimiter = this.script[this.at++] ?? this.fail("unterminated `s' command");
    const source = this.delimited(delimiter, true, "`s' command");
    const target = this.delimited(delimiter, false, "`s' command");
    let flags = '';
    let toFile: string | undefined;
    while (!/^(?:[\n;}#]|\r\n|\r?$)/.test(this.script.slice(this.at, this.at + 2))) {
      const flag = this.script[this.at++]!;
      if (flag === 'w') toFile = this.fileName();
      else if (flag === 'e') this.fail("the `e' option to `s' isn't supported in this lab");
      else if (!/[gpiImM\d \t]/.test(flag)) this.fail("unknown option to `s'", 'bad option in substitution expression');
      else if ('gp'.includes(flag) && flags.includes(flag)) this.fail(`multiple \`${flag}' options to \`s' command`);
      flags += flag;
    }
    this.skip(/\r/);
    const nth = /\d+/.exec(flags)?.[0];
    if (nth !== undefined && Number(nth) === 0) this.fail("number option to `s' command may not be zero");
    const pattern = this.compile(source, `${/[iI]/.test(flags) ? 'i' : ''}${/[mM]/.test(flags) ? 'm' : ''}`);
    const replacement = replacementOf(target);
    const groups = pattern ? pattern.names.length - 1 : 9;
    const missing = replacement.find((part) => 'group' in part && part.group > groups);
    if (missing && 'group' in missing)
      this.fail(`invalid reference \\${missing.group} on \`s' command's RHS`, undefined, this.afterSeparator);
    return {
      pattern,
      replacement,
      nth: Number(nth ?? 1),
      isGlobal: flags.includes('g'),
      isPrinted: flags.includes('p'),
      ...(toFile !== undefined && { file: toFile }),
    };
  }

  private translation(): Partial<Command> {
    const delimiter = this.script[this.at++] ?? this.fail("unterminated `y' command");
    const set = (): string[] => [...unescaped(this.delimited(delimiter, false, "`y' command"))];
    const [from, to] = [set(), set()];
    if (from.length !== to.length) this.fail("strings for `y' command are different lengths");
    return { mapping: new Map(from.map((character, at) => [character, to[at]!])) };
  }

  private restOfLine(): string {
    const start = this.at;
    this.skip(/[^\n]/);
    return this.script.slice(start, this.at);
  }

  private fileName(): string {
    return this.restOfLine().trimStart() || this.fail('missing filename in r/R/w/W commands', 'empty filename');
  }

  /** Reads the text of a, i and c with its newline: on the same line, or after a backslash on the next ones. */
  private insertion(): string {
    this.skip(/[ \t]/);
    if (this.at >= this.script.length || this.script[this.at] === '\n') this.fail("expected \\ after `a', `c' or `i'");
    const [all, text = ''] = /^(?:\\[ \t]*\n|\\)?((?:\\[^]|[^\\\n])*)\\?/.exec(this.script.slice(this.at))!;
    this.at += all.length;
    return all === '\\' ? '' : `${unescaped(text)}\n`;
  }

  /** Parses the arguments after a command's letter. */
  private argument(letter: string): Partial<Command> {
    if (letter === 's') return this.substitution();
    if (letter === 'y') return this.translation();
    if ('aic'.includes(letter)) return { text: this.insertion() };
    if ('rR'.includes(letter)) return { text: this.fileName() };
    if ('wW'.includes(letter)) return { file: this.fileName() };
    if (':btT'.includes(letter)) {
      const label = /^[ \t]*[^\s;}]*/.exec(this.script.slice(this.at))![0];
      this.at += label.length;
      if (letter === ':' && label.trim() === '') this.fail('":" lacks a label');
      return { text: label.trim() };
    }
    if ('qQl'.includes(letter)) {
      const code = /^[ \t]*(\d*)/.exec(this.script.slice(this.at))!;
      this.at += code[0].length;
      return code[1] ? { number: Number(code[1]) } : {};
    }
    if (letter === 'e') this.fail("the `e' command isn't supported in this lab", 'unsupported command e');
    if (!'=dDgGhHnNpPxzF{}'.includes(letter)) this.fail(`unknown command: \`${letter}'`, `unsupported command ${letter}`);
    return {};
  }

  /** The next command; undefined at the end. */
  next(): Command | undefined {
    this.skip(/[\s;]/);
    while (this.script[this.at] === '#') {
      this.restOfLine();
      this.skip(/[\s;]/);
    }
    if (this.at >= this.script.length) return undefined;
    const from = this.address(false);
    let to: Address | undefined;
    this.skip(/[ \t]/);
    if (from && this.script[this.at] === ',') {
      this.at++;
      this.skip(/[ \t]/);
      to = this.address(true) ?? this.fail("unexpected `,'", 'no address after comma', this.at + 1);
    }
    this.skip(/[ \t]/);
    if (from?.kind === 'line' && from.line === 0 && to?.kind !== 'pattern')
      this.fail('invalid usage of line address 0', undefined, this.at + 1);
    const isNegated = this.script[this.at] === '!';
    this.skip(/[! \t]/);
    const letter = this.script[this.at++] ?? this.fail('missing command');
    if (letter === '\n') this.fail('missing command');
    if (to && 'qQ'.includes(letter)) this.fail('command only uses one address');
    if (letter === '}' && from) this.fail("} doesn't want any addresses");
    if (letter === ':' && from) this.fail(": doesn't want any addresses");
    const command = { ...plain(letter), ...(from && { from }), ...(to && { to }), isNegated, ...this.argument(letter) };
    if (!'{aicrRwW:btT'.includes(letter)) {
      this.skip(/[ \t]/);
      const after = this.script[this.at];
      if (after !== undefined && !/[\n;}#]/.test(after)) {
        this.at++;
        this.fail('extra characters after command');
      }
    }
    return command;
  }
}

/** The commands of a script. Throws SedSyntaxError. */
export function parseSed(script: string, isExtended: boolean, regexps: Regexps): Command[] {
  const reader = new Reader(script, isExtended, regexps);
  const commands: Command[] = [];
  const open: { readonly command: Command; readonly at: number }[] = [];
  const labels = new Map<string, number>();
  for (let command = reader.next(); command; command = reader.next()) {
    if (command.letter === '{') open.push({ command, at: reader.at });
    if (command.letter === '}') (open.pop() ?? reader.fail("unexpected `}'")).command.end = commands.length;
    if (command.letter === ':') labels.set(command.text, commands.length);
    commands.push(command);
  }
  if (open.length > 0) throw new UnmatchedBraceError(open.at(-1)!.at, "unmatched `{'", 'unterminated {');
  labels.set('', commands.length);
  for (const jump of commands.filter(({ letter }) => 'btT'.includes(letter))) {
    const message = `can't find label for jump to \`${jump.text}'`;
    if (!labels.has(jump.text)) throw new SedSyntaxError(undefined, message, message.replace('`', "'"));
    jump.end = labels.get(jump.text)!;
  }
  return commands;
}
