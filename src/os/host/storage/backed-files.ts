/**
 * Files whose content is kept in a store (a log plus a record set), so that a database such as etcd can write transactionally and still
 * have ordinary files. Reading such a file returns the store as text, and writing to it turns it into a plain file. Like an inode, a store
 * is freed once no file refers to it and no process has it open.
 */
import { DiskError, type Disk, type Durability, type Log, type Records } from './disk.ts';
import { FileStore } from './file-store.ts';
import type { BackingSource, FileTree, Node } from './file-tree.ts';
import { FileError, type Backing, type Files } from './files.ts';
import { storeBytes, storeText, type StoreContents } from './store-text.ts';
import { nodesOf } from './stored-files.ts';

/**
 * The record set that lists the stores to free once they're unused. A store is listed before its first write, so a power cut can't leave
 * unlisted data behind.
 */
const STORES = 'file-stores';
/** How long resumed processes have to reopen stores whose files were deleted. It's also the retry delay after a failed removal. */
const SWEEP_LATER_MS = 10_000;

/** A store that one process has locked, until it closes it or ends. */
export interface OpenStore {
  readonly name: string;
  /**
   * Whether an earlier release of the lab wrote the store. Any number of directories and archives may point to such a store, so it's never
   * freed.
   */
  readonly isShared: boolean;
  readonly records: Records;
  log(durability: Durability): Log;
  isLoaded(): boolean;
  load(): Promise<void>;
  contents(): StoreContents;
  hasFiles(): boolean;
  /** Whether a power cut could still lose this new store. That's the case until its owner has synced its files and called `markSynced`. */
  isUnsynced(): boolean;
  markSynced(): void;
  /**
   * Empties a store that no file has ever referred to. Unlike freeing a store, it doesn't flush the file tree first, so it works on a full
   * disk.
   */
  discard(): Promise<void>;
  /** Calls `listener` when one of its files is overwritten in place. */
  onOverwrite(listener: (backing: Backing) => void): void;
  close(): void;
}

export interface FileStores {
  createStore(prefix: string): Promise<OpenStore>;
  /** Opens and locks a store. Returns undefined if another process has it open. A store that doesn't exist opens as empty. */
  openStore(name: string): OpenStore | undefined;
}

/** Recognizes a file in which an earlier release only named a store. `convert` replaces it with files that are backed by that store. */
export type OldStoreFinder = (files: Files, path: string) => { readonly store: string; convert(): void } | undefined;

interface BackedFilesHost {
  readonly findOldStore: OldStoreFinder | undefined;
  readonly disk: Disk;
  readonly nowMs: () => number;
  tree(): FileTree;
  flush(): Promise<void>;
  after(ms: number, run: () => Promise<void>): void;
}

function storesBelow(node: Node, stores: string[] = []): string[] {
  if (node.kind === 'directory') for (const entry of node.entries.values()) storesBelow(entry, stores);
  else if (node.kind === 'file' && node.backing) stores.push(node.backing.store);
  return stores;
}

/** Resolves to whether `work` succeeded. Only a DiskError is caught. */
async function succeeds(work: Promise<unknown>): Promise<boolean> {
  try {
    await work;
    return true;
  } catch (error) {
    if (error instanceof DiskError) return false;
    throw error;
  }
}

export class BackedFiles implements BackingSource {
  readonly #stores = new Map<string, FileStore>();
  readonly #locks = new Map<string, { onOverwrite?: (backing: Backing) => void }>();
  readonly #measured = new WeakMap<object, number>();
  #listed = new Set<string>();
  /** The stores that no file referred to at startup. They aren't freed yet, because a resumed process may still open them. */
  #reserved: readonly string[] = [];

  constructor(private readonly machine: BackedFilesHost) {}

  /** Loads the stores that files refer to, once `treeLoaded` resolves. If a store can't be read, reading its files fails with EIO. */
  async load(treeLoaded: Promise<void>): Promise<void> {
    const [listed] = await Promise.all([this.machine.disk.records(STORES).keys(''), treeLoaded]);
    this.#listed = new Set(listed);
    const tree = this.machine.tree();
    const pointers = nodesOf(tree.root, () => false).flatMap(([path]) => this.machine.findOldStore?.(tree, path) ?? []);
    const used = new Set([...storesBelow(tree.root), ...pointers.map(({ store }) => store)]);
    await Promise.all([...used].map((name) => succeeds(this.#store(name).load())));
    for (const pointer of pointers) if (this.#store(pointer.store).contents.batches.length > 0) pointer.convert();
    this.#reserved = listed.filter((name) => !used.has(name));
    if (this.#reserved.length === 0) return;
    this.machine.after(SWEEP_LATER_MS, async () => {
      this.#reserved = [];
      this.#sweepAfter(0);
    });
  }

  /** Appends `+` to a name until it's unused. Names can collide because a resumed process may draw the same random name again. */
  unusedName(prefix: string): string {
    return this.#listed.has(prefix) || this.#stores.has(prefix) ? this.unusedName(`${prefix}+`) : prefix;
  }

  /** Starts a new and empty store. */
  async register(name: string): Promise<void> {
    this.#listed.add(name);
    this.#store(name).isLoaded = true;
    this.#store(name).isUnsynced = true;
    await this.machine.disk.records(STORES).put({ [name]: '' });
  }

  open(name: string): OpenStore | undefined {
    if (this.#locks.has(name)) return undefined;
    const store = this.#store(name);
    const lock: { onOverwrite?: (backing: Backing) => void } = {};
    this.#locks.set(name, lock);
    return {
      name,
      isShared: !this.#listed.has(name),
      records: store.records(),
      log: (durability) => store.log(durability),
      isLoaded: () => store.isLoaded,
      load: () => store.load(),
      contents: () => store.contents,
      hasFiles: () => storesBelow(this.machine.tree().root).includes(name),
      isUnsynced: () => store.isUnsynced,
      markSynced: () => void (store.isUnsynced = false),
      discard: () => store.remove(),
      onOverwrite: (listener) => void (lock.onOverwrite = listener),
      close: () => {
        if (this.#locks.get(name) !== lock) return;
        this.#locks.delete(name);
        this.#sweepAfter(0);
      },
    };
  }

  text(backing: Backing, path: string): string {
    if (!this.#store(backing.store).isLoaded) throw new FileError('EIO', path);
    return storeText(this.#shownBy(backing));
  }

  sizeBytes(backing: Backing): number {
    return storeBytes(this.#shownBy(backing), this.#measured);
  }

  modifiedMs({ store }: Backing): number {
    return this.#store(store).modifiedMs;
  }

  onUnlink(node: Node): void {
    if (this.#stores.size > 0 && storesBelow(node).length > 0) this.#sweepAfter(0);
  }

  onOverwrite(backing: Backing): void {
    this.#locks.get(backing.store)?.onOverwrite?.(backing);
  }

  #shownBy({ store, hasRecords }: Backing): StoreContents {
    const { contents } = this.#store(store);
    return hasRecords ? contents : { ...contents, records: new Map() };
  }

  #store(name: string): FileStore {
    if (!this.#stores.has(name)) this.#stores.set(name, new FileStore(name, this.machine.disk, this.machine.nowMs));
    return this.#stores.get(name)!;
  }

  #sweepAfter(ms: number): void {
    this.machine.after(ms, async () => {
      if (!(await succeeds(this.#sweep()))) this.#sweepAfter(SWEEP_LATER_MS);
    });
  }

  async #sweep(): Promise<void> {
    const used = new Set([...storesBelow(this.machine.tree().root), ...this.#locks.keys(), ...this.#reserved]);
    for (const name of [...this.#listed].filter((each) => !used.has(each))) {
      // Flush the files' deletion first, or a power cut would bring the files back without their data.
      await this.machine.flush();
      if (this.#locks.has(name)) continue;
      await this.#store(name).remove();
      await this.machine.disk.records(STORES).put({ [name]: undefined });
      this.#listed.delete(name);
    }
    const kept = new Set([...storesBelow(this.machine.tree().root), ...this.#locks.keys()]);
    for (const name of this.#stores.keys()) if (!kept.has(name)) this.#stores.delete(name);
  }
}
