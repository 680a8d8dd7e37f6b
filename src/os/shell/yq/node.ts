/** A YAML document as a tree that assignments change in place. A node keeps its source text, comments, style, anchor and parent. */
import { step, type Scope } from '../jq/evaluate.ts';
import { checkItemCount, checkTextLength } from '../input.ts';

/** An error that yq prints after `Error: `, before it exits with 1. */
export class YqError extends Error {}

export const unsupported = (what: string): YqError => new YqError(`the lab's yq doesn't support ${what}`);

/** jq's step counter, which stops an expression that does too much. */
export type Metered = Pick<Scope, 'meter'>;

export const STYLES = ['', 'double', 'single', 'literal', 'folded', 'flow', 'tagged'] as const;

export interface Origin {
  readonly documentIndex: number;
  readonly fileIndex: number;
  readonly fileName: string;
}

export interface Node {
  kind: 'scalar' | 'map' | 'seq' | 'alias';
  tag: string;
  /** A scalar's text, or the name in an alias. */
  value: string;
  style: (typeof STYLES)[number];
  /** The items of a sequence, or the values of a map. */
  children: Node[];
  parent?: Node | undefined;
  /** The node's key in a map, or its index in a sequence. */
  key?: Node | undefined;
  isKey?: boolean;
  anchor?: string | undefined;
  /** The node that an alias refers to. */
  target?: Node | undefined;
  /** The comment above the node. Like the other comment fields, it includes its `#`. */
  headComment?: string | undefined;
  lineComment?: string | undefined;
  footComment?: string | undefined;
  /** The comments, blank lines and separators at the top of a file. */
  header?: string | undefined;
  origin?: Origin;
  /** Whether the node was decoded from a string without a final newline. Encoding it again then adds none. */
  lacksFinalNewline?: boolean;
  /** Whether this is a document of eval-all. An operator then runs once on all documents together, instead of once for each. */
  isCombined?: boolean;
}

export const COMMENTS = ['headComment', 'lineComment', 'footComment'] as const;

const PLAIN_TAGS: readonly (readonly [tag: string, pattern: RegExp])[] = [
  ['!!null', /^(?:|~|null|Null|NULL)$/],
  ['!!bool', /^(?:true|True|TRUE|false|False|FALSE)$/],
  ['!!int', /^[-+]?(?:\d[\d_]*|0[xX][\da-fA-F_]+|0o[0-7_]+|0b[01_]+)$/],
  ['!!float', /^(?:[-+]?(?:(?:\.\d+|\d[\d_]*(?:\.[\d_]*)?)(?:[eE][-+]?\d+)?|\.(?:inf|Inf|INF))|\.(?:nan|NaN|NAN))$/],
  ['!!timestamp', /^\d{4}-\d\d?-\d\d?(?:[Tt]\d\d?:\d\d?:\d\d?(?:\.\d+)?(?:Z|[-+]\d\d:\d\d)| \d\d?:\d\d?:\d\d?(?:\.\d+)?)?$/],
  ['!!merge', /^<<$/],
];

/** The tag that a scalar has when it's written without quotes. */
export const plainTag = (text: string): string => PLAIN_TAGS.find(([, pattern]) => pattern.test(text))?.[0] ?? '!!str';

export function scalar(value: string, tag = '!!str'): Node {
  checkTextLength(value.length);
  // Copying is several times faster if the fields that `append` sets exist from the start.
  return { kind: 'scalar', tag, value, style: '', children: [], parent: undefined, key: undefined, isKey: false, isCombined: false };
}

export const nullNode = (): Node => scalar('null', '!!null');

/** Appends `child`, which must not be in another collection. `key` is used only if `parent` is a map. */
export function append(parent: Node, child: Node, key: Node | undefined = child.key): Node {
  child.parent = parent;
  child.isKey = child.isCombined = false;
  child.key = { ...(parent.kind === 'map' ? key! : scalar(String(parent.children.length), '!!int')), parent, key: undefined, isKey: true };
  parent.children.push(child);
  return child;
}

export function setChildren(parent: Node, children: readonly Node[]): Node {
  parent.children = [];
  for (const child of children) append(parent, child);
  return parent;
}

export const collection = (kind: 'map' | 'seq', children: readonly Node[] = []): Node =>
  setChildren({ ...scalar('', `!!${kind}`), kind }, children);

/** A deep copy of a node, optionally with other children. */
export function copy(scope: Metered, node: Node, children: readonly Node[] = node.children): Node {
  step(scope, 2);
  return setChildren(
    { ...node },
    children.map((child) => copy(scope, child)),
  );
}

/** Gives a result the parent and key of the node that it was computed from. */
export const inheritPosition = (result: Node, from: Node | undefined): Node =>
  Object.assign(result, { parent: from?.parent, key: from?.key });

export function fromValue(scope: Metered, value: unknown): Node {
  step(scope);
  if (typeof value !== 'object' || !value) return scalar(String(value), typeof value === 'string' ? '!!str' : plainTag(String(value)));
  if (Array.isArray(value)) checkItemCount(value.length);
  const node = collection(Array.isArray(value) ? 'seq' : 'map');
  for (const [key, item] of Object.entries(value)) append(node, fromValue(scope, item), scalar(key));
  return node;
}

export const resolved = (node: Node): Node => (node.kind === 'alias' && node.target ? resolved(node.target) : node);

/** The node's tag, or for a custom tag the standard one that fits its content. */
export const typeOf = ({ tag, kind, value }: Node): string =>
  tag.startsWith('!!') ? tag : kind === 'scalar' ? plainTag(value) : `!!${kind}`;

export const isNull = (node: Node | undefined): boolean => !node || node.tag === '!!null';
export const isNumber = (node: Node): boolean => ['!!int', '!!float'].includes(typeOf(node));
export const isTruthy = (node: Node | undefined): boolean =>
  !isNull(node) && (node!.tag !== '!!bool' || /^(?:y|yes|on|true)$/i.test(node!.value));

export function integerOf({ value }: Node): bigint {
  if (plainTag(value) !== '!!int' || /^[-+]?0\D_*$/.test(value)) throw new YqError(`strconv.ParseInt: parsing "${value}": invalid syntax`);
  return BigInt(value.replace(/[-+_]/g, '')) * (value.startsWith('-') ? -1n : 1n);
}

export const numberOf = (node: Node): number =>
  Number(typeOf(node) === '!!int' ? integerOf(node) : node.value.replaceAll('_', '').replace(/\.?inf/i, 'Infinity'));

/** The value that jq's functions see. */
export function toValue(scope: Metered, node: Node): unknown {
  step(scope, node.children.length + (node.value.length >> 8));
  if (node.kind === 'seq') return node.children.map((child) => toValue(scope, child));
  if (node.kind === 'map') return Object.fromEntries(node.children.map((child) => [child.key!.value, toValue(scope, child)]));
  return isNull(node) ? null : isNumber(node) ? numberOf(node) : node.tag === '!!bool' ? isTruthy(node) : node.value;
}

/** Returns a node's ancestors, from its parent up to the document. */
export const ancestorsOf = ({ parent }: Node): Node[] => (parent ? [parent, ...ancestorsOf(parent)] : []);

export const originOf = (node: Node): Origin =>
  (ancestorsOf(node).at(-1) ?? node).origin ?? { documentIndex: 0, fileIndex: 0, fileName: '' };

export const pathOf = (node: Node): Node[] =>
  [node, ...ancestorsOf(node)].reverse().flatMap((each) => (each.isKey ? each : (each.key ?? [])));

/** A node's path as error messages show it. */
export const pathText = (node: Node): string =>
  pathOf(node)
    .map(({ tag, value }, at) => (tag === '!!int' || (at > 0 && value.includes('.')) ? `[${value}]` : at > 0 ? `.${value}` : value))
    .join('');

/** Copies `other`'s comments to `node`. It also copies the style and the tag, unless `node` has its own style or a custom tag. */
export function takeAttributes(node: Node, other: Node, replacesTag = false): void {
  if (node.kind !== other.kind) Object.assign(node, { kind: other.kind, children: [], value: '' });
  if (replacesTag || !/^![^!]/.test(node.tag)) node.tag = other.tag;
  node.target = other.target;
  node.style ||= other.style;
  for (const name of COMMENTS) if (other[name]) node[name] = other[name];
}

/** Assigns to a node. It keeps its anchor and comments, and its quotes if its type stays the same. */
export function overwrite(scope: Metered, node: Node, other: Node, replacesTag = false): void {
  if (node === other) return;
  const { children } = copy(scope, other);
  if (typeOf(node) !== typeOf(other) || (node.kind !== 'scalar' && node.children.length === 0)) node.style = other.style;
  takeAttributes(node, other, replacesTag);
  node.value = other.value;
  setChildren(node, children);
}
