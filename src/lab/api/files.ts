/** `lab.files`: the workstation's files, for scripts and for the page. The work happens in the workstation's worker. */
import type { workstation } from '#contracts';

/** A file, directory or symbolic link. */
export type FileEntry = workstation.FileEntry;

/** The content of a file. Text is written as UTF-8. */
export type FileData = string | Uint8Array | ArrayBuffer | Blob;

/** A file to upload, or a directory if it has no `data`. */
export type UploadEntry = workstation.UploadEntry<FileData>;

/** The error for a refused `lab.files` call. A refused call changes nothing. */
export type FilesError = Error & workstation.FileRefusal;

/**
 * The files on the workstation. Paths are relative to the home directory, or start with `~/` or `/`. A change is on the disk when its
 * promise resolves.
 */
export interface LabFiles {
  read(path: string): Promise<Uint8Array<ArrayBuffer>>;
  /** Decodes the file as UTF-8, without stripping a byte order mark. */
  readText(path: string): Promise<string>;
  /** Creates or replaces a file, and creates missing directories. */
  write(path: string, data: FileData): Promise<void>;
  /** Returns a directory's entries, sorted by name. The default is the home directory. */
  list(path?: string): Promise<FileEntry[]>;
  /** Returns a file's metadata, following symbolic links. Resolves to undefined if it doesn't exist. */
  stat(path: string): Promise<FileEntry | undefined>;
  /** Deletes a file, or a directory with everything in it. */
  remove(path: string): Promise<void>;
  /** Moves a file or directory, and creates missing directories. It rejects with `EEXIST` if `to` exists. */
  rename(from: string, to: string): Promise<void>;
  /** Creates a directory and its parents. It may exist already. */
  makeDirectory(path: string): Promise<void>;
  /** Writes all entries or none, and returns the files that it wrote, relative to `directory`. By default, it refuses to replace a file. */
  upload(
    entries: readonly UploadEntry[],
    options?: { readonly directory?: string; readonly existing?: workstation.Existing },
  ): Promise<string[]>;
  /** Returns a directory as a zip archive. */
  zip(path: string): Promise<Uint8Array<ArrayBuffer>>;
}

/** The size limits for one write or upload. */
export const UPLOAD_LIMITS: workstation.UploadLimits = { bytes: 32 * 1024 ** 2, entries: 5_000 };

const errorOf = (refusal: workstation.FileRefusal): FilesError => Object.assign(new Error(refusal.message), refusal);

/**
 * Copies `data` into new bytes, because a simulated workstation shares the caller's memory. If it's larger than `roomBytes`, this rejects
 * without reading it.
 */
async function bytesOf(path: string, data: FileData, roomBytes: number): Promise<Uint8Array> {
  const source = typeof data === 'string' ? new TextEncoder().encode(data) : data;
  const isBlob = typeof source === 'object' && source !== null && 'arrayBuffer' in source;
  const size = isBlob ? source.size : source?.byteLength;
  if (size === undefined) throw new TypeError(`${path}: the data must be a string, a Uint8Array, an ArrayBuffer or a Blob`);
  if (size > roomBytes)
    throw errorOf({ code: 'EFBIG', path, message: `${path}: too large: the lab takes ${UPLOAD_LIMITS.bytes / 1024 ** 2} MiB at a time` });
  if (isBlob) return new Uint8Array(await source.arrayBuffer());
  return new Uint8Array(ArrayBuffer.isView(source) ? new Uint8Array(source.buffer, source.byteOffset, size) : source.slice(0));
}

type Operations = workstation.FileOperations;

/** Implements `lab.files`. Each call goes to the workstation that `current` returns at that time. */
export function createFiles(current: () => workstation.WorkstationManagement): LabFiles {
  async function call<Name extends keyof Operations>(
    machine: workstation.WorkstationManagement,
    name: Name,
    ...args: Parameters<Operations[Name]>
  ): Promise<Awaited<ReturnType<Operations[Name]>>> {
    const response = await machine.fileOperation(name, args);
    if ('refusal' in response) throw errorOf(response.refusal);
    return response.result as Awaited<ReturnType<Operations[Name]>>;
  }
  return {
    read: async (path) => call(current(), 'read', path),
    readText: async (path) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(await call(current(), 'read', path)),
    write: async (path, data) => call(current(), 'write', path, await bytesOf(path, data, UPLOAD_LIMITS.bytes)),
    list: async (path = '~') => call(current(), 'list', path),
    stat: async (path) => call(current(), 'stat', path),
    remove: async (path) => call(current(), 'remove', path),
    rename: async (from, to) => call(current(), 'rename', from, to),
    makeDirectory: async (path) => call(current(), 'makeDirectory', path),
    zip: async (path) => call(current(), 'zip', path),
    async upload(entries, { directory = '~', existing = 'refuse' } = {}) {
      const machine = current();
      const read: workstation.UploadEntry[] = [];
      let roomBytes = UPLOAD_LIMITS.bytes;
      for (const { path, data, unzip } of entries) {
        const bytes = data === undefined ? undefined : await bytesOf(path, data, roomBytes);
        roomBytes -= bytes?.length ?? 0;
        read.push({ path, data: bytes, unzip });
      }
      return call(machine, 'upload', directory, read, existing, UPLOAD_LIMITS);
    },
  };
}
