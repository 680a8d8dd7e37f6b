/** Builtins about the working directory: cd, pwd, and bash's stack of directories (pushd, popd, dirs). */
import { FileError } from '#host';
import { failureText } from '../messages.ts';
import { resolvePath } from '../paths.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { setVariable, variableText } from '../state.ts';
import { refuse } from './builtin.ts';

/** Goes to a directory, or tells as `command` why not. */
async function enter(target: string, shell: RunningShell, command: string): Promise<number> {
  const { state, files } = shell;
  const path = resolvePath(state.cwd, target || '.');
  try {
    const stat = files.stat(path);
    if (stat?.kind !== 'directory') throw new FileError(stat ? 'ENOTDIR' : 'ENOENT', path);
  } catch (error) {
    const reason = failureText(error);
    const words = { bash: `${target}: ${reason}`, dash: `can't cd to ${target}`, ash: `can't cd to ${target}: ${reason}` };
    return refuse(shell, command, words, state.dialect === 'bash' ? 1 : 2);
  }
  setVariable(state, 'OLDPWD', state.cwd, true);
  state.cwd = path;
  setVariable(state, 'PWD', path, true);
  return 0;
}

async function cd(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  const words = args.filter((arg) => arg !== '--' && arg !== '-P' && arg !== '-L');
  if (words.length > 1 && state.dialect === 'bash') return refuse(shell, 'cd', 'too many arguments');
  const target = words[0] ?? variableText(state, 'HOME');
  if (target === undefined) return refuse(shell, 'cd', 'HOME not set');
  if (target !== '-') return enter(target, shell, 'cd');
  const last = variableText(state, 'OLDPWD');
  if (last === undefined) return refuse(shell, 'cd', 'OLDPWD not set');
  await shell.writer(1).write(`${last}\n`);
  return enter(last, shell, 'cd');
}

async function pwd(_args: readonly string[], shell: RunningShell): Promise<number> {
  await shell.writer(1).write(`${shell.state.cwd}\n`);
  return 0;
}

async function dirs(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  if (args[0] === '-c') state.directories.length = 0;
  const home = variableText(state, 'HOME') ?? '';
  const shown = [state.cwd, ...state.directories].map((path) =>
    home !== '' && (path === home || path.startsWith(`${home}/`)) ? `~${path.slice(home.length)}` : path,
  );
  await shell.writer(1).write(args[0] === '-c' ? '' : `${shown.join(' ')}\n`);
  return 0;
}

async function pushd(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  const [target = state.directories.shift()] = args;
  if (target === undefined) return refuse(shell, 'pushd', 'no other directory');
  const from = state.cwd;
  const status = await enter(target, shell, 'pushd');
  if (status !== 0) return status;
  state.directories.unshift(from);
  return dirs([], shell);
}

async function popd(_args: readonly string[], shell: RunningShell): Promise<number> {
  const target = shell.state.directories.shift();
  if (target === undefined) return refuse(shell, 'popd', 'directory stack empty');
  const status = await enter(target, shell, 'popd');
  return status === 0 ? dirs([], shell) : status;
}

/** The builtins of this file. */
export const directoryBuiltins: readonly Builtin[] = [
  { name: 'cd', run: cd },
  { name: 'pwd', run: pwd },
  { name: 'pushd', run: pushd },
  { name: 'popd', run: popd },
  { name: 'dirs', run: dirs },
];
