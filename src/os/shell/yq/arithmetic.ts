/** The operators that combine two nodes: arithmetic, merging and comparisons. jq's engine computes the values of scalars. */
import { step } from '../jq/evaluate.ts';
import { compare, operate } from '../jq/values.ts';
import {
  append,
  copy,
  fromValue,
  integerOf,
  isNull,
  isNumber,
  isTruthy,
  numberOf,
  overwrite,
  pathText,
  placed,
  takeAttributes,
  typeOf,
  unsupported,
  YqError,
  type Metered,
  type Node,
} from './node.ts';
import { wildcard } from './traverse.ts';

const described = (node: Node): string => `${node.tag} (${pathText(node)})`;

export const byKey = (nodes: readonly Node[]): Map<string, Node> => new Map(nodes.map((node) => [node.key!.value, node]));

/** A text that two nodes share if they hold the same data. */
export function fingerprint(scope: Metered, node: Node): string {
  step(scope, 1 + (node.value.length >> 6));
  const items = node.children.map((child) => `${JSON.stringify(child.key!.value)}:${fingerprint(scope, child)}`);
  return isNull(node) ? 'null' : `${typeOf(node)}${JSON.stringify(node.value)}[${items.sort().join()}]`;
}

/** Go's `%v`. */
function floatText(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  const isPlain = value === 0 || (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6);
  return isPlain ? String(value) : value.toExponential().replace(/(?<=e[-+])\d$/, '0$&');
}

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

function subtract(scope: Metered, left: Node, right: Node): Node {
  if (left.kind === 'map') throw new YqError('maps not yet supported for subtraction');
  if (left.kind !== right.kind) throw new YqError(`${described(right)} cannot be subtracted from ${left.tag}`);
  if (left.kind !== 'seq')
    throw new YqError(left.tag === '!!str' ? 'strings cannot be subtracted' : `${left.tag} cannot be added to ${right.tag}`);
  const unwanted = new Set(right.children.map((child) => fingerprint(scope, child)));
  return copy(
    scope,
    left,
    left.children.filter((child) => !unwanted.has(fingerprint(scope, child))),
  );
}

/** The flags: `+` appends sequences, `d` merges them by index, `?` takes only existing keys, `n` only new ones, and `c` replaces tags. */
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
      merge(scope, found ?? append(target, fromValue(null), child.key), child, flags);
  }
}

function multiply(scope: Metered, left: Node, right: Node, flags: string): Node {
  const result = copy(scope, left);
  if (isNull(right)) return result;
  if ((right.kind === 'map' || right.kind === 'seq') && (isNull(left) || left.kind === right.kind)) {
    result.header ||= right.header;
    merge(scope, result, right, flags);
    return result;
  }
  const [text, count] = left.tag === '!!str' ? [left, right] : [right, left];
  if (text.tag !== '!!str' || count.tag !== '!!int') throw new YqError(`cannot multiply ${left.tag} with ${right.tag}`);
  if (numberOf(count) < 0) throw new YqError(`cannot repeat string by a negative number (${count.value})`);
  return { ...result, tag: '!!str', value: (operate('*', text.value, numberOf(count)) as string | null) ?? '' };
}

/** `+`, `-`, `*`, `/` and `%`. */
export function arithmetic(scope: Metered, operator: string, left: Node, right: Node, flags: string): Node {
  if (isNumber(left) && isNumber(right)) return calculate(operator, left, right);
  if (operator === '*') return multiply(scope, left, right, flags);
  if (left.tag === '!!timestamp') throw unsupported('arithmetic on dates');
  if (operator === '+' || operator === '-')
    return isNull(left) ? placed(copy(scope, right), left) : (operator === '+' ? add : subtract)(scope, left, right);
  if (operator === '/' && typeOf(left) === '!!str' && typeOf(right) === '!!str') return placed(split(scope, left.value, right.value), left);
  throw new YqError(`${left.tag} cannot ${operator === '/' ? 'be divided' : 'modulo'} by ${right.tag}`);
}

export function split(scope: Metered, text: string, separator: string): Node {
  const parts = text && separator ? text.split(separator) : [...text];
  step(scope, parts.length);
  return fromValue(parts);
}

/** `==` compares the text of scalars whatever their types are, and no collection equals another. */
export function isEqual(left: Node | undefined, right: Node | undefined): boolean {
  if (!left || !right || isNull(left)) return isNull(left) && isNull(right);
  return left.kind === 'scalar' && right.kind === 'scalar' && wildcard(right.value)(left.value);
}

const valueOf = (node: Node): unknown =>
  isNull(node) ? null : isNumber(node) ? numberOf(node) : node.tag === '!!bool' ? isTruthy(node) : node.value;

/** The milliseconds of an RFC 3339 date, or NaN for anything else. */
export const timeOf = ({ value }: Node): number => (/^\d{4}-\d\d-\d\d(?:$|T.*(?:Z|[-+]\d\d:\d\d)$)/.test(value) ? Date.parse(value) : NaN);

export function compareNodes(left: Node, right: Node): number {
  const elapsedMs = timeOf(left) - timeOf(right);
  return Number.isNaN(elapsedMs) ? compare(valueOf(left), valueOf(right)) : elapsedMs;
}

/** `<`, `<=`, `>` and `>=`. */
export function isOrdered(operator: string, left: Node | undefined, right: Node | undefined): boolean {
  if (!left || !right) return left === right && operator.endsWith('=');
  if (left.kind !== 'scalar') throw new YqError(`${left.kind === 'map' ? 'maps' : 'arrays'} not yet supported for comparison`);
  if (isNull(left) || isNull(right)) return isNull(left) && isNull(right) && operator.endsWith('=');
  if (right.kind !== 'scalar' || left.tag === '!!bool' || typeof valueOf(left) !== typeof valueOf(right))
    throw new YqError(`${left.tag} not yet supported for comparison`);
  return operate(operator, compareNodes(left, right), 0) as boolean;
}
