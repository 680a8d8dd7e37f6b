/** yq's functions on maps and sequences. */
import { byteLength } from '#stdlib';
import { step } from '../jq/evaluate.ts';
import { byKey, compareNodes, fingerprint, isOrdered } from './arithmetic.ts';
import { computed, computedWith, countOf, each, eachWith, eachWithOptional, itemsOf, type Functions } from './define-function.ts';
import { evaluate, query, type Nodes, type Scope } from './evaluate.ts';
import {
  collection,
  copy,
  isNull,
  isTruthy,
  nullNode,
  overwrite,
  pathText,
  placed,
  scalar,
  sequenceOf,
  YqError,
  type Node,
} from './node.ts';
import type { Expression } from './syntax.ts';
import { childrenOf } from './traverse.ts';

const SELF: Expression = { type: 'call', name: '.' };

export const satisfies = (node: Node, scope: Scope, condition: Expression): boolean => query(condition, [node], scope).some(isTruthy);

function entriesOf(node: Node, scope: Scope): Node {
  if (node.kind !== 'map' && node.kind !== 'seq') throw new YqError(`${node.tag} has no keys`);
  const entry = (child: Node): Node =>
    collection('map', [
      { ...child.key!, key: scalar('key') },
      { ...child, key: scalar('value') },
    ]);
  return Object.assign(placed(sequenceOf(scope, node.children.map(entry)), node), { header: node.header });
}

function fromEntries(node: Node, scope: Scope, entries: Nodes): Node {
  const children = entries.map((entry, at) => {
    const [key, value] = ['key', 'value'].map((name) => {
      const found = byKey(entry.children).get(name);
      if (!found) throw new YqError(`expected to find one '${name}' entry but found 0 in position ${at}`);
      return found;
    });
    return { ...value!, key };
  });
  return copy(scope, { ...node, kind: 'map', tag: '!!map', style: '', anchor: undefined }, children);
}

function sortBy(node: Node, scope: Scope, by: Expression): Node {
  if (node.kind !== 'map' && node.kind !== 'seq')
    throw new YqError(`node at path [${pathText(node)}] is not an array or map (it's a ${node.tag})`);
  const order = (a: Nodes, b: Nodes): number =>
    a.reduce((found, key, at) => found || (b[at] ? compareNodes(key, b[at]) : 1), 0) || a.length - b.length;
  const keyed = node.children.map((child) => ({ child, keys: query(by, [child], scope) })).sort((a, b) => order(a.keys, b.keys));
  return copy(
    scope,
    node,
    keyed.map(({ child }) => child),
  );
}

/** The groups are in the order of their first items. */
function groups(name: string, node: Node, scope: Scope, by: Expression): Node[][] {
  const found = new Map<string, Node[]>();
  for (const item of itemsOf(node, `only arrays are supported for ${name}`)) {
    const [key = nullNode()] = query(by, [item], scope);
    const text = key.kind === 'scalar' ? key.value : fingerprint(scope, key);
    if (!found.get(text)?.push(item)) found.set(text, [item]);
  }
  return [...found.values()];
}

const uniqueBy = (node: Node, scope: Scope, by: Expression): Node =>
  copy(
    scope,
    node,
    groups('unique', node, scope, by).map(([first]) => first!),
  );

const flattened = (items: Nodes, depth: number): Nodes =>
  items.flatMap((item) => (item.kind === 'seq' && depth > 0 ? flattened(item.children, depth - 1) : item));

function contains(scope: Scope, whole: Node, part: Node): boolean {
  step(scope);
  if (whole.kind !== part.kind) return false;
  if (whole.kind === 'scalar') return whole.tag === '!!str' ? whole.value.includes(part.value) : whole.value === part.value;
  const fields = byKey(whole.children);
  const candidates = ({ key }: Node): Nodes => (whole.kind === 'map' ? [fields.get(key!.value) ?? []].flat() : whole.children);
  return part.children.every((wanted) => candidates(wanted).some((child) => contains(scope, child, wanted)));
}

const conditions = (name: string, node: Node, scope: Scope, condition: Expression): Nodes =>
  itemsOf(node, `${name} only supports arrays, was ${node.tag}`).flatMap((item) => query(condition, [item], scope).slice(0, 1));

const extreme = ({ children }: Node, operator: string): Node | Nodes =>
  children.length > 0 ? children.reduce((best, item) => (isOrdered(operator, item, best) ? item : best)) : [];

const listedKeys = (node: Node, scope: Scope, list: Expression): string[] =>
  query(list, [node], scope)[0]?.children.map(({ value }) => value) ?? [];

const mapped = (node: Node, scope: Scope, items: Nodes): Node => Object.assign(sequenceOf(scope, items), { style: node.style });

export const COLLECTION_FUNCTIONS: Functions = {
  length: computed((node) => (isNull(node) ? 0 : node.kind === 'scalar' ? byteLength(node.value) : node.children.length)),
  keys: each((node) => {
    if (node.kind !== 'map' && node.kind !== 'seq')
      throw new YqError(`cannot get keys of ${node.tag}, keys only works for maps and arrays`);
    return collection(
      'seq',
      node.children.map(({ key }) => ({ ...key! })),
    );
  }),
  has: computedWith((node, scope, key) => byKey(node.children).has(query(key, [node], scope)[0]?.value ?? 'null')),
  contains: eachWith((node, scope, parts) =>
    query(parts, [node], scope).map((part) => {
      if (node.kind !== part.kind) throw new YqError(`${part.tag} cannot check contained in ${node.tag}`);
      return placed(scalar(String(contains(scope, node, part)), '!!bool'), node);
    }),
  ),
  map: eachWith((node, scope, body) => {
    const items = childrenOf(scope, node);
    return items.length === 0 ? node : mapped(node, scope, evaluate(body, items, scope));
  }),
  map_values: eachWith((node, scope, body) => {
    for (const child of childrenOf(scope, node)) overwrite(scope, child, evaluate(body, [child], scope)[0] ?? child);
    return node;
  }),
  filter: eachWith((node, scope, condition) =>
    mapped(
      node,
      scope,
      childrenOf(scope, node).filter((item) => satisfies(item, scope, condition)),
    ),
  ),
  first: eachWithOptional((node, scope, condition) => {
    if (condition) return childrenOf(scope, node).find((item) => satisfies(item, scope, condition)) ?? [];
    return (node.kind === 'map' ? node.children[0]?.key : node.children[0]) ?? [];
  }),
  pick: eachWith((node, scope, list) => {
    if (node.kind !== 'map' && node.kind !== 'seq') throw new YqError(`cannot pick indices from type ${node.tag} (${pathText(node)})`);
    const children = byKey(node.children);
    return copy(
      scope,
      node,
      listedKeys(node, scope, list).flatMap((key) => children.get(key) ?? []),
    );
  }),
  omit: eachWith((node, scope, list) => {
    const unwanted = new Set(listedKeys(node, scope, list));
    return copy(
      scope,
      node,
      node.children.filter(({ key }) => !unwanted.has(key!.value)),
    );
  }),
  to_entries: each((node, scope) => (isNull(node) ? [] : entriesOf(node, scope))),
  from_entries: each((node, scope) => fromEntries(node, scope, itemsOf(node, 'from entries only runs against arrays'))),
  with_entries: eachWith((node, scope, body) =>
    isNull(node)
      ? []
      : fromEntries(
          node,
          scope,
          entriesOf(node, scope).children.flatMap((entry) => evaluate(body, [entry], scope)),
        ),
  ),
  array_to_map: each((node, scope) =>
    copy(
      scope,
      collection('map'),
      node.children.filter((item) => !isNull(item)),
    ),
  ),
  sort: each((node, scope) => sortBy(node, scope, SELF)),
  sort_by: eachWith(sortBy),
  sort_keys: eachWith((node, scope, maps) => {
    for (const { kind, children } of query(maps, [node], scope))
      if (kind === 'map') children.sort((a, b) => (a.key!.value < b.key!.value ? -1 : 1));
    return node;
  }),
  reverse: each((node, scope) =>
    copy(scope, node, itemsOf(node, `node at path [${pathText(node)}] is not an array (it's a ${node.tag})`).toReversed()),
  ),
  unique: each((node, scope) => uniqueBy(node, scope, SELF)),
  unique_by: eachWith(uniqueBy),
  group_by: eachWith((node, scope, by) =>
    placed(
      collection(
        'seq',
        groups('group by', node, scope, by).map((items) => sequenceOf(scope, items)),
      ),
      node,
    ),
  ),
  flatten: eachWithOptional((node, scope, depth) =>
    copy(scope, node, flattened(itemsOf(node, 'only arrays are supported for flatten'), countOf(depth, Infinity))),
  ),
  any: computed((node, scope) => conditions('any', node, scope, SELF).some(isTruthy)),
  all: computed((node, scope) => conditions('all', node, scope, SELF).every(isTruthy)),
  any_c: computedWith((node, scope, condition) => conditions('any', node, scope, condition).some(isTruthy)),
  all_c: computedWith((node, scope, condition) => conditions('all', node, scope, condition).every(isTruthy)),
  min: each((node) => extreme(node, '<')),
  max: each((node) => extreme(node, '>')),
};
