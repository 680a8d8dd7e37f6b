/** Runs an awk program over records. */
import type { Pattern } from '#stdlib';
import { checkTextLength } from '../input.ts';
import { callBuiltin } from './builtins.ts';
import type { RunningAwk } from './running-awk.ts';
import type { AwkState } from './state.ts';
import { AwkError, type AwkProgram, type Expression, type Rule, type Statement } from './syntax.ts';
import { compareValues, numberOf, textOf, truthOf, type Value } from './values.ts';
import type { AwkIo } from './io.ts';

type Jump = { readonly kind: 'next' | 'nextfile' | 'break' | 'continue' } | { readonly kind: 'exit' | 'return'; readonly value: Value };

/** Carries an `exit` or a `next` out of a function, past the expression that called it. */
class Unwinding extends Error {
  constructor(readonly jump: Jump) {
    super(jump.kind);
  }
}

const PRINT_RECORD: Statement = { type: 'print', args: [] };

export class AwkRun implements RunningAwk {
  private readonly inRange = new Set<Rule>();
  private exitCode = 0;

  constructor(
    private readonly program: AwkProgram,
    readonly state: AwkState,
    readonly io: AwkIo,
  ) {}

  /** Runs the BEGIN rules, the main rules for each record, and the END rules. Returns the exit code. */
  async run(): Promise<number> {
    const { rules } = this.program;
    const of = (kind: Rule['kind']): Rule[] => rules.filter((rule) => rule.kind === kind);
    const others = rules.filter(({ kind }) => kind !== 'BEGIN' && kind !== 'END');
    let isReading = (await this.apply(of('BEGIN'))) && rules.some(({ kind }) => kind !== 'BEGIN');
    while (isReading && (await this.getline({ type: 'getline' }))) isReading = await this.apply(others);
    await this.apply(of('END'));
    return this.exitCode;
  }

  /** Runs the rules that match. Returns false after an `exit`. */
  private async apply(rules: readonly Rule[]): Promise<boolean> {
    let jump: Jump | undefined;
    try {
      for (const rule of rules) if (!jump && (await this.matches(rule))) jump = await this.execute(rule.action ?? PRINT_RECORD);
    } catch (error) {
      if (!(error instanceof Unwinding)) throw error;
      jump = error.jump;
    }
    if (jump?.kind === 'nextfile') this.io.skipFile();
    if (jump?.kind === 'exit' && jump.value !== undefined) this.exitCode = numberOf(jump.value) & 0xff;
    return jump?.kind !== 'exit';
  }

  private async matches(rule: Rule): Promise<boolean> {
    if (!rule.from) return true;
    if (rule.kind === 'when') return truthOf(await this.value(rule.from));
    if (!this.inRange.has(rule) && !truthOf(await this.value(rule.from))) return false;
    this.inRange.add(rule);
    if (truthOf(await this.value(rule.to!))) this.inRange.delete(rule);
    return true;
  }

  private async execute(statement: Statement): Promise<Jump | undefined> {
    await this.io.pace.spend();
    switch (statement.type) {
      case 'expression':
        await this.value(statement.value);
        return undefined;
      case 'print':
      case 'printf':
        return this.print(statement);
      case 'block':
        for (const one of statement.statements) {
          const jump = await this.execute(one);
          if (jump) return jump;
        }
        return undefined;
      case 'if':
        if (truthOf(await this.value(statement.condition))) return this.execute(statement.then);
        return statement.otherwise ? this.execute(statement.otherwise) : undefined;
      case 'delete':
        if (!statement.keys) this.state.array(statement.name).clear();
        else this.state.array(statement.name).delete(await this.key(statement.keys));
        return undefined;
      case 'exit':
      case 'return':
        return { kind: statement.type, value: statement.value ? await this.value(statement.value) : undefined };
      case 'while':
      case 'do':
      case 'for':
      case 'forIn':
        return this.loop(statement);
      default:
        return { kind: statement.type };
    }
  }

  /** Runs a loop's body once. Returns `stop` for `break`, a jump that the loop must pass on, or undefined to continue. */
  private async body(statement: Statement): Promise<Jump | 'stop' | undefined> {
    const jump = await this.execute(statement);
    if (jump?.kind === 'break') return 'stop';
    return jump?.kind === 'continue' ? undefined : jump;
  }

  private async loop(statement: Statement & { type: 'while' | 'do' | 'for' | 'forIn' }): Promise<Jump | undefined> {
    if (statement.type === 'forIn') {
      for (const key of [...this.state.array(statement.array).keys()]) {
        this.state.set(statement.name, key);
        const jump = await this.body(statement.body);
        if (jump) return jump === 'stop' ? undefined : jump;
      }
      return undefined;
    }
    if (statement.type === 'for' && statement.first) await this.execute(statement.first);
    for (let round = 0; ; round++) {
      const isTested = statement.type !== 'do' || round > 0;
      if (isTested && statement.condition && !truthOf(await this.value(statement.condition))) return undefined;
      const jump = await this.body(statement.body);
      if (jump) return jump === 'stop' ? undefined : jump;
      if (statement.type === 'for' && statement.step) await this.execute(statement.step);
    }
  }

  private async print({ type, args, redirect }: Statement & { type: 'print' | 'printf' }): Promise<undefined> {
    const values: Value[] = [];
    for (const arg of args) values.push(await this.value(arg));
    const text =
      type === 'printf'
        ? this.state.format(type, values)
        : (values.length ? values : [this.state.field(0)])
            .map((value) => this.state.text(value, 'OFMT'))
            .join(textOf(this.state.get('OFS'))) + textOf(this.state.get('ORS'));
    await this.io.write(text, redirect ? { mode: redirect.mode, to: textOf(await this.value(redirect.to)) } : undefined);
  }

  /** The subscript of an array element; several are joined by SUBSEP. */
  async key(keys: readonly Expression[]): Promise<string> {
    const parts: string[] = [];
    for (const one of keys) parts.push(this.state.text(await this.value(one)));
    return parts.join(textOf(this.state.get('SUBSEP')));
  }

  private async fieldIndex(expression: Expression): Promise<number> {
    const index = Math.trunc(numberOf(await this.value(expression)));
    if (index < 0) throw new AwkError(`negative field index $${index}`, 'Access to negative field');
    return index;
  }

  async locate(target: Expression): Promise<Expression> {
    if (target.type === 'field') return { ...target, index: { type: 'number', value: await this.fieldIndex(target.index) } };
    return target.type === 'element' ? { ...target, keys: [{ type: 'string', value: await this.key(target.keys) }] } : target;
  }

  async assign(target: Expression, value: Value): Promise<void> {
    if (target.type === 'variable') this.state.set(target.name, value);
    else if (target.type === 'field') this.state.setField(await this.fieldIndex(target.index), this.state.text(value));
    else if (target.type === 'element') this.state.setElement(target.name, await this.key(target.keys), value);
    else throw new AwkError('assignment to something that is no variable');
  }

  async value(expression: Expression): Promise<Value> {
    const { state } = this;
    switch (expression.type) {
      case 'number':
      case 'string':
        return expression.value;
      case 'regex':
        return Number(state.regExp(expression.source).test(textOf(state.field(0))));
      case 'variable':
        return state.get(expression.name);
      case 'field':
        return state.field(await this.fieldIndex(expression.index));
      case 'element': {
        const array = state.array(expression.name);
        const key = await this.key(expression.keys);
        if (!array.has(key)) state.setElement(expression.name, key, undefined);
        return array.get(key);
      }
      case 'in':
        return Number(state.array(expression.name).has(await this.key(expression.keys)));
      case 'choice':
        return this.value(truthOf(await this.value(expression.condition)) ? expression.then : expression.otherwise);
      case 'unary':
        return this.unary(expression.operator, await this.value(expression.body));
      case 'binary':
        return this.binary(expression);
      case 'call':
        return this.call(expression.name, expression.args);
      case 'getline':
        return this.getline(expression);
      default:
        return this.change(expression);
    }
  }

  private unary(operator: string, value: Value): Value {
    if (operator === '!') return Number(!truthOf(value));
    if (operator === '()') return value;
    return operator === '-' ? -numberOf(value) : numberOf(value);
  }

  private async change(expression: Expression & { type: 'assign' | 'step' }): Promise<Value> {
    const target = await this.locate(expression.target);
    if (expression.type === 'step') {
      const old = numberOf(await this.value(target));
      await this.assign(target, old + expression.by);
      return expression.before ? old + expression.by : old;
    }
    const operand = await this.value(expression.value);
    const value =
      expression.operator === '='
        ? operand
        : this.arithmetic(expression.operator[0]!, numberOf(await this.value(target)), numberOf(operand));
    await this.assign(target, value);
    return value;
  }

  private arithmetic(operator: string, a: number, b: number): number {
    if ((operator === '/' || operator === '%') && b === 0 && this.state.isBusybox) throw new AwkError('Division by zero');
    const results: Readonly<Record<string, () => number>> = {
      '+': () => a + b,
      '-': () => a - b,
      '*': () => a * b,
      '/': () => a / b,
      '%': () => a % b,
      '^': () => a ** b,
    };
    return results[operator]!();
  }

  private async binary({ operator, left, right }: Expression & { type: 'binary' }): Promise<Value> {
    if (operator === '&&') return Number(truthOf(await this.value(left)) && truthOf(await this.value(right)));
    if (operator === '||') return Number(truthOf(await this.value(left)) || truthOf(await this.value(right)));
    const a = await this.value(left);
    if (operator === '~' || operator === '!~') {
      const found = (await this.pattern(right)).test(textOf(a));
      return Number(found === (operator === '~'));
    }
    const b = await this.value(right);
    if (operator === ' ') {
      const text = this.state.text(a) + this.state.text(b);
      checkTextLength(text.length);
      return text;
    }
    if (!/[<>=]/.test(operator)) return this.arithmetic(operator, numberOf(a), numberOf(b));
    const order = compareValues(a, b);
    const holds: Readonly<Record<string, boolean>> = {
      '<': order < 0,
      '<=': order <= 0,
      '==': order === 0,
      '!=': order !== 0,
      '>': order > 0,
      '>=': order >= 0,
    };
    return Number(holds[operator]);
  }

  /** Compiles a regular expression literal, or the string value of any other expression. */
  async pattern(expression: Expression): Promise<Pattern> {
    return this.state.regExp(expression.type === 'regex' ? expression.source : textOf(await this.value(expression)));
  }

  private async call(name: string, args: readonly Expression[]): Promise<Value> {
    const known = this.program.functions.get(name);
    if (!known) return callBuiltin(this, name, args);
    const frame = new Map<string, Value | Map<string, Value>>();
    for (const [at, parameter] of known.parameters.entries()) {
      const arg = args[at];
      // Pass an array by reference, and also an unset variable, because the function may use it as an array.
      const array = arg?.type === 'variable' ? this.state.arrayOf(arg.name) : undefined;
      frame.set(parameter, array ?? (arg ? await this.value(arg) : undefined));
    }
    this.state.enter(frame);
    const jump = await this.execute(known.body);
    this.state.leave();
    if (jump && jump.kind !== 'return') throw new Unwinding(jump);
    return jump?.value;
  }

  private async getline({ target, file, isCommand = false }: Expression & { type: 'getline' }): Promise<number> {
    const record = await (file ? this.io.readFrom(textOf(await this.value(file)), isCommand) : this.io.readInput());
    if (typeof record !== 'string') return record ? -1 : 0;
    if (target) await this.assign(target, this.state.inputText(record));
    else this.state.setRecord(record);
    return 1;
  }
}
