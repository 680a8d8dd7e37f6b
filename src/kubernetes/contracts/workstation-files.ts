/**
 * The types of the file requests behind `lab.files`. Failures are returned as data, because an Error would lose its code between threads.
 */

export interface FileEntry {
  readonly name: string;
  readonly type: 'file' | 'directory' | 'symlink';
  /** The size in bytes, or 0 for a directory. */
  readonly size: number;
  /** The modification time, on the workstation's clock. */
  readonly modifiedMs: number;
}

/** The error for a rejected request, which has changed nothing. */
export interface FileRefusal {
  /** A POSIX code such as `ENOENT`, or one of the lab's own: `EFBIG`, `TOO_MANY`, `OUTSIDE`, `LINK`, `DUPLICATE` or `ZIP_…`. */
  readonly code: string;
  readonly path: string;
  readonly message: string;
  /** For an upload that ends with `EEXIST`: all the files that it would replace. */
  readonly paths?: readonly string[];
}

/** One thing to upload. Without `data`, it's a directory. */
export interface UploadEntry<Data = Uint8Array> {
  /** Relative to the upload's directory. */
  readonly path: string;
  readonly data?: Data | undefined;
  /** The data is a zip archive, whose contents are written beside `path` instead. */
  readonly unzip?: boolean | undefined;
}

/** The most that one upload may hold, both before and after unpacking. */
export interface UploadLimits {
  readonly bytes: number;
  readonly entries: number;
}

/** How an upload handles existing files. */
export type Existing = 'refuse' | 'replace' | 'skip';

/** Each operation takes a path first. */
export interface FileOperations {
  read(path: string): Promise<Uint8Array<ArrayBuffer>>;
  list(path: string): Promise<FileEntry[]>;
  stat(path: string): Promise<FileEntry | undefined>;
  zip(path: string): Promise<Uint8Array<ArrayBuffer>>;
  write(path: string, data: Uint8Array): Promise<void>;
  makeDirectory(path: string): Promise<void>;
  remove(path: string): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  upload(directory: string, entries: readonly UploadEntry[], existing: Existing, limits: UploadLimits): Promise<string[]>;
}

export type FileResponse = { readonly result: unknown } | { readonly refusal: FileRefusal };
