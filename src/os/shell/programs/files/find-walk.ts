/** find's walk through a tree. */
import { FileError, type FileStat } from '#host';
import type { Regexps } from '#stdlib';
import type { Tool } from '../../applet.ts';
import type { Confirm } from '../../confirm.ts';
import { failureText } from '../../messages.ts';
import { tryFile } from '../../operand-file.ts';
import type { Pace } from '../../pace.ts';
import { canonicalPath, joinPath } from '../../paths.ts';
import type { Programs } from '../../program.ts';

export interface Found {
  readonly path: string;
  /** The starting point from the command line under which this file was found. */
  readonly start: string;
  readonly absolute: string;
  readonly stat: FileStat;
  readonly depth: number;
}

/** A test or action in find's expression. */
export type Test = (found: Found, search: Search) => boolean | Promise<boolean>;

/** The settings and state of one run of find. */
export interface Search {
  readonly process: Tool;
  readonly programs: Programs;
  readonly pace: Pace;
  /** Loaded only for an expression with -regex or -iregex. */
  regexps?: Regexps;
  maxDepth: number;
  minDepth: number;
  /** Whether a directory's contents are visited before the directory itself (-depth, -delete). */
  isDepthFirst: boolean;
  isPruned: boolean;
  /** Which symbolic links are followed: all (L), the starting points (H) or none (P). */
  follows: string;
  /** Directories that the search doesn't enter (-xdev). */
  mountPoints: ReadonlySet<string>;
  readonly confirm: Confirm;
  isOver: boolean;
  status: number;
  /** The paths collected for each `-exec … +`. */
  readonly batches: Map<readonly string[], string[]>;
}

/** Prints a problem; the search continues and ends with 1. */
export async function report(search: Search, text: string): Promise<void> {
  await search.process.stderr.write(`find: ${text}\n`);
  search.status = 1;
}

/** Stats a file. A broken link is reported as a link, even with `follow`. */
export const inspect = ({ files }: Tool, path: string, follow: boolean): FileStat | undefined =>
  (follow && canonicalPath(files, path) !== undefined ? files.stat(path) : undefined) ?? files.stat(path, { follow: false });

/** Lists a directory. If it's unreadable or an action has removed it, this reports the error and the search continues. */
async function entriesOf({ path, absolute }: Found, search: Search): Promise<readonly string[]> {
  const names = tryFile(() => search.process.files.list(absolute));
  if (!(names instanceof FileError)) return names;
  await report(search, `${search.process.isBusybox ? path : `'${path}'`}: ${failureText(names)}`);
  return [];
}

/**
 * Runs the test for a file and everything below it. With -L, `ancestors` holds the real paths of the parent directories, to detect loops.
 */
export async function walk(found: Found, test: Test, search: Search, ancestors: readonly string[] = []): Promise<void> {
  const { process } = search;
  await search.pace.spend();
  const isDirectory = found.stat.kind === 'directory';
  const realPath = isDirectory && search.follows === 'L' ? canonicalPath(process.files, found.absolute) : undefined;
  if (realPath !== undefined && ancestors.includes(realPath)) return report(search, `File system loop detected at '${found.path}'.`);
  const visit = async (): Promise<void> => {
    if (found.depth >= search.minDepth && !search.isOver) await test(found, search);
  };
  search.isPruned = false;
  if (!search.isDepthFirst) await visit();
  const isElsewhere = found.depth > 0 && search.mountPoints.has(found.absolute);
  if (isDirectory && found.depth < search.maxDepth && !search.isPruned && !isElsewhere)
    for (const name of await entriesOf(found, search)) {
      if (search.isOver) return;
      const absolute = joinPath(found.absolute, name);
      const stat = inspect(process, absolute, search.follows === 'L');
      const above = realPath === undefined ? ancestors : [...ancestors, realPath];
      if (stat)
        await walk({ start: found.start, path: joinPath(found.path, name), absolute, stat, depth: found.depth + 1 }, test, search, above);
    }
  if (search.isDepthFirst) await visit();
}
