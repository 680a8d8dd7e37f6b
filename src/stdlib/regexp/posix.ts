/** Reads POSIX regular expressions with GNU's extensions, and their relatives in awk and find. The error texts are glibc's. */
import { PatternError, type PatternMistake } from '../pattern-error.ts';
import type { PatternOptions } from '../patterns.ts';
import { NESTING_MAX, REPEAT_MAX, tooBig } from './limits.ts';
import { ANY, assertion, choice, CLASS_NAMES, CONTROL_ESCAPES, Cursor, NOT_NEWLINE, quoteCode, sequence } from './tree.ts';
import type { Assertion, Collected, Node } from './tree.ts';

const ASSERTIONS: Readonly<Record<string, Assertion>> = {
  '<': 'wordStart',
  '>': 'wordEnd',
  b: 'boundary',
  B: 'noBoundary',
  '`': 'start',
  "'": 'end',
};
/** The character classes for escapes such as `\w`. The capital letter, as in `\W`, negates the class. */
const GNU_CLASSES: Readonly<Record<string, string>> = { w: '\\w', s: '[:space:]' };
const MUSL_CLASSES: Readonly<Record<string, string>> = { ...GNU_CLASSES, d: '0-9' };

const UNMATCHED_BRACKET = 'Unmatched [, [^, [:, [., or [=';
const NOTHING_TO_REPEAT = 'Invalid preceding regular expression';

function fail(message: string, mistake?: PatternMistake): never {
  throw new PatternError('syntax', message, mistake);
}

interface Count {
  readonly min: number;
  readonly max: number;
  readonly isLazy: boolean;
}
const count = (min: number, max: number): Count => ({ min, max, isLazy: false });

class PosixReader extends Cursor {
  private readonly isExtended: boolean;
  private readonly ignoreCase: boolean;
  /** The prefix that makes `(`, `)`, `|` and `{` operators: a backslash, or nothing in extended syntax. */
  private readonly prefix: string;
  /** The number of groups in the earlier patterns, when a list of patterns is compiled together. */
  private readonly groupOffset: number;
  private readonly closedGroups = new Set<number>();

  constructor(
    source: string,
    private readonly options: PatternOptions,
    private readonly collected: Collected,
  ) {
    super(source);
    this.isExtended = options.dialect === 'extended' || options.dialect === 'awk';
    this.ignoreCase = options.ignoreCase ?? false;
    this.prefix = this.isExtended ? '' : '\\';
    this.groupOffset = collected.names.length - 1;
  }

  literal(): Node {
    const items: Node[] = [];
    while (!this.isDone) items.push(this.character(this.code()));
    return sequence(items);
  }

  alternatives(depth: number): Node {
    if (depth > NESTING_MAX) throw tooBig();
    const branches = [this.branch(depth)];
    while (this.take(`${this.prefix}|`)) branches.push(this.branch(depth));
    return choice(branches);
  }

  private character(code: number): Node {
    return { type: 'character', code, ignoreCase: this.ignoreCase };
  }

  private characterClass(source: string): Node {
    return { type: 'class', source, ignoreCase: this.ignoreCase };
  }

  /** The range of raw bytes (invalid UTF-8) that `.` and negated classes don't match, or '' if they match them. */
  private get rawBytes(): string {
    return this.options.program && this.options.isUtf8 ? '\\x{dc80}-\\x{dcff}' : '';
  }

  private isBranchEnd(depth: number): boolean {
    return this.isDone || this.sees(`${this.prefix}|`) || (depth > 0 && this.sees(`${this.prefix})`));
  }

  private branch(depth: number): Node {
    const items: Node[] = [];
    while (!this.isBranchEnd(depth)) {
      const last = items.at(-1);
      // In a basic expression, an operator with nothing before it is an ordinary character.
      const hasOperand = last !== undefined && last.type !== 'assertion';
      const start = this.at;
      if (!hasOperand && this.isExtended && this.sees('{') && !this.allowsLiteralBrace) fail(NOTHING_TO_REPEAT, 'nothing-to-repeat');
      const repeat = hasOperand || this.isExtended ? this.repeat() : undefined;
      if (!repeat) items.push(this.atom(depth, items.length === 0));
      else if (hasOperand) items[items.length - 1] = { type: 'repeat', body: last, ...repeat };
      else {
        if (this.options.program !== 'grep') fail(NOTHING_TO_REPEAT, 'nothing-to-repeat');
        const operator = this.source[start] === '{' ? '{...}' : this.source[start]!;
        if (items.every(({ type }) => type === 'assertion')) this.collected.warnings.push(`${operator} at start of expression`);
        if (repeat.min === 0) items.pop();
      }
    }
    return sequence(items);
  }

  private repeat(): Count | undefined {
    const { dialect } = this.options;
    const prefix = dialect === 'emacs' ? '' : this.prefix;
    if (this.take('*')) return count(0, Infinity);
    if (this.take(`${prefix}+`)) return count(1, Infinity);
    if (this.take(`${prefix}?`)) return count(0, 1);
    return dialect !== 'emacs' && this.sees(`${prefix}{`) ? this.interval() : undefined;
  }

  /** Whether a brace that starts no interval is an ordinary character, as it is in awk and `grep -E`. */
  private get allowsLiteralBrace(): boolean {
    const { dialect, program, isMusl = false } = this.options;
    return program === 'grep' || dialect === 'awk' || isMusl;
  }

  /** Reads `{n,m}`. */
  private interval(): Count | undefined {
    const found = this.match(this.isExtended ? /\{(\d*)(,?)(\d*)\}/y : /\\\{(\d*)(,?)(\d*)\\\}/y);
    if (!found) {
      if (this.isExtended && this.allowsLiteralBrace) return undefined;
      fail(this.source.includes(`${this.prefix}}`, this.at) ? 'Invalid content of \\{\\}' : 'Unmatched \\{');
    }
    const [, from, comma, to] = found;
    if (!from && !comma && this.options.dialect === 'awk') {
      this.at = found.index;
      return undefined;
    }
    const min = Number(from);
    const max = to ? Number(to) : from && !comma ? min : Infinity;
    if (min > max || (!from && !comma)) fail('Invalid content of \\{\\}');
    if (Number(to || from) > REPEAT_MAX) throw tooBig();
    return count(min, max);
  }

  private atom(depth: number, isFirst: boolean): Node {
    const { dialect, program, multiline } = this.options;
    if (this.take(`${this.prefix}(`)) return this.group(depth);
    if (this.sees(`${this.prefix})`) && (!this.isExtended || program === 'sed')) fail('Unmatched ) or \\)');
    if (dialect === 'basic' && program === 'sed' && this.sees('\\{')) fail(NOTHING_TO_REPEAT, 'nothing-to-repeat');
    if (this.rawBytes && this.take('.')) return this.characterClass(`[^${this.rawBytes}${multiline ? '\\n' : ''}]`);
    if (this.take('.')) return this.characterClass(multiline ? NOT_NEWLINE : ANY);
    if (this.take('[')) return this.bracket();
    if ((this.isExtended || isFirst) && this.take('^')) return assertion(multiline ? 'lineStart' : 'start');
    if (this.take('$')) return this.isExtended || this.isBranchEnd(1) ? assertion(multiline ? 'lineEnd' : 'end') : this.character(36);
    return this.take('\\') ? this.escape() : this.character(this.code());
  }

  private group(depth: number): Node {
    const index = this.collected.names.push(undefined) - 1;
    const body = this.alternatives(depth + 1);
    if (!this.take(`${this.prefix})`)) fail('Unmatched ( or \\(', 'unclosed-group');
    this.closedGroups.add(index);
    return { type: 'group', index, body };
  }

  /** Reads what follows a backslash if it is one of the character escapes of sed or awk. */
  private escapedCode(): number | undefined {
    const { dialect, program, isMusl } = this.options;
    if (program !== 'sed' && dialect !== 'awk') return undefined;
    const control = this.match(/[afnrtv]/y);
    if (control) return CONTROL_ESCAPES[control[0]];
    const hex = this.match(/x([\da-fA-F]{1,2})/y);
    if (hex) return parseInt(hex[1]!, 16);
    const octal = this.match(dialect === 'awk' ? /([0-7]{1,3})/y : /o([0-7]{1,3})/y);
    if (octal) return parseInt(octal[1]!, 8);
    const decimal = dialect === 'awk' || isMusl ? undefined : this.match(/d(\d{1,3})/y);
    return decimal && Number(decimal[1]);
  }

  private escape(): Node {
    if (this.isDone) fail('Trailing backslash');
    const { dialect, isMusl } = this.options;
    const escaped = this.escapedCode();
    if (escaped !== undefined) return this.character(escaped);
    const code = this.code();
    const letter = String.fromCodePoint(code);
    const kind = ASSERTIONS[letter];
    if (kind) return assertion(kind);
    const members = (isMusl ? MUSL_CLASSES : GNU_CLASSES)[letter.toLowerCase()];
    if (members) return this.characterClass(`[${letter < 'a' ? `^${this.rawBytes}` : ''}${members}]`);
    if (isMusl && (letter === 't' || letter === 'r')) return this.character(CONTROL_ESCAPES[letter]!);
    if (letter < '1' || letter > '9' || dialect === 'awk') return this.character(code);
    const index = this.groupOffset + Number(letter);
    if (!this.closedGroups.has(index)) fail('Invalid back reference');
    return { type: 'reference', index, ignoreCase: this.ignoreCase };
  }

  /** Reads one member of a bracket expression: a character's code, or a named class in RE2's syntax. */
  private member(): number | string {
    if (this.isDone) fail(UNMATCHED_BRACKET, 'bad-brackets');
    const mark = this.match(/\[([:.=])/y)?.[1];
    if (mark) {
      const end = this.source.indexOf(`${mark}]`, this.at);
      if (end < 0) fail(UNMATCHED_BRACKET, 'bad-brackets');
      const name = this.source.slice(this.at, end);
      this.at = end + 2;
      if (mark === ':') return CLASS_NAMES.includes(name) ? `[:${name}:]` : fail('Invalid character class name', 'bad-brackets');
      return [...name].length === 1 ? name.codePointAt(0)! : fail('Invalid collation character', 'bad-brackets');
    }
    if (!this.take('\\')) return this.code();
    const { dialect, program } = this.options;
    if (program === 'sed' && this.take('\\')) return 92;
    const quotesNext = dialect === 'awk' && !this.isDone;
    return this.escapedCode() ?? (quotesNext ? this.code() : 92);
  }

  private bracket(): Node {
    const { program, dialect, isMusl } = this.options;
    const isNegated = this.take('^');
    if (this.isDone) fail('Invalid regular expression', 'bad-brackets');
    const first = this.at;
    let members = '';
    while (this.at === first || !this.take(']')) {
      const from = this.member();
      members += typeof from === 'string' ? from : quoteCode(from);
      if (!this.sees('-') || this.sees('-]') || (typeof from === 'string' && dialect === 'awk')) continue;
      this.at++;
      const to = this.member();
      const isChained = this.sees('-') && !this.sees('-]') && dialect !== 'awk' && !isMusl;
      if (typeof from === 'string' || typeof to === 'string' || to < from || isChained) fail('Invalid range end');
      members += `-${quoteCode(to)}`;
    }
    if (program && !isMusl && /^:[a-z]+:\]$/.test(this.source.slice(first, this.at)))
      fail('character class syntax is [[:space:]], not [:space:]', 'class-outside-brackets');
    return this.characterClass(`[${isNegated ? `^${this.rawBytes}` : ''}${members}]`);
  }
}

/** Reads a pattern of one of the POSIX dialects. Throws PatternError. */
export function readPosix(source: string, options: PatternOptions, collected: Collected): Node {
  const reader = new PosixReader(source, options, collected);
  return options.dialect === 'fixed' ? reader.literal() : reader.alternatives(0);
}
