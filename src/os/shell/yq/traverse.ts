/** Finds a node's children, following aliases and merge keys. As in yq, a missing key is created unless `isReadOnly` is set. */
import { compileGlob } from '#stdlib';
import { step } from '../jq/evaluate.ts';
import { JqError } from '../jq/values.ts';
import { append, copy, isNull, nullNode, resolved, scalar, setChildren, YqError, type Metered, type Node } from './node.ts';

export interface Traversal extends Metered {
  isReadOnly: boolean;
  /** Whether a map's own keys win over merged ones, as the YAML specification says. By default, yq lets the later key win. */
  readonly mergesBySpec: boolean;
}

/** Compiles a pattern with `*` and `?`, as used in keys and on the right side of `==`. */
export function wildcard(pattern: string): (text: string) => boolean {
  if (!/[*?]/.test(pattern)) return (text) => text === pattern;
  const glob = compileGlob(pattern.replace(/[\\[(]/g, '\\$&'));
  return (text) => glob.matches(text);
}

const isMerge = ({ key }: Node): boolean => key!.tag === '!!merge';

/**
 * Returns a map's values, including those from merge keys (`<<`). If several merged maps have a key, the first wins for `explode`, and
 * otherwise the last.
 */
function entriesOf(scope: Traversal, map: Node, isExploding = false): readonly Node[] {
  step(scope, map.children.length >> 6);
  if (!map.children.some(isMerge)) return map.children;
  const entries = new Map<string, Node>();
  // For `explode` with a single merged map, an overriding key keeps its own position instead of taking the merged key's.
  const movesOwnKeys = isExploding && map.children.find(isMerge)!.kind !== 'seq';
  for (const child of map.children) {
    if (!isMerge(child)) {
      if (movesOwnKeys) entries.delete(child.key!.value);
      entries.set(child.key!.value, child);
      continue;
    }
    const sources = resolved(child).kind === 'seq' ? resolved(child).children.map(resolved) : [resolved(child)];
    for (const source of isExploding && !scope.mergesBySpec ? sources.reverse() : sources) {
      if (source.kind !== 'map')
        throw new YqError(
          `can only use merge anchors with maps (!!map) or sequences (!!seq) of maps, but got sequence containing ${source.tag}`,
        );
      step(scope, 1 + source.children.length);
      for (const entry of entriesOf(scope, source, isExploding))
        if (!scope.mergesBySpec || !entries.has(entry.key!.value)) entries.set(entry.key!.value, entry);
    }
  }
  return [...entries.values()];
}

function convertToCollection(node: Node, kind: 'map' | 'seq'): void {
  Object.assign(node, { kind, tag: `!!${kind}`, value: '', children: [] });
}

/** The results of `.[]`. */
export function childrenOf(scope: Traversal, given: Node): readonly Node[] {
  const node = resolved(given);
  if (isNull(node)) convertToCollection(node, 'seq');
  return node.kind === 'map' ? entriesOf(scope, node) : node.children;
}

function addNull(scope: Metered, parent: Node, key?: Node): Node {
  step(scope, 8);
  if (parent.children.length === 0) parent.style = '';
  return append(parent, nullNode(), key);
}

/** Returns the results of `.key` and `.[key]`. A trailing `?` in the expression suppresses a JqError from here, but not a YqError. */
export function childrenAt(scope: Traversal, given: Node, key: Node): readonly Node[] {
  const node = resolved(given);
  if (isNull(node) && !scope.isReadOnly) convertToCollection(node, key.tag === '!!int' ? 'seq' : 'map');
  if (node.kind === 'map') {
    const matches = wildcard(key.value);
    const found = (key.value === '<<' ? node.children : entriesOf(scope, node)).filter((child) => matches(child.key!.value));
    return found.length > 0 || scope.isReadOnly ? found : [addNull(scope, node, key.value === '<<' ? scalar('<<', '!!merge') : key)];
  }
  if (node.kind !== 'seq') return [];
  if (!/^-?\d+$/.test(key.value))
    throw new JqError(`cannot index array with '${key.value}' (strconv.ParseInt: parsing "${key.value}": invalid syntax)`);
  const index = Number(key.value);
  while (node.children.length <= index) addNull(scope, node);
  const item = node.children.at(index);
  if (!item) throw new YqError(`index [${index}] out of range, array size is ${node.children.length}`);
  return [item];
}

/** Returns the results of `..`, or with `withKeys` those of `...`. */
export function descendantsOf(node: Node, withKeys: boolean, found: Node[] = []): Node[] {
  found.push(node);
  for (const child of node.children) {
    if (withKeys && node.kind === 'map') found.push(child.key!);
    descendantsOf(child, withKeys, found);
  }
  return found;
}

/** Replaces aliases and merge keys with what they refer to, and removes the anchors. */
export function explode(scope: Traversal, node: Node): Node {
  if (node.kind === 'alias') {
    const { kind, tag, value, style, children } = copy(scope, resolved(node));
    setChildren(Object.assign(node, { kind, tag, value, style }), children);
  }
  node.anchor = undefined;
  if (node.children.some(isMerge))
    setChildren(
      node,
      entriesOf(scope, node, true).map((entry) => copy(scope, entry)),
    );
  for (const child of node.children) for (const part of [child.key!, child]) explode(scope, part);
  return node;
}

/** Removes nodes from their parents. */
export function remove(nodes: readonly Node[]): void {
  const keys = new Set(nodes.map((node) => (node.isKey ? node : node.key)));
  for (const parent of new Set(nodes.flatMap((node) => node.parent ?? [])))
    setChildren(
      parent,
      parent.children.filter(({ key }) => !keys.has(key)),
    );
}
