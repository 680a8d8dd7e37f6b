/** Parses the Perl-style syntax of PCRE2 and Oniguruma. Recursion, conditions and backtracking verbs aren't supported. */
import { PatternError } from '../pattern-error.ts';
import type { PatternOptions } from '../patterns.ts';
import { NESTING_MAX, REPEAT_MAX } from './limits.ts';
import { PERL_ERRORS } from './perl-errors.ts';
import { isRe2Class } from './re2.ts';
import { ANY, assertion, choice, CLASS_NAMES, contains, CONTROL_ESCAPES, Cursor, NOT_NEWLINE, quoteCode, sequence } from './tree.ts';
import type { Assertion, Collected, Node } from './tree.ts';

const ASSERTIONS: Readonly<Record<string, Assertion>> = { A: 'start', z: 'end', Z: 'lastLineEnd', b: 'boundary', B: 'noBoundary' };
const ESCAPED_CLASSES: Readonly<Record<string, string>> = { d: 'digit', w: 'word', s: 'space', h: 'blank' };
/** Oniguruma's named classes cover all of Unicode. */
const UNICODE_CLASSES: Readonly<Record<string, string>> = {
  word: '\\pL\\pM\\pN_',
  alpha: '\\pL\\pM',
  alnum: '\\pL\\pM\\p{Nd}',
  digit: '\\p{Nd}',
  upper: '\\p{Lu}',
  lower: '\\p{Ll}',
  space: '[:space:]\\pZ',
};

const isClassName = (name: string): boolean => CLASS_NAMES.includes(name) || name === 'word' || name === 'ascii';

/** A named class in RE2's syntax, both on its own (`alone`) and inside a bracket expression (`member`). */
interface NamedClass {
  readonly alone: string;
  readonly member: string;
}

class PerlReader extends Cursor {
  private readonly isPcre: boolean;
  /** The letters of the flags that are on at the current position, such as `im`. */
  private flags: string;
  private readonly groupOffset: number;
  private highestReference = 0;
  /** Whether the reader is between `\Q` and `\E`. */
  private isQuoting = false;

  constructor(
    source: string,
    options: PatternOptions,
    private readonly collected: Collected,
  ) {
    super(source);
    this.isPcre = options.dialect === 'pcre';
    this.flags = [options.ignoreCase && 'i', options.multiline && 'm', options.dotAll && 's', options.freeSpacing && 'x']
      .filter(Boolean)
      .join('');
    this.groupOffset = collected.names.length - 1;
  }

  read(): Node {
    const tree = this.alternatives(0);
    if (!this.isDone) this.fail('strayParenthesis');
    if (this.highestReference >= this.collected.names.length) this.fail('reference');
    return tree;
  }

  private fail(mistake: keyof typeof PERL_ERRORS, name = ''): never {
    throw new PatternError(
      mistake === 'nesting' || mistake === 'countSize' ? 'size' : 'syntax',
      PERL_ERRORS[mistake][this.isPcre ? 0 : 1].replace('%s', () => name),
    );
  }

  private character(code: number): Node {
    return { type: 'character', code, ignoreCase: this.flags.includes('i') };
  }

  private characterClass(source: string): Node {
    return { type: 'class', source, ignoreCase: this.flags.includes('i') };
  }

  private alternatives(depth: number): Node {
    if (depth > NESTING_MAX) this.fail('nesting');
    const branches = [this.branch(depth)];
    while (this.take('|')) branches.push(this.branch(depth));
    return choice(branches);
  }

  /** Skips comments, the `\Q` and `\E` around quoted text, and white space if the `x` flag is on. */
  private skip(): void {
    for (let before = -1; before !== this.at;) {
      before = this.at;
      if (this.take('\\E')) this.isQuoting = false;
      else if (this.isQuoting) return;
      else if (this.take('\\Q')) this.isQuoting = true;
      else if (!this.match(/\(\?#[^)]*\)/y) && this.flags.includes('x')) this.match(/\s+|#[^\n]*/y);
    }
  }

  private branch(depth: number): Node {
    const items: Node[] = [];
    let isRepeatable = false;
    for (this.skip(); !this.isDone && (this.isQuoting || !(this.sees('|') || this.sees(')'))); this.skip()) {
      const count = this.isQuoting ? undefined : this.match(/[*+?]|\{(\d+)(,?)(\d*)\}/y);
      if (count) {
        if (!isRepeatable) this.fail('nothingToRepeat');
        items.push(this.repeat(items.pop()!, count));
        isRepeatable = !this.isPcre;
        continue;
      }
      const isGroup = this.sees('(');
      const atom = this.isQuoting ? this.character(this.code()) : this.atom(depth);
      if (atom) items.push(atom);
      isRepeatable = atom !== undefined && (isGroup || (atom.type !== 'assertion' && atom.type !== 'keep'));
    }
    return sequence(items);
  }

  private repeat(body: Node, [operator, from, comma, to]: RegExpExecArray): Node {
    const min = Number(from ?? operator === '+');
    const max = operator === '?' ? 1 : to ? Number(to) : from && !comma ? min : Infinity;
    if (Number(to || from || 0) > REPEAT_MAX) this.fail('countSize');
    if (min > max) this.fail('countOrder');
    const repeat: Node = { type: 'repeat', body, min, max, isLazy: this.take('?') };
    return !repeat.isLazy && this.take('+') ? { type: 'atomic', body: repeat } : repeat;
  }

  /** Reads one item. Returns undefined for a group that only sets flags. */
  private atom(depth: number): Node | undefined {
    if (this.take('(')) return this.group(depth);
    if (this.take('[')) return this.bracket();
    if (this.take('.')) return this.characterClass(this.flags.includes('s') ? ANY : NOT_NEWLINE);
    if (this.take('^')) return assertion(this.flags.includes('m') ? 'lineStart' : 'start');
    if (this.take('$')) return assertion(this.flags.includes('m') ? 'lineEnd' : 'lastLineEnd');
    return this.take('\\') ? this.escape() : this.character(this.code());
  }

  private groupBody(depth: number, outerFlags = this.flags): Node {
    const body = this.alternatives(depth + 1);
    if (!this.take(')')) this.fail('openGroup');
    this.flags = outerFlags;
    return body;
  }

  private capture(depth: number, name?: string): Node {
    if (name !== undefined && /^\d/.test(name)) this.fail('groupName', name);
    if (name !== undefined && this.isPcre && this.collected.names.includes(name, this.groupOffset + 1)) this.fail('duplicateName', name);
    const index = this.collected.names.push(name) - 1;
    return { type: 'group', index, body: this.groupBody(depth) };
  }

  private group(depth: number): Node | undefined {
    if (!this.take('?')) return this.capture(depth);
    if (this.take('>')) return { type: 'atomic', body: this.groupBody(depth) };
    const look = this.match(/(<?)([=!])/y);
    if (look) {
      const body = this.groupBody(depth);
      const isBehind = look[1] === '<';
      if (isBehind && this.isPcre && contains(body, (node) => node.type === 'repeat' && node.max === Infinity)) this.fail('lookBehind');
      return { type: 'look', isBehind, isNegated: look[2] === '!', body };
    }
    const named = this.match(/P?<([\p{L}\d_]+)>|'(\w+)'/uy);
    if (named) return this.capture(depth, named[1] ?? named[2]);
    const reference = this.match(/P=(\w+)\)/y);
    if (reference) return this.namedReference(reference[1]!);
    if (this.match(/[R&(|]|[-+]?\d|P>/y)) this.fail('unsupported');
    const [, on = '', off = '', end] =
      this.match(/([imsx]*)(?:-([imsx]*))?([:)])/y) ?? this.fail(this.isDone ? 'openGroup' : 'groupOption');
    const outerFlags = this.flags;
    this.flags = [...'imsx'].filter((flag) => (outerFlags + on).includes(flag) && !off.includes(flag)).join('');
    return end === ':' ? this.groupBody(depth, outerFlags) : undefined;
  }

  private reference(index: number): Node {
    if (index <= this.groupOffset) this.fail('reference');
    this.highestReference = Math.max(this.highestReference, index);
    return { type: 'reference', index, ignoreCase: this.flags.includes('i') };
  }

  private namedReference(name: string): Node {
    const index = this.collected.names.indexOf(name, this.groupOffset + 1);
    return index < 0 ? this.fail('referenceName', name) : this.reference(index);
  }

  private escape(): Node {
    const { names } = this.collected;
    const kind = ASSERTIONS[this.match(/[AzZbB]/y)?.[0] ?? ''];
    if (kind) return assertion(kind);
    if (this.take('K')) return { type: 'keep' };
    if (this.take('N')) return this.characterClass(NOT_NEWLINE);
    if (this.take('R')) return choice([sequence([this.character(13), this.character(10)]), this.characterClass('[\\n-\\r]')]);
    const named = this.match(/k[<{'](\w+)[>}']|g\{([a-zA-Z_]\w*)\}/y);
    if (named) return this.namedReference(named[1] ?? named[2]!);
    if (this.sees('g<')) this.fail('unsupported');
    const numbered = this.match(/([1-9]\d*)|g(-?\d+)|g\{(-?\d+)\}/y);
    if (numbered) {
      const number = Number(numbered[1] ?? numbered[2] ?? numbered[3]);
      const isOctal = numbered[1] !== undefined && number >= 10 && number >= names.length;
      if (!isOctal) return this.reference(number < 0 ? names.length + number : this.groupOffset + number);
      this.at = numbered.index;
    }
    const member = this.escapedMember();
    return typeof member === 'number' ? this.character(member) : this.characterClass(member.alone);
  }

  private namedClass(name: string, isNegated: boolean): NamedClass {
    const members = (this.isPcre ? undefined : UNICODE_CLASSES[name]) ?? `[:${name}:]`;
    // Inside brackets, a negated class falls back to its ASCII form, because RE2 can't negate a union of Unicode classes there.
    return isNegated ? { alone: `[^${members}]`, member: `[:^${name}:]` } : { alone: `[${members}]`, member: members };
  }

  private property([, letter, caret, braced, single]: RegExpExecArray): NamedClass {
    const name = (braced ?? single!).replace(/^(?:sc|script|gc)=/i, '');
    const isNegated = (letter === 'P') !== (caret === '^');
    if (isClassName(name.toLowerCase())) return this.namedClass(name.toLowerCase(), isNegated);
    const member = `\\${isNegated ? 'P' : 'p'}{${name}}`;
    return isRe2Class(member) ? { alone: `[${member}]`, member } : this.fail('property', name);
  }

  /** Reads the escapes that mean the same inside and outside of brackets. */
  private escapedMember(): number | NamedClass {
    if (this.isDone) this.fail('trailingBackslash');
    const property = this.match(/([pP])(?:\{(\^?)([\w= ]*)\}|(\w))/y);
    if (property) return this.property(property);
    const hex = this.match(/x\{([\da-fA-F]+)\}|x([\da-fA-F]{0,2})|u([\da-fA-F]{4})/y);
    if (hex) {
      const code = parseInt(hex[1] ?? hex[3] ?? `0${hex[2]!}`, 16);
      return code > 0x10ffff ? this.fail('codePoint') : code;
    }
    const octal = this.match(/[0-7]{1,3}/y);
    if (octal) return parseInt(octal[0], 8);
    const control = this.match(/c([ -~])/y);
    if (control) return control[1]!.toUpperCase().charCodeAt(0) ^ 64;
    const code = this.code();
    const letter = String.fromCodePoint(code);
    const name = ESCAPED_CLASSES[letter.toLowerCase()];
    if (name) return this.namedClass(name, letter < 'a');
    const known = letter === 'e' ? 27 : letter === 'b' ? 8 : CONTROL_ESCAPES[letter];
    return known ?? (this.isPcre && /[a-zA-Z]/.test(letter) ? this.fail('escape') : code);
  }

  private member(): number | NamedClass {
    if (this.isDone) this.fail('openClass');
    const named = this.match(/\[:(\^?)([a-z]+):\]/y);
    if (named) return isClassName(named[2]!) ? this.namedClass(named[2]!, named[1] === '^') : this.fail('className');
    return this.take('\\') ? this.escapedMember() : this.code();
  }

  private bracket(): Node {
    const isNegated = this.take('^');
    const first = this.at;
    let members = '';
    while (this.at === first || !this.take(']')) {
      const from = this.member();
      members += typeof from === 'number' ? quoteCode(from) : from.member;
      if (typeof from !== 'number' || this.sees('-]') || !this.take('-')) continue;
      const to = this.member();
      if (typeof to === 'number' && to < from) this.fail('rangeOrder');
      members += typeof to === 'number' ? `-${quoteCode(to)}` : `\\-${to.member}`;
    }
    return this.characterClass(`[${isNegated ? '^' : ''}${members}]`);
  }
}

/** Reads a pattern of one of the Perl dialects. Throws PatternError. */
export const readPerl = (source: string, options: PatternOptions, collected: Collected): Node =>
  new PerlReader(source, options, collected).read();
