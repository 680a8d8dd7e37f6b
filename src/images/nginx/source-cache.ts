/** Remembers the last configuration that was parsed on a machine. The replicas of a Deployment all start with the same files. */
import { FileError } from '#host';
import { attempt, type Warn } from './errors.ts';
import type { SourceFiles } from './syntax.ts';

/**
 * Returns the cached result of `parse` if the key and all files that it read are unchanged, and repeats its warnings. Otherwise it parses.
 */
export type SourceCache<T> = (key: string, files: SourceFiles, warn: Warn, parse: (files: SourceFiles, warn: Warn) => T) => T;

type Read = (files: SourceFiles) => string;
type Outcome = string | FileError;

const outcomeOf = (read: Read, files: SourceFiles): Outcome => attempt(() => read(files));
const isSame = (one: Outcome, other: Outcome): boolean =>
  one instanceof FileError && other instanceof FileError ? one.code === other.code : one === other;

export function createSourceCache<T>(): SourceCache<T> {
  let last: { key: string; reads: (readonly [Read, Outcome])[]; warnings: string[]; result: T } | undefined;
  return (key, files, warn, parse) => {
    if (last?.key === key && last.reads.every(([read, outcome]) => isSame(outcomeOf(read, files), outcome))) {
      last.warnings.forEach((warning) => warn(warning));
      return last.result;
    }
    const [reads, warnings]: [Read[], string[]] = [[], []];
    const recording: SourceFiles = {
      readText(path) {
        reads.push((later) => later.readText(path));
        return files.readText(path);
      },
      list(path) {
        reads.push((later) => later.list(path).join('/'));
        return files.list(path);
      },
    };
    const result = parse(recording, (warning) => {
      warnings.push(warning);
      warn(warning);
    });
    last = { key, reads: reads.map((read) => [read, outcomeOf(read, files)]), warnings, result };
    return result;
  };
}
