/** cp copies files, and refuses to copy a directory into itself. There are no hard links in the lab, so -l makes a copy. */
import { FileError, type FileStat } from '#host';
import { applet, MisuseError, type GivenOptions, type Tool } from '../../applet.ts';
import { failureText } from '../../messages.ts';
import { readKeyword } from '../../options.ts';
import { createPace, type Pace } from '../../pace.ts';
import { canonicalPath, directoryName, joinPath, resolvePath } from '../../paths.ts';
import { mountPointsOf } from '../system/mounts.ts';
import {
  DESTINATION_OPTIONS,
  destinationName,
  entryPath,
  isInside,
  isSameFile,
  readDestination,
  readOverwritePolicy,
  type OverwritePolicy,
} from './destination.ts';

/** The settings and state of one run of cp. */
interface CopyContext {
  readonly process: Tool;
  readonly options: GivenOptions;
  readonly overwriting: OverwritePolicy;
  readonly isRecursive: boolean;
  readonly pace: Pace;
  /** Directories whose content is left out (-x). */
  readonly mountPoints: ReadonlySet<string>;
  /** The files that this run has written. GNU cp refuses to overwrite them with a later source of the same name. */
  readonly written: Set<string>;
  status: number;
}

/** A source and its destination, as messages show them. */
interface Pair {
  readonly source: string;
  readonly shown: string;
  /** During a recursive copy, the top-level destination directory. It's skipped, so that it isn't copied into itself. */
  readonly top?: string;
}

function followsLinks({ options, isRecursive }: CopyContext, isOperand: boolean): boolean {
  const choice = options.last('L', 'P', 'H', 'd', 'a')?.name;
  return choice === undefined ? !isRecursive : choice === 'L' || (choice === 'H' && isOperand);
}

/** Returns an error message if a source can't be copied to its destination. */
function findCopyError(context: CopyContext, { source, shown }: Pair, stat: FileStat): string | undefined {
  const { files, cwd, isBusybox } = context.process;
  const [from, to] = [resolvePath(cwd, source), resolvePath(cwd, shown)];
  const existing = files.stat(to);
  if (stat.kind === 'directory' && !context.isRecursive) return `${isBusybox ? '' : '-r not specified; '}omitting directory '${source}'`;
  if (isSameFile(files, from, to) || (stat.kind !== 'symlink' && canonicalPath(files, from) === canonicalPath(files, to)))
    return `'${source}' and '${shown}' are the same file`;
  if (stat.kind === 'directory') {
    if (!existing || existing.kind === 'directory') return undefined;
    return isBusybox ? `target '${shown}' is not a directory` : `cannot overwrite non-directory '${shown}' with directory '${source}'`;
  }
  if (files.stat(to, { follow: stat.kind !== 'symlink' })?.kind === 'directory')
    return isBusybox ? `can't create '${shown}': Is a directory` : `cannot overwrite directory '${shown}' with non-directory`;
  if (shown.endsWith('/'))
    return `${isBusybox || existing ? `${isBusybox ? "can't" : 'cannot'} stat` : 'cannot create regular file'} '${shown}': Not a directory`;
  if (context.options.has('s') && !source.startsWith('/') && directoryName(to) !== cwd)
    return `${shown}: can make relative symbolic links only in current directory`;
  return undefined;
}

/** Copies a file or a link. Returns an error message if it refuses to. Throws FileError. */
async function copyFile(context: CopyContext, { source, shown, top }: Pair, stat: FileStat): Promise<string | undefined> {
  const { process, options, overwriting, written } = context;
  const { files, cwd } = process;
  const [from, to] = [resolvePath(cwd, source), resolvePath(cwd, shown)];
  const existing = files.stat(to) ?? files.stat(to, { follow: false });
  if (existing && !(await overwriting.allows(shown, stat, existing))) return undefined;
  const backup = existing && overwriting.backupSuffix(to);
  if (top === undefined && written.has(to) && !backup && !process.isBusybox)
    return `will not overwrite just-created '${shown}' with '${source}'`;
  if (backup && isSameFile(files, from, to + backup)) return `backing up '${shown}' might destroy source;  '${source}' not copied`;
  if (existing && !backup && options.last('s', 'l') && !options.last('f', 'i'))
    return options.has('s')
      ? `cannot create symbolic link '${shown}' to '${source}': File exists`
      : `cannot create hard link '${shown}' to '${source}': File exists`;
  const content = stat.kind === 'symlink' || options.has('s') ? undefined : files.readBytes(from);
  if (backup) files.rename(to, to + backup);
  else if (existing && !content) files.remove(to);
  if (content) files.write(to, content, { mode: files.stat(to)?.mode ?? stat.mode });
  else files.symlink(options.has('s') ? source : files.readLink(from), to);
  if (content) keepAttributes(context, to, stat);
  written.add(to);
  if (options.has('v')) await process.stdout.write(`'${source}' -> '${shown}'${backup ? ` (backup: '${shown}${backup}')` : ''}\n`);
  return undefined;
}

function keepAttributes({ process, options }: CopyContext, path: string, stat: FileStat): void {
  if (!options.last('a', 'p', 'preserve')) return;
  process.files.changeMode(path, stat.mode);
  process.files.changeTime(path, stat.modifiedMs);
}

/** Copies a directory and all that is in it. Returns the problem, if there is one. Throws FileError. */
async function copyDirectory(context: CopyContext, { source, shown, top }: Pair, stat: FileStat): Promise<string | undefined> {
  const { process } = context;
  const { files, cwd } = process;
  const [from, to] = [resolvePath(cwd, source), resolvePath(cwd, shown)];
  // List the names before copying anything, so that a copy made inside the source isn't copied again.
  const names = top !== undefined && context.mountPoints.has(from) ? [] : files.list(from);
  if (!files.stat(to)) {
    files.makeDirectory(to, { mode: stat.mode });
    if (context.options.has('v')) await process.stdout.write(`'${source}' -> '${shown}'\n`);
  }
  const destination = top ?? entryPath(files, to);
  for (const name of names)
    if (entryPath(files, joinPath(from, name)) !== destination)
      await copy(context, { source: joinPath(source, name), shown: joinPath(shown, name), top: destination });
  keepAttributes(context, to, stat);
  if (top !== undefined || !isInside(files, to, from)) return undefined;
  return process.isBusybox
    ? `recursion detected, omitting directory '${shown}'`
    : `cannot copy a directory, '${source}', into itself, '${shown}'`;
}

/** Copies one source and prints what went wrong. */
async function copy(context: CopyContext, pair: Pair): Promise<void> {
  const { process } = context;
  const { source, shown, top } = pair;
  await context.pace.spend();
  const follow = source.endsWith('/') || followsLinks(context, top === undefined);
  const stat = process.files.stat(resolvePath(process.cwd, source), { follow });
  let problem: string | undefined;
  try {
    if (!stat) problem = `${process.isBusybox ? "can't" : 'cannot'} stat '${source}': No such file or directory`;
    else problem = findCopyError(context, pair, stat);
    if (stat && problem === undefined) {
      if (top === undefined && context.options.has('parents'))
        process.files.makeDirectory(directoryName(resolvePath(process.cwd, shown)), { recursive: true });
      problem = await (stat.kind === 'directory' ? copyDirectory : copyFile)(context, pair, stat);
    }
  } catch (error) {
    // Pass a symbolic link loop up to the top level, or it would be reported again at every level of the recursion.
    if (top !== undefined && error instanceof FileError && error.code === 'ELOOP') throw error;
    const kind = stat?.kind === 'directory' ? 'directory' : 'regular file';
    problem = `${process.isBusybox ? `can't create '${shown}'` : `cannot create ${kind} '${shown}'`}: ${failureText(error)}`;
  }
  if (problem === undefined) return;
  await process.stderr.write(`cp: ${problem}\n`);
  context.status = 1;
}

const ATTRIBUTES = ['mode', 'timestamps', 'ownership', 'links', 'context', 'xattr', 'all'];

export const cp = applet(
  {
    flags: 'rRafpvnLPHduixlsbT',
    values: 'tS',
    long: { ...DESTINATION_OPTIONS, recursive: 'r', archive: 'a', 'no-clobber': 'n', dereference: 'L', 'no-dereference': 'P' },
    longFlags: ['parents'],
    longOptionalValues: ['backup', 'update', 'preserve'],
  },
  async (process, options) => {
    for (const attribute of options.values('preserve').flatMap((list) => (list === '' ? [] : list.split(','))))
      readKeyword('--preserve', attribute, Object.fromEntries(ATTRIBUTES.map((name) => [name, name])));
    const overwriting = readOverwritePolicy(process, options, ['i', 'n']);
    const destination = readDestination(process, options);
    if (options.has('parents') && !destination.isDirectory) throw new MisuseError('with --parents, the destination must be a directory');
    const context: CopyContext = {
      process,
      options,
      overwriting,
      isRecursive: options.last('r', 'R', 'a') !== undefined,
      pace: createPace(process),
      mountPoints: options.has('x') ? mountPointsOf(process) : new Set(),
      written: new Set(),
      status: 0,
    };
    for (const source of new Set(destination.sources)) {
      const shown = options.has('parents')
        ? joinPath(destination.target, source.replace(/^\/+/, ''))
        : destinationName(destination, source);
      await copy(context, { source, shown });
    }
    return context.status;
  },
);
