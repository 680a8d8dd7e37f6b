/** Lets jq's engine work on YAML. Each item is a `Selection`, which holds YAML nodes and gives jq's functions their plain value. */
import { isObject, type Regexps } from '#stdlib';
import { step, type DataModel, type Item } from '../jq/evaluate.ts';
import { valueAt } from '../jq/paths.ts';
import { combine } from './arithmetic.ts';
import {
  collection,
  copy,
  fromValue,
  originOf,
  inheritPosition,
  resolved,
  scalar,
  toValue,
  YqError,
  type Metered,
  type Node,
} from './node.ts';
import { childrenAt, childrenOf, type Traversal } from './traverse.ts';

export type Nodes = readonly Node[];

export interface Context extends Traversal {
  readonly env: Readonly<Record<string, string>>;
  readonly wallMs: number;
  readonly regexps: Regexps;
  readFile(name: string): string;
}

/**
 * A list of YAML nodes, as one item for jq's engine. It usually has one node, but can have any number, because yq's pipe passes on all
 * results at once.
 */
export class Selection implements Item {
  constructor(
    readonly context: Metered,
    readonly nodes: Nodes,
  ) {}

  get value(): unknown {
    return this.nodes[0] ? toValue(this.context, this.nodes[0]) : null;
  }
}

/** Returns an item's nodes. A plain value is converted into a new node, with the parent and key of `from`. */
export const nodesOf = (context: Metered, item: Item, from?: Node): Nodes =>
  item instanceof Selection ? item.nodes : [inheritPosition(fromValue(context, item.value), from)];

export function itemsOf(context: Metered, found: Node | Nodes): Item[] {
  const nodes = 'kind' in found ? [found] : found;
  step(context, nodes.length >> 1);
  for (const { value } of nodes) step(context, value.length >> 10);
  return nodes.map((node) => new Selection(context, [node]));
}

export function yamlModel(context: Context): DataModel {
  const nodes = (item: Item): Nodes => nodesOf(context, item);
  const flatMap = (of: Item, find: (node: Node) => Node | Nodes): Item[] => nodes(of).flatMap((node) => itemsOf(context, find(node)));
  const iterate = (of: Item): Item[] => flatMap(of, (node) => childrenOf(context, node));
  const slice = (node: Node, range: Readonly<Record<string, unknown>>): Node => {
    if (node.kind === 'map') throw new YqError('cannot slice a !!map');
    if (!Object.values(range).every(Number.isInteger)) throw new YqError('the limits of a slice must be integers');
    step(context, node.value.length >> 5);
    if (node.tag === '!!str') return scalar((valueAt([...node.value], range) as string[]).join(''));
    return copy(context, collection('seq'), valueAt(node.children, range) as Nodes);
  };
  return {
    iterate,
    index(of, key) {
      const range = key instanceof Selection ? undefined : key.value;
      if (isObject(range)) return flatMap(of, (node) => inheritPosition(slice(resolved(node), range), node));
      const [name] = nodes(key);
      return name ? flatMap(of, (node) => childrenAt(context, node, name)) : iterate(of);
    },
    array: (items, input) =>
      new Selection(context, [inheritPosition(copy(context, collection('seq'), items.flatMap(nodes)), nodes(input)[0])]),
    object(pairs, input) {
      const [from] = pairs.length > 0 ? nodes(input) : [];
      const entries = pairs.map(([key, value]) => ({ ...nodes(value)[0]!, key: nodes(key)[0] }));
      return new Selection(context, [copy(context, { ...collection('map'), ...(from && { origin: originOf(from) }) }, entries)]);
    },
    operate: (operator, a, b) => itemsOf(context, combine(context, operator, nodes(a)[0], nodes(b)[0])),
  };
}
