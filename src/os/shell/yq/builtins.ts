/** The yq functions that can't be written in the jq prelude, because they need access to the YAML nodes. */
import { byteLength } from '#stdlib';
import { run, step, type Builtin, type Item, type Scope } from '../jq/evaluate.ts';
import type { Filter } from '../jq/syntax.ts';
import { byKey, fingerprint, sortKey } from './arithmetic.ts';
import { ATTRIBUTE_READERS, setAttribute } from './attributes.ts';
import { decode, encode } from './formats.ts';
import { itemsOf, nodesOf, Selection, type Context, type Nodes } from './model.ts';
import {
  ancestorsOf,
  copy,
  integerOf,
  isNull,
  nullNode,
  originOf,
  overwrite,
  pathOf,
  pathText,
  inheritPosition,
  plainTag,
  scalar,
  typeOf,
  type Node,
} from './node.ts';
import { expandVariables, substitute, variable } from './substitution.ts';
import { descendantsOf, explode, remove } from './traverse.ts';

/** Functions by `name/arity`. Each gets its input node, and the first result of each argument. */
type Functions<Result> = Readonly<Record<string, (node: Node, ...args: Nodes) => Result>>;

const valueFunctions = (context: Context): Functions<unknown> => ({
  ...Object.fromEntries(Object.entries(ATTRIBUTE_READERS).map(([name, read]) => [`yq::${name}/0`, read])),
  'yq::length/0': (node) => (isNull(node) ? 0 : node.kind === 'scalar' ? byteLength(node.value) : node.children.length),
  'yq::path/0': (node) => pathOf(node).map(({ tag, value }) => (tag === '!!int' ? Number(value) : value)),
  'yq::is_key/0': ({ isKey }) => isKey === true,
  'yq::document_index/0': (node) => originOf(node).documentIndex,
  'yq::file_index/0': (node) => originOf(node).fileIndex,
  'yq::filename/0': (node) => originOf(node).fileName,
  'text/0': ({ value }) => value,
  'is_string/0': (node) => typeOf(node) === '!!str',
  'path_text/0': pathText,
  'has_key/1': ({ children }, { value }) => children.some(({ key }) => key!.value === value),
  'sort_key/0': (node) => sortKey(context, node),
  'fingerprint/0': (node) => (node.kind === 'scalar' ? node.value : fingerprint(context, node)),
  'upcase/0': ({ value }) => value.toUpperCase(),
  'downcase/0': ({ value }) => value.toLowerCase(),
  'substitute/2': ({ value }, pattern, template) =>
    substitute(value, context.regexps.compile(pattern.value, { dialect: 'go' }), template.value),
  'envsubst/1': ({ value }, options) => expandVariables(value, context, options.value),
  'getenv/0': ({ value }) => variable(context, value) ?? '',
  'read_file/0': ({ value }) => context.readFile(value),
  'encode/2': (node, { value: format }, width) => {
    const indent = Math.max(0, Number(integerOf(width)));
    const text = ((format === 'yaml' && node.header) || '') + encode(context, node, format, { indent, unwrapsScalars: format !== 'json' });
    return indent === 0 || node.lacksFinalNewline ? text.replace(/\n$/, '') : text;
  },
});

/** The builtins that work on a single node. Returning undefined means that the input node was changed in place and is the result. */
const nodeFunctions = (context: Context): Functions<Node | Nodes | undefined> => ({
  'yq::recurse/0': (node) => descendantsOf(node, false),
  'yq::recurse_keys/0': (node) => descendantsOf(node, true),
  'yq::key/0': ({ key }) => key ?? [],
  'yq::parent/1': (node, level) => [node, ...ancestorsOf(node)].at(Number(integerOf(level))) ?? [],
  'children/0': ({ children }) => children,
  'child_at/1': ({ children }, { value }) => children[Number(value)] ?? [],
  'copy/0': (node) => copy(context, node),
  'detach/0': (node) => inheritPosition(node, undefined),
  'retag/0': (node) => inheritPosition(scalar(node.value, plainTag(node.value)), node),
  'styled/1': ({ style, tag }, result) => Object.assign(result, { style }, result.kind === 'scalar' && { tag }),
  'with_header/1': ({ header }, result) => Object.assign(result, { header }),
  'put/2': (node, value, flags) => void overwrite(context, node, value, flags.value.includes('c')),
  'put_attribute/2': (node, name, { value }) => void setAttribute(node, name.value, value),
  // Charges the step budget for jq's `contains`, which may compare every pair of values but doesn't count its steps.
  'count_pairs/1': (node, other) => void step(context, (descendantsOf(node, false).length * descendantsOf(other, false).length) >> 4),
  'explode_aliases/0': (node) => explode(context, node),
  'order_keys/0': ({ kind, children }) => (kind === 'map' ? children.sort((a, b) => (a.key!.value < b.key!.value ? -1 : 1)) : []),
  'pick_keys/1': (node, keys) => {
    const children = byKey(node.children);
    const picked = keys.children.flatMap(({ value }) => children.get(value) ?? []);
    return copy(context, node, picked);
  },
  'map_of/1': (node, entries) => {
    const children = entries.children.map((entry) => byKey(entry.children)).map((at) => ({ ...at.get('value')!, key: at.get('key') }));
    return copy(context, { ...node, kind: 'map', tag: '!!map', style: '', anchor: undefined }, children);
  },
  'decode/1': (node, format) => {
    step(context, node.value.length >> (format.value === 'yaml' ? 2 : 8));
    const [first = scalar('', '!!null')] = decode(node.value, format.value);
    return Object.assign(inheritPosition(first, node), { lacksFinalNewline: !node.value.endsWith('\n') });
  },
  'documents/0': ({ value }) => {
    step(context, value.length >> 3);
    return [...decode(value, 'yaml', false)];
  },
});

/** The builtins that convert between jq's streams of results and yq's selections (lists of nodes). */
function selectionBuiltins(context: Context): Readonly<Record<string, Builtin>> {
  const nodes = (item: Item): Nodes => nodesOf(context, item);
  const items = (found: Nodes): Item[] => itemsOf(context, found);
  const none = new Selection(context, []);
  const orNone = (found: Nodes): Item[] => (found.length > 0 ? items(found) : [none]);
  const isCombined = (item: Item): boolean => nodes(item).every((node) => node.isCombined);
  const gather = (item: Item, [filter]: readonly Filter[], scope: Scope, from?: Node): Nodes =>
    [...run(filter!, item, scope)].flatMap((result) => nodesOf(context, result, from));
  const query: typeof gather = (...args) => {
    const { isReadOnly } = context;
    context.isReadOnly = true;
    try {
      return gather(...args);
    } finally {
      context.isReadOnly = isReadOnly;
    }
  };
  return {
    'gather/1': (...args) => [new Selection(context, gather(...args))],
    'nodes/0': (item) => items(nodes(item)),
    'backwards/0': (item) => items(nodes(item)).reverse(),
    'each/1': (item, args, scope) => items(nodes(item).flatMap((node) => gather(new Selection(context, [node]), args, scope, node))),
    // `query` evaluates read-only, so a missing key gives no result instead of being created.
    'query/1': (...args) => items(query(...args)),
    'text/1': (...args) => [{ value: query(...args)[0]?.value ?? '' }],
    'with_children/1': (item, ...rest) => items([copy(context, nodes(item)[0]!, gather(item, ...rest))]),
    // `or_none` yields an empty selection if there are no results. `or_missing` does that only if its input has nodes.
    'or_none/1': (...args) => orNone(gather(...args)),
    'or_missing/1': (item, ...rest) => (nodes(item).length > 0 ? orNone : items)(gather(item, ...rest)),
    'nodes_or_none/0': (item) => orNone(nodes(item)),
    // Splits the input into the groups that an operator runs on: all documents together for eval-all, and otherwise one node each.
    'groups/0': (item) => (isCombined(item) ? [item] : items(nodes(item))),
    'is_combined/0': (item) => [{ value: isCombined(item) }],
    'variable/1': (item, args, scope) => items(nodes(scope.variables.get(gather(item, args, scope)[0]!.value) ?? none)),
    'yq::split_doc/0': (item) =>
      items(
        nodes(item).map((node, documentIndex) => Object.assign(node, { origin: { ...originOf(node), documentIndex }, parent: undefined })),
      ),
    'yq::del/1': (item, ...rest) => {
      const found = query(item, ...rest);
      const documents = new Set(found.filter(({ parent }) => !parent));
      remove(found);
      return items(nodes(item).filter((node) => !documents.has(node)));
    },
  };
}

export function yamlBuiltins(context: Context): (readonly [string, Builtin])[] {
  const wrap = <Result>(functions: Functions<Result>, toItems: (result: Result, input: Node) => Item[]): [string, Builtin][] =>
    Object.entries(functions).map(([signature, compute]) => [
      signature,
      (item, filters, scope) => {
        const [node = nullNode()] = nodesOf(context, item);
        step(context, (node.value.length >> 8) + (node.children.length >> 6));
        const args = filters.flatMap((filter) => [...run(filter, item, scope)].slice(0, 1));
        if (args.length < filters.length) return [];
        return toItems(compute(node, ...args.map((arg) => nodesOf(context, arg, node)[0] ?? nullNode())), node);
      },
    ]);
  return [
    ...wrap(valueFunctions(context), (value) => [{ value }]),
    ...wrap(nodeFunctions(context), (found, input) => itemsOf(context, found ?? input)),
    ...Object.entries(selectionBuiltins(context)),
  ];
}
