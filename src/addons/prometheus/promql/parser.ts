/** Parses and type-checks PromQL, with Prometheus's error messages. */
import { errorMessage } from '#stdlib';
import { durationMs, fail, ownValue, readNumber, Unsupported } from '../model.ts';
import { labelPattern } from '../label-pattern.ts';
import type { Matcher } from '../storage.ts';
import { isAggregation, signatureOf, TYPES, type Expression, type Grouping, type Type } from './syntax.ts';

const TOKEN = /#.*|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`|\.?\d(?:e[-+]|[\w.])*|:?[a-z_][\w:]*|[=!<>]=|[=!]~|\S/gi;
const NAME = /^:?[a-z_]/i;
const STRING = /^["'`]./s;
const NUMBER = /^\.?\d/;
const COMPARISON = 3;
const POWER = 6;
const PRECEDENCE: Readonly<Record<string, number>> = {
  or: 1,
  and: 2,
  unless: 2,
  '==': 3,
  '!=': 3,
  '<': 3,
  '<=': 3,
  '>': 3,
  '>=': 3,
  '+': 4,
  '-': 4,
  '*': 5,
  '/': 5,
  '%': 5,
  atan2: 5,
  '^': 6,
};
/** Limits on the size of a query, which also bound the parser's recursion depth. */
const TOKENS_MAX = 1_500;
const LENGTH_MAX = 16_384;
const SUBQUERY_STEP_MS = 60_000;

function matcher(name: string, operator: string, value: string): Matcher {
  const pattern = operator[1] === '~' && labelPattern(value);
  return {
    name,
    equals: operator === '=' ? value : undefined,
    test: (text) => (pattern ? !!pattern(text) : text === value) === (operator[0] === '='),
  };
}

class Parser {
  private readonly tokens: RegExpExecArray[];

  constructor(private readonly query: string) {
    if (query.length > LENGTH_MAX) throw new Unsupported(`a query of more than ${LENGTH_MAX} characters`);
    this.tokens = [...query.matchAll(TOKEN)].filter(([text]) => text[0] !== '#');
    if (this.tokens.length > TOKENS_MAX) throw new Unsupported(`a query of more than ${TOKENS_MAX} words`);
  }

  whole(): Expression {
    if (!this.peek()) fail('unknown position: parse error: no expression found in input');
    const expression = this.binary(1);
    return this.peek() ? this.unexpected() : expression;
  }

  private peek(): string {
    return this.tokens[0]?.[0] ?? '';
  }

  private get at(): number {
    return this.tokens[0]?.index ?? this.query.length;
  }

  private refuse(message: string, at = this.at): never {
    const lines = this.query.slice(0, at).split('\n');
    return fail(`${lines.length}:${lines.at(-1)!.length + 1}: parse error: ${message}`);
  }

  private withErrorPosition<T>(at: number, read: () => T): T {
    try {
      return read();
    } catch (error) {
      if (error instanceof Unsupported) throw error;
      return this.refuse(errorMessage(error), at);
    }
  }

  private unexpected(where = ''): never {
    const text = this.peek();
    const isOpen = (left: string, right: string): boolean => this.query.split(left).length > this.query.split(right).length;
    if (!text && isOpen('{', '}')) this.refuse('unexpected end of input inside braces');
    if (!text && isOpen('(', ')')) this.refuse('unclosed left parenthesis');
    if (!text && isOpen('[', ']')) this.refuse('unclosed left bracket');
    if (/^["'`]$/.test(text)) this.refuse('unterminated quoted string');
    const kind = NAME.test(text) ? 'identifier ' : NUMBER.test(text) ? 'number ' : STRING.test(text) ? 'string ' : '';
    const shown = /^(by|without|on|ignoring|bool|offset)$/.test(text) ? `<${text}>` : kind + JSON.stringify(text);
    return this.refuse(`unexpected ${text ? shown : 'end of input'}${where && ` in ${where}`}`);
  }

  private take(...words: string[]): string | undefined {
    return words.includes(this.peek().toLowerCase()) ? this.tokens.shift()![0].toLowerCase() : undefined;
  }

  private need(shape: RegExp, where?: string): string {
    return shape.test(this.peek()) ? this.tokens.shift()![0] : this.unexpected(where);
  }

  private list<T>(end: string, item: () => T, where?: string): T[] {
    const items: T[] = [];
    while (!this.take(end)) {
      items.push(item());
      if (this.peek() !== end) this.need(/^,/, where && `${where}, expected "," or "${end}"`);
    }
    return items;
  }

  private names(): string[] {
    this.need(/^\(/, 'grouping opts, expected "("');
    return this.list(')', () => this.need(NAME, 'grouping opts, expected label'), 'grouping opts');
  }

  private grouping(keeping: string, dropping: string): Grouping | undefined {
    const word = this.take(keeping, dropping);
    return word ? { keeps: word === keeping, names: this.names() } : undefined;
  }

  private string(where?: string): string {
    const { at } = this;
    const text = this.need(STRING, where);
    if (text[0] === '`') return text.slice(1, -1);
    return text
      .slice(1, -1)
      .replace(/\\(x[\da-f]{2}|u[\da-f]{4}|.)/gi, (_, code: string) =>
        code.length > 1
          ? String.fromCharCode(parseInt(code.slice(1), 16))
          : ('\n\t\r\\"\''['ntr\\"\''.indexOf(code)] ??
            this.refuse(`unknown escape sequence U+${code.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${code}'`, at)),
      );
  }

  /** Parses a number, or a duration converted to seconds. */
  private seconds(where?: string): number {
    const { at } = this;
    const text = this.need(NUMBER, where && `${where}, expected number or duration`);
    if (Number.isFinite(Number(text))) return Number(text);
    if (!/\d(ms|[smhdwy])$/.test(text)) this.refuse(`bad number or duration syntax: "${text}"`, at);
    return this.withErrorPosition(at, () => durationMs(text) / 1_000);
  }

  private binary(least: number): Expression {
    for (let left = this.unary(); ;) {
      const operator = this.peek().toLowerCase();
      const level = ownValue(PRECEDENCE, operator) ?? 0;
      if (level < least) return left;
      const { at } = this;
      this.take(operator);
      const isBool = !!this.take('bool');
      const matching = this.grouping('on', 'ignoring');
      const group = matching && this.take('group_left', 'group_right');
      const included = group && this.peek() === '(' ? this.names() : [];
      const right = this.binary(Math.min(level + 1, POWER));
      const types: string = left.type + right.type;
      if (isBool && level !== COMPARISON) this.refuse('bool modifier can only be used on comparison operators', at);
      if (!isBool && level === COMPARISON && types === 'ss') this.refuse('comparisons between scalars must use BOOL modifier', at);
      for (const side of [left, right])
        if (/[mt]/.test(side.type)) this.refuse('binary expression must contain only scalar and instant vector types', side.at);
      if (types !== 'vv' && matching?.names.length) this.refuse('vector matching only allowed between instant vectors', left.at);
      if (level < COMPARISON && types !== 'vv') this.refuse(`set operator "${operator}" not allowed in binary scalar expression`, left.at);
      if (level < COMPARISON && group) this.refuse(`no grouping allowed for "${operator}" operation`, left.at);
      left = { kind: 'binary', type: types === 'ss' ? 's' : 'v', at: left.at, operator, left, right, isBool, matching, group, included };
    }
  }

  private unary(): Expression {
    const { at } = this;
    const sign = this.take('-', '+');
    if (!sign) return this.modified(this.primary());
    const left = this.binary(POWER);
    if (/[mt]/.test(left.type))
      this.refuse(`unary expression only allowed on expressions of type scalar or instant vector, got "${TYPES[left.type]}"`, at);
    return sign === '+'
      ? left
      : { kind: 'binary', type: left.type, at, operator: '*', left, right: { kind: 'literal', type: 's', at, value: -1 } };
  }

  private modified(inner: Expression): Expression {
    const { at } = this;
    if (this.take('@')) throw new Unsupported('the @ modifier');
    if (this.take('offset')) {
      if (!('offsetMs' in inner))
        this.refuse('offset modifier must be preceded by an instant vector selector or range vector selector or a subquery', inner.at);
      if (inner.offsetMs) this.refuse('offset may not be set multiple times', inner.at);
      return this.modified({ ...inner, offsetMs: (this.take('-') ? -1_000 : 1_000) * this.seconds('offset') });
    }
    if (!this.take('[')) return inner;
    const spanMs = (): number =>
      Math.round(1_000 * this.seconds('subquery or range selector')) || this.refuse('duration must be greater than 0', at + 1);
    const rangeMs = spanMs();
    const stepMs = this.take(':') && (this.peek() === ']' ? SUBQUERY_STEP_MS : spanMs());
    this.need(/^]/, 'subquery or range, expected ":" or "]"');
    if (stepMs && inner.type !== 'v') this.refuse(`subquery is only allowed on instant vector, got ${TYPES[inner.type]} instead`, inner.at);
    if (stepMs) return this.modified({ kind: 'subquery', type: 'm', at: inner.at, inner, rangeMs, stepMs, offsetMs: 0 });
    if (inner.kind !== 'selector' || inner.rangeMs) this.refuse('ranges only allowed for vector selectors', at);
    if (inner.offsetMs) this.refuse('no offset modifiers allowed before range', at);
    return this.modified({ ...inner, type: 'm', rangeMs });
  }

  private primary(): Expression {
    const { at } = this;
    if (this.take('(')) {
      const inner = this.binary(1);
      this.need(/^\)/);
      return inner;
    }
    const special = this.take('inf', 'nan');
    if (special || NUMBER.test(this.peek()))
      return { kind: 'literal', type: 's', at, value: special ? readNumber(special) : this.seconds() };
    if (STRING.test(this.peek())) return { kind: 'literal', type: 't', at, value: this.string() };
    const name = this.peek() === '{' ? '' : this.need(NAME);
    if (isAggregation(name.toLowerCase()) && /^(\(|by|without)$/i.test(this.peek())) return this.call(name.toLowerCase(), at);
    if (this.peek() === '(') return this.call(name, at);
    const matchers = this.take('{') ? this.list('}', () => this.matcher(), 'label matching') : [];
    if (name) matchers.unshift(matcher('__name__', '=', name));
    if (matchers.every(({ test }) => test(''))) this.refuse('vector selector must contain at least one non-empty matcher', at);
    return { kind: 'selector', type: 'v', at, matchers, rangeMs: 0, offsetMs: 0 };
  }

  private matcher(): Matcher {
    const { at } = this;
    if (STRING.test(this.peek())) throw new Unsupported('a name in quotes');
    const name = this.need(NAME, 'label matching, expected identifier or "}"');
    const operator = this.need(/^(=|!=|[=!]~)$/, 'label matching, expected label matching operator');
    const value = this.string('label matching, expected string');
    return this.withErrorPosition(at, () => matcher(name, operator, value));
  }

  private call(name: string, at: number): Expression {
    const before = this.grouping('by', 'without');
    this.need(/^\(/, 'aggregation');
    const args = this.list(')', () => this.binary(1));
    const grouping = isAggregation(name) && (before ?? this.grouping('by', 'without') ?? { keeps: true, names: [] });
    const types = signatureOf(name, args.length) ?? this.refuse(`unknown function with name "${name}"`, at);
    if (types.length !== args.length) {
      const expected = grouping
        ? `wrong number of arguments for aggregate expression provided, expected ${types.length}`
        : `expected ${types.length} argument(s) in call to "${name}"`;
      this.refuse(`${expected}, got ${args.length}`, at);
    }
    args.forEach((arg, index) => {
      const type = types[index] as Type;
      const where = grouping ? `aggregation ${type === 's' ? 'parameter' : 'expression'}` : `call to function "${name}"`;
      if (arg.type !== type) this.refuse(`expected type ${TYPES[type]} in ${where}, got ${TYPES[arg.type]}`, arg.at);
    });
    return { kind: 'call', type: name === 'time' || name === 'scalar' ? 's' : 'v', at, name, args, ...(grouping && { grouping }) };
  }
}

/** Parses a query. Throws `LINE:COLUMN: parse error: …`, or Unsupported for a feature that the lab lacks. */
export const parseQuery = (query: string): Expression => new Parser(query).whole();
