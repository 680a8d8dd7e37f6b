/** Decides which file writes must be saved before the machine sends its next packet. */
import type { Disk } from '../storage/disk.ts';
import type { AppendOptions, DirectoryOptions, FileOwner, Files, WriteOptions } from '../storage/files.ts';
import { FilesView } from '../storage/files-view.ts';
import type { Autosave } from './autosave.ts';
import { isIncidental } from './user-changes.ts';

/**
 * After an append to a file larger than this, the save is forced only when the process exits. A binary file is rewritten whole on each
 * save, so a long copy would otherwise take quadratic time.
 */
const APPENDED_BYTES_MAX = 1024 ** 2;

interface Writer {
  readonly isUser: boolean;
  readonly exit: Promise<unknown>;
  /** Counts the changes to the machine's own tree, which includes all volumes. */
  readonly durable: { readonly changeCount: number };
}

/**
 * Wraps a file tree so that writes are saved before the machine sends anything more. The exception is a non-user process writing to its
 * container's own layer, which is saved a moment later, because nearly every image does that at startup.
 */
export class SavingFiles extends FilesView {
  #countsAtExit = false;

  constructor(
    files: Files,
    private readonly autosave: Autosave,
    private readonly writer: Writer,
    private readonly caches: RegExp | undefined,
  ) {
    super(files);
  }

  #change(path: string, change: () => void, isAppended = false): void {
    const { autosave } = this;
    const { isUser, exit, durable } = this.writer;
    const before = durable.changeCount;
    change();
    if (isIncidental(path, this.caches)) return;
    autosave.noteChange();
    if (!isUser && durable.changeCount === before) return;
    if (!isAppended || (this.inner.stat(path)?.sizeBytes ?? 0) <= APPENDED_BYTES_MAX) return autosave.noteWrite();
    if (!this.#countsAtExit) void exit.then(autosave.noteWrite);
    this.#countsAtExit = true;
  }

  override write(path: string, content: string | Uint8Array, options?: WriteOptions): void {
    this.#change(path, () => this.inner.write(path, content, options));
  }

  override append(path: string, content: string | Uint8Array, options?: AppendOptions): void {
    this.#change(path, () => this.inner.append(path, content, options), true);
  }

  override makeDirectory(path: string, options?: DirectoryOptions): void {
    this.#change(path, () => this.inner.makeDirectory(path, options));
  }

  override remove(path: string, options?: { recursive?: boolean }): void {
    this.#change(path, () => this.inner.remove(path, options));
  }

  override rename(from: string, to: string): void {
    this.#change(from, () => this.inner.rename(from, to));
  }

  override symlink(target: string, path: string, options?: { owner?: FileOwner }): void {
    this.#change(path, () => this.inner.symlink(target, path, options));
  }

  override changeMode(path: string, mode: number): void {
    this.#change(path, () => this.inner.changeMode(path, mode));
  }

  override changeOwner(path: string, owner: FileOwner, options?: { follow?: boolean }): void {
    this.#change(path, () => this.inner.changeOwner(path, owner, options));
  }

  override changeTime(path: string, modifiedMs: number): void {
    this.#change(path, () => this.inner.changeTime(path, modifiedMs));
  }
}

/**
 * Wraps a disk so that log appends wait for the autosave, as packets do. Otherwise etcd could durably record a Job as complete while a
 * file that the Job wrote on the same node isn't saved yet.
 */
export const appendingAfterWrites = (disk: Disk, { afterWrites }: Autosave): Disk => ({
  ...disk,
  log(name, durability) {
    const log = disk.log(name, durability);
    return { ...log, append: (...batch) => new Promise((resolve) => afterWrites(() => resolve(log.append(...batch)))) };
  },
});
