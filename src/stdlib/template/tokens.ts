/** The lexer for Go templates. It splits the source into plain text and the tokens inside {{ }}. */

export type TokenKind =
  | 'text'
  | 'left'
  | 'right'
  | 'space'
  | 'field'
  | 'variable'
  | 'identifier'
  | 'keyword'
  | 'string'
  | 'char'
  | 'number'
  | 'bool'
  | 'nil'
  | 'dot'
  | 'mark'
  | 'error'
  | 'end';

/** A token, with its source offset `at`. An error token's text is its message. */
export interface Token {
  readonly kind: TokenKind;
  readonly text: string;
  readonly at: number;
}

const KEYWORDS = ['block', 'break', 'continue', 'define', 'else', 'end', 'if', 'range', 'template', 'with'];

/** The token patterns inside an action. The first match wins. */
const TOKEN_PATTERNS: readonly (readonly [TokenKind, RegExp])[] = [
  ['space', /[ \t\r\n]+/y],
  ['string', /"(?:\\.|[^"\\\n])*"|`[^`]*`/y],
  ['char', /'(?:\\.|[^'\\\n])*'/y],
  [
    'number',
    /[+-]?(?:0[xX][\da-fA-F_]+(?:(?:\.[\da-fA-F_]*)?[pP][+-]?\d+)?|0[bB][01_]+|0[oO][0-7_]+|(?:\d[\d_]*)?\.?\d[\d_]*(?:[eE][+-]?\d+)?|\d+\.(?![\w.]))/y,
  ],
  ['variable', /\$[\p{L}\p{N}_]*/uy],
  ['field', /\.[\p{L}\p{N}_]+/uy],
  ['dot', /\./y],
  ['identifier', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['mark', /:=|[=|(),]|[!-~]/y],
];

function codeOf(text: string): string {
  const code = text.codePointAt(0)!;
  return `U+${code.toString(16).toUpperCase().padStart(4, '0')} '${String.fromCodePoint(code)}'`;
}

/** Whether a word may end before this text. */
const isTerminated = (rest: string): boolean => rest === '' || /^(?:[ \t\r\n.,|:()]|\}\})/.test(rest);

function withoutTrailingSpace(text: string): string {
  let end = text.length;
  while (end > 0 && ' \t\r\n'.includes(text[end - 1]!)) end--;
  return text.slice(0, end);
}

class Scanner {
  readonly tokens: Token[] = [];
  private at = 0;
  constructor(private readonly source: string) {}

  private add(kind: TokenKind, text: string, length = text.length): void {
    this.tokens.push({ kind, text, at: this.at });
    this.at += length;
  }

  /** Tokenizes the source, stopping at the first error. */
  scan(): Token[] {
    let isTrimmed = false;
    while (this.at < this.source.length) {
      const open = this.source.indexOf('{{', this.at);
      const end = open < 0 ? this.source.length : open;
      const isTrimming = open >= 0 && /^-[ \t\r\n]/.test(this.source.slice(open + 2, open + 4));
      let text = this.source.slice(this.at, end);
      if (isTrimmed) text = text.replace(/^[ \t\r\n]+/, '');
      if (isTrimming) text = withoutTrailingSpace(text);
      if (text) this.add('text', text, end - this.at);
      else this.at = end;
      if (open < 0) break;
      const outcome = this.action(isTrimming);
      if (outcome === 'error') return this.tokens;
      isTrimmed = outcome === 'trim';
    }
    this.add('end', '');
    return this.tokens;
  }

  private action(isTrimming: boolean): 'trim' | 'keep' | 'error' {
    const inside = this.at + (isTrimming ? 3 : 2);
    const comment = /^[ \t\r\n]?\/\*/.exec(this.source.slice(inside, inside + 3));
    if (comment && (isTrimming || !comment[0].startsWith(' '))) return this.comment(inside);
    this.add('left', '{{', isTrimming ? 3 : 2);
    let depth = 0;
    for (;;) {
      const rest = this.source.slice(this.at);
      const close = /^(?:[ \t\r\n]-)?\}\}/.exec(rest);
      if (close) {
        if (depth > 0) return this.fail('unclosed left paren');
        this.add('right', '}}', close[0].length);
        return close[0].length > 2 ? 'trim' : 'keep';
      }
      if (rest === '') return this.fail('unclosed action');
      const problem = this.word(rest);
      if (problem) return this.fail(problem);
      const { text, kind } = this.tokens.at(-1)!;
      if (kind === 'mark' && text === '(') depth++;
      if (kind === 'mark' && text === ')' && --depth < 0) {
        this.tokens.pop();
        return this.fail('unexpected right paren');
      }
    }
  }

  private comment(from: number): 'trim' | 'keep' | 'error' {
    const end = this.source.indexOf('*/', from);
    if (end < 0) return this.fail('unclosed comment');
    const close = /^([ \t\r\n]-)?\}\}/.exec(this.source.slice(end + 2));
    if (!close) return this.fail('comment ends before closing delimiter');
    this.at = end + 2 + close[0].length;
    return close[1] ? 'trim' : 'keep';
  }

  private fail(message: string): 'error' {
    this.add('error', message, 0);
    return 'error';
  }

  /** Consumes one token. Returns an error message if it's invalid. */
  private word(rest: string): string | undefined {
    if (/^["`]/.test(rest) && !/^(?:"(?:\\.|[^"\\\n])*"|`[^`]*`)/.test(rest))
      return rest.startsWith('`') ? 'unterminated raw quoted string' : 'unterminated quoted string';
    if (rest.startsWith("'") && !/^'(?:\\.|[^'\\\n])*'/.test(rest)) return 'unterminated character constant';
    for (const [kind, pattern] of TOKEN_PATTERNS) {
      pattern.lastIndex = this.at;
      const text = pattern.exec(this.source)?.[0];
      if (text === undefined) continue;
      // A blank before a closing trim marker belongs to the marker.
      if (kind === 'space' && /^-\}\}/.test(rest.slice(text.length))) {
        if (text.length > 1) this.add('space', text.slice(0, -1));
        return undefined;
      }
      const after = this.source.slice(this.at + text.length);
      if (kind === 'number' && /^[\p{L}\p{N}_]/u.test(after)) return `bad number syntax: ${JSON.stringify(text + after[0]!)}`;
      if (['variable', 'field', 'dot', 'identifier'].includes(kind) && !isTerminated(after)) return `bad character ${codeOf(after)}`;
      this.add(this.kindOf(kind, text), text);
      return undefined;
    }
    return `unrecognized character in action: ${codeOf(rest)}`;
  }

  private kindOf(kind: TokenKind, text: string): TokenKind {
    if (kind !== 'identifier') return kind;
    if (KEYWORDS.includes(text)) return 'keyword';
    return text === 'true' || text === 'false' ? 'bool' : text === 'nil' ? 'nil' : 'identifier';
  }
}

/** Splits a template into tokens. The last one is always `end` or `error`. */
export const tokensOf = (source: string): Token[] => new Scanner(source).scan();
