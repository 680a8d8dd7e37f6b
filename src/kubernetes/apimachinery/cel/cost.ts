// Estimates the worst-case cost of a CEL expression, in the units of cel-go's checker. An unknown size counts as 0 and an unlisted function
// as 1, so the estimate errs on the side of accepting a rule.
import type { Expression } from './syntax.ts';
import type { CelType, CelTypes } from './types.ts';
import { unescapeField } from './values.ts';

/** An expression's type, with the cost of evaluating it. */
type Estimate = CelType & { readonly cost: number };

const LIST_COST = 10;
const MAP_COST = 30;
/** The costs that each macro adds to that of its body, per item and once for the whole loop. */
const LOOP_COSTS: ReadonlyMap<string, readonly [perItem: number, once: number]> = new Map([
  ['all', [3, 1]],
  ['exists', [4, 1]],
  ['exists_one', [2, 2]],
  ['map', [LIST_COST + 2, LIST_COST + 1]],
  ['filter', [LIST_COST + 3, LIST_COST + 1]],
]);

const sizeOf = (value: CelType | undefined): number => value?.maxSize ?? 0;
const scanCost = (size: number): number => Math.ceil(size * 0.1);
const sum = (parts: readonly Estimate[]): number => parts.reduce((total, { cost }) => total + cost, 0);

function functionCost(name: string, [first, second]: readonly Estimate[]): number {
  if (name === 'contains') return scanCost(sizeOf(first)) * scanCost(sizeOf(second));
  if (name === 'startsWith' || name === 'endsWith') return scanCost(sizeOf(second));
  if (['matches', 'find', 'findAll'].includes(name)) return scanCost(sizeOf(first) + 1) * Math.ceil(sizeOf(second) / 4);
  if (['lowerAscii', 'upperAscii', 'trim', 'substring'].includes(name)) return scanCost(sizeOf(first));
  return name === 'split' || name === 'replace' ? scanCost(2 * sizeOf(first)) : 1;
}

function estimateOperator(operator: string, operands: readonly Estimate[]): Estimate {
  const [left, right, otherwise] = operands;
  const cost = sum(operands);
  if (operator === '?:') return { cost: left!.cost + Math.max(right!.cost, otherwise!.cost) };
  if (operator === '&&' || operator === '||') return { cost };
  if (operator === 'in' && right!.name === 'list') return { cost: cost + sizeOf(right) };
  const isText = left!.name === 'string';
  if (operator === '==' || operator === '!=' || (isText && /^[<>]/.test(operator)))
    return { cost: cost + scanCost(Math.min(sizeOf(left), sizeOf(right))) };
  const maxSize = sizeOf(left) + sizeOf(right);
  return operator === '+' && isText ? { name: 'string', maxSize, cost: cost + scanCost(maxSize) } : { cost: cost + 1 };
}

function estimateCall({ name, of, parameters }: Extract<Expression, { type: 'call' }>, types: CelTypes): Estimate {
  const [first, ...body] = parameters;
  if (!of && name === 'has' && first?.type === 'field') return { cost: estimateCost(first.of, types).cost };
  const loop = LOOP_COSTS.get(name);
  if (of && loop && first?.type === 'name') {
    const range = estimateCost(of, types);
    const scope = { ...types, [first.name]: (body.length === 1 && range.item) || {} };
    const cost = range.cost + sizeOf(range) * (estimateCost(parameters.at(-1)!, scope).cost + loop[0]) + loop[1];
    return name === 'map' || name === 'filter' ? { name: 'list', maxSize: range.maxSize, cost } : { cost };
  }
  const operands = (of ? [of, ...parameters] : parameters).map((each) => estimateCost(each, types));
  return { cost: sum(operands) + functionCost(name, operands) };
}

/** Estimates an expression whose variables have these types. */
export function estimateCost(node: Expression, types: CelTypes): Estimate {
  const estimate = (each: Expression): Estimate => estimateCost(each, types);
  switch (node.type) {
    case 'literal':
      return typeof node.value === 'string' ? { name: 'string', maxSize: [...node.value].length, cost: 0 } : { maxSize: 1, cost: 0 };
    case 'name':
      return { ...types[node.name], cost: 1 };
    case 'list':
      return { name: 'list', maxSize: node.items.length, cost: LIST_COST + sum(node.items.map(estimate)) };
    case 'map':
      return { name: 'map', maxSize: node.entries.length, cost: MAP_COST + sum(node.entries.flat().map(estimate)) };
    case 'field': {
      const { name, field, cost } = estimate(node.of);
      return { ...(!node.isOptional && field?.(unescapeField(node.name))), cost: name === 'map' ? cost + 1 : cost };
    }
    case 'index': {
      const { item, value, cost } = estimate(node.of);
      return { ...(!node.isOptional && (item ?? value)), cost: cost + estimate(node.key).cost + 1 };
    }
    case 'operator':
      return estimateOperator(node.operator, node.operands.map(estimate));
    case 'call':
      return estimateCall(node, types);
  }
}
