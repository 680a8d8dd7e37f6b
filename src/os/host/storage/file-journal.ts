/** Appends a file tree's changes to a journal, and replaces the journal with the whole tree when it grows too long. */
import type { Records } from './disk.ts';
import type { FileTree, Node } from './file-tree.ts';
import { isWithin } from './paths.ts';
import { changesIn, JOURNAL, journalOf, nodeIn, nodesOf, replay, storedOf, type Change, journalKey } from './stored-files.ts';

/** The estimated overhead per path and per record, in characters. A journal may reach twice its tree's size plus `slack`. */
const WEIGHT = { path: 100, record: 2_000, slack: 500_000 } as const;
/** For text files of at least this length, an append stores only the new part. */
const LONG_TEXT = 1_000;

const weightOfNode = (node: Node): number => WEIGHT.path + (node.kind === 'file' ? node.content.length : 0);
const weightOf = (changes: readonly Change[]): number =>
  changes.reduce<number>((sum, [, node]) => sum + WEIGHT.path + (node?.c ?? node?.a ?? node?.b ?? '').length, WEIGHT.record);

/** The journal of one file tree. Wait for `load` before the first write, and for each write before the next. */
export class FileJournal {
  /** The keys of all records that may be on the disk. */
  private keys: string[] = [];
  private number = 0;
  /** The journal's estimated size. Infinity forces the next write to replace everything. */
  private weight = 0;
  /** The journal size at which the tree is next measured, which is expensive. It's lowered when the tree shrinks. */
  private weighAt: number = WEIGHT.slack;
  private readonly longTexts = new Map<string, string>();

  constructor(
    private readonly records: Records,
    private readonly tree: FileTree,
    private readonly isVolatile: (path: string) => boolean,
  ) {}

  async load(): Promise<void> {
    const [paths, journal] = await Promise.all([this.records.entries('/'), this.records.entries(JOURNAL)]);
    for (const [key, value] of [...paths, ...journal]) {
      const changes = changesIn(key, value);
      for (const change of changes) if (!this.isVolatile(change[0])) replay(this.tree, change);
      this.keys.push(key);
      this.weight += weightOf(changes);
      if (key.startsWith(JOURNAL)) this.number = Number(key.slice(JOURNAL.length));
      else this.weight = Infinity;
    }
  }

  /** Records that the tree has shrunk by this many bytes, so that the journal is compacted sooner. */
  shrink(bytes: number): void {
    this.weighAt = Math.max(WEIGHT.slack, this.weighAt - 2 * bytes);
  }

  /**
   * Writes the changed paths atomically, or rejects with DiskError. `gone` lists deleted directories, even if they were recreated since.
   */
  async write(dirty: readonly string[], gone: readonly string[]): Promise<void> {
    const { root } = this.tree;
    const updates = dirty.map((path) => [path, nodeIn(root, path)] as const);
    if (gone.length > 0 || updates.some(([, node]) => !node)) this.weighAt = WEIGHT.slack;
    const nodes = this.weight > this.weighAt ? this.weigh() : undefined;
    const isWhole = nodes !== undefined;
    for (const directory of isWhole ? ['/'] : gone)
      for (const path of this.longTexts.keys()) if (isWithin(path, directory)) this.longTexts.delete(path);
    const changes = isWhole
      ? nodes.map(([path, node]) => this.changeOf(path, node))
      : [...gone.map((path): Change => [path]), ...updates.map(([path, node]) => this.changeOf(path, node))];
    const added = journalOf(changes).map((value, at) => [journalKey(this.number + at + 1), value] as const);
    const dropped = isWhole ? this.keys.map((key) => [key, undefined] as const) : [];
    const keys = added.map(([key]) => key);
    const weight = (isWhole ? 0 : this.weight) + weightOf(changes);
    // Mark the journal for a full rewrite until this write has succeeded. A failed write may still have been stored, and only a full
    // rewrite frees space on a full disk.
    this.keys = [...new Set([...this.keys, ...keys])];
    this.weight = Infinity;
    await this.records.put(Object.fromEntries<string | undefined>([...dropped, ...added]));
    this.number += keys.length;
    this.weight = weight;
    if (isWhole) this.keys = keys;
  }

  /** Measures the tree. Returns all its nodes if the journal has outgrown it and should be rewritten. */
  private weigh(): ReturnType<typeof nodesOf> | undefined {
    const nodes = nodesOf(this.tree.root, this.isVolatile);
    this.weighAt = WEIGHT.slack + 2 * nodes.reduce((sum, [, node]) => sum + weightOfNode(node), 0);
    return this.weight > this.weighAt ? nodes : undefined;
  }

  private changeOf(path: string, node: Node | undefined): Change {
    const before = this.longTexts.get(path);
    const text = node?.kind === 'file' && typeof node.content === 'string' ? node.content : '';
    if (text.length >= LONG_TEXT) this.longTexts.set(path, text);
    else this.longTexts.delete(path);
    return node ? [path, storedOf(node, before)] : [path];
  }
}
