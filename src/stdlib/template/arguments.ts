/** Checks the arguments of a template's functions against their parameters, as `text/template` does. Each check throws Go's message. */
import { operandText, type Operand } from './nodes.ts';
import { fail, floatOf, isWhole, newMap, typed, typeName } from './values.ts';

const MAP = 'map[string]interface {}';
const LIST = '[]interface {}';

/** Converts a constant of the template. As in Go, a number takes the type that the parameter has. */
export function constantArgument(operand: Extract<Operand, { type: 'constant' | 'nil' }>, type: string): unknown {
  if (operand.type === 'nil')
    return ['any', 'value', MAP, LIST].includes(type) ? computedArgument(undefined, type) : fail(`cannot assign nil to ${type}`);
  const { value } = operand;
  const number = isWhole(value) ? Number(value) : floatOf(value);
  const expect = (name: string, isRight: boolean, result: unknown): unknown =>
    isRight ? result : fail(`expected ${name}; found ${operandText(operand)}`);
  switch (type) {
    case 'any':
    case 'value':
      return value;
    case 'string':
      return expect('string', typeof value === 'string', value);
    case 'bool':
      return expect('bool', typeof value === 'boolean', value);
    case 'int':
      return expect('integer', Number.isInteger(number), number);
    case 'uint32':
      return expect('unsigned integer', Number.isInteger(number) && number! >= 0, number);
    case 'float64':
      return expect('float', number !== undefined, number);
    default:
      return fail(`can't handle ${operandText(operand)} for arg of type ${type}`);
  }
}

/** Converts an argument that isn't a constant. It must already have the parameter's type. */
export function computedArgument(value: unknown, type: string): unknown {
  if (type === 'value' || (type === 'string' && typeof value === 'string')) return value;
  if (type === 'any') return value ?? null;
  if (value === undefined)
    return type === MAP || type === LIST
      ? typed(type === MAP ? newMap() : [], { name: type, isNil: true })
      : fail(`invalid value; expected ${type}`);
  const actual = value === null ? 'interface {}' : typeName(value);
  if (actual !== type) fail(`wrong type for value; expected ${type}; got ${actual}`);
  return type === 'int' ? Number(value) : type === 'float64' ? floatOf(value) : value;
}
