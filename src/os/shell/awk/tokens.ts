/** The awk tokenizer. A slash starts a regular expression unless it follows an operand. */
import { ARITIES, AwkError } from './syntax.ts';

export interface Token {
  readonly kind: 'number' | 'string' | 'regex' | 'name' | 'function' | 'keyword' | 'symbol' | 'newline' | 'end';
  readonly text: string;
  readonly line: number;
}

const KEYWORDS = new Set([
  'BEGIN',
  'END',
  'function',
  'func',
  'if',
  'else',
  'while',
  'for',
  'do',
  'break',
  'continue',
  'next',
  'nextfile',
  'exit',
  'return',
  'delete',
  'in',
  'getline',
  'print',
  'printf',
]);
const SYMBOLS = ['**=', '&&', '||', '++', '--', '+=', '-=', '*=', '/=', '%=', '^=', '==', '!=', '<=', '>=', '>>', '!~', '**'];
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '\\': '\\',
  '"': '"',
  '/': '/',
  '\n': '',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
};

/** Decodes the backslash escapes in a string literal or a command-line assignment. An unknown escape keeps its backslash. */
export const unescaped = (text: string): string =>
  text.replace(/\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|([^]))/g, (all, octal?: string, hex?: string, letter?: string) =>
    letter ? (ESCAPES[letter] ?? all) : String.fromCharCode(parseInt(octal ?? hex!, octal ? 8 : 16) & 0xff),
  );

/** Returns the string or the regular expression that `rest` starts with, without its delimiters. */
function readQuoted(rest: string, line: number): string {
  const isString = rest[0] === '"';
  const [all] = (isString ? /^"(?:\\[^]|[^"\\\n])*/ : /^\/(?:\\[^]|\[\^?\]?(?:\[:[a-z]+:\]|\\.|[^\]\n])*\]?|[^/\\\n])*/).exec(rest)!;
  if (rest[all.length] === rest[0]) return all.slice(1);
  throw new AwkError(
    `runaway ${isString ? 'string constant' : 'regular expression'} ${all.slice(0, 11)} ...`,
    'Unexpected end of string',
    line,
  );
}

const isOperand = (token: Token | undefined): boolean =>
  token !== undefined &&
  (['number', 'string', 'regex', 'name'].includes(token.kind) ||
    (token.kind === 'symbol' && [')', ']', '$', '++', '--'].includes(token.text)));

/** Splits a program into tokens. Throws AwkError for an unterminated literal or an unexpected character. */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let line = 1;
  const push = (kind: Token['kind'], text: string, length: number): void => {
    tokens.push({ kind, text, line });
    at += length;
    if (kind === 'newline') line++;
  };
  while (at < source.length) {
    const rest = source.slice(at);
    const blank = /^(?:[ \t\r]+|\\\r?\n|#[^\n]*)/.exec(rest);
    const number = /^(?:0[xX][0-9a-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/.exec(rest);
    const name = /^[A-Za-z_]\w*/.exec(rest);
    if (blank) {
      at += blank[0].length;
      if (blank[0].endsWith('\n')) line++;
    } else if (rest[0] === '\n') push('newline', '\n', 1);
    else if (rest[0] === '"') {
      const text = readQuoted(rest, line);
      push('string', unescaped(text), text.length + 2);
    } else if (rest[0] === '/' && !isOperand(tokens.at(-1))) {
      const text = readQuoted(rest, line);
      push('regex', text, text.length + 2);
    } else if (number) push('number', number[0], number[0].length);
    else if (name) {
      const isCall = (ARITIES.has(name[0]) ? /^[ \t]*\(/ : /^\(/).test(rest.slice(name[0].length));
      const kind = KEYWORDS.has(name[0]) ? 'keyword' : isCall ? 'function' : 'name';
      push(kind, name[0], name[0].length);
    } else {
      const symbol = SYMBOLS.find((one) => rest.startsWith(one)) ?? rest[0]!;
      if (!/^[-+*/%^!<>=?:,;(){}[\]$~|&]+$/.test(symbol))
        throw new AwkError(
          `unexpected character ${symbol > '~' ? `0x${symbol.charCodeAt(0).toString(16)}` : `'${symbol}'`}`,
          'Unexpected token',
          line,
        );
      push('symbol', symbol, symbol.length);
    }
  }
  if (tokens.at(-1)?.kind !== 'newline') push('newline', '\n', 0);
  push('end', 'end of file', 0);
  return tokens;
}
