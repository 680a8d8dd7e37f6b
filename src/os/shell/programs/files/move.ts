/** mv moves files. It refuses to move a directory into itself, or to replace a file with a link to that file. */
import { FileError } from '#host';
import { applet, type Tool } from '../../applet.ts';
import { failureText } from '../../messages.ts';
import { baseName, resolvePath } from '../../paths.ts';
import { DESTINATION_OPTIONS, destinationName, isInside, isSameFile, readDestination, readOverwritePolicy } from './destination.ts';

/** Returns an error message if `source` can't be moved to the destination `shown`. Throws FileError where rename(2) would fail. */
function findMoveError({ files, cwd, isBusybox }: Tool, source: string, shown: string): string | undefined {
  const [from, to] = [resolvePath(cwd, source), resolvePath(cwd, shown)];
  const stat = files.stat(from, { follow: false });
  if (!stat) return `${isBusybox ? "can't rename" : 'cannot stat'} '${source}': No such file or directory`;
  if (isSameFile(files, from, to)) return `'${source}' and '${shown}' are the same file`;
  if (['.', '..'].includes(baseName(source))) throw new FileError('EBUSY', from);
  if (stat.kind === 'directory' && isInside(files, to, from))
    return isBusybox ? `can't rename '${source}': Invalid argument` : `cannot move '${source}' to a subdirectory of itself, '${shown}'`;
  const existing = files.stat(to, { follow: false });
  if (existing && existing.kind !== 'directory' && stat.kind === 'directory')
    return `cannot overwrite non-directory '${shown}' with directory '${source}'`;
  if (existing?.kind === 'directory' && stat.kind !== 'directory') return `cannot overwrite directory '${shown}' with non-directory`;
  if (stat.kind !== 'directory' && (shown.endsWith('/') || source.endsWith('/'))) throw new FileError('ENOTDIR', to);
  return undefined;
}

export const mv = applet(
  { flags: 'fnviubT', values: 'tS', long: { ...DESTINATION_OPTIONS, 'no-clobber': 'n' }, longOptionalValues: ['backup', 'update'] },
  async (process, options) => {
    const { files, cwd, isBusybox } = process;
    const overwriting = readOverwritePolicy(process, options, ['f', 'i', 'n']);
    const destination = readDestination(process, options);
    const moved = new Set<string>();
    /** Moves one file. Returns an error message if it can't. Throws FileError. */
    const move = async (source: string, shown: string): Promise<string | undefined> => {
      const [from, to] = [resolvePath(cwd, source), resolvePath(cwd, shown)];
      const existing = files.stat(to, { follow: false });
      if (existing && !(await overwriting.allows(shown, files.stat(from, { follow: false })!, existing))) return undefined;
      const backup = existing && overwriting.backupSuffix(to);
      if (moved.has(to) && !backup && !isBusybox) return `will not overwrite just-created '${shown}' with '${source}'`;
      if (backup && isSameFile(files, from, to + backup)) return `backing up '${shown}' might destroy source;  '${source}' not moved`;
      if (backup) files.rename(to, to + backup);
      files.rename(from, to);
      moved.add(to);
      const note = backup ? ` (backup: '${shown}${backup}')` : '';
      if (options.has('v')) await process.stdout.write(`${isBusybox ? '' : 'renamed '}'${source}' -> '${shown}'${note}\n`);
      return undefined;
    };
    let status = 0;
    for (const source of destination.sources) {
      const shown = destinationName(destination, source);
      let problem: string | undefined;
      try {
        problem = findMoveError(process, source, shown) ?? (await move(source, shown));
      } catch (error) {
        problem = `${isBusybox ? `can't rename '${source}'` : `cannot move '${source}' to '${shown}'`}: ${failureText(error)}`;
      }
      if (problem === undefined) continue;
      await process.stderr.write(`mv: ${problem}\n`);
      status = 1;
    }
    return status;
  },
);
