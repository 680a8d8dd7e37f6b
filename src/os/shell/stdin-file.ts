/** Lets a program read /dev/stdin like any other file. File reads are synchronous, so standard input has to be buffered beforehand. */
import { descriptorOfPath, withFileMethods, type Process, type Program } from '#host';
import { readBytes } from './input.ts';

/** Matches `/dev/stdin` and its other names, also in `-f/dev/stdin` and `--from-file=key=/dev/stdin`. */
const namesStdin = (word: string): boolean => word.split(/^-\w|[=,]/).some((part) => descriptorOfPath(part) === 0);

/** If one of `words` names standard input, this reads all of it, and returns a process that has it as a regular file. */
export async function bufferStdin<P extends Process>(process: P, words: readonly string[]): Promise<P> {
  if (!words.some(namesStdin)) return process;
  const bytes = await readBytes(process.stdin);
  const outer = process.files;
  const isStdin = (path: string): boolean => descriptorOfPath(path) === 0;
  const stat = { kind: 'file', sizeBytes: bytes.length, mode: 0o600, modifiedMs: process.clock.wallMs(), ...process.credentials } as const;
  const files = withFileMethods(outer, {
    streamAt: (path) => (isStdin(path) ? undefined : outer.streamAt?.(path)),
    stat: (path, options) => (isStdin(path) ? stat : outer.stat(path, options)),
    readBytes: (path) => (isStdin(path) ? bytes : outer.readBytes(path)),
    readText: (path) => (isStdin(path) ? new TextDecoder().decode(bytes) : outer.readText(path)),
  });
  return { ...process, files };
}

/**
 * Wraps a program so that it can read /dev/stdin as a file. Arguments after `--` aren't checked for it, because they belong to another
 * command, as in `kubectl exec`.
 */
export const withStdinFile =
  (program: Program): Program =>
  (process) => {
    const end = process.argv.indexOf('--');
    const words = process.argv.slice(0, end < 0 ? undefined : end);
    return words.some(namesStdin) ? bufferStdin(process, words).then(program) : program(process);
  };
