/** The errors of `lab.files` operations, with the English messages that scripts get. */
import type { workstation } from '#contracts';
import { DiskError, FileError } from '#host';

const REASONS = {
  EFBIG: 'too large once unpacked',
  TOO_MANY: 'too many files',
  OUTSIDE: 'the path leaves its folder',
  LINK: "an upload can't contain or follow a symbolic link",
  DUPLICATE: 'the upload has two files with this name',
  ZIP_DAMAGED: 'damaged, or not a zip archive',
  ZIP_ENCRYPTED: 'the archive is encrypted',
  ZIP_METHOD: 'the archive uses a compression method other than Deflate',
} as const;

/** An upload error that has no POSIX error code. `detail` is appended to the message. */
export class UploadError extends Error {
  constructor(
    readonly code: keyof typeof REASONS,
    readonly path: string,
    detail?: string,
  ) {
    super(detail ? `${REASONS[code]}: ${detail}` : REASONS[code]);
  }
}

/** The error for an upload that would overwrite existing files. */
export class ExistingFilesError extends FileError {
  constructor(readonly paths: readonly string[]) {
    super('EEXIST', paths[0]!);
  }
}

/**
 * Converts an expected file error to plain data, and rethrows any other error. `path` is the path that the operation was given, and
 * `nameOf` shortens an absolute path for the message.
 */
export function refusalOf(error: unknown, path: string, nameOf: (path: string) => string): workstation.FileRefusal {
  if (error instanceof DiskError) {
    const code = error.code === 'full' ? 'ENOSPC' : error.code === 'read-only' ? 'EROFS' : 'EIO';
    return { code, path, message: `${path}: ${error.message}` };
  }
  if (!(error instanceof FileError || error instanceof UploadError)) throw error;
  const name = error instanceof FileError ? nameOf(error.path) : error.path;
  const refusal = { code: error.code, path: name, message: `${name}: ${error.message}` };
  return error instanceof ExistingFilesError ? { ...refusal, paths: error.paths.map(nameOf) } : refusal;
}
