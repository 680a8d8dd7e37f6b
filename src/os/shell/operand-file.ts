/** Opens the files that a command line or a script names, and reports a failure with the program's own message. */
import { FileError, type ByteReader, type Process } from '#host';
import { openForReading } from './io.ts';
import { failureText } from './messages.ts';
import { UsageError } from './options.ts';
import { createPace, pacedReader } from './pace.ts';
import { resolvePath } from './paths.ts';

/** Opens a file operand for reading, or standard input for `-`. Throws FileError. */
export const openOperand = (process: Process, name: string): ByteReader =>
  name === '-'
    ? process.stdin
    : pacedReader(openForReading(process.files, resolvePath(process.cwd, name), process.random), createPace(process));

/** Returns the FileError of an operation instead of throwing it. */
export function tryFile<Result>(operation: () => Result): Result | FileError {
  try {
    return operation();
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}

/** Turns the FileError of an operation into a UsageError that reads `subject: reason`. */
export function requireFile<Result>(operation: () => Result, subject: string, exitCode = 1): Result {
  const result = tryFile(operation);
  if (result instanceof FileError) throw new UsageError(`${subject}: ${failureText(result)}`, exitCode);
  return result;
}
