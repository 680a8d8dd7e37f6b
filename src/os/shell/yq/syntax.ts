/**
 * Parses yq's expressions. They look like jq's but group differently: `|` binds tighter than `,`, `and` and `or`, all arithmetic has one
 * precedence, and equal precedences group from the right. A key may contain almost any character.
 */
import { quoteGo } from '#stdlib';
import { plainTag, unsupported, YqError } from './node.ts';

export type Expression =
  | { readonly type: 'literal'; readonly value: string; readonly tag: string }
  | { readonly type: 'template'; readonly parts: readonly (string | Expression)[] }
  | { readonly type: 'key'; readonly name: string; readonly isOptional: boolean }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'index'; readonly of: Expression; readonly keys: Expression | undefined; readonly isOptional: boolean }
  | { readonly type: 'array' | 'object'; readonly body: Expression | undefined }
  | { readonly type: 'call'; readonly name: string; readonly argument?: Expression | undefined }
  | Binary;

export interface Binary {
  readonly type: 'binary';
  readonly operator: string;
  /** The letters after `*` or `=`, such as the `d` of `*d`. */
  readonly flags: string;
  /** What an assignment changes instead of the value, such as `style`. */
  readonly attribute?: string | undefined;
  readonly left: Expression;
  readonly right: Expression;
}

/** The operators by precedence, from lowest to highest. */
const PRECEDENCE: readonly string[] = ['; ,', ':', 'or and', '|', 'ireduce', '= |= += -= == != < <= > >= as ref', '* *= / % + - //'];
const ATTRIBUTES: readonly string[] = 'style tag type anchor alias comments linecomment headcomment footcomment'.split(' ');
export const UNSUPPORTED_OPERATORS: readonly string[] =
  `line column shuffle pivot system collect tz with_dtf format_datetime to_xml from_xml @xml @xmld load_xml from_props @propsd
  load_props from_csv @csvd from_tsv @tsvd`.split(/\s+/);

const LITERAL = /^(?:0[xX][\da-fA-F]+|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?|true|True|TRUE|false|False|FALSE|null|Null|NULL|~)/;
const TOKENS: readonly RegExp[] = [
  /^(?:\s+|#.*)/,
  /^(?:\.{2,3}|\."[^ "]+"\??|\.[^ ;{}:[\],|.()=\n!]*)/,
  /^(?:"[^"\\]*(?:\\.[^"\\]*)*"|\$[\w-]+|(?:str)?env\([^)]+\)|envsubst\([neuf, ]+\))/,
  LITERAL,
  /^(?:[=!<>+-]=|\|?=c?|\*=?[+?cdn]*|\/\/|\]\??|[-+/%<>|,;:(){}[])/,
  /^(@?[a-z]\w*)/,
];

/** Normalizes a function name, so that `to_entries`, `toEntries` and `toentries` are the same. */
export const normalName = (name: string): string => name.replaceAll('_', '').toLowerCase();

function tokenize(source: string, functionNames: readonly string[]): string[] {
  const refused = UNSUPPORTED_OPERATORS.map(normalName);
  const words = new Set([...functionNames, ...ATTRIBUTES, 'or', 'and', 'as', 'ref', 'ireduce']);
  const tokens: string[] = [];
  for (let at = 0; at < source.length;) {
    const rest = source.slice(at);
    const [token, word] = TOKENS.find((pattern) => pattern.test(rest))?.exec(rest) ?? [];
    if (word && refused.includes(normalName(word))) throw unsupported(`the ${word} operator`);
    if (!token || (word && (word.endsWith('env') || !words.has(normalName(word))))) {
      const lines = source.slice(0, at).split('\n');
      const sample = source.slice(at, at + 16) + (source.length > at + 16 ? '...' : '');
      throw new YqError(`${lines.length}:${lines.at(-1)!.length + 1}: lexer: invalid input text ${quoteGo(sample)}`);
    }
    if (!/^[\s#]/.test(token)) tokens.push(word ? normalName(word) : token);
    at += token.length;
  }
  return tokens;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', v: '\v', b: '\b', a: '\x07', '"': '"', '\\': '\\' };

const text = (value: string): Expression => ({ type: 'literal', value, tag: '!!str' });
const binary = (operator: string, left: Expression, right: Expression): Binary => ({ type: 'binary', operator, flags: '', left, right });
export const badExpression = (): YqError => new YqError('bad expression, please check expression syntax');
const isClosing = (token: string | undefined): boolean => token === undefined || /^[)\]}]/.test(token);
const operatorOf = (token: string): string => /^\*=?|^\|?=(?!=)/.exec(token)?.[0] ?? token;
const precedenceOf = (token: string): number => PRECEDENCE.findIndex((level) => level.split(' ').includes(operatorOf(token)));

class Parser {
  /** The remaining tokens in reverse order, so that `pop` takes the next one. */
  readonly #tokens: string[];

  constructor(
    source: string,
    readonly functionNames: readonly string[],
  ) {
    this.#tokens = tokenize(source, functionNames).reverse();
  }

  #peek(ahead = 0): string | undefined {
    return this.#tokens.at(-1 - ahead);
  }

  whole(): Expression {
    const expression: Expression = this.#peek() ? this.#expression(0) : { type: 'call', name: '.' };
    if (this.#peek() === ')') throw new YqError('bad expression, got close brackets without matching opening bracket');
    if (this.#peek()) throw badExpression();
    return expression;
  }

  #expression(minimum: number): Expression {
    let left = this.#chain();
    for (;;) {
      const attribute = ATTRIBUTES.find((name) => name === this.#peek() && /^\|?=$/.test(this.#peek(1) ?? ''));
      const token = this.#peek(attribute ? 1 : 0) ?? '';
      const [operator, precedence] = [operatorOf(token), precedenceOf(token)];
      if (precedence < minimum) return left;
      this.#tokens.length -= attribute ? 2 : 1;
      if (operator === ':' && this.#peek() === ']') this.#tokens.push('length');
      if (isClosing(this.#peek())) throw new YqError(`'${token}' expects 2 args but there is 1`);
      left = { ...binary(operator, left, this.#expression(precedence)), flags: token.slice(operator.length), attribute };
    }
  }

  /** Reads up to a closing bracket, and returns the content with that bracket's token. */
  #enclosed(bracket: string): [Expression | undefined, string] {
    const body = isClosing(this.#peek()) ? undefined : this.#expression(0);
    const token = this.#tokens.pop();
    if (token?.startsWith(bracket)) return [body, token];
    throw isClosing(token) ? new YqError(`bad expression, could not find matching \`${bracket}\``) : badExpression();
  }

  #chain(): Expression {
    let of = this.#primary();
    while (this.#peek() === '[') {
      this.#tokens.pop();
      if (this.#peek() === ':') this.#tokens.push('0');
      const [keys, closing] = this.#enclosed(']');
      of = { type: 'index', of, keys, isOptional: closing === ']?' };
    }
    const continues = /^\.[^.]/.test(this.#peek() ?? '') || (this.#peek() === '.' && this.#peek(1) === '[');
    return continues ? binary('|', of, this.#chain()) : of;
  }

  #primary(): Expression {
    const token = this.#tokens.pop()!;
    if (token === '[') return { type: 'array', body: this.#enclosed(']')[0] };
    if (token === '{') return { type: 'object', body: this.#enclosed('}')[0] };
    if (token === '(') {
      const [body] = this.#enclosed(')');
      if (!body) throw badExpression();
      return body;
    }
    if (token.startsWith('"')) return this.#string(token.slice(1, -1));
    if (token.startsWith('$')) return { type: 'variable', name: token };
    if (/^\.[^.]/.test(token))
      return { type: 'key', name: token.replace(/^\.|\?$/g, '').replace(/^"(.*)"$/, '$1'), isOptional: token.endsWith('?') };
    if (LITERAL.exec(token)?.[0] === token) return { type: 'literal', value: token, tag: plainTag(token) };
    const [, name, bare] = /^(\w+)\(([^]*)\)$/.exec(token) ?? [];
    if (name) return { type: 'call', name, argument: text(bare!) };
    if (precedenceOf(token) >= 0) throw new YqError(`'${token}' expects 2 args but there is ${this.#peek() ? 1 : 0}`);
    if (token !== '.' && !this.functionNames.includes(token)) throw badExpression();
    if (this.#peek() === '(' && this.#tokens.lastIndexOf(')') < 0)
      throw new YqError(`bad expression - probably missing close bracket on ${token.toUpperCase()}`);
    return { type: 'call', name: token, argument: this.#peek() === '(' ? this.#primary() : undefined };
  }

  #string(quoted: string): Expression {
    const source = quoted.replace(/\\\\\(|\\(.)/g, (whole, letter: string) => ESCAPES[letter] ?? whole);
    const parts: (string | Expression)[] = [];
    let [start, depth] = [0, 0];
    for (const { 0: mark, index } of source.matchAll(/\\{0,2}\(|\)/g)) {
      if (depth === 0 && mark.length > 1) {
        parts.push(source.slice(start, index));
        [start, depth] = mark.length === 2 ? [index, 1] : [index + 1, 0];
      } else if (depth > 0 && (depth += mark === ')' ? -1 : 1) === 0) {
        parts.push(parseExpression(source.slice(start + 2, index), this.functionNames));
        start = index + 1;
      }
    }
    return parts.length === 0 ? text(source) : { type: 'template', parts: [...parts, source.slice(start)] };
  }
}

/** Parses an expression, or throws YqError. `functionNames` must be normalized with `normalName`. */
export const parseExpression = (source: string, functionNames: readonly string[]): Expression => new Parser(source, functionNames).whole();

export const isBinary = (expression: Expression | undefined, ...operators: readonly string[]): expression is Binary =>
  expression?.type === 'binary' && operators.includes(expression.operator);
