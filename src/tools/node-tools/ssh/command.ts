/** Shared code for the OpenSSH programs, which print their errors without the usual prefix of the program's name. */
import { FileError, type Process, type Program } from '#host';
import { fileErrorText, resolvePath, UsageError } from '#shell';

export const FAILED = 255;

export class SshError extends UsageError {
  constructor(message: string) {
    super(message, FAILED);
  }
}

export const sshCommand =
  (run: Program, failureCode?: number): Program =>
  async (process) => {
    try {
      return await run(process);
    } catch (error) {
      if (error instanceof FileError) await process.stderr.write(`${process.name}: ${error.path}: ${fileErrorText(error.code)}\n`);
      else if (!(error instanceof UsageError)) throw error;
      else if (error.message) await process.stderr.write(`${error.message}\n`);
      return failureCode ?? (error instanceof UsageError ? error.exitCode : 1);
    }
  };

/** Resolves a path that may start with `~`. */
export const userPath = ({ cwd, env }: Process, path: string): string =>
  resolvePath(cwd, path.replace(/^~(?=\/|$)/, env['HOME'] ?? '/root'));
