/**
 * Stores the values of a YAML document's anchors, and limits how large and deep the document gets.
 * Each value is stored with its size, so an alias that would exceed a limit is refused before anything is copied.
 */
import { isScalar, type ParsedNode } from 'yaml';
import { NESTING_MAX } from '../nesting.ts';
import { YamlError } from './error.ts';

const COPIED_NODES_MAX = 400_000;
const COPIED_CHARACTERS_MAX = 16 * 1024 ** 2;
/** The most that aliases may expand a document, as a multiple of the nodes written in it. Any document may grow to SMALL_DOCUMENT_NODES. */
const GROWTH_MAX = 100;
const SMALL_DOCUMENT_NODES = 1_000;

/** The size of a node with its aliases expanded. `levels` counts nested collections. */
interface Size {
  nodes: number;
  characters: number;
  levels: number;
}

/** An anchor's value with its size. `value` is undefined until the whole node has been read. */
interface SizedValue extends Size {
  value: unknown;
}

function deepCopy(value: unknown): unknown {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map(deepCopy);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, deepCopy(item)]));
}

/** Tracks one document's anchors and size. It must see every node, in text order. Its methods throw YamlError. */
export class Anchors {
  readonly #byName = new Map<string, SizedValue>();
  /** The nodes that have started but not ended, outermost first. */
  readonly #open: Size[] = [];
  readonly #copied = { nodes: 0, characters: 0 };
  #writtenNodes = 0;

  /** Measures a scalar or collection while `convert` reads it. Returns the value, and stores it if the node has an anchor. */
  record(node: ParsedNode, convert: () => unknown): unknown {
    const entry: SizedValue = isScalar(node)
      ? { nodes: 1, characters: node.source.length, levels: 0, value: undefined }
      : { nodes: 1, characters: 0, levels: 1, value: undefined };
    this.#admit(entry);
    if (node.anchor) this.#byName.set(node.anchor, entry);
    this.#open.push(entry);
    entry.value = convert();
    this.#open.pop();
    this.#addToParent(entry);
    return entry.value;
  }

  /** Returns the value of an alias. It shares no object with the anchor's value. */
  copy(name: string): unknown {
    const entry = this.#byName.get(name);
    if (!entry) throw new YamlError(`yaml: unknown anchor '${name}' referenced`);
    if (entry.value === undefined) throw new YamlError(`yaml: anchor '${name}' value contains itself`);
    this.#copied.nodes += entry.nodes;
    this.#copied.characters += entry.characters;
    this.#admit(entry);
    // The alias itself is a node too.
    this.#addToParent({ ...entry, nodes: entry.nodes + 1 });
    return deepCopy(entry.value);
  }

  /** Counts one written node and checks the limits. */
  #admit({ levels }: Size): void {
    if (this.#open.length + levels > NESTING_MAX) throw new YamlError(`yaml: exceeded max depth of ${NESTING_MAX}`);
    const written = ++this.#writtenNodes;
    const room = Math.min(COPIED_NODES_MAX, Math.max(SMALL_DOCUMENT_NODES, written * GROWTH_MAX) - written);
    if (this.#copied.nodes > room || this.#copied.characters > COPIED_CHARACTERS_MAX)
      throw new YamlError('yaml: document contains excessive aliasing');
  }

  #addToParent(child: Size): void {
    const parent = this.#open.at(-1);
    if (!parent) return;
    parent.nodes += child.nodes;
    parent.characters += child.characters;
    parent.levels = Math.max(parent.levels, child.levels + 1);
  }
}
