/**
 * A machine's file tree in memory, which acts as its page cache. A change marks its path dirty, and `sync` or a periodic flush writes it to
 * disk. Symbolic links are followed. Modes and owners are stored here, and enforced in `user-files.ts`.
 */
import { byteLength, bytesOf, hasRawBytes } from '#stdlib';
import type { Stop } from '../machine/clock.ts';
import { appendBytes, type UsedLengths } from './growing-bytes.ts';
import { FileError, type Backing, type FileListener, type FileOwner, type Files, type FileStat } from './files.ts';

/** A file, a directory or a link, as stored. */
export type Node = { mode: number; modifiedMs: number } & FileOwner &
  (
    | { kind: 'file'; readonly content: string | Uint8Array; countedBytes?: number; readonly backing?: Backing }
    | { kind: 'directory'; entries: Map<string, Node> }
    | { kind: 'symlink'; target: string }
  );

type Directory = Extract<Node, { kind: 'directory' }>;

/** Converts a string to bytes if it contains escaped non-UTF-8 bytes, which would be lost if it were saved as text. */
const storable = (content: string | Uint8Array): string | Uint8Array =>
  typeof content === 'string' && hasRawBytes(content) ? bytesOf(content) : content;

export const MAX_LINKS = 16;
const DIRECTORY_CACHE_MAX = 1_024;

/** The disk overhead of each file, directory or link. */
export const ENTRY_BYTES = 512;

/** Splits an absolute path; `.` and `..` are resolved. */
export function pathParts(path: string): string[] {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part === '..') parts.pop();
    else parts.push(part);
  }
  return parts;
}

/** An absolute path without `.`, `..` and needless slashes. */
export const cleanPath = (path: string): string => (/^(?!\/)|\/\.{0,2}(?:\/|$)/.test(path) ? `/${pathParts(path).join('/')}` : path);

/** Whether a clean path is `directory` or lies below it. */
export const isWithin = (path: string, directory: string): boolean =>
  path.startsWith(directory) && (path.length === directory.length || path[directory.length] === '/' || directory === '/');

/** The directory that holds a clean path. */
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** Throws the errors of rename(2) for incompatible file types, or for moving a directory into itself. */
export function demandMovable(from: string, moved: Node['kind'], to: string, replaced: Node['kind'] | undefined): void {
  const [source, target] = [pathParts(from), pathParts(to)];
  if (moved === 'directory' && source.length < target.length && source.every((part, at) => part === target[at]))
    throw new FileError('EINVAL', to);
  if (moved === 'directory' && replaced !== undefined && replaced !== 'directory') throw new FileError('ENOTDIR', to);
  if (moved !== 'directory' && replaced === 'directory') throw new FileError('EISDIR', to);
}

/** Supplies the content of backed files, whose nodes have none. */
export interface BackingSource {
  text(backing: Backing, path: string): string;
  sizeBytes(backing: Backing): number;
  modifiedMs(backing: Backing): number;
  /** Called when a node is removed from the tree, with everything below it. */
  onUnlink(node: Node): void;
  onOverwrite(backing: Backing): void;
}

/** Returns the `stat` of a file whose content is in a store. The size is computed lazily. */
const backedStat = (stat: FileStat, backing: Backing, source: BackingSource): FileStat => ({
  ...stat,
  backing,
  modifiedMs: Math.max(stat.modifiedMs, source.modifiedMs(backing)),
  get sizeBytes() {
    return source.sizeBytes(backing);
  },
});

const backingOf = (node: Node | undefined): Backing | undefined => (node?.kind === 'file' ? node.backing : undefined);

export interface TreeOptions {
  readonly stores?: BackingSource | undefined;
  readonly nowMs: () => number;
  /** Called when a path is created, changed or removed. */
  readonly onChange?: (path: string) => void;
  /** Called before `onChange` when a directory is removed or moved away, with all its contents. */
  readonly onDirectoryGone?: (path: string) => void;
  readonly sync?: () => Promise<void>;
  /** Reports a change in disk usage, which can be negative. `load` doesn't trigger it. */
  readonly onGrowth?: (bytes: number) => void;
  /** Called before each change. It throws a FileError if the tree isn't writable. */
  readonly checkWritable?: (path: string) => void;
}

/** A tree and access to its nodes for persistence. */
export interface FileTree extends Files {
  readonly root: Directory;
  /** Inserts a node that was read from disk. It creates missing parents, and notifies no listeners. */
  load(path: string, node: Node): void;
  nodeAt(path: string): Node | undefined;
}

const ROOT: FileOwner = { uid: 0, gid: 0 };
/** The setgid bit. New entries in a directory that has it inherit the directory's group. */
const SETGID = 0o2000;

const newDirectory = (mode: number, modifiedMs: number, owner: FileOwner = ROOT): Directory => ({
  kind: 'directory',
  entries: new Map(),
  mode,
  modifiedMs,
  ...owner,
});

/** Returns the owner for a new entry in `parent`. */
const ownerIn = (parent: Directory | undefined, owner: FileOwner = ROOT): FileOwner =>
  parent && parent.mode & SETGID ? { uid: owner.uid, gid: parent.gid } : { uid: owner.uid, gid: owner.gid };

/** The result of a path lookup. `parent` is undefined if an ancestor is missing. `path` is normalized, with links resolved. */
interface Found {
  readonly node: Node | undefined;
  readonly parent: Directory | undefined;
  readonly name: string;
  readonly path: string;
}

function walk(root: Directory, given: string, followLast: boolean, links: number): Found {
  const path = cleanPath(given);
  if (path === '/') return { node: root, parent: undefined, name: '', path };
  for (let parent = root, start = 1; ;) {
    const slash = path.indexOf('/', start);
    const isLast = slash < 0;
    const name = path.slice(start, isLast ? path.length : slash);
    const node = parent.entries.get(name);
    if (node?.kind === 'symlink' && (followLast || !isLast)) {
      if (links >= MAX_LINKS) throw new FileError('ELOOP', path);
      const base = node.target.startsWith('/') ? '' : path.slice(0, start);
      return walk(root, base + node.target + path.slice(start + name.length), followLast, links + 1);
    }
    if (isLast) return { node, parent, name, path };
    if (node?.kind !== 'directory') return { node: undefined, parent: undefined, name, path };
    parent = node;
    start = slash + 1;
  }
}

function sizeOf(node: Node): number {
  if (node.kind !== 'file') return node.kind === 'directory' ? 4096 : node.target.length;
  return typeof node.content === 'string' ? (node.countedBytes ??= byteLength(node.content)) : node.content.length;
}

/** Returns the disk usage of a node and its descendants. */
export function spaceOf(top: Node | undefined): number {
  if (top?.kind !== 'directory') return top ? ENTRY_BYTES + sizeOf(top) : 0;
  let bytes = 0;
  const nodes: Node[] = [top];
  for (const node of nodes) {
    bytes += ENTRY_BYTES + (node.kind === 'directory' ? 0 : sizeOf(node));
    if (node.kind === 'directory') for (const entry of node.entries.values()) nodes.push(entry);
  }
  return bytes;
}

export function createFileTree(options: TreeOptions): FileTree {
  const root = newDirectory(0o755, options.nowMs());
  const watchers = new Map<string, Set<FileListener>>();
  const usedLengths: UsedLengths = new WeakMap();
  /** Caches directory lookups, like the kernel's dentry cache. It's cleared when a directory is removed. */
  const directoryCache = new Map<string, Directory>();
  const find = (path: string, followLast: boolean): Found => {
    const slash = path.lastIndexOf('/');
    const directory = path.slice(0, slash + 1);
    const name = path.slice(slash + 1);
    const parent = directoryCache.get(directory);
    const node = parent?.entries.get(name);
    if (parent && (node ? node.kind !== 'symlink' : !/^\.{0,2}$/.test(name))) return { node, parent, name, path };
    const found = walk(root, path, followLast, 0);
    if (directoryCache.size >= DIRECTORY_CACHE_MAX) directoryCache.clear();
    if (found.parent && found.path === path) directoryCache.set(directory, found.parent);
    return found;
  };
  const changed = (path: string): void => {
    options.onChange?.(path);
    if (watchers.size === 0) return;
    for (const watched of [...watchers.keys()])
      if (isWithin(path, watched)) for (const listener of [...(watchers.get(watched) ?? [])]) listener(path);
  };
  const gone = (path: string, node: Node): void => {
    if (node.kind === 'directory') {
      directoryCache.clear();
      options.onDirectoryGone?.(path);
    }
    changed(path);
  };
  const mustFind = (path: string): Node => {
    const { node } = find(path, true);
    if (!node) throw new FileError('ENOENT', path);
    return node;
  };
  const contentAt = (path: string): string | Uint8Array => {
    const node = mustFind(path);
    if (node.kind !== 'file') throw new FileError('EISDIR', path);
    return node.backing && options.stores ? options.stores.text(node.backing, path) : node.content;
  };
  const writable = (path: string): void => options.checkWritable?.(path);
  /** Puts a node under a name, or removes what is there. */
  const replace = (parent: Directory, name: string, node: Node | undefined): void => {
    const old = parent.entries.get(name);
    if (old) options.stores?.onUnlink(old);
    options.onGrowth?.(spaceOf(node) - spaceOf(old));
    if (node) parent.entries.set(name, node);
    else parent.entries.delete(name);
  };
  /** Writes a file. An existing file keeps its owner and, by default, its mode. */
  const put = (
    path: string,
    content: (existing: Node | undefined) => string | Uint8Array,
    { mode, owner, backedBy }: NonNullable<Parameters<Files['write']>[2]>,
    appended?: string | Uint8Array,
  ): void => {
    writable(path);
    const found = find(path, true);
    if (found.node?.kind === 'directory') throw new FileError('EISDIR', path);
    if (!found.parent) throw new FileError(find(parentOf(found.path), true).node ? 'ENOTDIR' : 'ENOENT', path);
    // Appending nothing, as when a file is only opened for appending, leaves an existing file unchanged.
    if (found.node && appended?.length === 0) return;
    const { uid, gid } = found.node ?? ownerIn(found.parent, owner);
    const oldBacking = backingOf(found.node);
    if (oldBacking && appended === undefined) options.stores?.onOverwrite(oldBacking);
    replace(found.parent, found.name, {
      kind: 'file',
      ...(backedBy && options.stores && { backing: backedBy }),
      content: content(found.node),
      // Update the cached size, so that appending to a long log doesn't measure it again.
      ...(appended !== undefined && found.node && !oldBacking && { countedBytes: sizeOf(found.node) + byteLength(appended) }),
      mode: mode ?? found.node?.mode ?? 0o644,
      modifiedMs: options.nowMs(),
      uid,
      gid,
    });
    changed(found.path);
  };
  const tree: FileTree = {
    root,
    nodeAt: (path) => find(path, false).node,
    load(path, node) {
      directoryCache.clear();
      const parts = pathParts(path);
      let directory = root;
      for (const part of parts.slice(0, -1)) {
        let next = directory.entries.get(part);
        if (next?.kind !== 'directory') {
          next = newDirectory(0o755, options.nowMs());
          directory.entries.set(part, next);
        }
        directory = next;
      }
      const existing = directory.entries.get(parts.at(-1)!);
      if (existing?.kind === 'directory' && node.kind === 'directory')
        Object.assign(existing, { mode: node.mode, modifiedMs: node.modifiedMs, uid: node.uid, gid: node.gid });
      else directory.entries.set(parts.at(-1)!, node);
    },
    stat(path, statOptions = {}): FileStat | undefined {
      const { node } = find(path, statOptions.follow !== false);
      if (!node) return undefined;
      const { kind, mode, modifiedMs, uid, gid } = node;
      const stat = { kind, sizeBytes: sizeOf(node), mode, modifiedMs, uid, gid };
      const backing = backingOf(node);
      return backing && options.stores ? backedStat(stat, backing, options.stores) : stat;
    },
    readText(path) {
      const content = contentAt(path);
      return typeof content === 'string' ? content : new TextDecoder().decode(content);
    },
    readBytes(path) {
      return bytesOf(contentAt(path));
    },
    write(path, content, writeOptions = {}) {
      put(path, () => storable(content), writeOptions);
    },
    append(path, content, appendOptions = {}) {
      const joined = (existing: Node | undefined): string | Uint8Array => {
        const before = existing ? contentAt(path) : '';
        if (typeof before === 'string' && typeof content === 'string' && !hasRawBytes(content)) return before + content;
        return appendBytes(usedLengths, bytesOf(before), bytesOf(content));
      };
      put(path, joined, appendOptions, content);
    },
    list(path) {
      const node = mustFind(path);
      if (node.kind !== 'directory') throw new FileError('ENOTDIR', path);
      return [...node.entries.keys()].sort();
    },
    makeDirectory(path, makeOptions = {}) {
      writable(path);
      if (path.includes('\0')) throw new FileError('ENOENT', path);
      const make = (directory: string): void => {
        let found = find(directory, true);
        if (found.node) {
          if (!makeOptions.recursive) throw new FileError('EEXIST', path);
          if (found.node.kind !== 'directory') throw new FileError('ENOTDIR', path);
          return;
        }
        if (!found.parent && makeOptions.recursive) {
          make(parentOf(directory));
          found = find(directory, true);
        }
        if (!found.parent) throw new FileError('ENOENT', path);
        const mode = (makeOptions.mode ?? 0o755) | (found.parent.mode & SETGID);
        replace(found.parent, found.name, newDirectory(mode, options.nowMs(), ownerIn(found.parent, makeOptions.owner)));
        changed(found.path);
      };
      make(cleanPath(path));
    },
    remove(path, removeOptions = {}) {
      writable(path);
      const found = find(path, false);
      if (!found.node || !found.parent) throw new FileError('ENOENT', path);
      if (found.node.kind === 'directory' && found.node.entries.size > 0 && !removeOptions.recursive)
        throw new FileError('ENOTEMPTY', path);
      replace(found.parent, found.name, undefined);
      gone(found.path, found.node);
    },
    rename(from, to) {
      writable(to);
      const source = find(from, false);
      if (!source.node || !source.parent) throw new FileError('ENOENT', from);
      const target = find(to, false);
      if (!target.parent) throw new FileError('ENOENT', to);
      if (target.node === source.node) return;
      demandMovable(from, source.node.kind, to, target.node?.kind);
      if (target.node?.kind === 'directory' && target.node.entries.size > 0) throw new FileError('ENOTEMPTY', to);
      if (target.node) replace(target.parent, target.name, undefined);
      source.parent.entries.delete(source.name);
      target.parent.entries.set(target.name, source.node);
      gone(source.path, source.node);
      const notify = (path: string, node: Node): void => {
        changed(path);
        if (node.kind === 'directory') for (const [name, child] of node.entries) notify(`${path}/${name}`, child);
      };
      notify(target.path, source.node);
    },
    symlink(target, path, linkOptions = {}) {
      writable(path);
      const found = find(path, false);
      if (found.node) throw new FileError('EEXIST', path);
      if (!found.parent) throw new FileError('ENOENT', path);
      const owner = ownerIn(found.parent, linkOptions.owner);
      replace(found.parent, found.name, { kind: 'symlink', target, mode: 0o777, modifiedMs: options.nowMs(), ...owner });
      changed(found.path);
    },
    readLink(path) {
      const { node } = find(path, false);
      if (!node) throw new FileError('ENOENT', path);
      if (node.kind !== 'symlink') throw new FileError('EINVAL', path);
      return node.target;
    },
    changeMode(path, mode) {
      writable(path);
      const found = find(path, true);
      if (!found.node) throw new FileError('ENOENT', path);
      found.node.mode = mode;
      changed(found.path);
    },
    changeOwner(path, { uid, gid }, ownerOptions = {}) {
      writable(path);
      const found = find(path, ownerOptions.follow !== false);
      if (!found.node) throw new FileError('ENOENT', path);
      Object.assign(found.node, { uid, gid });
      changed(found.path);
    },
    changeTime(path, modifiedMs) {
      writable(path);
      const found = find(path, true);
      if (!found.node) throw new FileError('ENOENT', path);
      found.node.modifiedMs = modifiedMs;
      changed(found.path);
    },
    watch(path, listener): Stop {
      const key = cleanPath(path);
      const listeners = watchers.get(key) ?? new Set();
      watchers.set(key, listeners);
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
        if (listeners.size === 0) watchers.delete(key);
      };
    },
    sync: () => options.sync?.() ?? Promise.resolve(),
  };
  return tree;
}
