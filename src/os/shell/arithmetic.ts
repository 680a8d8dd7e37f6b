/**
 * Shell arithmetic on 64-bit integers. Like the real shells, it evaluates while it parses, without building a tree. An error message can
 * therefore quote the unparsed rest of the text, and assignments before the error have already taken effect.
 */
import { ArithmeticError } from './control-flow.ts';
import type { Dialect } from './dialect.ts';

export interface Reference {
  readonly name: string;
  readonly key?: number | string;
}

export interface ArithmeticScope {
  readonly dialect: Dialect;
  isAssociative(name: string): boolean;
  /** Returns "" for an unset variable. */
  get(reference: Reference): string;
  set(reference: Reference, value: string): void;
}

const MAX_DEPTH = 64;
/** Limits the variable references that one expression follows. `a=b+b; b=c+c; …` doubles them at each level. */
const REFERENCES_MAX = 20_000;

const PROBLEMS = {
  operand: { bash: 'syntax error: operand expected', dash: 'expecting primary' },
  operator: { bash: 'syntax error: invalid arithmetic operator' },
  leftover: { bash: 'syntax error in expression' },
  parenthesis: { bash: "missing `)'", dash: "expecting ')'" },
  colon: { bash: "`:' expected for conditional expression", dash: "expecting ':'", ash: 'malformed ?: operator' },
  branch: { bash: 'expression expected', dash: 'expecting primary' },
  target: { bash: 'attempted assignment to non-variable' },
  zero: { bash: 'division by 0', dash: 'division by zero', ash: 'divide by zero' },
  exponent: { bash: 'exponent less than 0', ash: 'exponent less than 0' },
  digit: { bash: 'value too great for base' },
  base: { bash: 'invalid arithmetic base' },
  constant: { bash: 'invalid integer constant' },
  subscript: { bash: 'bad array subscript' },
  recursion: { bash: 'expression recursion level exceeded', ash: 'expression recursion loop detected' },
};

const wrap = (value: bigint): bigint => BigInt.asIntN(64, value);

const power = (base: bigint, exponent: bigint): bigint =>
  exponent === 0n ? 1n : wrap(power(wrap(base * base), exponent / 2n) * (exponent % 2n === 0n ? 1n : base));

const BINARY = new Map<string, readonly [precedence: number, compute: (a: bigint, b: bigint) => bigint | boolean]>([
  ['||', [1, (a, b) => a !== 0n || b !== 0n]],
  ['&&', [2, (a, b) => a !== 0n && b !== 0n]],
  ['|', [3, (a, b) => a | b]],
  ['^', [4, (a, b) => a ^ b]],
  ['&', [5, (a, b) => a & b]],
  ['==', [6, (a, b) => a === b]],
  ['!=', [6, (a, b) => a !== b]],
  ['<', [7, (a, b) => a < b]],
  ['>', [7, (a, b) => a > b]],
  ['<=', [7, (a, b) => a <= b]],
  ['>=', [7, (a, b) => a >= b]],
  ['<<', [8, (a, b) => a << (b & 63n)]],
  ['>>', [8, (a, b) => a >> (b & 63n)]],
  ['+', [9, (a, b) => a + b]],
  ['-', [9, (a, b) => a - b]],
  ['*', [10, (a, b) => a * b]],
  ['/', [10, (a, b) => a / b]],
  ['%', [10, (a, b) => a % b]],
  ['**', [11, power]],
]);

const TOKEN = /\s*(\d[\w#@]*|\w+|\+\+|--|\*\*|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|[^]|$)/y;
const DASH_TOKEN = /\s*(0[xX][\da-fA-F]+|0[0-7]*|\d+|\w+|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|[^]|$)/y;
const NAME = /^\s*[A-Za-z_]/;
const ASSIGNMENT = /^(<<|>>|[-+*/%&|^])?=$/;
const DECIMAL = /^(0|-?[1-9]\d{0,17})$/;
const DASH_NUMBER = /^[-+]?(0[0-7]*|[1-9]\d*|0x[\da-f]+)$/i;
const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';

class Evaluation {
  /** The next token, or "" at the end of the text. At the end, `start` still points to the last token. */
  private token = '';
  private start = 0;
  private end = 0;
  /** True in a branch that `&&`, `||` or `?:` doesn't take. */
  private isSkipping = false;

  constructor(
    private readonly text: string,
    private readonly scope: ArithmeticScope,
    private readonly depth: number,
    private readonly followed: { count: number },
  ) {}

  run(): bigint {
    if (this.depth > MAX_DEPTH || ++this.followed.count > REFERENCES_MAX) this.fail('recursion');
    this.advance();
    if (this.token === '' && this.scope.dialect !== 'dash') return 0n;
    const value = this.sequence();
    return this.token === '' ? value : this.fail('leftover');
  }

  private fail(problem: keyof typeof PROBLEMS, start = this.start, end = this.text.length): never {
    const { bash, dash, ash } = { dash: 'expecting EOF', ash: 'arithmetic syntax error', ...PROBLEMS[problem] };
    throw new ArithmeticError({
      bash: `${this.text.slice(0, end).trimStart()}: ${bash} (error token is "${this.text.slice(start, end)}")`,
      dash: `arithmetic expression: ${dash}: "${this.text}"`,
      ash,
    });
  }

  /** Moves to the next token, and returns the previous one. */
  private advance(): string {
    const { text, token: previous } = this;
    const pattern = this.scope.dialect === 'dash' ? DASH_TOKEN : TOKEN;
    pattern.lastIndex = this.end;
    const token = pattern.exec(text)![1]!;
    this.end = pattern.lastIndex;
    if (token !== '') this.start = this.end - token.length;
    if (this.scope.dialect !== 'dash' && /^[^-+*/%&|^<>=!~?:,()\w]/.test(token))
      this.fail(/^(\w|\+\+|--)/.test(previous) ? 'operator' : 'operand');
    // Read `++` or `--` as two separate signs unless it's next to a variable.
    if ((token === '++' || token === '--') && !NAME.test(previous) && !NAME.test(text.slice(this.end))) this.end--;
    if (text[this.end] === '[' && NAME.test(token) && this.scope.dialect === 'bash') this.skipSubscript();
    this.token = token && text.slice(this.start, this.end);
    return previous;
  }

  private skipSubscript(): void {
    let open = 0;
    do {
      const char = this.text[this.end++] ?? this.fail('subscript');
      if (char === '[') open++;
      if (char === ']') open--;
    } while (open > 0);
  }

  private accept(token: string): boolean {
    if (this.token !== token) return false;
    this.advance();
    return true;
  }

  private skippingIf(isSkipped: boolean, read: () => bigint): bigint {
    const { isSkipping } = this;
    this.isSkipping ||= isSkipped;
    const value = read();
    this.isSkipping = isSkipping;
    return value;
  }

  private sequence(): bigint {
    let value = this.assignment();
    while (this.scope.dialect !== 'dash' && this.accept(',')) value = this.assignment();
    return value;
  }

  private assignment(): bigint {
    const { token, start, end } = this;
    if (NAME.test(token)) {
      this.advance();
      if (ASSIGNMENT.test(this.token)) {
        const reference = this.referenceOf(token);
        const operator = this.advance().slice(0, -1);
        // In `x += …`, bash reads `x` before it evaluates the right side, which may change `x`. The other shells read it afterward.
        const early = operator && this.scope.dialect === 'bash' ? this.load(reference) : undefined;
        const right = this.assignment();
        return this.store(reference, operator ? this.compute(operator, early ?? this.load(reference), right) : right);
      }
      Object.assign(this, { token, start, end });
    }
    const value = this.conditional();
    return ASSIGNMENT.test(this.token) ? this.fail('target') : value;
  }

  private conditional(): bigint {
    const test = this.binary(1);
    if (!this.accept('?')) return test;
    if (this.token === '' || this.token === ':') this.fail('branch');
    const ifTrue = this.skippingIf(test === 0n, () => this.sequence());
    if (!this.accept(':')) this.fail('colon');
    if (this.token === '') this.fail('branch');
    const ifFalse = this.skippingIf(test !== 0n, () => this.conditional());
    return test === 0n ? ifFalse : ifTrue;
  }

  private binary(lowest: number): bigint {
    let left = this.unary();
    for (;;) {
      const precedence = BINARY.get(this.token)?.[0] ?? 0;
      if (precedence < lowest) return left;
      const operator = this.advance();
      const { start } = this;
      const isDecided = operator === (left === 0n ? '&&' : '||');
      const right = this.skippingIf(isDecided, () => this.binary(operator === '**' ? precedence : precedence + 1));
      left = this.compute(operator, left, right, start);
    }
  }

  private compute(operator: string, left: bigint, right: bigint, rightStart?: number): bigint {
    if (this.isSkipping) return 0n;
    if (right === 0n && (operator === '/' || operator === '%')) this.fail('zero', rightStart);
    if (right < 0n && operator === '**') this.fail('exponent');
    return wrap(BigInt(BINARY.get(operator)![1](left, right)));
  }

  private unary(): bigint {
    if (this.accept('!')) return BigInt(this.unary() === 0n);
    if (this.accept('~')) return ~this.unary();
    if (this.accept('-')) return wrap(-this.unary());
    if (this.accept('+')) return this.unary();
    if (this.accept('(')) {
      const value = this.sequence();
      return this.accept(')') ? value : this.fail('parenthesis');
    }
    if (/^\d/.test(this.token)) return this.number();
    const before = this.increment();
    if (!NAME.test(this.token)) this.fail('operand');
    const reference = this.referenceOf(this.advance());
    const value = this.load(reference);
    const step = before || this.increment();
    if (step !== 0n) this.store(reference, wrap(value + step));
    return wrap(value + before);
  }

  private increment(): bigint {
    return this.accept('++') ? 1n : this.accept('--') ? -1n : 0n;
  }

  private number(): bigint {
    const prefix = /^([1-9]\d*#|0[xX]?|)/.exec(this.token)![0];
    const hasBase = prefix.endsWith('#');
    const base = hasBase ? parseInt(prefix, 10) : prefix === '' ? 10 : prefix === '0' ? 8 : 16;
    const digits = this.token.slice(prefix.length);
    if (base < 2 || base > DIGITS.length) this.fail('base', this.start, this.end);
    if (hasBase && digits === '') this.fail('constant', this.start, this.end);
    let value = 0n;
    for (const char of base <= 36 ? digits.toLowerCase() : digits) {
      const digit = DIGITS.indexOf(char);
      if (digit < 0 || digit >= base) this.fail('digit', this.start, this.end);
      value = wrap(value * BigInt(base) + BigInt(digit));
    }
    this.advance();
    return value;
  }

  private nested(text: string): bigint {
    return DECIMAL.test(text) ? BigInt(text) : new Evaluation(text, this.scope, this.depth + 1, this.followed).run();
  }

  private referenceOf(token: string): Reference {
    const open = token.indexOf('[');
    if (open < 0 || this.isSkipping) return { name: token };
    const name = token.slice(0, open);
    // Expand variables in the subscript, because a quoted one, as in `let 'a[$i]++'`, hasn't been expanded yet.
    const subscript = token.slice(open + 1, -1).replace(/\$\{?(\w+)\}?/g, (_, inner: string) => this.scope.get({ name: inner }));
    if (this.scope.isAssociative(name)) return { name, key: subscript.replace(/^'(.*)'$/, '$1') };
    try {
      return { name, key: Number(this.nested(subscript)) };
    } catch (error) {
      throw error instanceof ArithmeticError ? new ArithmeticError(error.messages, { ends: 'outer-line' }) : error;
    }
  }

  private load(reference: Reference): bigint {
    const text = this.isSkipping ? '' : this.scope.get(reference);
    if (text.trim() === '') return 0n;
    if (this.scope.dialect === 'dash' && !DASH_NUMBER.test(text.trim())) throw new ArithmeticError(`Illegal number: ${text}`);
    return this.nested(text);
  }

  private store(reference: Reference, value: bigint): bigint {
    if (!this.isSkipping) this.scope.set(reference, String(value));
    return value;
  }
}

/** Returns the value of an expanded expression. Throws ArithmeticError, and whatever the scope throws. */
export function evaluateArithmetic(text: string, scope: ArithmeticScope): bigint {
  return DECIMAL.test(text) ? BigInt(text) : new Evaluation(text, scope, 0, { count: 0 }).run();
}
