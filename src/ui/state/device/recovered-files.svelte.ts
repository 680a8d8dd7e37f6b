/**
 * The store behind Recovered files: the learner's files from discarded clusters, and every editor's unsaved text. If storage rejects a
 * file, it stays in memory, and the page then asks before it closes.
 */
import { SvelteMap, SvelteSet } from 'svelte/reactivity';
import type { HomeFile } from '#lab';
import type { ValueStore } from '#lessons';
import { ignoreFailure, isSameData } from '#stdlib';

/** The prefix of each file's storage key, which names the storage format. */
const PREFIX = 'format-1/';
/** The limits for all recovered files. One cluster's files may take only half, so that they don't push out all earlier ones. */
export const RECOVERED_LIMITS = { count: 1_000, mebibytes: 16 } as const;
const RETRY_AFTER_MS = 10_000;

export interface RecoveredFile extends Pick<HomeFile, 'path' | 'data'> {
  readonly id: string;
  /** The lesson's or task's title, or the cluster's name. */
  readonly origin: string;
  readonly atMs: number;
  readonly isAcknowledged?: boolean;
  /** Set for an editor's unsaved text. */
  readonly draft?: {
    readonly place: string;
    /** Set if the page's editor should reopen the text in a tab. `base` is the file content that the text was based on. */
    readonly tab?: { readonly base: Uint8Array | undefined } | undefined;
  };
}

/* eslint-disable no-restricted-syntax -- these are the learner's times and IDs, not the lab's */
const nowMs = (): number => Date.now();
export const newFileId = (): string => `${nowMs()}-${Math.random().toString(36).slice(2)}`;
/* eslint-enable no-restricted-syntax */

/** Returns the files at the end of the list that don't fit within the fraction `share` of `RECOVERED_LIMITS`. */
function filesOverLimit(files: readonly RecoveredFile[], share: number): RecoveredFile[] {
  let room = share * RECOVERED_LIMITS.mebibytes * 1024 ** 2;
  return files.filter(({ data }, at) => (room -= data.length) < 0 || at >= share * RECOVERED_LIMITS.count);
}

export class RecoveredFiles {
  readonly #files = new SvelteMap<string, RecoveredFile>();
  /** The changes that aren't stored yet, by file ID. Undefined means a deletion. */
  readonly #pending = new SvelteMap<string, RecoveredFile | undefined>();
  readonly #tooLarge = new SvelteSet<string>();
  /** The IDs of the drafts that are still open in an editor on this page. */
  readonly #editing = new SvelteSet<string>();
  readonly #values: ValueStore | undefined;
  readonly #pageId = newFileId();
  #hasFailed = $state(false);
  #isWriteDue = false;
  #retry: number | undefined;
  #storageQueue: Promise<void> = Promise.resolve();

  /** All files, newest first. */
  readonly all = $derived([...this.#files.values()].sort((a, b) => b.atMs - a.atMs || (a.path < b.path ? -1 : 1)));
  readonly listed = $derived(this.all.filter(({ id }) => !this.#editing.has(id)));
  /** The files that couldn't be stored, and will be lost when the page closes. */
  readonly unstored = $derived(this.listed.filter(({ id }) => this.#tooLarge.has(id) || (this.#hasFailed && this.#pending.has(id))));

  constructor(values: ValueStore | undefined) {
    this.#values = values;
  }

  get isUnsaved(): boolean {
    return [...this.unstored, ...this.#pending.values()].some((file) => file && !file.isAcknowledged);
  }

  /** Loads the files that earlier visits and other tabs have stored. */
  load(): Promise<void> {
    return (this.#storageQueue = this.#storageQueue.then(async () => {
      const stored = await ignoreFailure(this.#values?.list(PREFIX), 'the page reports blocked storage, and a failed write');
      if (!stored) return;
      for (const id of [...this.#files.keys()]) if (!this.#pending.has(id) && !this.#tooLarge.has(id)) this.#files.delete(id);
      for (const file of stored as RecoveredFile[]) if (!this.#pending.has(file.id)) this.#files.set(file.id, file);
      this.#dropOldest();
    }));
  }

  /** Adds files. If one with the same path and content is already here, it moves to the top instead of being duplicated. */
  async add(files: readonly HomeFile[], origin: string): Promise<void> {
    if (files.length === 0) return;
    await this.load();
    const [atMs, known] = [nowMs(), this.all.filter(({ draft }) => !draft)];
    const added = files.map(({ path, data }) => {
      const id = known.find((file) => file.path === path && isSameData(file.data, data))?.id ?? newFileId();
      return { id, path, data, origin, atMs };
    });
    for (const { id } of filesOverLimit(
      added.sort((a, b) => a.data.length - b.data.length),
      1 / 2,
    ))
      this.#tooLarge.add(id);
    for (const file of added) this.put(file);
    this.#dropOldest();
    await this.#storageQueue;
  }

  /** Saves an editor's unsaved text. It isn't listed as a recovered file until `release` is called. */
  keepDraft(draft: Omit<RecoveredFile, 'atMs'>): void {
    this.#editing.add(draft.id);
    this.put({ ...draft, path: draft.path.replace(/^\/home\/student\//, ''), atMs: nowMs() });
  }

  /**
   * Replaces this page's backup copies of the files on a temporary cluster. They're listed as recovered only after this page has closed.
   */
  keepCopies(files: readonly HomeFile[], { key, title }: { readonly key: string; readonly title: string }): void {
    const prefix = `${this.#pageId}\n${key}\n`;
    const copies = files
      .map(({ path, data }) => ({ id: prefix + path, path, data, origin: title, atMs: 0, draft: { place: key } }))
      .sort((a, b) => a.data.length - b.data.length);
    const kept = copies.slice(0, copies.length - filesOverLimit(copies, 1 / 2).length);
    for (const { id } of this.all) if (id.startsWith(prefix) && !kept.some((copy) => copy.id === id)) this.remove(id);
    for (const copy of kept) if (!isSameData(copy.data, this.#files.get(copy.id)?.data)) this.keepDraft(copy);
  }

  /** Lists a draft as a recovered file. Call it when its editor has gone without saving or discarding the text. */
  release(id: string): void {
    this.#editing.delete(id);
  }

  /** Marks files as restored, downloaded or dismissed, so that the page no longer shows a notice about them. */
  acknowledge(files: readonly RecoveredFile[]): void {
    for (const file of files) this.put({ ...file, isAcknowledged: true });
  }

  put(file: RecoveredFile): void {
    this.#files.set(file.id, file);
    if (!this.#tooLarge.has(file.id)) this.#change(file.id, file);
  }

  remove(id: string): void {
    this.#tooLarge.delete(id);
    if (this.#files.delete(id)) this.#change(id, undefined);
  }

  #dropOldest(): void {
    for (const { id } of filesOverLimit(
      this.listed.filter(({ id }) => !this.#tooLarge.has(id)),
      1,
    ))
      this.remove(id);
  }

  #change(id: string, file: RecoveredFile | undefined): void {
    this.#pending.set(id, file);
    this.#storeSoon();
  }

  /** Schedules a write. Changes that arrive during one write are stored together in the next. */
  #storeSoon(): void {
    if (this.#isWriteDue) return;
    this.#isWriteDue = true;
    this.#storageQueue = this.#storageQueue.then(async () => {
      this.#isWriteDue = false;
      const changes = [...this.#pending];
      const [written] = await Promise.allSettled([
        this.#values?.write(Object.fromEntries(changes.map(([id, file]) => [PREFIX + id, file]))),
      ]);
      this.#hasFailed = written.status === 'rejected';
      /* eslint-disable no-restricted-globals -- the learner makes room in real time */
      clearTimeout(this.#retry);
      if (this.#hasFailed) this.#retry = Number(setTimeout(() => this.#storeSoon(), RETRY_AFTER_MS));
      /* eslint-enable no-restricted-globals */
      if (!this.#hasFailed) for (const [id, file] of changes) if (this.#pending.get(id) === file) this.#pending.delete(id);
    });
  }
}
