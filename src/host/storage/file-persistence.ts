/** Between a machine's file tree and its disk: loads the tree at power-on, writes dirty paths on `sync` and every few seconds (write-back). */
import type { Disk, Records } from './disk.ts';
import type { DiskImage } from './disk-image.ts';
import { createFileTree, isWithin, pathParts, type FileTree, type Node } from './file-tree.ts';

/** How long a change may stay in memory only, as Linux' dirty_writeback_centisecs. */
export const WRITE_BACK_MS = 5_000;

/** Paths below these live in memory only: tmpfs mounts, and the machine's programs, which come anew with each start. */
const VOLATILE: readonly string[] = ['/run', '/tmp', '/proc', '/sys', '/dev', '/usr/bin'];

/** The kubelet mounts a tmpfs for each volume of these kinds, so that no Secret or token reaches a disk. */
const POD_TMPFS = /^\/var\/lib\/kubelet\/pods\/[^/]+\/volumes\/kubernetes\.io~(?:secret|projected|downward-api)(?:\/|$)/;
const isVolatile = (path: string): boolean => POD_TMPFS.test(path) || VOLATILE.some((mount) => isWithin(path, mount));

/** A node as it is stored; an owner that is not there is root. */
interface StoredNode {
  readonly d?: 1;
  readonly l?: string;
  readonly c?: string;
  readonly b?: string;
  readonly m: number;
  readonly t: number;
  readonly u?: number;
  readonly g?: number;
}

function encode(node: Node): string {
  const { mode: m, modifiedMs: t, uid, gid } = node;
  const rest = { m, t, ...(uid ? { u: uid } : {}), ...(gid ? { g: gid } : {}) };
  if (node.kind === 'directory') return JSON.stringify({ d: 1, ...rest });
  if (node.kind === 'symlink') return JSON.stringify({ l: node.target, ...rest });
  if (typeof node.content === 'string') return JSON.stringify({ c: node.content, ...rest });
  let binary = '';
  for (const byte of node.content) binary += String.fromCharCode(byte);
  return JSON.stringify({ b: btoa(binary), ...rest });
}

function decode(text: string): Node {
  const stored = JSON.parse(text) as StoredNode;
  const rest = { mode: stored.m, modifiedMs: stored.t, uid: stored.u ?? 0, gid: stored.g ?? 0 };
  if (stored.d) return { kind: 'directory', entries: new Map(), ...rest };
  if (stored.l !== undefined) return { kind: 'symlink', target: stored.l, ...rest };
  if (stored.b !== undefined)
    return { kind: 'file', content: Uint8Array.from(atob(stored.b), (character) => character.charCodeAt(0)), ...rest };
  return { kind: 'file', content: stored.c ?? '', ...rest };
}

/** What stands at a path itself, without following links on the way there. */
function nodeIn(root: Node, path: string): Node | undefined {
  let node: Node | undefined = root;
  for (const part of pathParts(path)) node = node?.kind === 'directory' ? node.entries.get(part) : undefined;
  return node;
}

function recordsOf(node: Node, path: string): DiskImage['records'] {
  if (isVolatile(path)) return [];
  const below = node.kind === 'directory' ? [...node.entries].flatMap(([name, entry]) => recordsOf(entry, `${path}/${name}`)) : [];
  return [{ set: 'files', key: path || '/', value: encode(node) }, ...below];
}

/** A durable tree: `flush` writes what is dirty; `load` must have resolved before anything reads it. */
export interface DurableFiles {
  readonly files: FileTree;
  load(): Promise<void>;
  flush(): Promise<void>;
  /** The tree as it would be stored, dirty or not. */
  asRecords(): DiskImage['records'];
  readonly isDirty: boolean;
}

/** The tree of `disk`'s record set `files`. `onDirty` is called when the first unsynced change appears. */
export function createDurableFiles(disk: Disk, nowMs: () => number, onDirty: () => void): DurableFiles {
  const records: Records = disk.records('files');
  let dirty = new Set<string>();
  /** Directories that went since the last flush: what is stored below them is gone, whatever stands there now. */
  let gone = new Set<string>();
  let flushing: Promise<void> = Promise.resolve();
  const files = createFileTree({
    nowMs,
    onChange(path) {
      if (isVolatile(path)) return;
      if (dirty.size === 0) onDirty();
      dirty.add(path);
    },
    onDirectoryGone(path) {
      if (!isVolatile(path)) gone.add(path);
    },
    sync: () => flush(),
  });
  const flush = (): Promise<void> => {
    flushing = flushing
      // A failed write of before was told to whoever waited for it; its paths are dirty again.
      .catch(() => undefined)
      .then(async () => {
        if (dirty.size === 0) return;
        const paths = dirty;
        dirty = new Set();
        const emptied = gone;
        gone = new Set();
        const batch: Record<string, string | undefined> = {};
        try {
          const below = emptied.size === 0 ? [] : await Promise.all([...emptied].map((path) => records.keys(`${path}/`)));
          for (const key of below.flat()) batch[key] = undefined;
          // What was made there since is among these.
          for (const path of paths) {
            const node = nodeIn(files.root, path);
            batch[path] = node && encode(node);
          }
          await records.put(batch);
        } catch (error) {
          for (const path of paths) dirty.add(path);
          for (const path of emptied) gone.add(path);
          throw error;
        }
      });
    return flushing;
  };
  return {
    files,
    async load() {
      for (const [path, text] of await records.entries('/')) if (path !== '/' && !isVolatile(path)) files.load(path, decode(text));
      for (const path of ['/etc', '/var', '/var/lib', '/var/log', '/root', '/home', '/opt', ...VOLATILE])
        if (!files.nodeAt(path))
          files.load(path, {
            kind: 'directory',
            entries: new Map(),
            mode: path === '/tmp' ? 0o1777 : 0o755,
            modifiedMs: nowMs(),
            uid: 0,
            gid: 0,
          });
    },
    flush,
    asRecords: () => recordsOf(files.root, ''),
    get isDirty() {
      return dirty.size > 0;
    },
  };
}
