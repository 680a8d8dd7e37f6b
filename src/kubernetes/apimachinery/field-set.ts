// Sets of field paths (structured-merge-diff's fieldpath.Set), and their FieldsV1 encoding. In that encoding, f:NAME is a field, k:{…} a
// list item by its keys, v:VALUE an item of a set, i:N an item by position, and "." the enclosing path itself.
import { formatJson, parseJson } from './json.ts';

/** A tree of path elements in encoded form; `isMember` says that the path up to here is in the set. */
export interface FieldSet {
  isMember: boolean;
  /** By encoded element: "f:spec", 'k:{"name":"c"}', 'v:"a"'. */
  children: Map<string, FieldSet>;
}

export function emptySet(): FieldSet {
  return { isMember: false, children: new Map() };
}

export function isEmptySet(set: FieldSet): boolean {
  if (set.isMember) return false;
  for (const child of set.children.values()) if (!isEmptySet(child)) return false;
  return true;
}

export function insertPath(set: FieldSet, elements: readonly string[]): void {
  let at = set;
  for (const element of elements) {
    let next = at.children.get(element);
    if (!next) {
      next = emptySet();
      at.children.set(element, next);
    }
    at = next;
  }
  at.isMember = true;
}

export function unionOf(a: FieldSet, b: FieldSet): FieldSet {
  if (isEmptySet(b)) return a;
  const result: FieldSet = { isMember: a.isMember || b.isMember, children: new Map(a.children) };
  for (const [element, child] of b.children) {
    const mine = a.children.get(element);
    result.children.set(element, mine ? unionOf(mine, child) : child);
  }
  return result;
}

export function differenceOf(a: FieldSet, b: FieldSet): FieldSet {
  return combined(a, b, (mine, theirs) => mine && !theirs);
}

export function intersectionOf(a: FieldSet, b: FieldSet): FieldSet {
  return combined(a, b, (mine, theirs) => mine && theirs);
}

/** Returns the paths of `a` that are neither in `b` nor below a path in `b`. */
export function recursiveDifferenceOf(a: FieldSet, b: FieldSet): FieldSet {
  if (b.isMember) return emptySet();
  if (b.children.size === 0) return a;
  const result: FieldSet = { isMember: a.isMember, children: new Map() };
  for (const [element, child] of a.children) {
    const theirs = b.children.get(element);
    const left = theirs ? recursiveDifferenceOf(child, theirs) : child;
    if (!isEmptySet(left)) result.children.set(element, left);
  }
  return result;
}

function combined(a: FieldSet, b: FieldSet, keep: (mine: boolean, theirs: boolean) => boolean): FieldSet {
  const result: FieldSet = { isMember: keep(a.isMember, b.isMember), children: new Map() };
  for (const [element, child] of a.children) {
    const theirs = b.children.get(element);
    if (!theirs && !keep(true, false)) continue;
    const left = theirs ? combined(child, theirs, keep) : child;
    if (!isEmptySet(left)) result.children.set(element, left);
  }
  return result;
}

export function equalSets(a: FieldSet, b: FieldSet): boolean {
  return isEmptySet(differenceOf(a, b)) && isEmptySet(differenceOf(b, a));
}

/** The paths of a set, each as its elements. */
export function pathsOf(set: FieldSet, prefix: readonly string[] = []): string[][] {
  const paths: string[][] = set.isMember ? [[...prefix]] : [];
  for (const element of [...set.children.keys()].sort()) {
    const child = set.children.get(element);
    if (child) paths.push(...pathsOf(child, [...prefix, element]));
  }
  return paths;
}

/** A path as messages print it: .spec.containers[name="c"].image. */
export function formatPath(elements: readonly string[]): string {
  return elements.map(formatElement).join('');
}

function formatElement(element: string): string {
  const kind = element.slice(0, 2);
  const rest = element.slice(2);
  if (kind === 'f:') return `.${rest}`;
  if (kind === 'i:') return `[${rest}]`;
  if (kind === 'v:') return `[=${rest}]`;
  const keys = parseJson(rest) as Record<string, unknown>;
  return `[${Object.entries(keys)
    .map(([name, value]) => `${name}=${formatJson(value)}`)
    .join(',')}]`;
}

type Encoded = { [element: string]: Encoded };

/** The FieldsV1 form, keys sorted. */
export function encodeFieldsV1(set: FieldSet): object {
  const encoded = encodeNode(set) ?? {};
  return set.isMember ? { '.': {}, ...encoded } : encoded;
}

function encodeNode({ isMember, children }: FieldSet): Encoded | undefined {
  if (children.size === 0) return isMember ? {} : undefined;
  return nodeOf(isMember, [...children.keys()], (element) => encodeNode(children.get(element)!));
}

/** Builds one FieldsV1 node. Returns undefined if neither it nor any descendant is in the set. */
function nodeOf(isMember: boolean, elements: string[], childAt: (element: string) => Encoded | undefined): Encoded | undefined {
  let node: Encoded | undefined;
  for (const element of elements.sort()) {
    const child = element === '.' ? undefined : childAt(element);
    if (!child) continue;
    node ??= isMember ? { '.': {} } : {};
    node[element] = child;
  }
  return node ?? (isMember ? {} : undefined);
}

/**
 * Removes the `lost` paths from a FieldsV1 tree and adds the `gained` ones, which must be a subset of `lost`. Returns undefined if nothing
 * is left. Only those paths are visited, and unchanged subtrees are shared with the input.
 */
export function editedFieldsV1(encoded: object | undefined | null, lost: FieldSet, gained?: FieldSet): object | undefined {
  return editedNode(encoded && Object.keys(encoded).length > 0 ? (encoded as Encoded) : undefined, lost, gained);
}

function editedNode(node: Encoded | undefined, lost: FieldSet, gained: FieldSet | undefined): Encoded | undefined {
  if (!node) return gained && encodeNode(gained);
  const elements = Object.keys(node);
  const wasMember = elements.length === 0 || '.' in node;
  const isMember = gained?.isMember === true || (wasMember && !lost.isMember);
  let changed: Map<string, Encoded | undefined> | undefined;
  for (const [element, below] of lost.children) {
    const child = editedNode(node[element], below, gained?.children.get(element));
    if (child === node[element]) continue;
    (changed ??= new Map()).set(element, child);
    if (!(element in node)) elements.push(element);
  }
  if (!changed && isMember === wasMember) return node;
  return nodeOf(isMember, elements, (element) => (changed?.has(element) ? changed.get(element) : node[element]));
}

/** Parses FieldsV1 into a set. A path is in the set if it has no children or has the key ".". */
export function decodeFieldsV1(encoded: object | undefined | null): FieldSet {
  const set = decodeNode((encoded ?? {}) as Encoded);
  if (!Object.keys(encoded ?? {}).length) set.isMember = false;
  return set;
}

function decodeNode(encoded: Encoded): FieldSet {
  const entries = Object.entries(encoded);
  const set: FieldSet = { isMember: entries.length === 0 || '.' in encoded, children: new Map() };
  for (const [element, child] of entries) if (element !== '.') set.children.set(element, decodeNode(child));
  return set;
}
