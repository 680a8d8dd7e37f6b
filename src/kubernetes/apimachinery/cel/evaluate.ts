// Evaluates a parsed CEL expression. Errors use CEL's messages.
import { errorMessage, type Regexps } from '#stdlib';
import { globalFunctions, methods } from './functions.ts';
import { callWithPattern, takesPattern } from './patterns.ts';
import { Double, type Expression } from './syntax.ts';
import { CelError, compare, Duration, equals, fromJson, isMap, numberOf, Optional, Timestamp, TYPE_NAME, unescapeField } from './values.ts';

/** A missing key or index, which optional access turns into an empty optional. */
class AbsentError extends CelError {}

/** Looks up a variable by name, so that values can be computed lazily. */
export type Variables = (name: string) => unknown;

/** Steps one evaluation may take. */
const MAX_STEPS = 1_000_000;

/** The type names, which are also values: `type(1) == int`. */
export const typeNames: readonly string[] = ['int', 'uint', 'double', 'string', 'bool', 'bytes', 'list', 'map', 'null_type'];

/** Macros that visit each item of a list or key of a map. */
export const macros: readonly string[] = [
  'all',
  'exists',
  'exists_one',
  'existsOne',
  'map',
  'filter',
  'transformList',
  'transformMap',
  'transformMapEntry',
];

function field(of: unknown, name: string): unknown {
  if (of instanceof Optional)
    return of.isPresent && isMap(of.value) && name in of.value ? new Optional(fromJson(of.value[name])) : new Optional(undefined);
  if (!isMap(of)) throw new CelError('no such overload');
  if (!Object.hasOwn(of, name) || of[name] === undefined) throw new AbsentError(`no such key: ${name}`);
  return fromJson(of[name]);
}

/** Returns the map key for the field access `of.name`. It unescapes names such as `a__dash__b`, unless the map has that exact key. */
function keyOf(of: unknown, name: string): string {
  const map = of instanceof Optional ? of.value : of;
  return name.includes('__') && isMap(map) && !Object.hasOwn(map, name) ? unescapeField(name) : name;
}
const selected = (of: unknown, name: string): unknown => field(of, keyOf(of, name));

function item(of: unknown, key: unknown): unknown {
  if (!Array.isArray(of)) return field(of, String(numberOf(key) ?? (key as string)));
  const index = numberOf(key);
  if (index === undefined) throw new CelError('no such overload');
  if (index < 0 || index >= of.length) throw new AbsentError(`index out of bounds: ${index}`);
  return fromJson(of[index]);
}

function arithmetic(operator: string, a: unknown, b: unknown): unknown {
  if (operator === '+' && typeof a === 'string' && typeof b === 'string') return a + b;
  if (operator === '+' && Array.isArray(a) && Array.isArray(b)) return [...(a as unknown[]), ...(b as unknown[])];
  const isAdditive = operator === '+' || operator === '-';
  if (isAdditive && a instanceof Timestamp && b instanceof Duration) return new Timestamp(operator === '+' ? a.ms + b.ms : a.ms - b.ms);
  if (a instanceof Timestamp && b instanceof Timestamp && operator === '-') return new Duration(a.ms - b.ms);
  if (isAdditive && a instanceof Duration && b instanceof Duration) return new Duration(operator === '+' ? a.ms + b.ms : a.ms - b.ms);
  const [left, right] = [numberOf(a), numberOf(b)];
  if (left === undefined || right === undefined) throw new CelError('no such overload');
  const isDouble = a instanceof Double || b instanceof Double;
  if (!isDouble && right === 0 && (operator === '/' || operator === '%'))
    throw new CelError(operator === '/' ? 'division by zero' : 'modulus by zero');
  const results: Readonly<Record<string, number>> = {
    '+': left + right,
    '-': left - right,
    '*': left * right,
    '/': left / right,
    '%': left % right,
  };
  const result = results[operator]!;
  return isDouble ? new Double(result) : Math.trunc(result);
}

function relation(operator: string, a: unknown, b: unknown): boolean {
  if (operator === '==') return equals(a, b);
  if (operator === '!=') return !equals(a, b);
  if (operator === 'in') {
    if (Array.isArray(b)) return b.some((each) => equals(fromJson(each), a));
    if (isMap(b)) return Object.hasOwn(b, String(numberOf(a) ?? (a as string)));
    throw new CelError('no such overload');
  }
  const order = compare(a, b);
  if (order === undefined) throw new CelError('no such overload');
  if (operator === '<') return order < 0;
  if (operator === '<=') return order <= 0;
  return operator === '>' ? order > 0 : order >= 0;
}

class Evaluation {
  private steps = 0;

  constructor(private readonly regexps: Regexps) {}

  private spend(steps: number): void {
    this.steps += steps;
    if (this.steps > MAX_STEPS) throw new CelError('operation cancelled: actual cost limit exceeded');
  }

  /** Charges for a new string or list by its length, so that repeated doubling soon hits the cost limit. */
  private chargeForSize(result: unknown): unknown {
    if (typeof result === 'string' || Array.isArray(result)) this.spend(result.length >> 4);
    return result;
  }

  value(node: Expression, variables: Variables): unknown {
    this.spend(1);
    switch (node.type) {
      case 'literal':
        return node.value;
      case 'name':
        return typeNames.includes(node.name) ? node.name : fromJson(variables(node.name));
      case 'list':
        return node.items.map((each) => this.value(each, variables));
      case 'map':
        return this.construct(node, variables);
      case 'field':
        return this.maybe(node.isOptional, () => selected(this.value(node.of, variables), node.name));
      case 'index':
        return this.maybe(node.isOptional, () => item(this.value(node.of, variables), this.value(node.key, variables)));
      case 'operator':
        return this.chargeForSize(this.operate(node.operator, node.operands, variables));
      case 'call':
        return this.chargeForSize(this.call(node, variables));
    }
  }

  private construct({ entries, optionalEntries, typeName }: Extract<Expression, { type: 'map' }>, variables: Variables): object {
    const pairs = entries.flatMap(([key, each], index): [string, unknown][] => {
      const [name, value] = [String(this.value(key, variables)), this.value(each, variables)];
      if (!optionalEntries.includes(index)) return [[name, value]];
      if (!(value instanceof Optional)) throw new CelError(`cannot initialize optional entry '${name}' from non-optional value`);
      return value.isPresent ? [[name, value.value]] : [];
    });
    return { ...Object.fromEntries(pairs), ...(typeName && { [TYPE_NAME]: typeName }) };
  }

  /** With `.?` or `[?`, a missing key or index gives an empty optional instead of an error. */
  private maybe(isOptional: boolean, read: () => unknown): unknown {
    if (!isOptional) return read();
    try {
      const found = read();
      return found instanceof Optional ? found : new Optional(found);
    } catch (error) {
      if (error instanceof AbsentError) return new Optional(undefined);
      throw error;
    }
  }

  private evaluateBoolean(node: Expression, variables: Variables): boolean {
    const found = this.value(node, variables);
    if (typeof found !== 'boolean') throw new CelError('no such overload');
    return found;
  }

  /** Evaluates && or ||. If any operand has the `deciding` value (false for &&, true for ||), errors in the others are ignored. */
  private shortCircuit(deciding: boolean, sides: readonly (() => boolean)[]): boolean {
    let failure: unknown;
    for (const side of sides) {
      try {
        if (side() === deciding) return deciding;
      } catch (error) {
        if (!(error instanceof CelError)) throw error;
        failure ??= error;
      }
    }
    if (failure) throw failure as CelError;
    return !deciding;
  }

  private operate(operator: string, operands: readonly Expression[], variables: Variables): unknown {
    const [first, second, third] = operands as [Expression, Expression, Expression];
    if (operator === '&&' || operator === '||')
      return this.shortCircuit(
        operator === '||',
        operands.map((operand) => () => this.evaluateBoolean(operand, variables)),
      );
    if (operator === '?:') return this.value(this.evaluateBoolean(first, variables) ? second : third, variables);
    if (operator === '!') return !this.evaluateBoolean(first, variables);
    const left = this.value(first, variables);
    if (operator === 'negate') return left instanceof Double ? new Double(-left.value) : arithmetic('-', 0, left);
    const right = this.value(second, variables);
    return '+-*/%'.includes(operator) ? arithmetic(operator, left, right) : relation(operator, left, right);
  }

  private call(node: Extract<Expression, { type: 'call' }>, variables: Variables): unknown {
    const { name, of, parameters } = node;
    if (!of && name === 'has') return this.has(parameters[0], variables);
    if (of && macros.includes(name) && parameters.length > 1 && parameters[0]?.type === 'name')
      return this.evaluateMacro(node, of, variables);
    if (of?.type === 'name' && of.name === 'optional') return this.optional(name, parameters, variables);
    if (of && (name === 'optMap' || name === 'optFlatMap')) return this.mapOptional(name, of, parameters, variables);
    const values = (of ? [of, ...parameters] : parameters).map((each) => this.value(each, variables));
    if (takesPattern(name, of !== undefined))
      return callWithPattern(name, values, parameters[of ? 0 : 1]?.type === 'literal', this.regexps);
    const known = of ? methods[name] : globalFunctions[name];
    if (!known) throw new CelError('no such overload');
    try {
      return known(...values);
    } catch (error) {
      // Wrap other errors, such as a malformed quantity, so that they're reported as the expression's fault and not the server's.
      throw error instanceof CelError ? error : new CelError(errorMessage(error));
    }
  }

  private has(node: Expression | undefined, variables: Variables): boolean {
    if (node?.type !== 'field') throw new CelError('invalid argument to has() macro');
    const of = this.value(node.of, variables);
    const key = keyOf(of, node.name);
    if (of instanceof Optional) return isMap(of.value) && Object.hasOwn(of.value, key);
    return isMap(of) && Object.hasOwn(of, key) && of[key] !== undefined && of[key] !== null;
  }

  private optional(name: string, parameters: readonly Expression[], variables: Variables): Optional {
    if (name === 'none') return new Optional(undefined);
    if (!parameters[0]) throw new CelError('no such overload');
    const value = this.value(parameters[0], variables);
    const isZero = value === null || value === '' || value === 0 || value === false || (Array.isArray(value) && value.length === 0);
    return new Optional(name === 'ofNonZeroValue' && isZero ? undefined : value);
  }

  private mapOptional(name: string, of: Expression, [variable, body]: readonly Expression[], variables: Variables): unknown {
    const from = this.value(of, variables);
    if (!(from instanceof Optional) || variable?.type !== 'name' || !body) throw new CelError('no such overload');
    if (!from.isPresent) return from;
    const made = this.value(body, (variableName) => (variableName === variable.name ? from.value : variables(variableName)));
    return name === 'optMap' ? new Optional(made) : made;
  }

  /** Evaluates a macro over a list's items or a map's keys. The two-variable form binds the index or key, and the value. */
  private evaluateMacro({ name, parameters }: Extract<Expression, { type: 'call' }>, of: Expression, variables: Variables): unknown {
    const range = this.value(of, variables);
    if (!Array.isArray(range) && !isMap(range)) throw new CelError('no such overload');
    const names = parameters.flatMap((each) => (each.type === 'name' ? [each.name] : []));
    const hasPair = parameters.length === 3 && parameters[1]?.type === 'name' && name !== 'map';
    const bodies = parameters.slice(hasPair ? 2 : 1);
    const pairs: readonly (readonly [unknown, unknown])[] = Array.isArray(range)
      ? range.map((each, index) => [index, fromJson(each)])
      : Object.entries(range);
    const scopes = pairs.map(([key, each]): Variables => {
      const single = Array.isArray(range) ? each : key;
      return (variableName) => {
        if (variableName === names[0]) return hasPair ? key : single;
        return hasPair && variableName === names[1] ? each : variables(variableName);
      };
    });
    const test = (scope: Variables): boolean => this.evaluateBoolean(bodies[0]!, scope);
    switch (name) {
      case 'all':
      case 'exists':
        return this.shortCircuit(
          name === 'exists',
          scopes.map((scope) => () => test(scope)),
        );
      case 'exists_one':
      case 'existsOne':
        return scopes.filter(test).length === 1;
      case 'filter':
        return pairs.filter((_, index) => test(scopes[index]!)).map(([key, each]) => (Array.isArray(range) ? each : key));
      default: {
        const kept = pairs.flatMap(([key], index) =>
          bodies.length < 2 || test(scopes[index]!) ? [[key, this.value(bodies.at(-1)!, scopes[index]!)] as const] : [],
        );
        if (name === 'transformMapEntry') return Object.fromEntries(kept.flatMap(([, made]) => (isMap(made) ? Object.entries(made) : [])));
        return name === 'transformMap' ? Object.fromEntries(kept) : kept.map(([, made]) => made);
      }
    }
  }
}

/** The value of an expression. Throws CelError. */
export function evaluate(expression: Expression, variables: Variables, regexps: Regexps): unknown {
  return new Evaluation(regexps).value(expression, variables);
}
