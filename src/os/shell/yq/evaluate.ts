/** Evaluates an expression. A jq filter maps one value to new values, but a yq expression takes a whole list of nodes and may change them. */
import type { Regexps } from '#stdlib';
import { step } from '../jq/evaluate.ts';
import { arithmetic, byKey, isEqual, isOrdered } from './arithmetic.ts';
import { setAttribute } from './attributes.ts';
import { encode } from './formats.ts';
import {
  collection,
  copy,
  fromValue,
  integerOf,
  isTruthy,
  nullNode,
  originOf,
  overwrite,
  placed,
  resolved,
  scalar,
  sequenceOf,
  YqError,
  type Node,
} from './node.ts';
import { isBinary, type Binary, type Expression } from './syntax.ts';
import { childrenOf, childrenAt, type Traversal } from './traverse.ts';

export type Nodes = readonly Node[];

export interface YqFunction {
  /** Whether it takes an expression in parentheses. */
  readonly argument: 'none' | 'optional' | 'required';
  run(nodes: Nodes, scope: Scope, argument: Expression | undefined): Nodes;
}

export interface Scope extends Traversal {
  readonly functions: ReadonlyMap<string, YqFunction>;
  readonly variables: ReadonlyMap<string, Node>;
  readonly env: Readonly<Record<string, string>>;
  readonly wallMs: number;
  readonly regexps: Regexps;
  readFile(name: string): string;
}

const readOnly = (scope: Scope): Scope => (scope.isReadOnly ? scope : { ...scope, isReadOnly: true });

/** Evaluates without creating missing keys. */
export const query = (expression: Expression, nodes: Nodes, scope: Scope): Nodes => evaluate(expression, nodes, readOnly(scope));

/** A scalar's text, or a collection as YAML. */
export const textOf = (node: Node, scope: Scope): string =>
  node.kind === 'scalar' ? node.value : encode(scope, node, 'yaml', { indent: 2, unwrapsScalars: true }).replace(/\n$/, '');

const areCombined = (nodes: Nodes): boolean => nodes.every(({ isCombined }) => isCombined);
const groupsOf = (nodes: Nodes): Nodes[] => (areCombined(nodes) ? [nodes] : nodes.map((node) => [node]));
const orMissing = (nodes: Nodes): readonly (Node | undefined)[] => (nodes.length > 0 ? nodes : [undefined]);
const bound = (scope: Scope, name: string, node: Node): Scope => ({ ...scope, variables: new Map(scope.variables).set(name, node) });

/** Applies an operator to one result of its left side. A side without results is undefined. */
function apply({ operator, flags, right }: Binary, a: Node | undefined, nodes: Nodes, scope: Scope): Nodes {
  const answer = (isTrue: boolean): Node => placed(fromValue(isTrue), a ?? nullNode());
  if (operator === '//' && isTruthy(a)) return [a!];
  if (operator === (isTruthy(a) ? 'or' : 'and')) return [answer(isTruthy(a))];
  return orMissing(evaluate(right, nodes, scope)).flatMap((b) => {
    // The right side may have assigned to the left, as in `.a // (.a = 0)`.
    if (operator === '//') return isTruthy(a) ? a! : (b ?? a ?? []);
    if (operator === 'or' || operator === 'and') return answer(isTruthy(b));
    if (operator === '==' || operator === '!=') return answer(isEqual(a, b) === (operator === '=='));
    if (/^[<>]/.test(operator)) return answer(isOrdered(operator, a, b));
    if (a && b) return arithmetic(scope, operator, a, b, flags);
    return operator === '+' && nodes.length > 0 && (a ?? b) ? copy(scope, (a ?? b)!) : [];
  });
}

function assign(expression: Binary, nodes: Nodes, scope: Scope): void {
  const { operator, flags, attribute, left, right } = expression;
  const targets = evaluate(left, nodes, scope);
  const write = (target: Node, values: Nodes): void => values.forEach((value) => overwrite(scope, target, value, flags.includes('c')));
  if (attribute) {
    const fixed = operator === '=' ? query(right, nodes, scope) : undefined;
    for (const target of targets) setAttribute(target, attribute, (fixed ?? query(right, [target], scope))[0]?.value ?? '');
  } else if (operator === '|=') {
    for (const target of targets.toReversed()) write(target, evaluate(right, [target], scope).slice(0, 1));
  } else if (operator === '=') {
    for (const group of groupsOf(nodes)) for (const target of query(left, group, scope)) write(target, query(right, group, scope));
  } else {
    // With several inputs, the last one decides the right side for every target.
    const last = groupsOf(nodes).at(-1)!;
    for (const target of targets) write(target, apply({ ...expression, operator: operator[0]! }, target, last, readOnly(scope)));
  }
}

function variableOf({ right }: Binary): string {
  if (right.type !== 'variable') throw new YqError("RHS of 'as' operator must be a variable name e.g. $foo");
  return right.name;
}

function bindEach(binding: Binary, body: Expression, nodes: Nodes, scope: Scope): Nodes {
  const name = variableOf(binding);
  return orMissing(query(binding.left, nodes, scope)).flatMap((node) =>
    evaluate(body, nodes, node ? bound(scope, name, binding.operator === 'ref' ? node : copy(scope, node)) : scope),
  );
}

function reduce({ left, right }: Binary, nodes: Nodes, scope: Scope): Nodes {
  if (!isBinary(left, 'as')) throw new YqError('reduce must be given a variables assignment');
  if (!isBinary(right, ';')) throw new YqError('reduce must be given a block');
  const next = (state: Nodes, item: Node): Nodes => evaluate(right.right, state, bound(scope, variableOf(left), item));
  return evaluate(left.left, nodes, scope).reduce(next, evaluate(right.left, nodes, scope));
}

function evaluateBinary(expression: Binary, nodes: Nodes, scope: Scope): Nodes {
  const { operator, left, right } = expression;
  switch (operator) {
    case '|':
      if (isBinary(left, 'as', 'ref')) return groupsOf(nodes).flatMap((group) => bindEach(left, right, group, scope));
      return evaluate(right, evaluate(left, nodes, scope), scope);
    case ',': {
      const [first, second] = [evaluate(left, nodes, scope), evaluate(right, nodes, scope)];
      // Two assignments both return their input, which is then printed once.
      return first === second ? first : [...first, ...second];
    }
    case '=':
    case '|=':
    case '+=':
    case '-=':
    case '*=':
      assign(expression, nodes, scope);
      return nodes;
    case 'ireduce':
      return reduce(expression, nodes, scope);
    case 'as':
    case 'ref':
      throw new YqError('must use variable with a pipe, e.g. `exp as $x | ...`');
    case ':':
    case ';':
      throw new YqError(`bad expression, '${operator}' is out of place`);
    default: {
      const inner = /^(?:\/\/|==|[<>])/.test(operator) ? scope : readOnly(scope);
      return groupsOf(nodes).flatMap((group) => {
        const found = evaluate(left, group, inner);
        return (group.length > 0 ? orMissing(found) : found).flatMap((a) => apply(expression, a, group, inner));
      });
    }
  }
}

/** Each list of entries is one map. A pair with several results multiplies the maps, and one with none drops the pairs before it. */
function entryLists(body: Expression, nodes: Nodes, scope: Scope, before: readonly Nodes[] = []): Nodes[] {
  if (!isBinary(body, ',', ':')) throw new YqError('bad expression, a map needs pairs such as {"name": .name}');
  if (body.operator === ',') return entryLists(body.right, nodes, scope, entryLists(body.left, nodes, scope, before));
  const pairs = evaluate(body.left, nodes, scope).flatMap((key) => evaluate(body.right, nodes, scope).map((value) => ({ ...value, key })));
  step(scope, before.length * pairs.length);
  return (before.length > 0 ? before : [[]]).flatMap((entries) => pairs.map((pair) => [...entries, pair]));
}

function slice({ left, right }: Binary, node: Node, scope: Scope): Node {
  const [from, to] = [left, right].map((limit) => {
    const found = evaluate(limit, [node], scope);
    if (found.length !== 1) throw new YqError(`expected to find 1 number, got ${found.length} instead`);
    return Number(integerOf(found[0]!));
  });
  if (node.kind === 'map') throw new YqError('cannot slice a !!map');
  return placed(
    node.tag === '!!str' ? scalar([...node.value].slice(from, to).join('')) : sequenceOf(scope, node.children.slice(from, to)),
    node,
  );
}

function resultsOf(expression: Expression, nodes: Nodes, scope: Scope): Nodes {
  switch (expression.type) {
    case 'literal':
      return orMissing(nodes).map(() => scalar(expression.value, expression.tag));
    case 'template':
      return orMissing(nodes).map((node) => {
        const texts = expression.parts.flatMap((part) =>
          typeof part === 'string'
            ? part
            : query(part, node ? [node] : [], scope)
                .slice(0, 1)
                .map((found) => textOf(found, scope)),
        );
        return scalar(texts.join(''));
      });
    case 'variable':
      return scope.variables.has(expression.name) ? [scope.variables.get(expression.name)!] : [];
    case 'key':
      return nodes.flatMap((node) => childrenAt(scope, node, scalar(expression.name), expression.isOptional));
    case 'index': {
      const { of, keys, isOptional } = expression;
      const parents = evaluate(of, nodes, scope);
      if (isBinary(keys, ':')) return parents.map((node) => slice(keys, resolved(node), scope));
      const wanted = keys ? query(keys, groupsOf(nodes)[0]!, scope) : [];
      step(scope, parents.length * wanted.length);
      return parents.flatMap((node) =>
        wanted.length > 0 ? wanted.flatMap((key) => childrenAt(scope, node, key, isOptional)) : childrenOf(scope, node),
      );
    }
    case 'array': {
      const { body } = expression;
      if (areCombined(nodes)) return [sequenceOf(scope, body ? nodes.flatMap((node) => query(body, [node], scope)) : [])];
      return nodes.map((node) => placed(sequenceOf(scope, body ? evaluate(body, [node], scope) : []), node));
    }
    case 'object': {
      const { body } = expression;
      if (!body) return [collection('map')];
      return orMissing(nodes).flatMap((node) => {
        const empty = { ...collection('map'), ...(node && { origin: originOf(node) }) };
        return entryLists(body, node ? [node] : [], scope).map((entries) => copy(scope, empty, [...byKey(entries).values()]));
      });
    }
    case 'call': {
      const { name, argument } = expression;
      const called = scope.functions.get(name)!;
      if (called.argument === 'required' && !argument) throw new YqError(`'${name}' expects 1 arg but received none`);
      if (called.argument === 'none' && argument) throw new YqError('bad expression, please check expression syntax');
      return called.run(nodes, scope, argument);
    }
    case 'binary':
      return evaluateBinary(expression, nodes, scope);
  }
}

/** Throws YqError, or JqError at the step limit. */
export function evaluate(expression: Expression, nodes: Nodes, scope: Scope): Nodes {
  const results = resultsOf(expression, nodes, scope);
  step(
    scope,
    results.reduce((sum, { value }) => sum + (value.length >> 8), Math.max(1, results.length)),
  );
  return results;
}
