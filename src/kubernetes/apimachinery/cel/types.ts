// A subset of CEL's type checker. It finds fields that don't exist, and operators applied to incompatible types.
import { macros } from './evaluate.ts';
import { Double, type Expression } from './syntax.ts';
import { unescapeField } from './values.ts';

/** A value's static type, as far as it's known. */
export interface CelType {
  readonly name?: string | undefined;
  /** Returns the type of an object's field, or undefined if there is no such field. Without this function, any field may exist. */
  readonly field?: (name: string) => CelType | undefined;
  readonly item?: CelType | undefined;
  /** The type of a map's values. */
  readonly value?: CelType | undefined;
  /** The most bytes, items or entries that a value can have. */
  readonly maxSize?: number | undefined;
}
/** The known types of variables, by variable name. */
export type CelTypes = Readonly<Record<string, CelType>>;
type Fail = (at: number, message: string) => never;

const FUNCTION_RESULTS: ReadonlyMap<string, string> = new Map([
  ...['size', 'int', 'indexOf', 'lastIndexOf'].map((name) => [name, 'int'] as const),
  ...['string', 'lowerAscii', 'upperAscii', 'trim', 'replace', 'substring', 'join'].map((name) => [name, 'string'] as const),
  ...['has', 'all', 'exists', 'exists_one', 'matches', 'startsWith', 'endsWith', 'contains'].map((name) => [name, 'bool'] as const),
]);

function literalType(value: unknown): string {
  if (value === null) return 'null_type';
  if (value instanceof Double) return 'double';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'number' ? 'int' : 'string';
}

const SCALARS: readonly unknown[] = ['bool', 'int', 'double', 'string'];
const KNOWN: readonly unknown[] = [...SCALARS, 'list', 'map'];
const NUMBERS: readonly unknown[] = ['int', 'double'];
const ARITHMETIC = ['+', '-', '*', '/', '%'];

/** Whether a binary operator takes operands of two known types. */
function hasOverload(operator: string, left: unknown, right: unknown): boolean {
  if (operator === '==' || operator === '!=') return left === right;
  if (ARITHMETIC.includes(operator))
    return left === right && (NUMBERS.includes(left) || (operator === '+' && (left === 'string' || left === 'list')));
  if (!/^[<>]/.test(operator)) return true;
  return left === right ? SCALARS.includes(left) : NUMBERS.includes(left) && NUMBERS.includes(right);
}

function operatorType({ operator, operands, at }: Extract<Expression, { type: 'operator' }>, types: CelTypes, fail: Fail): CelType {
  const names = operands.map((each) => inferType(each, types, fail).name);
  if (operator === '?:') return { name: names[1] === names[2] ? names[1] : undefined };
  if (names.length === 2 && names.every((name) => KNOWN.includes(name)) && !hasOverload(operator, names[0], names[1]))
    fail(at, `found no matching overload for '_${operator}_' applied to '(${names.join(', ')})'`);
  const wrong = names.findIndex((name) => name !== 'bool' && KNOWN.includes(name));
  if (wrong >= 0 && operator === '!') fail(at, `found no matching overload for '!_' applied to '(${names.join()})'`);
  if (wrong >= 0 && (operator === '&&' || operator === '||'))
    fail(operands[wrong]!.at, `expected type 'bool' but found '${names[wrong]!}'`);
  if (!ARITHMETIC.includes(operator) && operator !== 'negate') return { name: 'bool' };
  return { name: names.every((name) => name === names[0]) ? names[0] : undefined };
}

function callType({ name, of, parameters }: Extract<Expression, { type: 'call' }>, types: CelTypes, fail: Fail): CelType {
  if (!of && name === 'has' && parameters[0] && parameters[0].type !== 'field') fail(parameters[0].at, 'invalid argument to has() macro');
  const target = of && inferType(of, types, fail);
  const binds = of !== undefined && (macros.includes(name) || name === 'optMap' || name === 'optFlatMap');
  const scope = { ...types };
  const variables = binds ? parameters.slice(0, name === 'map' ? 1 : -1).filter((each) => each.type === 'name') : [];
  for (const variable of variables) scope[variable.name] = (variables.length === 1 && target?.item) || {};
  for (const each of parameters) inferType(each, scope, fail);
  return { name: FUNCTION_RESULTS.get(name) };
}

/** Checks the fields of a `JSONPatch{}`. Like Kubernetes, it reports an unknown field as one whose type has no name. */
function checkPatchFields(entries: readonly (readonly [Expression, Expression])[], found: readonly CelType[], fail: Fail): void {
  for (const [index, [key]] of entries.entries()) {
    const field = key.type === 'literal' ? (key.value as string) : '';
    const [expected, given] = [['op', 'path', 'from'].includes(field) ? 'string' : '', found[index]!.name];
    if (field === 'value' || (expected && (given === expected || !KNOWN.includes(given)))) continue;
    fail(key.at, `expected type of field '${field}' is '${expected}' but provided type is '${given ?? 'dyn'}'`);
  }
}

/** Infers an expression's type as far as possible. Calls `fail` for an unknown field. */
export function inferType(node: Expression, types: CelTypes, fail: Fail): CelType {
  const infer = (each: Expression): CelType => inferType(each, types, fail);
  switch (node.type) {
    case 'literal':
      return { name: literalType(node.value) };
    case 'name':
      return Object.hasOwn(types, node.name) ? types[node.name]! : {};
    case 'list':
      node.items.forEach(infer);
      return { name: 'list' };
    case 'map': {
      const values = node.entries.map((entry) => entry.map(infer)[1]!);
      if (node.typeName === 'JSONPatch') checkPatchFields(node.entries, values, fail);
      return { name: node.typeName ?? 'map' };
    }
    case 'field': {
      const { name, field } = infer(node.of);
      if (SCALARS.includes(name)) fail(node.at, `type '${name!}' does not support field selection`);
      if (!field || node.isOptional) return {};
      return field(node.name) ?? field(unescapeField(node.name)) ?? fail(node.at, `undefined field '${node.name}'`);
    }
    case 'index': {
      const { item } = infer(node.of);
      infer(node.key);
      return (!node.isOptional && item) || {};
    }
    case 'operator':
      return operatorType(node, types, fail);
    case 'call':
      return callType(node, types, fail);
  }
}
