/** Translates Vim's patterns into Perl's syntax, for the regular expression engine in src/stdlib. */
import { fail, unsupported } from './errors.ts';

export interface Translation {
  readonly source: string;
  /** Set by `\c` or `\C` in the pattern, which override the 'ignorecase' option. */
  readonly ignoreCase: boolean | undefined;
  readonly isMultiline: boolean;
}

const KEYWORD = '[\\p{L}\\p{N}_]';
const CLASSES: Readonly<Record<string, string>> = {
  s: ' \\t',
  d: '0-9',
  w: '0-9A-Za-z_',
  a: 'A-Za-z',
  l: 'a-z',
  u: 'A-Z',
  x: '0-9A-Fa-f',
  o: '0-7',
  h: 'A-Za-z_',
};
const ATOMS: Readonly<Record<string, string>> = {
  '.': '.',
  '<': `(?<!${KEYWORD})(?=${KEYWORD})`,
  '>': `(?<=${KEYWORD})(?!${KEYWORD})`,
  k: KEYWORD,
  t: '\\t',
  r: '\\r',
  e: '\\x1b',
  n: '\\n',
  b: '\\x08',
};
/** The characters that are operators without a backslash, and literal with one, after each of `\v`, `\m`, `\M` and `\V`. */
const BARE_OPERATORS = { v: '^$.*[~()|+?={@%<>&', m: '^$.*[~', M: '^$', V: '' };
const COLLECTION = /^(\^?)(\]?(?:\[:[a-z]+:\]|\\.|(?!\[:[a-z]+:\])[^\]\\])*)\]/s;
const LENGTH_MAX = 10_000;

const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

class Translator {
  ignoreCase: boolean | undefined;
  isMultiline = false;
  #at = 0;
  #operators = BARE_OPERATORS.m;
  /** The translated pattern so far. Each item is an atom with its quantifier, a `|`, or the opening of a group that isn't closed yet. */
  readonly #items: string[] = [];
  readonly #groupStarts: number[] = [];
  #hasMatchEnd = false;

  constructor(
    private readonly pattern: string,
    private readonly lastReplacement: string | undefined,
  ) {}

  translate(): string {
    while (this.#at < this.pattern.length) {
      const [, backslash, character = ''] = this.#take(/(\\?)(.)/suy)!;
      const isOperator = BARE_OPERATORS.v.includes(character)
        ? this.#operators.includes(character) === !backslash
        : backslash && /\w/.test(character);
      const item = isOperator ? this.#operator(character) : literal(character);
      if (item) this.#items.push(item);
    }
    if (this.#groupStarts.length > 0) fail('E54: Unmatched \\(');
    return this.#items.join('') + this.#endBranch();
  }

  get #isAtBranchStart(): boolean {
    return ['|', '(', '(?:'].includes(this.#items.at(-1) ?? '|');
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.pattern);
    this.#at += found?.[0].length ?? 0;
    return found;
  }

  #endBranch(): string {
    if (!this.#hasMatchEnd || this.#groupStarts.length > 0) return '';
    this.#hasMatchEnd = false;
    return ')';
  }

  #operand(operator: string): string {
    return this.#isAtBranchStart ? fail(`E64: \\${operator} follows nothing`) : `(?:${this.#items.pop()})`;
  }

  #operator(character: string): string {
    const isVeryMagic = this.#operators === BARE_OPERATORS.v;
    switch (character) {
      case '^':
        return isVeryMagic || this.#isAtBranchStart || this.#items.at(-1) === '\\n' ? '^' : '\\^';
      case '$':
        return isVeryMagic || this.#take(/(?=$|\\[|)ncC])/y) ? '$' : '\\$';
      case '*':
        return this.#isAtBranchStart || this.#items.at(-1) === '^' ? '\\*' : `${this.#operand('*')}*`;
      case '+':
      case '?':
      case '=':
        return this.#operand(character) + character.replace('=', '?');
      case '{': {
        const [, lazy, min, comma, max] = this.#take(/(-?)(\d*)(?:(,)(\d*))?\\?\}/y) ?? fail('E554: Syntax error in \\{...}');
        return `${this.#operand('{')}{${min || 0},${comma ? max : min}}${lazy ? '?' : ''}`;
      }
      case '@':
        return `(?${(this.#take(/<?[=!]|>/y) ?? fail('E59: Invalid character after \\@'))[0]}${this.#operand('@')})`;
      case '%':
      case '(':
        if (character === '%' && !this.#take(/\(/y)) unsupported(`\\%${this.pattern[this.#at] ?? ''}`);
        this.#groupStarts.push(this.#items.length);
        return character === '(' ? '(' : '(?:';
      case ')':
        return `${this.#items.splice(this.#groupStarts.pop() ?? fail('E55: Unmatched \\)')).join('')})`;
      case '|':
        this.#items.push(this.#endBranch());
        return '|';
      case '[':
        return this.#collection();
      case '~':
        return literal(this.lastReplacement ?? fail('E33: No previous substitute regular expression'));
      case '_':
        this.isMultiline = true;
        return `(?:\\n|${this.#operator((this.#take(/[.[sdwalux]/iy) ?? unsupported('\\_'))[0])})`;
      case 'z':
        if (this.#take(/s/y)) return '\\K';
        if (!this.#take(/e/y) || this.#groupStarts.length > 0 || this.#hasMatchEnd) unsupported('this use of \\z');
        this.#hasMatchEnd = true;
        return '(?=';
      default:
        return this.#atom(character);
    }
  }

  #atom(character: string): string {
    if (/[vmc]/i.test(character)) {
      if (/c/i.test(character)) this.ignoreCase = character === 'c';
      else this.#operators = BARE_OPERATORS[character as keyof typeof BARE_OPERATORS];
      return '';
    }
    if (/[1-9]/.test(character)) return `(?:\\${character})`;
    this.isMultiline ||= character === 'n';
    const members = CLASSES[character.toLowerCase()];
    if (members) return `(?-i:[${character < 'a' ? '^\\n' : ''}${members}])`;
    return ATOMS[character] ?? unsupported(`\\${character}`);
  }

  #collection(): string {
    const [whole = '', negation, body] = COLLECTION.exec(this.pattern.slice(this.#at)) ?? [];
    if (!body) return '\\[';
    this.#at += whole.length;
    this.isMultiline ||= !negation && body.includes('\\n');
    const members = body.replace(/\[:[a-z]+:\]|\\[\\\]^ntre-]|\\x[\da-fA-F]{2}|[\\[\]]|^-/g, (item) =>
      item.length > 1 ? item : `\\${item}`,
    );
    return `[${negation ? '^\\n' : ''}${members}]`;
  }
}

export function translatePattern(pattern: string, lastReplacement: string | undefined): Translation {
  if (pattern.length > LENGTH_MAX) fail('E339: Pattern too long');
  const translator = new Translator(pattern, lastReplacement);
  return { source: translator.translate(), ignoreCase: translator.ignoreCase, isMultiline: translator.isMultiline };
}

/** Splits text at the delimiter that ends a pattern. `rest` is undefined if that delimiter is missing. */
export function splitPattern(text: string, delimiter: string): { source: string; rest: string | undefined } {
  let at = 0;
  while (at < text.length && text[at] !== delimiter) {
    if (at > LENGTH_MAX) fail('E339: Pattern too long');
    if (text[at] === '[') at += COLLECTION.exec(text.slice(at + 1, LENGTH_MAX))?.[0].length ?? 0;
    at += text[at] === '\\' ? 2 : 1;
  }
  const source = text.slice(0, at);
  return { source: delimiter === '?' ? source.replaceAll('\\?', '?') : source, rest: at < text.length ? text.slice(at + 1) : undefined };
}
