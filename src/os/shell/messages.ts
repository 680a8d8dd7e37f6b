/** The C library's texts for failures, as coreutils and bash print them after a colon. */
import { FileError, NetworkError, type FileErrorCode } from '#host';
import { PatternError } from '#stdlib';

const TEXTS: Readonly<Record<FileErrorCode, string>> = {
  ENOENT: 'No such file or directory',
  EEXIST: 'File exists',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  ENOTEMPTY: 'Directory not empty',
  EROFS: 'Read-only file system',
  EACCES: 'Permission denied',
  EPERM: 'Operation not permitted',
  EINVAL: 'Invalid argument',
  ENOSPC: 'No space left on device',
  EIO: 'Input/output error',
  EBUSY: 'Device or resource busy',
  ENAMETOOLONG: 'File name too long',
  ELOOP: 'Too many levels of symbolic links',
};

/** The message for a POSIX file error, capitalized as in the C library. */
export function fileErrorText(code: FileErrorCode): string {
  return TEXTS[code];
}

/**
 * Returns the reason that coreutils prints after the last colon. Anything but a file, network or pattern error is a bug, and is rethrown.
 */
export function failureText(error: unknown): string {
  if (error instanceof FileError) return TEXTS[error.code] + error.note;
  if (error instanceof NetworkError || error instanceof PatternError) return error.message;
  throw error;
}
