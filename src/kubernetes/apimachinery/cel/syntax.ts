// Parses CEL, the expression language of admission policies and CRD validation rules.

/** A syntax tree node. `at` is its offset in the source. */
export type Expression =
  | { readonly type: 'literal'; readonly value: unknown; readonly at: number }
  | { readonly type: 'name'; readonly name: string; readonly at: number }
  | { readonly type: 'list'; readonly items: readonly Expression[]; readonly at: number }
  | {
      readonly type: 'map';
      readonly entries: readonly (readonly [Expression, Expression])[];
      /** The positions of the entries that are written `?key: value`, and are left out if their value is an empty optional. */
      readonly optionalEntries: readonly number[];
      /** The type of an object such as `Object.spec{replicas: 1}`, whose keys are its field names. */
      readonly typeName?: string | undefined;
      readonly at: number;
    }
  | { readonly type: 'field'; readonly of: Expression; readonly name: string; readonly isOptional: boolean; readonly at: number }
  | { readonly type: 'index'; readonly of: Expression; readonly key: Expression; readonly isOptional: boolean; readonly at: number }
  | {
      readonly type: 'call';
      readonly name: string;
      readonly of: Expression | undefined;
      readonly parameters: readonly Expression[];
      readonly at: number;
    }
  | { readonly type: 'operator'; readonly operator: string; readonly operands: readonly Expression[]; readonly at: number };

/** A CEL double. It's wrapped because CEL distinguishes 1 from 1.0, and JavaScript doesn't. */
export class Double {
  constructor(readonly value: number) {}
}

/** A syntax error. `at` is its offset in the source. */
export class CelSyntaxError extends Error {
  constructor(
    message: string,
    readonly at: number,
  ) {
    super(message);
  }
}

interface Token {
  readonly kind: 'number' | 'string' | 'name' | 'symbol' | 'end';
  readonly text: string;
  readonly at: number;
}

const BLANK = '(?:\\s+|//[^\\n]*)*';
const PATTERNS = [
  ['string', `[rRbB]{0,2}(?:"""[^]*?"""|'''[^]*?'''|"(?:[^"\\\\\\n]|\\\\.)*"|'(?:[^'\\\\\\n]|\\\\.)*')`],
  ['number', String.raw`0x[0-9a-fA-F]+u?|(?:\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+)|\d+u?`],
  ['name', String.raw`[A-Za-z_]\w*`],
  ['symbol', String.raw`&&|\|\||[<>=!]=|\[\?|\.\?|[-+*/%<>!?:.,()[\]{}]`],
] as const;

function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  const blank = new RegExp(BLANK, 'y');
  const patterns = PATTERNS.map(([kind, source]) => [kind, new RegExp(source, 'y')] as const);
  for (let at = 0; ;) {
    blank.lastIndex = at;
    at += blank.exec(text)?.[0].length ?? 0;
    if (at >= text.length) return [...tokens, { kind: 'end', text: '<EOF>', at }];
    const start = at;
    for (const [kind, pattern] of patterns) {
      pattern.lastIndex = start;
      const found = pattern.exec(text)?.[0];
      if (!found) continue;
      tokens.push({ kind, text: found, at: start });
      at += found.length;
      break;
    }
    if (at === start) throw new CelSyntaxError(`Syntax error: token recognition error at: '${text[at]}'`, at);
  }
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', b: '\b', f: '\f', v: '\v' };

function stringValue(text: string): string {
  const [, prefix = '', rest = ''] = /^([rRbB]*)([\s\S]*)$/.exec(text) ?? [];
  const marks = /^("""|''')/.test(rest) ? 3 : 1;
  const inside = rest.slice(marks, -marks);
  if (/r/i.test(prefix)) return inside;
  return inside.replace(
    /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-3][0-7]{2})|([\s\S]))/g,
    (_, x, u, long, octal, one) => {
      const code = (x ?? u ?? long) as string | undefined;
      if (code) return String.fromCodePoint(Number.parseInt(code, 16));
      return octal ? String.fromCharCode(Number.parseInt(octal as string, 8)) : (escapes[one as string] ?? (one as string));
    },
  );
}

function numberValue(text: string): number | Double {
  const digits = text.replace(/u$/, '');
  return /^0x/.test(digits) || /^\d+$/.test(digits) ? Number(digits) : new Double(Number(digits));
}

/** Binary operators, lowest precedence first. */
const levels: readonly (readonly string[])[] = [['||'], ['&&'], ['==', '!=', '<', '<=', '>', '>=', 'in'], ['+', '-'], ['*', '/', '%']];
const constants: Readonly<Record<string, unknown>> = { true: true, false: false, null: null };
/** The deepest nesting that the parser accepts. */
const MAX_DEPTH = 250;
/**
 * The deepest allowed syntax tree. Chains such as `a + b + c` are parsed in a loop and escape MAX_DEPTH, but later passes recurse over
 * them.
 */
const MAX_TREE_DEPTH = 1_000;

function childrenOf(node: Expression): readonly Expression[] {
  if (node.type === 'list') return node.items;
  if (node.type === 'map') return node.entries.flat();
  if (node.type === 'field') return [node.of];
  if (node.type === 'index') return [node.of, node.key];
  if (node.type === 'call') return node.of ? [node.of, ...node.parameters] : node.parameters;
  return node.type === 'operator' ? node.operands : [];
}

function checkTreeDepth(node: Expression, depth: number): void {
  if (depth > MAX_TREE_DEPTH) throw new CelSyntaxError('max recursion depth exceeded', node.at);
  for (const child of childrenOf(node)) checkTreeDepth(child, depth + 1);
}

/** Returns the text of a name such as `Object.spec`, or undefined for any other expression. */
function qualifiedNameOf(node: Expression): string | undefined {
  const parts: string[] = [];
  let of = node;
  for (; of.type === 'field' && !of.isOptional; of = of.of) parts.push(of.name);
  return of.type === 'name' ? [of.name, ...parts.reverse()].join('.') : undefined;
}

class Parser {
  private next = 0;
  private depth = 0;
  constructor(
    private readonly tokens: readonly Token[],
    private readonly isFunction: (name: string) => boolean,
  ) {}

  whole(): Expression {
    const expression = this.expression();
    if (this.token.kind !== 'end') throw this.unexpected();
    checkTreeDepth(expression, 1);
    return expression;
  }

  private get token(): Token {
    return this.tokens[this.next]!;
  }

  private unexpected(): CelSyntaxError {
    const { text, at, kind } = this.token;
    return new CelSyntaxError(`Syntax error: ${kind === 'end' ? 'mismatched' : 'extraneous'} input '${text}'`, at);
  }

  private take(...texts: readonly string[]): Token | undefined {
    const { token } = this;
    if (token.kind === 'string' || !texts.includes(token.text)) return undefined;
    this.next++;
    return token;
  }

  private expect(text: string): void {
    if (!this.take(text)) throw this.unexpected();
  }

  private expression(): Expression {
    if (++this.depth > MAX_DEPTH) throw new CelSyntaxError(`expression recursion limit exceeded: ${MAX_DEPTH}`, this.token.at);
    const condition = this.binary(0);
    const mark = this.take('?');
    let whole = condition;
    if (mark) {
      const yes = this.expression();
      this.expect(':');
      whole = { type: 'operator', operator: '?:', operands: [condition, yes, this.expression()], at: mark.at };
    }
    this.depth--;
    return whole;
  }

  private binary(level: number): Expression {
    const operators = levels[level];
    if (!operators) return this.unary();
    let left = this.binary(level + 1);
    for (let found = this.take(...operators); found; found = this.take(...operators))
      left = { type: 'operator', operator: found.text, operands: [left, this.binary(level + 1)], at: found.at };
    return left;
  }

  private unary(): Expression {
    const signs: Token[] = [];
    for (let found = this.take('!', '-'); found; found = this.take('!', '-')) signs.push(found);
    return signs.reduceRight<Expression>(
      (operand, { text, at }) => ({ type: 'operator', operator: text === '-' ? 'negate' : '!', operands: [operand], at }),
      this.member(),
    );
  }

  private member(): Expression {
    let of = this.primary();
    for (;;) {
      const typeName = this.token.text === '{' ? qualifiedNameOf(of) : undefined;
      if (typeName) of = this.entries(this.take('{')!.at, typeName);
      const found = this.take('.', '.?', '[', '[?');
      if (!found) return of;
      const isOptional = found.text.endsWith('?');
      if (found.text.startsWith('[')) {
        of = { type: 'index', of, key: this.expression(), isOptional, at: found.at };
        this.expect(']');
        continue;
      }
      const { token } = this;
      if (token.kind !== 'name') throw this.unexpected();
      this.next++;
      const qualified = of.type === 'name' ? `${of.name}.${token.text}` : '';
      const callee: { name: string; of: Expression | undefined } = this.isFunction(qualified)
        ? { name: qualified, of: undefined }
        : { name: token.text, of };
      of = this.take('(')
        ? { type: 'call', ...callee, parameters: this.listUntil(')'), at: found.at }
        : { type: 'field', of, name: token.text, isOptional, at: found.at };
    }
  }

  private listUntil(end: string): Expression[] {
    const items: Expression[] = [];
    while (!this.take(end)) {
      items.push(this.expression());
      if (!this.take(',') && this.token.text !== end) throw this.unexpected();
    }
    return items;
  }

  private fieldName(): Expression {
    const { kind, text, at } = this.token;
    if (kind !== 'name') throw this.unexpected();
    this.next++;
    return { type: 'literal', value: text, at };
  }

  private entries(at: number, typeName?: string): Expression {
    const entries: (readonly [Expression, Expression])[] = [];
    const optionalEntries: number[] = [];
    while (!this.take('}')) {
      if (this.take('?')) optionalEntries.push(entries.length);
      const key = typeName ? this.fieldName() : this.expression();
      // The compiler's errors about a field point at its colon.
      const colonAt = this.token.at;
      this.expect(':');
      entries.push([typeName ? { ...key, at: colonAt } : key, this.expression()]);
      if (!this.take(',') && this.token.text !== '}') throw this.unexpected();
    }
    return { type: 'map', entries, optionalEntries, typeName, at };
  }

  private primary(): Expression {
    const { token } = this;
    const { kind, text, at } = token;
    if (kind === 'end') throw this.unexpected();
    this.next++;
    if (kind === 'number') return { type: 'literal', value: numberValue(text), at };
    if (kind === 'string') return { type: 'literal', value: stringValue(text), at };
    if (kind === 'name') {
      if (Object.hasOwn(constants, text)) return { type: 'literal', value: constants[text], at };
      return this.take('(')
        ? { type: 'call', name: text, of: undefined, parameters: this.listUntil(')'), at }
        : { type: 'name', name: text, at };
    }
    if (text === '(') {
      const inside = this.expression();
      this.expect(')');
      return inside;
    }
    if (text === '[') return { type: 'list', items: this.listUntil(']'), at };
    if (text === '{') return this.entries(at);
    this.next--;
    throw this.unexpected();
  }
}

/**
 * Parses an expression. `isFunction` distinguishes a namespaced function such as `sets.contains(…)` from a method call on a variable.
 * Throws CelSyntaxError.
 */
export function parseExpression(text: string, isFunction: (name: string) => boolean): Expression {
  return new Parser(tokensOf(text), isFunction).whole();
}
