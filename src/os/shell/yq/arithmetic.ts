/** yq's operators, where they differ from jq's: they keep comments and styles, integers have 64 bits, and `==` matches wildcards. */
import { numberScalar } from '#stdlib/yaml';
import { step } from '../jq/evaluate.ts';
import { operate } from '../jq/values.ts';
import {
  append,
  copy,
  fromValue,
  integerOf,
  isNull,
  isNumber,
  numberOf,
  overwrite,
  pathText,
  inheritPosition,
  takeAttributes,
  toValue,
  typeOf,
  unsupported,
  YqError,
  type Metered,
  type Node,
} from './node.ts';
import { wildcard } from './traverse.ts';

const described = (node: Node): string => `${node.tag} (${pathText(node)})`;

export const byKey = (nodes: readonly Node[]): Map<string, Node> => new Map(nodes.map((node) => [node.key!.value, node]));

/** Returns a string that is equal for two nodes if they hold the same data. */
export function fingerprint(scope: Metered, node: Node): string {
  step(scope, 1 + (node.value.length >> 6));
  const items = node.children.map((child) => `${JSON.stringify(child.key!.value)}:${fingerprint(scope, child)}`);
  return isNull(node) ? 'null' : `${typeOf(node)}${JSON.stringify(node.value)}[${items.sort().join()}]`;
}

/** Formats a float as Go's `%v` does. */
const floatText = (value: number): string => (value === Infinity ? '+Inf' : value === -Infinity ? '-Inf' : numberScalar(value, true));

function calculate(operator: string, left: Node, right: Node): Node {
  if (operator === '/' || typeOf(left) !== '!!int' || typeOf(right) !== '!!int') {
    const [a, b] = [numberOf(left), numberOf(right)];
    const value = floatText(operator === '/' ? a / b : operator === '%' ? a % b : (operate(operator, a, b) as number));
    return { ...left, tag: left.tag.startsWith('!!') ? '!!float' : left.tag, value };
  }
  const [a, b] = [integerOf(left), integerOf(right)];
  if (operator === '%' && b === 0n) throw new YqError('cannot modulo by 0');
  const result = BigInt.asIntN(64, operator === '+' ? a + b : operator === '-' ? a - b : operator === '*' ? a * b : a % b);
  const prefix = /^0[xo]/.exec(left.value)?.[0] ?? '';
  return { ...left, value: prefix + result.toString(prefix === '0x' ? 16 : prefix ? 8 : 10).toUpperCase() };
}

function add(scope: Metered, left: Node, right: Node): Node {
  const base: Node = left.children.length > 0 ? left : { ...left, style: '' };
  if (left.kind === 'seq') {
    const more = right.kind === 'seq' || isNull(right) ? right.children : [{ ...right, style: (left.children[0] ?? right).style }];
    return copy(scope, base, [...left.children, ...more]);
  }
  if (left.kind !== right.kind) throw new YqError(`${described(right)} cannot be added to a ${described(left)}`);
  if (left.kind === 'map') {
    const entries = byKey(left.children);
    for (const child of right.children) entries.set(child.key!.value, { ...child, key: (entries.get(child.key!.value) ?? child).key });
    return copy(scope, base, [...entries.values()]);
  }
  const text = [left, right].find((node) => typeOf(node) === '!!str');
  if (!text) throw new YqError(`${left.tag} cannot be added to ${right.tag}`);
  return { ...left, tag: text.tag, value: operate('+', left.value, isNull(right) ? '' : right.value) as string };
}

/**
 * Merges `source` into `target`, for the `*` operator. The flags: `+` appends sequences, `d` merges them by index, `?` takes only existing
 * keys, `n` only new ones, and `c` replaces tags.
 */
function merge(scope: Metered, target: Node, source: Node, flags: string): void {
  const mayWrite = !flags.includes('n') || isNull(target);
  if (mayWrite && source.anchor) target.anchor = source.anchor;
  if (source.kind === 'seq' && flags.includes('+') && !isNull(target)) return overwrite(scope, target, add(scope, target, source));
  if (source.kind !== 'map' && !(source.kind === 'seq' && flags.includes('d'))) {
    if (mayWrite) overwrite(scope, target, source, flags.includes('c'));
    return;
  }
  if (mayWrite) takeAttributes(target, source, flags.includes('c'));
  if (target.kind !== source.kind) return;
  if (target.children.length === 0 && source.children.length > 0) target.style = '';
  const existing = byKey(target.children);
  for (const child of source.children) {
    step(scope);
    const found = existing.get(child.key!.value);
    if (found && !flags.includes('n')) takeAttributes(found.key!, child.key!);
    if (found || !flags.includes('?') || source.kind === 'seq')
      merge(scope, found ?? append(target, fromValue(scope, null), child.key), child, flags);
  }
}

function arithmetic(scope: Metered, operator: string, left: Node, right: Node, flags: string): Node {
  if (isNumber(left) && isNumber(right)) return calculate(operator, left, right);
  if (left.tag === '!!timestamp') throw unsupported('arithmetic on dates');
  if (isNull(left) && '+-'.includes(operator)) return inheritPosition(copy(scope, right), left);
  if (operator === '+') return add(scope, left, right);
  if (operator === '-' && left.kind === 'seq' && right.kind === 'seq') {
    const unwanted = new Set(right.children.map((child) => fingerprint(scope, child)));
    const kept = left.children.filter((child) => !unwanted.has(fingerprint(scope, child)));
    return copy(scope, left, kept);
  }
  if (operator === '*' && (isNull(right) || (right.kind !== 'scalar' && (isNull(left) || left.kind === right.kind)))) {
    const result = copy(scope, { ...left, header: left.header || right.header });
    if (!isNull(right)) merge(scope, result, right, flags);
    return result;
  }
  const [a, b] = operator === '*' && isNumber(left) ? [right, left] : [left, right];
  if (operator === '*' && (a.tag !== '!!str' || b.tag !== '!!int')) throw new YqError(`cannot multiply ${left.tag} with ${right.tag}`);
  if (operator === '*' && numberOf(b) < 0) throw new YqError(`cannot repeat string by a negative number (${b.value})`);
  return inheritPosition(fromValue(scope, operate(operator, toValue(scope, a), toValue(scope, b)) ?? ''), left);
}

/** The value by which a scalar is ordered. Times are converted to UTC. */
export function sortKey(scope: Metered, node: Node): unknown {
  if (/^\d{4}-\d\d-\d\d(?:$|T.*(?:Z|[-+]\d\d:\d\d)$)/.test(node.value)) return new Date(node.value).toJSON() || node.value;
  return node.kind === 'scalar' ? toValue(scope, node) : node.value;
}

function holds(scope: Metered, operator: string, left: Node | undefined, right: Node | undefined): boolean {
  if (operator === '!=') return !holds(scope, '==', left, right);
  if (!left || !right || isNull(left)) return isNull(left) && isNull(right) && operator.endsWith('=');
  if (operator === '==') return left.kind === 'scalar' && right.kind === 'scalar' && wildcard(right.value)(left.value);
  if (left.kind !== 'scalar') throw new YqError(`${left.kind === 'map' ? 'maps' : 'arrays'} not yet supported for comparison`);
  if (isNull(right)) return false;
  const [a, b] = [sortKey(scope, left), sortKey(scope, right)];
  if (right.kind !== 'scalar' || left.tag === '!!bool' || typeof a !== typeof b)
    throw new YqError(`${left.tag} not yet supported for comparison`);
  return operate(operator, a, b) as boolean;
}

/** Applies a binary operator. `operator` includes any merge flags, as in `*d`. A side that had no results is undefined. */
export function combine(scope: Metered, operator: string, left: Node | undefined, right: Node | undefined): Node[] {
  if (/^[=!<>]/.test(operator)) return [inheritPosition(fromValue(scope, holds(scope, operator, left, right)), left)];
  if (left && right) return [arithmetic(scope, operator[0]!, left, right, operator.slice(1))];
  const only = left ?? right;
  return operator === '+' && only ? [copy(scope, only)] : [];
}
