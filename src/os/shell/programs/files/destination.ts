/** Shared code for cp, mv and ln: resolving the destination, and handling an existing file there (-i, -n, -u, -b). */
import type { Files, FileStat } from '#host';
import { MisuseError, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { createConfirm } from '../../confirm.ts';
import { readKeyword } from '../../options.ts';
import { baseName, canonicalPath, directoryName, joinPath, resolvePath } from '../../paths.ts';

/** The long options that cp, mv and ln share. Each program also declares `--backup`, which has an optional value. */
export const DESTINATION_OPTIONS = {
  force: 'f',
  interactive: 'i',
  verbose: 'v',
  suffix: 'S',
  'target-directory': 't',
  'no-target-directory': 'T',
} as const;

/** Where the sources go: into a directory, or to one name. */
export interface Destination {
  readonly sources: readonly string[];
  readonly target: string;
  readonly isDirectory: boolean;
}

/** Reads the operands, -t and -T. Without `follow`, a symbolic link to a directory isn't treated as a directory. Throws UsageError. */
export function readDestination(process: Tool, options: GivenOptions, follow = true): Destination {
  const { operands } = options;
  const { isBusybox } = process;
  const kindOf = (name: string): string | undefined => process.files.stat(resolvePath(process.cwd, name), { follow })?.kind;
  const reasonFor = (name: string): string => (kindOf(name) ? 'Not a directory' : 'No such file or directory');
  const given = options.value('t');
  if (operands.length === 0) throw new MisuseError(isBusybox ? '' : 'missing file operand');
  if (given !== undefined) {
    if (options.values('t').length > 1) throw new UsageError('multiple target directories specified');
    if (options.has('T')) throw new UsageError('cannot combine --target-directory (-t) and --no-target-directory (-T)');
    if (kindOf(given) !== 'directory') throw new UsageError(`target directory '${given}': ${reasonFor(given)}`);
    return { sources: operands, target: given, isDirectory: true };
  }
  const target = operands.at(-1)!;
  if (operands.length === 1) throw new MisuseError(isBusybox ? '' : `missing destination file operand after '${target}'`);
  if (operands.length > 2 && options.has('T')) throw new MisuseError(isBusybox ? 'too many arguments' : `extra operand '${operands[2]!}'`);
  const isDirectory = !options.has('T') && kindOf(target) === 'directory';
  if (operands.length > 2 && !isDirectory)
    throw new UsageError(isBusybox ? `can't stat '${target}': No such file or directory` : `target '${target}': ${reasonFor(target)}`);
  return { sources: operands.slice(0, -1), target, isDirectory };
}

/** Returns a source's destination path as messages show it. Copying `a` into the directory `d` gives `d/a`. */
export function destinationName({ target, isDirectory }: Destination, source: string): string {
  if (!isDirectory) return target;
  // Treat a source named `..` like `.`, so that its contents go into the target and not into the target's parent.
  return joinPath(target, baseName(source) === '..' ? '.' : baseName(source));
}

/** Resolves the symbolic links in a path's directories, but not in its last component. */
export const entryPath = (files: Files, path: string): string =>
  resolvePath(canonicalPath(files, directoryName(path)) ?? directoryName(path), baseName(path));

/** Whether replacing `to` would destroy `from`, because both name the same file or `from` is a link to `to`. */
export const isSameFile = (files: Files, from: string, to: string): boolean =>
  [entryPath(files, from), canonicalPath(files, from)].includes(entryPath(files, to));

/** Whether `path` is `directory` or is inside it, after resolving links in their parent directories. */
export const isInside = (files: Files, path: string, directory: string): boolean =>
  joinPath(entryPath(files, path), '').startsWith(joinPath(entryPath(files, directory), ''));

type BackupControl = 'none' | 'simple' | 'existing' | 'numbered';

const BACKUP_CONTROLS: Readonly<Record<string, BackupControl>> = {
  none: 'none',
  off: 'none',
  simple: 'simple',
  never: 'simple',
  existing: 'existing',
  nil: 'existing',
  numbered: 'numbered',
  t: 'numbered',
};

/** The policy for a destination file that already exists. */
export interface OverwritePolicy {
  readonly makesBackups: boolean;
  /** Whether the file may be replaced; under -i the user decides. */
  allows(shown: string, source: FileStat, existing: FileStat): Promise<boolean>;
  /** Returns the suffix for the file's backup, or undefined if backups are off. */
  backupSuffix(path: string): string | undefined;
}

/** Reads -n, -u, -i, -b, -S and --backup. Of the `overriding` options, only the last one given counts. Throws UsageError. */
export function readOverwritePolicy(
  process: Tool,
  options: GivenOptions,
  overriding: readonly string[],
  verb = 'overwrite',
): OverwritePolicy {
  const update = readKeyword('--update', options.value('update') || (options.last('u', 'update') ? 'older' : 'all'), {
    all: 'all',
    none: 'none',
    older: 'older',
  });
  const mode = options.last(...overriding)?.name;
  const control = options.last('b', 'backup', 'S')
    ? readKeyword('backup type', options.value('backup') || process.env['VERSION_CONTROL'] || 'existing', BACKUP_CONTROLS)
    : 'none';
  if (control !== 'none' && mode === 'n') throw new MisuseError('options --backup and --no-clobber are mutually exclusive');
  const suffix = options.value('S') ?? process.env['SIMPLE_BACKUP_SUFFIX'];
  const confirm = createConfirm(process);
  return {
    makesBackups: control !== 'none',
    async allows(shown, source, existing) {
      if (mode === 'n' || update === 'none') return false;
      if (update === 'older' && source.kind !== 'directory' && existing.modifiedMs >= source.modifiedMs) return false;
      return mode !== 'i' || confirm(`${process.name}: ${verb} '${shown}'? `);
    },
    backupSuffix(path) {
      if (control === 'none') return undefined;
      const prefix = `${baseName(path)}.~`;
      const highest = process.files
        .list(directoryName(path))
        .filter((name) => name.startsWith(prefix))
        .reduce((most, name) => Math.max(most, Number(/^(\d+)~$/.exec(name.slice(prefix.length))?.[1] ?? 0)), 0);
      if (control === 'numbered' || (control === 'existing' && highest > 0)) return `.~${highest + 1}~`;
      return suffix && !suffix.includes('/') ? suffix : '~';
    },
  };
}
