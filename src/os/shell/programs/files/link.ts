/** ln. There are no hard links in the lab: without -s it makes a copy. */
import { FileError } from '#host';
import { applet, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { failureText } from '../../messages.ts';
import { directoryName, resolvePath } from '../../paths.ts';
import {
  DESTINATION_OPTIONS,
  destinationName,
  entryPath,
  isSameFile,
  readDestination,
  readOverwritePolicy,
  type OverwritePolicy,
} from './destination.ts';

/** Returns `path` relative to `directory`. Both must be absolute. */
function relativePath(directory: string, path: string): string {
  const [from, to] = [directory.split('/').filter(Boolean), path.split('/').filter(Boolean)];
  let shared = 0;
  while (shared < from.length && from[shared] === to[shared]) shared++;
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/') || '.';
}

/** Makes one link. Returns the problem, if there is one. Throws FileError. */
async function link(
  process: Tool,
  options: GivenOptions,
  overwriting: OverwritePolicy,
  target: string,
  shown: string,
): Promise<string | undefined> {
  const { files, cwd, isBusybox } = process;
  const [from, path] = [resolvePath(cwd, target), resolvePath(cwd, shown)];
  const isSymbolic = options.has('s');
  const stat = isSymbolic ? undefined : files.stat(from);
  if (!isSymbolic && !stat) return `${isBusybox ? target : `failed to access '${target}'`}: No such file or directory`;
  if (stat?.kind === 'directory') return isBusybox ? `${shown}: Operation not permitted` : `${target}: hard link not allowed for directory`;
  if (target === '') throw new FileError('ENOENT', path);
  const text = options.has('r') ? relativePath(directoryName(entryPath(files, path)), entryPath(files, from)) : target;
  const content = stat && files.readBytes(from);
  const existing = files.stat(path, { follow: false });
  if (shown.endsWith('/') && existing?.kind !== 'directory') throw new FileError(existing ? 'ENOTDIR' : 'ENOENT', path);
  if (existing) {
    if (!options.last('f', 'i') && !overwriting.makesBackups) throw new FileError('EEXIST', path);
    if (existing.kind === 'directory') return `${shown}: cannot overwrite directory`;
    if (existing.kind === 'file' && isSameFile(files, from, path)) return `'${target}' and '${shown}' are the same file`;
    if (!(await overwriting.allows(shown, existing, existing))) return undefined;
    const backup = overwriting.backupSuffix(path);
    if (backup) files.rename(path, path + backup);
    else files.remove(path);
  }
  if (content) files.write(path, content);
  else files.symlink(text, path);
  if (options.has('v')) await process.stdout.write(`'${shown}' ${isSymbolic ? '->' : '=>'} '${text}'\n`);
  return undefined;
}

export const ln = applet(
  {
    flags: 'sfinvbrT',
    values: 'tS',
    long: { ...DESTINATION_OPTIONS, symbolic: 's', relative: 'r', 'no-dereference': 'n' },
    longOptionalValues: ['backup'],
  },
  async (process, options) => {
    const isSymbolic = options.has('s');
    if (options.has('r') && !isSymbolic) throw new UsageError('cannot do --relative without --symbolic');
    const overwriting = readOverwritePolicy(process, options, ['f', 'i'], 'replace');
    const destination =
      options.operands.length === 1 && !options.last('t', 'T')
        ? { sources: options.operands, target: '.', isDirectory: true }
        : readDestination(process, options, !options.has('n') || options.operands.at(-1)?.endsWith('/'));
    let status = 0;
    for (const target of destination.sources) {
      const shown = destinationName(destination, target);
      let problem: string | undefined;
      try {
        problem = await link(process, options, overwriting, target, shown);
      } catch (error) {
        const reason = failureText(error);
        const namesTarget = isSymbolic ? target === '' : !(error instanceof FileError && error.code === 'EEXIST');
        const arrow = namesTarget ? ` ${isSymbolic ? '->' : '=>'} '${target}'` : '';
        problem = `${process.isBusybox ? shown : `failed to create ${isSymbolic ? 'symbolic' : 'hard'} link '${shown}'${arrow}`}: ${reason}`;
      }
      if (problem === undefined) continue;
      await process.stderr.write(`ln: ${problem}\n`);
      status = 1;
    }
    return status;
  },
);
