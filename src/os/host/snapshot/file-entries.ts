/** Converts files to snapshot entries and back. A long file is split into pieces, so that snapshots share the unchanged part of a log. */
import { encodeBase64 } from '#stdlib';
import type { FileTree, Node } from '../storage/file-tree.ts';
import { storedOf, type Change } from '../storage/stored-files.ts';
import type { EntryChange } from './entries.ts';

/** The length of one piece, in characters or bytes. It's a multiple of three, so that the pieces' base64 encodings can be concatenated. */
const PIECE_LENGTH = 9_000;
const SEPARATOR = '\0';

const bodyOf = (node: Node | undefined): string | Uint8Array =>
  node?.kind === 'file' ? node.content : node?.kind === 'symlink' ? node.target : '';

const isSame = (one: Node, other: Node): boolean =>
  one.kind === other.kind &&
  one.modifiedMs === other.modifiedMs &&
  one.mode === other.mode &&
  one.uid === other.uid &&
  one.gid === other.gid &&
  (one.kind !== 'file' || other.kind !== 'file' || one.backing === other.backing) &&
  bodyOf(one) === bodyOf(other);

function pieceCount(node: Node | undefined): number {
  const length = node?.kind === 'file' ? node.content.length : 0;
  return length > PIECE_LENGTH ? Math.ceil(length / PIECE_LENGTH) : 0;
}

function pieceOf(content: string | Uint8Array, index: number): string {
  const [start, end] = [index * PIECE_LENGTH, (index + 1) * PIECE_LENGTH];
  return typeof content === 'string' ? content.slice(start, end) : encodeBase64(content.subarray(start, end));
}

function addChanges(changes: EntryChange[], path: string, before: Node | undefined, node: Node | undefined): void {
  const [had, has] = [pieceCount(before), pieceCount(node)];
  for (let index = has; index < had; index++) changes.push([path + SEPARATOR + index]);
  if (!node) return void changes.push([path]);
  const [old, content] = [bodyOf(before), bodyOf(node)];
  const head = has > 0 && node.kind === 'file' ? { ...node, content: node.content.slice(0, 0) } : node;
  changes.push([path, JSON.stringify(storedOf(head))]);
  for (let index = 0; index < has; index++) {
    const piece = pieceOf(content, index);
    if (index >= had || piece !== pieceOf(old, index)) changes.push([path + SEPARATOR + index, piece]);
  }
}

/** Whether a path is saved. A `parent` isn't saved itself, but paths below it may be. */
export type PathRole = 'saved' | 'parent' | 'ignored';

/** What the last comparison found under one name. */
interface Known {
  readonly role: PathRole;
  /** A copy of the node, if it's saved. File contents are immutable, so the copy shares them with the tree. */
  copy: Node | undefined;
  entries: Map<string, Known> | undefined;
}

/** A directory, as it was and as it is. */
interface Compared {
  readonly path: string;
  readonly known: Map<string, Known>;
  readonly nodes: ReadonlyMap<string, Node>;
}

type NodeChange = readonly [path: string, before: Node | undefined, node: Node | undefined];

/** Remembers the files of the last snapshot, in a tree of the same shape. Comparing the two keeps nothing new for an unchanged file. */
export class FileTracker {
  /** The total length of the saved files, as of the last comparison. */
  length = 0;
  #known = new Map<string, Known>();

  constructor(private readonly roleOf: (path: string) => PathRole = () => 'saved') {}

  forget(): void {
    this.#known = new Map();
  }

  /** Finds the files that changed since the last call. Returns a function that serializes them. Each key starts with its path. */
  changesTo(root: FileTree['root']): () => EntryChange[] {
    const found: NodeChange[] = [];
    this.length = 0;
    const directories: Compared[] = [{ path: '', known: this.#known, nodes: root.entries }];
    for (const directory of directories) this.#compare(directory, directories, found);
    return () => {
      const changes: EntryChange[] = [];
      for (const [path, before, node] of found) addChanges(changes, path, before, node);
      return changes;
    };
  }

  /** Compares one directory's entries, and adds its subdirectories to `later`. */
  #compare({ path, known, nodes }: Compared, later: Compared[], found: NodeChange[]): void {
    nodes.forEach((node, name) => {
      const entry = known.get(name) ?? { role: this.roleOf(`${path}/${name}`), copy: undefined, entries: undefined };
      known.set(name, entry);
      if (entry.role === 'ignored') return;
      if (entry.role === 'saved' && node.kind === 'file') this.length += node.content.length;
      if (entry.role === 'saved' && !(entry.copy && isSame(entry.copy, node))) {
        const copy = { ...node };
        found.push([`${path}/${name}`, entry.copy, copy]);
        entry.copy = copy;
      }
      const below = node.kind === 'directory' ? node.entries : undefined;
      if (below?.size) entry.entries ??= new Map();
      if (entry.entries) later.push({ path: `${path}/${name}`, known: entry.entries, nodes: below ?? new Map() });
    });
    if (known.size === nodes.size) return;
    for (const [name, { copy, entries }] of known) {
      if (nodes.has(name)) continue;
      known.delete(name);
      if (copy) found.push([`${path}/${name}`, copy, undefined]);
      if (entries) later.push({ path: `${path}/${name}`, known: entries, nodes: new Map() });
    }
  }
}

/** Returns the files in these entries, and skips all other entries. */
export function filesIn(entries: ReadonlyMap<string, string>): Change[] {
  const files: Change[] = [];
  for (const [path, text] of entries) {
    if (!path.startsWith('/') || path.includes(SEPARATOR)) continue;
    const stored = JSON.parse(text) as NonNullable<Change[1]>;
    const field = stored.b === undefined ? 'c' : 'b';
    for (let index = 0; entries.has(path + SEPARATOR + index); index++) stored[field] += entries.get(path + SEPARATOR + index)!;
    files.push([path, stored]);
  }
  return files;
}
