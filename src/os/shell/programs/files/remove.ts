/** Programs that remove files: rm, rmdir, unlink. */
import { FileError, type FileStat } from '#host';
import { applet, MisuseError, type GivenOptions, type Tool } from '../../applet.ts';
import { createConfirm, type Confirm } from '../../confirm.ts';
import { readKeyword } from '../../options.ts';
import { baseName, directoryName, joinPath, resolvePath } from '../../paths.ts';
import { forEachOperand, needOperands } from './operands.ts';

const isDotName = (operand: string): boolean => ['.', '..'].includes(baseName(operand));

export const rmdir = applet(
  { flags: 'pv', long: { parents: 'p', verbose: 'v' }, longFlags: ['ignore-fail-on-non-empty'] },
  async (process, options) => {
    needOperands(process, options.operands);
    const { files, cwd } = process;
    /** Removes one directory, and returns whether that succeeded. */
    const remove = async (name: string): Promise<boolean> => {
      if (options.has('v')) await process.stdout.write(`rmdir: removing directory, '${name}'\n`);
      const path = resolvePath(cwd, name);
      const stat = files.stat(path, { follow: false });
      if (!stat) throw new FileError('ENOENT', path);
      if (stat.kind !== 'directory') throw new FileError('ENOTDIR', path);
      if (baseName(name) === '.') throw new FileError('EINVAL', path);
      if (files.list(path).length > 0) {
        if (options.has('ignore-fail-on-non-empty')) return false;
        throw new FileError('ENOTEMPTY', path);
      }
      files.remove(path, { recursive: true });
      return true;
    };
    return forEachOperand(
      process,
      options.operands,
      { gnu: (operand) => `failed to remove '${operand}'`, busybox: (operand) => `'${operand}'` },
      async (_path, operand) => {
        let name = operand;
        while ((await remove(name)) && options.has('p')) {
          name = directoryName(name);
          if (name === '.' || name === '/') return;
        }
      },
    );
  },
);

type Prompting = 'never' | 'once' | 'always';

/** The most operands that a non-recursive `rm -I` removes without asking. */
const UNPROMPTED_OPERANDS_MAX = 3;

/** The settings of one run of rm. */
interface Removal {
  readonly process: Tool;
  readonly options: GivenOptions;
  readonly isRecursive: boolean;
  readonly ignoresMissing: boolean;
  /** Set if each file needs a confirmation. */
  readonly confirm: Confirm | undefined;
}

/** Decides when rm asks for confirmation. If several of -f, -i, -I and --interactive are given, the last one wins. */
function readPrompting({ sequence }: GivenOptions): { prompting: Prompting; ignoresMissing: boolean } {
  let prompting: Prompting = 'never';
  let ignoresMissing = false;
  for (const { name, value } of sequence) {
    if (name === 'f') [prompting, ignoresMissing] = ['never', true];
    else if (name === 'i' || name === 'I') [prompting, ignoresMissing] = [name === 'i' ? 'always' : 'once', false];
    else if (name === 'interactive') {
      const keywords = { never: 'never', no: 'never', none: 'never', once: 'once', always: 'always', yes: 'always' } as const;
      prompting = readKeyword<Prompting>('--interactive', value || 'always', keywords);
      ignoresMissing &&= prompting === 'never';
    }
  }
  return { prompting, ignoresMissing };
}

/** The kind of a file as rm's question names it. */
function describe({ kind, sizeBytes }: FileStat, isBusybox = false): string {
  if (kind === 'directory') return 'directory ';
  if (isBusybox) return '';
  if (kind === 'symlink') return 'symbolic link ';
  return sizeBytes === 0 ? 'regular empty file ' : 'regular file ';
}

/** Removes a file or a tree, with a question for each entry under -i. Returns whether it is gone. Throws FileError. */
async function removeTree(removal: Removal, path: string, shown: string): Promise<boolean> {
  const { process, confirm, options } = removal;
  const { files, isBusybox } = process;
  const stat = files.stat(path, { follow: false });
  if (!stat) throw new FileError('ENOENT', path);
  if (confirm) {
    const names = stat.kind === 'directory' ? files.list(path) : [];
    if (stat.kind === 'directory' && (names.length > 0 || isBusybox) && !(await confirm(`rm: descend into directory '${shown}'? `)))
      return false;
    let isEmptied = true;
    for (const name of names) if (!(await removeTree(removal, joinPath(path, name), joinPath(shown, name)))) isEmptied = false;
    if (!(await confirm(`rm: remove ${describe(stat, isBusybox)}'${shown}'? `))) return false;
    if (!isEmptied) throw new FileError('ENOTEMPTY', path);
  } else if (options.has('v') && stat.kind === 'directory')
    for (const name of files.list(path)) await removeTree(removal, joinPath(path, name), joinPath(shown, name));
  files.remove(path, { recursive: true });
  if (options.has('v'))
    await process.stdout.write(`removed ${stat.kind === 'directory' ? `directory${isBusybox ? ':' : ''} ` : ''}'${shown}'\n`);
  return true;
}

/** Returns an error message if rm refuses to even try to remove an operand. */
function findRefusal({ process, options, isRecursive }: Removal, operand: string): string | undefined {
  const path = resolvePath(process.cwd, operand);
  if (isDotName(operand) && (isRecursive || options.has('d')))
    return process.isBusybox ? "can't remove '.' or '..'" : `refusing to remove '.' or '..' directory: skipping '${operand}'`;
  if (path === '/' && isRecursive && options.last('preserve-root', 'no-preserve-root')?.name !== 'no-preserve-root')
    return `it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe`;
  if (process.isBusybox && !isRecursive && process.files.stat(path, { follow: false })?.kind === 'directory')
    return `'${operand}' is a directory`;
  return undefined;
}

async function removeOperand(removal: Removal, path: string, operand: string): Promise<void> {
  const { files } = removal.process;
  const stat = files.stat(path, { follow: false });
  // Reject a file or a link if the operand ends in a slash, which can only name a directory.
  if (!stat || (operand.endsWith('/') && stat.kind !== 'directory')) {
    if (removal.ignoresMissing && stat?.kind !== 'symlink') return;
    throw new FileError(stat ? 'ENOTDIR' : 'ENOENT', path);
  }
  if (stat.kind === 'directory' && !removal.isRecursive) {
    if (!removal.options.has('d')) throw new FileError('EISDIR', path);
    if (files.list(path).length > 0) throw new FileError('ENOTEMPTY', path);
  }
  await removeTree(removal, path, operand);
}

export const rm = applet(
  {
    flags: 'rRfivdI',
    long: { recursive: 'r', force: 'f', dir: 'd', verbose: 'v' },
    longFlags: ['preserve-root', 'no-preserve-root'],
    longOptionalValues: ['interactive'],
  },
  async (process, options) => {
    const { prompting, ignoresMissing } = readPrompting(options);
    const { operands } = options;
    if (!ignoresMissing) needOperands(process, operands);
    const isRecursive = options.has('r') || options.has('R');
    const confirm = createConfirm(process);
    if (prompting === 'once' && (isRecursive || operands.length > UNPROMPTED_OPERANDS_MAX)) {
      const counted = `${operands.length} argument${operands.length === 1 ? '' : 's'}`;
      if (!(await confirm(`rm: remove ${counted}${isRecursive ? ' recursively' : ''}? `))) return 0;
    }
    const removal: Removal = { process, options, isRecursive, ignoresMissing, confirm: prompting === 'always' ? confirm : undefined };
    let isRefused = false;
    const status = await forEachOperand(
      process,
      operands,
      { gnu: (operand) => `cannot remove '${operand}'`, busybox: (operand) => `can't remove '${operand}'` },
      async (path, operand) => {
        const refusal = findRefusal(removal, operand);
        if (refusal === undefined) return removeOperand(removal, path, operand);
        isRefused = true;
        await process.stderr.write(`rm: ${refusal}\n`);
      },
    );
    return isRefused ? 1 : status;
  },
);

export const unlink = applet({}, async (process, { operands }) => {
  needOperands(process, operands);
  if (operands.length > 1) throw new MisuseError(process.isBusybox ? '' : `extra operand '${operands[1]!}'`);
  return forEachOperand(
    process,
    operands,
    { gnu: (operand) => `cannot unlink '${operand}'`, busybox: (operand) => `can't remove file '${operand}'` },
    (path, operand) => {
      const stat = process.files.stat(path, { follow: false });
      if (!stat) throw new FileError('ENOENT', path);
      if (stat.kind === 'directory') throw new FileError('EISDIR', path);
      if (operand.endsWith('/')) throw new FileError('ENOTDIR', path);
      process.files.remove(path);
    },
  );
});
