/**
 * Limits the total size of a machine's files. They live in the tab's memory, so the limit is far below the disk size that the node reports
 * to Kubernetes. The kubelet therefore looks only at what fraction of the limit is used. The limit works like a quota: shells and
 * containers get ENOSPC, but the machine's own services keep writing, as root does on ext4.
 */
import { byteLength } from '#stdlib';
import { DiskError, hasFreeSpace, SPACE_PROBE, type Disk } from './disk.ts';
import { ENTRY_BYTES } from './file-tree.ts';
import { FileError, type AppendOptions, type DirectoryOptions, type WriteOptions, type FileOwner, type Files } from './files.ts';
import { FilesView } from './files-view.ts';
import { isVolatile } from './volatile-paths.ts';

/** The space for all files of one machine: its own, its volumes' and what its containers write. */
export const FILE_SPACE_BYTES = 128 * 1024 ** 2;
/** Linux's PATH_MAX, which also bounds how deep directories nest. */
export const PATH_LENGTH_MAX = 4_096;

/**
 * The values for statfs. `usedBytes` can exceed the limit, because services may write beyond it and older stored clusters may hold more.
 */
export interface FileSpace {
  readonly usedBytes: number;
  readonly availableBytes: number;
  /** Set while the disk is full or read-only. Paths in memory, such as /tmp, stay writable. */
  readonly diskRefusal?: DiskRefusal | undefined;
}

export type DiskRefusal = 'ENOSPC' | 'EROFS';

/** The disk space that the operating system is assumed to use: 4.2 GiB. */
export const SYSTEM_DISK_BYTES = 4_509_715_456;

/** Applies the free fraction of the file space, which `df` shows, to the larger disk that a node reports. */
export const reportedFreeBytes = ({ availableBytes }: FileSpace, sizeBytes: number): number =>
  Math.floor((sizeBytes - SYSTEM_DISK_BYTES) * (availableBytes / FILE_SPACE_BYTES));

/** Returns the file space after any disk fault. A read-only or damaged disk still reports its free space. */
export async function diskSpace(process: { disk: Disk; fileSpace: () => FileSpace }): Promise<FileSpace & { isReadOnly: boolean }> {
  const space = process.fileSpace();
  try {
    if (await hasFreeSpace(process.disk.records(SPACE_PROBE))) return { ...space, isReadOnly: false };
    return { usedBytes: Math.max(space.usedBytes, FILE_SPACE_BYTES), availableBytes: 0, isReadOnly: false };
  } catch (error) {
    if (error instanceof DiskError) return { ...space, isReadOnly: error.code === 'read-only' };
    throw error;
  }
}

/** Adds up a machine's own tree and the writable layers of its containers. */
export interface SpaceLedger {
  readonly measure: () => FileSpace;
  /** Adds a container's writable layer to the total, until it's discarded. */
  addLayer(name?: string): { readonly onGrowth: (bytes: number) => void; readonly discard: () => void };
  layerBytes(name: string): number;
  diskRefusal: DiskRefusal | undefined;
}

export function createSpaceLedger(root: { readonly usedBytes: number }): SpaceLedger {
  let layersBytes = 0;
  const bytesByName = new Map<string, number>();
  const ledger: SpaceLedger = {
    diskRefusal: undefined,
    measure() {
      const usedBytes = root.usedBytes + layersBytes;
      return { usedBytes, availableBytes: Math.max(0, FILE_SPACE_BYTES - usedBytes), diskRefusal: ledger.diskRefusal };
    },
    layerBytes: (name) => bytesByName.get(name) ?? 0,
    addLayer(name) {
      let ownBytes = 0;
      let isDiscarded = false;
      const onGrowth = (bytes: number): void => {
        if (isDiscarded) return;
        ownBytes += bytes;
        layersBytes += bytes;
        if (name) bytesByName.set(name, ownBytes);
      };
      return {
        onGrowth,
        discard() {
          onGrowth(-ownBytes);
          isDiscarded = true;
          if (name) bytesByName.delete(name);
        },
      };
    },
  };
  return ledger;
}

/** The ENOSPC of the lab's limit, as opposed to a disk fault's. It names the limit, because the node reports a much larger disk. */
export const spaceLimitError = (path: string): FileError =>
  new FileError('ENOSPC', path, ` (a machine in the lab holds at most ${FILE_SPACE_BYTES / 1024 ** 2} MiB of files)`);

/** Throws ENOSPC unless the file at `path` can have `sizeBytes`. A program calls it before it allocates the content. */
export function demandSpace(files: Files, space: FileSpace, path: string, sizeBytes: number): void {
  const stat = files.stat(path);
  if (sizeBytes - (stat ? stat.sizeBytes : -ENTRY_BYTES) > space.availableBytes) throw spaceLimitError(path);
}

/** Like `demandSpace`, but a new file that doesn't fit fills the remaining space before it fails, as on a real disk. */
export function demandOrFillSpace(files: Files, space: FileSpace, path: string, sizeBytes: number): void {
  const leftBytes = space.availableBytes - ENTRY_BYTES;
  if (files.stat(path) || leftBytes <= 0 || sizeBytes <= leftBytes) return demandSpace(files, space, path, sizeBytes);
  files.write(path, new Uint8Array(leftBytes));
  throw spaceLimitError(path);
}

class LimitedFiles extends FilesView {
  constructor(
    files: Files,
    private readonly measure: () => FileSpace,
  ) {
    super(files);
  }

  #isOnDisk(path: string): boolean {
    return !isVolatile(path, undefined) && !this.inner.streamAt?.(path);
  }

  #demandWritable(path: string): void {
    if (this.measure().diskRefusal === 'EROFS' && this.#isOnDisk(path)) throw new FileError('EROFS', path);
  }

  /** Throws unless `bytes` fit at `path`. For speed, it looks up the existing file's size only when space is short. */
  #demand(path: string, bytes: number, isAppended = false): void {
    if (path.length > PATH_LENGTH_MAX) throw new FileError('ENAMETOOLONG', path);
    const space = this.measure();
    if (space.diskRefusal === 'EROFS') this.#demandWritable(path);
    // Emptying a file needs no space.
    if (space.diskRefusal === 'ENOSPC' && bytes > 0 && this.#isOnDisk(path)) throw new FileError('ENOSPC', path);
    if (bytes + ENTRY_BYTES <= space.availableBytes) return;
    demandSpace(this.inner, space, path, bytes + (isAppended ? (this.inner.stat(path)?.sizeBytes ?? 0) : 0));
  }

  override write(path: string, content: string | Uint8Array, options?: WriteOptions): void {
    this.#demand(path, byteLength(content));
    this.inner.write(path, content, options);
  }

  override append(path: string, content: string | Uint8Array, options?: AppendOptions): void {
    this.#demand(path, byteLength(content), true);
    this.inner.append(path, content, options);
  }

  override makeDirectory(path: string, options?: DirectoryOptions): void {
    if (this.measure().diskRefusal && this.inner.stat(path)) return this.inner.makeDirectory(path, options);
    this.#demand(path, 0);
    this.inner.makeDirectory(path, options);
  }

  override symlink(target: string, path: string, options?: { owner?: FileOwner }): void {
    this.#demand(path, target.length);
    this.inner.symlink(target, path, options);
  }

  override remove(path: string, options?: { recursive?: boolean }): void {
    this.#demandWritable(path);
    this.inner.remove(path, options);
  }

  override rename(from: string, to: string): void {
    this.#demandWritable(from);
    this.inner.rename(from, to);
  }

  override changeMode(path: string, mode: number): void {
    this.#demandWritable(path);
    this.inner.changeMode(path, mode);
  }

  override changeOwner(path: string, owner: FileOwner, options?: { follow?: boolean }): void {
    this.#demandWritable(path);
    this.inner.changeOwner(path, owner, options);
  }

  override changeTime(path: string, modifiedMs: number): void {
    this.#demandWritable(path);
    this.inner.changeTime(path, modifiedMs);
  }
}

/** Wraps `files` so that a write beyond the available space throws ENOSPC. Removing, shrinking and renaming need no space. */
export const withSpaceLimit = (files: Files, measure: () => FileSpace): Files => new LimitedFiles(files, measure);
