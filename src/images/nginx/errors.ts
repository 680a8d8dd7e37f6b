/** The errors that keep nginx from starting, and nginx's message format for a failed system call. */
import { FileError, type FileErrorCode } from '#host';

/** An error that keeps nginx from starting. Its message is what nginx prints after `[emerg]`. */
export class ConfigurationError extends Error {}

/** Reports a configuration warning, which doesn't keep nginx from starting. */
export type Warn = (message: string) => void;

const ERROR_NUMBERS: Readonly<Record<FileErrorCode, number>> = {
  EPERM: 1,
  ENOENT: 2,
  EIO: 5,
  EACCES: 13,
  EBUSY: 16,
  EEXIST: 17,
  ENOTDIR: 20,
  EISDIR: 21,
  EINVAL: 22,
  ENOSPC: 28,
  EROFS: 30,
  ENAMETOOLONG: 36,
  ENOTEMPTY: 39,
  ELOOP: 40,
};

/** Formats an error as in `(13: Permission denied)`. */
export const systemError = ({ code, message }: FileError): string =>
  `(${ERROR_NUMBERS[code]}: ${message.charAt(0).toUpperCase()}${message.slice(1)})`;

/** Runs a file operation and returns its FileError instead of throwing it. */
export function attempt<Result>(operation: () => Result): Result | FileError {
  try {
    return operation();
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}

/** Runs a file operation, and throws a ConfigurationError if it fails. `call` describes it for the message, as in `mkdir() "/tmp/x"`. */
export function orConfigurationError<Result>(call: string, operation: () => Result): Result {
  const result = attempt(operation);
  if (result instanceof FileError) throw new ConfigurationError(`${call} failed ${systemError(result)}`);
  return result;
}
