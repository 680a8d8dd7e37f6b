/**
 * Files as a process sees them: a tree in memory (the page cache) whose changes reach the disk in the background and on
 * `sync`, as on Linux. A power cut loses what was not synced. Paths are absolute, separated by `/`, without `.` or `..`.
 */
import type { Stop } from '../machine/clock.ts';
import type { ByteReader, ByteWriter } from '../machine/streams.ts';

/** POSIX error codes a file operation may end with. */
export type FileErrorCode =
  | 'ENOENT'
  | 'EEXIST'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'ENOTEMPTY'
  | 'EROFS'
  | 'EACCES'
  | 'EPERM'
  | 'EINVAL'
  | 'ENOSPC'
  | 'ELOOP'
  | 'EIO'
  | 'EBUSY'
  | 'ENAMETOOLONG';

const FILE_ERROR_TEXTS: Readonly<Record<FileErrorCode, string>> = {
  ENOENT: 'no such file or directory',
  EEXIST: 'file exists',
  ENOTDIR: 'not a directory',
  EISDIR: 'is a directory',
  ENOTEMPTY: 'directory not empty',
  EROFS: 'read-only file system',
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  EINVAL: 'invalid argument',
  ENOSPC: 'no space left on device',
  EIO: 'input/output error',
  EBUSY: 'device or resource busy',
  ENAMETOOLONG: 'file name too long',
  ELOOP: 'too many levels of symbolic links',
};

/** Thrown by file operations; `message` is the C library's text in lower case, as Go prints it. */
export class FileError extends Error {
  constructor(
    readonly code: FileErrorCode,
    readonly path: string,
    /** The lab's own explanation, which follows the C library's text. */
    readonly note = '',
  ) {
    super(FILE_ERROR_TEXTS[code] + note);
    this.name = 'FileError';
  }
}

/** Numeric user and group IDs. 0 is root. */
export interface FileOwner {
  readonly uid: number;
  readonly gid: number;
}

/**
 * The store that holds a file's content (see `backed-files.ts`). The file contains the store's log, and with `hasRecords` its records too.
 */
export interface Backing {
  readonly store: string;
  readonly hasRecords: boolean;
}

export interface FileStat extends FileOwner {
  readonly kind: 'file' | 'directory' | 'symlink';
  readonly sizeBytes: number;
  /** Permission bits, e.g. 0o644. */
  readonly mode: number;
  readonly modifiedMs: number;
  readonly backing?: Backing;
}

/** The stream behind a path such as /dev/stdin. */
export interface StreamFile {
  readonly reader?: ByteReader | undefined;
  readonly writer?: ByteWriter | undefined;
}

/** A change under a watched path: the absolute path that changed. */
export type FileListener = (path: string) => void;

export interface AppendOptions {
  readonly owner?: FileOwner;
}

export interface WriteOptions extends AppendOptions {
  readonly mode?: number;
  readonly backedBy?: Backing;
}

export interface DirectoryOptions {
  readonly recursive?: boolean;
  readonly mode?: number;
  readonly owner?: FileOwner;
}

/**
 * A file tree. All operations except `sync` are synchronous and in memory. New entries belong to `owner`, or root by default, and inherit
 * the group of a setgid directory. To change some of its methods, use `withFileMethods` and not a spread.
 */
export interface Files {
  /** Returns undefined if the path doesn't exist. Follows symbolic links unless `follow` is false. */
  stat(path: string, options?: { follow?: boolean }): FileStat | undefined;
  /** Returns the stream that a path names, if any. Only a process's view of a tree has streams. */
  streamAt?(path: string): StreamFile | undefined;
  /** Whether the path is on a read-only mount. */
  isReadOnly?(path: string): boolean;
  /** Reads a file for parsing: it drops a byte order mark and replaces invalid bytes. Use `textOf(readBytes(path))` to keep every byte. */
  readText(path: string): string;
  readBytes(path: string): Uint8Array;
  /**
   * Creates or replaces a file. Throws ENOENT if a parent is missing. Only a machine's own tree supports `backedBy`, so check
   * `stat().backing` afterward.
   */
  write(path: string, content: string | Uint8Array, options?: WriteOptions): void;
  /** Appends to a file. `owner` applies only if the call creates the file. */
  append(path: string, content: string | Uint8Array, options?: AppendOptions): void;
  /** Names in a directory, sorted. */
  list(path: string): string[];
  makeDirectory(path: string, options?: DirectoryOptions): void;
  remove(path: string, options?: { recursive?: boolean }): void;
  rename(from: string, to: string): void;
  symlink(target: string, path: string, options?: { owner?: FileOwner }): void;
  readLink(path: string): string;
  changeMode(path: string, mode: number): void;
  /** Changes a file's owner. If `follow` is false, a symbolic link is changed instead of its target. */
  changeOwner(path: string, owner: FileOwner, options?: { follow?: boolean }): void;
  /** Sets the modification time, like `touch -d`. */
  changeTime(path: string, modifiedMs: number): void;
  /** Watches `path` and everything below it, like inotify. */
  watch(path: string, listener: FileListener): Stop;
  /** Resolves when everything written so far is durable. */
  sync(): Promise<void>;
}

/** A bind mount of a file or directory from another tree. */
export interface Mount {
  /** The mount point. */
  readonly path: string;
  readonly files: Files;
  /** The path in `files` that is mounted. */
  readonly source: string;
  readonly readOnly?: boolean;
}

/** Returns a file's text, or undefined if there is no regular file at the path. */
export function readIfFile(files: Files, path: string): string | undefined {
  return files.stat(path)?.kind === 'file' ? files.readText(path) : undefined;
}
