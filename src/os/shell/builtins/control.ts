/** Control flow builtins: break, continue, return, exit, eval, source, exec, true, false and `:`. */
import { descriptorOfPath, FileError, readAll } from '#host';
import { withoutByteOrderMark } from '#stdlib';
import { FunctionReturn, LoopControl, ShellError, ShellExit } from '../control-flow.ts';
import { openForReading, readerOf, tryStat } from '../io.ts';
import { prepareLaunch } from '../launch.ts';
import { checkNestingLimit } from '../limits.ts';
import { fileErrorText } from '../messages.ts';
import { resolvePath } from '../paths.ts';
import { executableKey } from '../program.ts';
import { runNamed } from '../simple-command.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { refuse, refuseUsage, withOptions } from './builtin.ts';
import { untilReturn, updateSignalHandlers } from '../traps.ts';
import { isShoptOn } from '../shell-options.ts';

/** Paths where real images keep scripts to be sourced. If the image simulates unknown commands, sourcing a missing file there succeeds. */
const SCRIPT_LIBRARY = /^\/(opt|usr)\/|\/bin\/activate$/;

const statusOf = (text: string | undefined, shell: RunningShell): number =>
  text === undefined
    ? shell.state.status
    : shell.state.dialect === 'dash' && Number(text) >= 0
      ? Number(text)
      : Number(BigInt(text) & 255n);

async function leave(name: 'exit' | 'return', args: readonly string[], shell: RunningShell): Promise<number> {
  const isBash = shell.state.dialect === 'bash';
  if (isBash && args[0] === '--') args = args.slice(1);
  const [word = '0'] = args;
  if (!/^\s*[-+]?\d{1,19}\s*$/.test(word) || !(isBash || /^\s*\+?\d{1,10}\s*$/.test(word) || shell.state.isLenient)) {
    await refuse(shell, name, { bash: `${args[0]}: numeric argument required`, dash: `Illegal number: ${args[0]}` });
    throw name === 'exit' ? new ShellExit(2) : new FunctionReturn(2);
  }
  const status = statusOf(args[0], shell);
  const { state } = shell;
  if (args.length > 1 && state.dialect === 'bash') throw new ShellError('too many arguments', { command: name, ends: 'outer-line' });
  if (name === 'return' && state.dialect === 'bash' && state.calls.length === 0 && state.sources === 0)
    return refuse(shell, 'return', "can only `return' from a function or sourced script", 2);
  throw name === 'exit' ? new ShellExit(status & 255) : new FunctionReturn(status);
}

const loop = (kind: 'break' | 'continue'): Builtin => ({
  name: kind,
  run: async (args, shell) => {
    if (shell.state.loops === 0) {
      if (shell.state.dialect === 'bash') await refuse(shell, kind, "only meaningful in a `for', `while', or `until' loop");
      return 0;
    }
    const [count = '1'] = args;
    const { state } = shell;
    const dash = `Illegal number: ${count}`;
    if (!/^[-+]?\d+$/.test(count))
      throw new ShellError(
        { bash: `${count}: numeric argument required`, dash },
        { command: kind, status: 128 | state.status, ends: 'input' },
      );
    if (args.length > 1 && state.dialect === 'bash') throw new ShellError('too many arguments', { command: kind, ends: 'outer-line' });
    const levels = Math.min(Number(count), state.loops);
    state.status = levels > 0 ? 0 : await refuse(shell, kind, { bash: `${count}: loop count out of range`, dash });
    throw levels > 0 ? new LoopControl(kind, levels) : new LoopControl('break', state.loops);
  },
});

async function refuseSource(name: string, path: string, { code }: FileError, shell: RunningShell): Promise<number> {
  const reason = fileErrorText(code);
  const isBash = shell.state.dialect === 'bash';
  if (code === 'EISDIR') return isBash ? refuse(shell, name, `${path}: is a directory`) : 0;
  if (isBash) return refuse(shell, path, reason);
  if (!path.includes('/')) return refuse(shell, name, `${path}: not found`);
  const isDash = shell.state.dialect === 'dash';
  return refuse(
    shell,
    name,
    isDash ? `cannot open ${path}: ${code === 'ENOENT' ? 'No such file' : reason}` : `can't open '${path}': ${reason}`,
  );
}

/**
 * Resolves the file for `source`. A name without a slash is looked up in PATH first, skipping the lab's built-in programs, whose files
 * contain no script.
 */
function findSourced(name: string, { state, place: { files, cwd, path = '' } }: RunningShell): string {
  const candidates =
    name.includes('/') || !isShoptOn(state, 'sourcepath', true)
      ? []
      : path.split(':').map((directory) => resolvePath(cwd, `${directory || '.'}/${name}`));
  const isScript = (file: string): boolean => tryStat(files, file)?.kind === 'file' && executableKey(files.readText(file)) === undefined;
  return candidates.find(isScript) ?? resolvePath(cwd, name);
}

async function source(name: string, args: readonly string[], shell: RunningShell): Promise<number> {
  const [path, ...rest] = args;
  const { state } = shell;
  if (path === undefined) return state.dialect === 'dash' ? 0 : refuseUsage(shell, name, { bash: 'filename argument required', dash: '' });
  checkNestingLimit('source', name, state.sources + 1);
  const hasArguments = rest.length > 0 && (state.dialect !== 'dash' || state.isLenient);
  const { outer } = shell.stack.enter('builtin', () => ({ outer: state.positional }));
  const run = (text: string): Promise<number> => untilReturn(shell, () => shell.runText(text, { kind: 'source', name: path }));
  state.sources++;
  try {
    if (shell.stack.next) return await run('');
    if (hasArguments) state.positional = rest;
    // Sourcing one of an image's own scripts succeeds without doing anything, because the lab implements them as programs with no script
    // text.
    const isProgram = (): boolean => executableKey(shell.host.process.files.readText(path)) !== undefined;
    if (shell.host.programs.unknownCommand && SCRIPT_LIBRARY.test(path) && path.startsWith('/') && isProgram()) return 0;
    const reader = descriptorOfPath(path) === 0 ? readerOf(shell.io, 0) : openForReading(shell.files, findSourced(path, shell));
    const text = await shell.job.untilSignalled(readAll(reader));
    return await run(withoutByteOrderMark(text));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (error.code === 'ENOENT' && shell.host.programs.unknownCommand && SCRIPT_LIBRARY.test(path)) return 0;
    return await refuseSource(name, path, error, shell);
  } finally {
    state.sources--;
    if (hasArguments) state.positional = outer;
  }
}

async function evaluate(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  checkNestingLimit('eval', 'eval', state.evals + 1);
  state.evals++;
  try {
    return await shell.runText(args.join(' '), { kind: 'eval', name: 'eval' });
  } finally {
    state.evals--;
  }
}

async function exec(args: readonly string[], shell: RunningShell): Promise<number> {
  const [name, ...rest] = args;
  if (name === undefined) return 0;
  const launch = prepareLaunch(name, rest, shell.host.programs, shell.place);
  if (!shell.stack.next && !shell.host.builtins.has(name) && !launch?.program) {
    const { state } = shell;
    const status = launch?.code ?? 127;
    if (launch && state.dialect === 'bash') await shell.complain(`${resolvePath(state.cwd, name)}: ${launch.reason}`);
    else await shell.complain(`${name}: ${status === 127 ? 'not found' : 'Permission denied'}`, 'exec');
    if (state.isInteractive && !state.isSubshell) return status;
    throw new ShellExit(status);
  }
  if (shell.state.traps.delete('EXIT')) updateSignalHandlers(shell, 'EXIT');
  // The lab's `exec` starts a child instead of replacing the shell. Forward TERM, so that a server started this way still receives it.
  if (shell.host.programs.unknownCommand && name !== 'sleep' && name !== 'tail')
    shell.host.process.onSignal('TERM', () => shell.job.children.forEach((child) => child.kill('TERM')));
  throw new ShellExit(await runNamed(name, rest, shell, { functions: false }));
}

export const controlBuiltins: readonly Builtin[] = [
  { name: ':', run: () => Promise.resolve(0) },
  { name: 'true', run: () => Promise.resolve(0) },
  { name: 'false', run: () => Promise.resolve(1) },
  loop('break'),
  loop('continue'),
  { name: 'return', run: (args, shell) => leave('return', args, shell) },
  { name: 'exit', run: (args, shell) => leave('exit', args, shell) },
  {
    name: 'logout',
    run: (args, shell) =>
      shell.state.mode === 'prompt' ? leave('exit', args, shell) : refuse(shell, 'logout', "not login shell: use `exit'"),
  },
  withOptions('eval', { bash: '', dash: '*' }, ({ operands }, shell) => evaluate(operands, shell)),
  ...['source', '.'].map((name) => withOptions(name, '', ({ operands }, shell) => source(name, operands, shell))),
  withOptions('exec', { bash: '', dash: '*', ash: '' }, ({ operands }, shell) => exec(operands, shell)),
];
