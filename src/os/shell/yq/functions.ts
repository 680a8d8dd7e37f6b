/** Lists all of yq's functions, and defines those that select, locate and delete nodes. */
import { ATTRIBUTE_READERS } from './attributes.ts';
import { COLLECTION_FUNCTIONS, satisfies } from './collection-functions.ts';
import { computed, countOf, each, eachWith, eachWithOptional, itemsOf, once, twoArguments, type Functions } from './define-function.ts';
import { evaluate, query, type Nodes, type Scope, type YqFunction } from './evaluate.ts';
import {
  ancestorsOf,
  collection,
  isTruthy,
  nullNode,
  originOf,
  overwrite,
  pathOf,
  placed,
  scalar,
  sequenceOf,
  YqError,
  type Node,
} from './node.ts';
import { STRING_FUNCTIONS } from './string-functions.ts';
import { normalName, parseExpression } from './syntax.ts';
import { descendantsOf, explode, childrenAt, remove } from './traverse.ts';

const follow = (name: string, node: Node, scope: Scope, path: Node): Nodes =>
  itemsOf(path, `${name}: expected path array, but got ${path.tag} instead`).reduce<Nodes>(
    (found, key) => found.flatMap((parent) => childrenAt(scope, parent, key)),
    [node],
  );

const NODE_FUNCTIONS: Functions = {
  '.': { argument: 'none', run: (nodes) => nodes },
  '..': each((node) => descendantsOf(node, false)),
  '...': each((node) => descendantsOf(node, true)),
  select: eachWith((node, scope, condition) => (satisfies(node, scope, condition) ? node : [])),
  not: computed((node) => !isTruthy(node)),
  del: once((nodes, scope, selection) => {
    const found = query(selection, nodes, scope);
    const documents = new Set(found.filter(({ parent }) => !parent));
    remove(found);
    return documents.size > 0 ? nodes.filter((node) => !documents.has(node)) : nodes;
  }),
  with: once((nodes, scope, argument) => {
    const { left, right } = twoArguments('with', argument);
    for (const node of evaluate(left, nodes, scope)) evaluate(right, [node], scope);
    return nodes;
  }),
  explode: once((nodes, scope, selection) => {
    for (const node of evaluate(selection, nodes, scope)) explode(scope, node);
    return nodes;
  }),
  eval: once((nodes, scope, source) =>
    query(source, nodes, scope).flatMap(({ value }) => evaluate(parseExpression(value, [...scope.functions.keys()]), nodes, scope)),
  ),
  error: once((nodes, scope, message) => {
    throw new YqError(query(message, nodes, scope)[0]?.value ?? 'aborted');
  }),
  key: each(({ key }) => key ?? []),
  is_key: computed(({ isKey }) => isKey === true),
  parent: eachWithOptional((node, _, level) => [node, ...ancestorsOf(node)].at(countOf(level, 1)) ?? []),
  parents: each((node, scope) => sequenceOf(scope, ancestorsOf(node))),
  root: each((node) => ancestorsOf(node).at(-1) ?? node),
  path: each((node) =>
    placed(
      collection(
        'seq',
        pathOf(node).map(({ value, tag }) => scalar(value, tag === '!!int' ? tag : '!!str')),
      ),
      node,
    ),
  ),
  set_path: eachWith((node, scope, argument) => {
    const { left, right } = twoArguments('SETPATH', argument);
    const [[path = nullNode()], values] = [query(left, [node], scope), query(right, [node], scope)];
    if (values.length !== 1) throw new YqError(`SETPATH: expected single value on RHS but found ${values.length}`);
    for (const target of follow('SETPATH', node, { ...scope, isReadOnly: false }, path)) overwrite(scope, target, values[0]!);
    return node;
  }),
  del_paths: eachWith((node, scope, argument) => {
    const [paths = nullNode()] = query(argument, [node], scope);
    for (const path of itemsOf(paths, `DELPATHS: expected a sequence of sequences, but found ${paths.tag}`))
      remove(follow('DELPATHS', node, { ...scope, isReadOnly: true }, path));
    return node;
  }),
  'document_index di': computed((node) => originOf(node).documentIndex),
  'file_index fi': computed((node) => originOf(node).fileIndex),
  filename: computed((node) => originOf(node).fileName),
  split_doc: {
    argument: 'none',
    run: (nodes) =>
      nodes.map((node, documentIndex) => Object.assign(node, { origin: { ...originOf(node), documentIndex }, parent: undefined })),
  },
};

/** The functions by their normal names. */
export function allFunctions(): ReadonlyMap<string, YqFunction> {
  const readers = Object.entries(ATTRIBUTE_READERS).map(([names, read]) => [names, computed(read)] as const);
  const all = [...readers, ...Object.entries({ ...NODE_FUNCTIONS, ...COLLECTION_FUNCTIONS, ...STRING_FUNCTIONS })];
  return new Map(all.flatMap(([names, defined]) => names.split(' ').map((name) => [normalName(name), defined] as const)));
}
