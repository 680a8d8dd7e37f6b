/** Converts files to snapshot entries and back. A long file is split into pieces, so that snapshots share the unchanged part of a log. */
import { encodeBase64 } from '#stdlib';
import type { Node } from '../storage/file-tree.ts';
import { nodesOf, storedOf, type Change } from '../storage/stored-files.ts';
import type { EntryChange } from './entries.ts';

/** The length of one piece, in characters or bytes. It's a multiple of three, so that the pieces' base64 encodings can be concatenated. */
const PIECE_LENGTH = 9_000;
const SEPARATOR = '\0';

/** A copy of a file tree's nodes by path, taken at one instant. File contents are immutable, so the copy shares them with the tree. */
export type NodeCopies = ReadonlyMap<string, Node>;

/** Copies the nodes below `root`. */
export const copyNodes = (root: Node, isLeftOut: (path: string) => boolean = () => false): NodeCopies =>
  new Map(nodesOf(root, isLeftOut).map(([path, node]) => [path, { ...node }]));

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

/** Returns the changes that lead from one copy to the next. Each key starts with its path. */
export function fileChanges(before: NodeCopies, now: NodeCopies): EntryChange[] {
  const changes: EntryChange[] = [];
  for (const [path, node] of now) {
    const old = before.get(path);
    if (!old || !isSame(old, node)) addChanges(changes, path, old, node);
  }
  for (const [path, old] of before) if (!now.has(path)) addChanges(changes, path, old, undefined);
  return changes;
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
