/** Parses awk's expressions, from the lowest precedence to the highest. Adjacent expressions are concatenated. */
import { ARITIES, AwkError, type Expression } from './syntax.ts';
import type { Token } from './tokens.ts';

const ASSIGNMENTS = ['=', '+=', '-=', '*=', '/=', '%=', '^=', '**='];
const COMPARISONS = ['<', '<=', '==', '!=', '>', '>='];

export class ExpressionParser {
  protected at = 0;
  /** The user-defined functions that the program calls. */
  protected readonly called = new Set<string>();
  private greaterCompares = true;

  constructor(protected readonly tokens: readonly Token[]) {}

  protected get token(): Token {
    return this.tokens[this.at]!;
  }

  protected is(...texts: readonly string[]): boolean {
    return (this.token.kind === 'symbol' || this.token.kind === 'keyword') && texts.includes(this.token.text);
  }

  protected accept(text: string): boolean {
    if (!this.is(text)) return false;
    this.at++;
    return true;
  }

  /** Throws a syntax error at the current token. */
  protected fail(): never {
    const { kind, text, line } = this.token;
    const count = (symbol: string): number =>
      this.tokens.slice(0, this.at).filter((token) => token.kind === 'symbol' && token.text === symbol).length;
    const [parentheses, braces] = [count('(') - count(')'), count('{') - count('}')];
    const near = kind === 'newline' ? 'end of line' : text;
    let message = `syntax error at or near ${near}`;
    if ((this.is(')') && !parentheses) || (this.is('}') && !braces)) message = `extra '${text}'`;
    else if (parentheses && (kind === 'newline' || this.is(';', '}'))) message = `missing ) near ${near}`;
    else if (braces && (kind === 'end' || this.is('BEGIN', 'END'))) message = `missing } near ${near}`;
    throw new AwkError(message, kind === 'keyword' && !braces ? 'Unexpected end of string' : 'Unexpected token', line);
  }

  protected expect(text: string): void {
    if (!this.accept(text)) this.fail();
  }

  protected next(): Token {
    return this.token.kind === 'end' ? this.fail() : this.tokens[this.at++]!;
  }

  /** Calls `read` with `>` parsed as a redirection instead of a comparison. */
  protected withoutGreater<T>(read: () => T): T {
    const before = this.greaterCompares;
    this.greaterCompares = false;
    const result = read();
    this.greaterCompares = before;
    return result;
  }

  /** Expressions up to a closing bracket. */
  protected list(close: string): Expression[] {
    const before = this.greaterCompares;
    this.greaterCompares = true;
    const items: Expression[] = [];
    while (!this.accept(close)) {
      while (this.token.kind === 'newline') this.at++;
      items.push(this.expression());
      if (!this.accept(',') && !this.is(close)) this.expect(close);
    }
    this.greaterCompares = before;
    return items;
  }

  protected expression(): Expression {
    const condition = this.or();
    if (!this.accept('?')) return condition;
    const then = this.expression();
    this.expect(':');
    return { type: 'choice', condition, then, otherwise: this.expression() };
  }

  private or(): Expression {
    let left = this.and();
    while (this.accept('||')) {
      while (this.token.kind === 'newline') this.at++;
      left = { type: 'binary', operator: '||', left, right: this.and() };
    }
    return left;
  }

  private and(): Expression {
    let left = this.membership();
    while (this.accept('&&')) {
      while (this.token.kind === 'newline') this.at++;
      left = { type: 'binary', operator: '&&', left, right: this.membership() };
    }
    return left;
  }

  private membership(): Expression {
    let left = this.match();
    while (this.accept('in')) left = { type: 'in', keys: [left], name: this.next().text };
    return left;
  }

  private match(): Expression {
    let left = this.comparison();
    while (this.is('~', '!~')) {
      const operator = this.next().text;
      left = { type: 'binary', operator, left, right: this.comparison() };
    }
    return left;
  }

  private comparison(): Expression {
    let left = this.concatenation();
    if (this.is('|') && this.tokens[this.at + 1]?.text === 'getline') {
      this.at += 2;
      left = { type: 'getline', target: this.getlineTarget(), file: left, isCommand: true };
    }
    if (!this.is(...COMPARISONS) || (this.is('>') && !this.greaterCompares)) return left;
    const operator = this.next().text;
    return { type: 'binary', operator, left, right: this.concatenation() };
  }

  private get startsOperand(): boolean {
    const { kind } = this.token;
    if (['number', 'string', 'regex', 'name', 'function'].includes(kind)) return true;
    // `+` and `-` don't start a concatenated operand, because `a -1` is a subtraction.
    return this.is('$', '!', '(', '++', '--');
  }

  protected concatenation(): Expression {
    let left = this.sum();
    while (this.startsOperand && !this.is('in')) left = { type: 'binary', operator: ' ', left, right: this.sum() };
    return left;
  }

  private sum(): Expression {
    let left = this.product();
    while (this.is('+', '-')) {
      const operator = this.next().text;
      left = { type: 'binary', operator, left, right: this.product() };
    }
    return left;
  }

  private product(): Expression {
    let left = this.unary();
    while (this.is('*', '/', '%')) {
      const operator = this.next().text;
      left = { type: 'binary', operator, left, right: this.unary() };
    }
    return left;
  }

  private unary(): Expression {
    if (this.is('!', '-', '+')) {
      const operator = this.next().text;
      return { type: 'unary', operator, body: this.unary() };
    }
    return this.power();
  }

  private power(): Expression {
    const left = this.postfix();
    if (!this.is('^', '**')) return left;
    this.at++;
    return { type: 'binary', operator: '^', left, right: this.unary() };
  }

  private postfix(): Expression {
    const target = this.primary();
    if (!['variable', 'field', 'element'].includes(target.type)) return target;
    // An assignment can be the last operand of any operator, as in `found || count = 0`.
    if (this.is(...ASSIGNMENTS)) return { type: 'assign', target, operator: this.next().text.replace('**', '^'), value: this.expression() };
    if (!this.is('++', '--')) return target;
    return { type: 'step', target, by: this.next().text === '++' ? 1 : -1, before: false };
  }

  private primary(): Expression {
    const token = this.next();
    switch (token.kind) {
      case 'number':
        return { type: 'number', value: Number(token.text) };
      case 'string':
        return { type: 'string', value: token.text };
      case 'regex':
        return { type: 'regex', source: token.text };
      case 'function':
        return this.call(token);
      case 'name':
        if (this.accept('[')) return { type: 'element', name: token.text, keys: this.list(']') };
        // `length` can be called without parentheses.
        return token.text === 'length' ? { type: 'call', name: 'length', args: [] } : { type: 'variable', name: token.text };
      default:
        return this.special(token);
    }
  }

  private call({ text: name, line }: Token): Expression {
    this.expect('(');
    const args = this.list(')');
    const [least, most] = ARITIES.get(name) ?? [0, Infinity];
    if (args.length < least || args.length > most)
      throw new AwkError(`wrong number of arguments in call to ${name}`, `Too ${args.length < least ? 'few' : 'many'} arguments`, line);
    if (!ARITIES.has(name)) this.called.add(name);
    return { type: 'call', name, args };
  }

  private getlineTarget(): Expression | undefined {
    return this.token.kind === 'name' || this.is('$') ? this.primary() : undefined;
  }

  private special(token: Token): Expression {
    switch (token.text) {
      case '$':
        if (this.is('++', '--')) return { type: 'field', index: this.primary() };
        return { type: 'field', index: this.is('-') ? this.unary() : this.primary() };
      case '++':
      case '--':
        return { type: 'step', target: this.primary(), by: token.text === '++' ? 1 : -1, before: true };
      case '(': {
        const items = this.list(')');
        if (items.length > 1) {
          this.expect('in');
          return { type: 'in', keys: items, name: this.next().text };
        }
        if (!items[0]) break;
        return items[0].type === 'regex' ? items[0] : { type: 'unary', operator: '()', body: items[0] };
      }
      case 'getline': {
        const target = this.getlineTarget();
        const file = this.accept('<') ? this.primary() : undefined;
        return { type: 'getline', ...(target && { target }), ...(file && { file }) };
      }
    }
    this.at--;
    return this.fail();
  }
}
