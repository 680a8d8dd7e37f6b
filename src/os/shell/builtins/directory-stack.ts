/** bash's stack of directories: pushd, popd and dirs. The working directory is always on top. */
import type { RunningShell } from '../running-shell.ts';
import { variableText } from '../state.ts';
import { printLines, refuse, refuseUsage, type BuiltinBody } from './builtin.ts';
import { enter } from './directories.ts';

const stackOf = ({ state }: RunningShell): string[] => [state.cwd, ...state.directories];

function withTilde(path: string, { state }: RunningShell): string {
  const home = variableText(state, 'HOME') ?? '';
  return home.length > 1 && `${path}/`.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path;
}

const printStack = (shell: RunningShell): Promise<number> =>
  printLines(shell, [
    stackOf(shell)
      .map((path) => withTilde(path, shell))
      .join(' '),
  ]);

/** Calls `use` with the stack index that `+N` or `-N` refers to. */
function withIndex(shell: RunningShell, command: string, word: string, use: (index: number) => Promise<number>): Promise<number> {
  if (!/^[-+]\d+$/.test(word))
    return refuseUsage(shell, command, `${word}: invalid ${/^[-+]/.test(word) ? 'number' : command === 'dirs' ? 'option' : 'argument'}`);
  const { length } = shell.state.directories;
  const index = Number(word) + (word.startsWith('-') ? length : 0);
  if (index >= 0 && index <= length && (length > 0 || command !== 'popd')) return use(index);
  const shown = command === 'dirs' ? word.slice(1) : word;
  return refuse(shell, command, length === 0 ? 'directory stack empty' : `${shown}: directory stack index out of range`);
}

export const dirs: BuiltinBody = ({ operands }, shell) => {
  const has = (letter: string): boolean => operands.includes(`-${letter}`);
  const word = operands.find((operand) => !/^-[-clpv]$/.test(operand));
  const lines = stackOf(shell).map(
    (path, at) => (has('v') ? `${String(at).padStart(2)}  ` : '') + (has('l') ? path : withTilde(path, shell)),
  );
  if (has('c') && /^[-+]\d+$/.test(word ?? '+0')) {
    shell.state.directories = [];
    return Promise.resolve(0);
  }
  if (word !== undefined) return withIndex(shell, 'dirs', word, (index) => printLines(shell, [lines[index]!]));
  return printLines(shell, has('p') || has('v') ? lines : [lines.join(' ')]);
};

async function replaceStack(shell: RunningShell, command: string, [top = '', ...rest]: string[], enters: boolean): Promise<number> {
  if (enters && (await enter(top, shell, command)) !== 0) return 1;
  shell.state.directories = rest;
  return printStack(shell);
}

export const pushd: BuiltinBody = async ({ operands }, shell) => {
  const { state } = shell;
  const stays = operands.includes('-n');
  const [word, extra] = operands.filter((operand) => !/^-[-n]$/.test(operand));
  const stack = stackOf(shell);
  if (word === undefined) {
    if (stays) return 0;
    return stack.length < 2
      ? refuse(shell, 'pushd', 'no other directory')
      : replaceStack(shell, 'pushd', [stack[1]!, ...stack.toSpliced(1, 1)], true);
  }
  if (/^[-+]./.test(word) && operands[0] !== '--')
    return withIndex(shell, 'pushd', word, async (index) => {
      const rotated = [...stack.slice(index), ...stack.slice(0, index)];
      state.directories = rotated.slice(1);
      return stays ? 0 : replaceStack(shell, 'pushd', rotated, true);
    });
  if (stays) return replaceStack(shell, 'pushd', stack.toSpliced(1, 0, word), false);
  if (extra !== undefined) return refuse(shell, 'pushd', 'too many arguments');
  const target = word === '-' ? variableText(state, 'OLDPWD') : word;
  if (target === undefined) return refuse(shell, 'pushd', 'OLDPWD not set');
  if (word === '-') await printLines(shell, [target]);
  return replaceStack(shell, 'pushd', [target, ...stack], true);
};

export const popd: BuiltinBody = ({ operands }, shell) =>
  withIndex(shell, 'popd', operands.find((operand) => !/^-[-n]$/.test(operand)) ?? '+0', (index) =>
    replaceStack(shell, 'popd', stackOf(shell).toSpliced(index, 1), index === 0 && !operands.includes('-n')),
  );
