/** The `trap` builtin sets and lists the commands that run on a signal, an error or the shell's exit. */
import type { Dialect } from '../dialect.ts';
import { singleQuoted } from '../quoting.ts';
import type { Builtin } from '../running-shell.ts';
import { updateSignalHandlers } from '../traps.ts';
import { forEachOperand, printLines, refuseUsage, withOptions } from './builtin.ts';
import { signalNamed, SIGNALS, signalTable } from './signals.ts';

const EVENTS = { bash: ['DEBUG', 'ERR', 'RETURN'], ash: ['ERR'], dash: [] };

const trapNamed = (word: string, dialect: Dialect): string | undefined =>
  signalNamed(word, dialect) ?? EVENTS[dialect].find((name) => name === word.toUpperCase());

export const trap: Builtin = withOptions('trap', { bash: 'lp', dash: '' }, async ({ has, operands }, shell) => {
  const { state } = shell;
  const dialect = state.isLenient ? 'bash' : state.dialect;
  const nameOf = (word: string): string | undefined => trapNamed(word, dialect);
  const forEachSignal = (words: readonly string[], action: (name: string) => unknown): Promise<number> =>
    forEachOperand(words, async (word) => {
      const name = nameOf(word);
      if (name) await action(name);
      else if (dialect === 'dash') await shell.writer(2).write(`trap: ${word}: bad trap\n`);
      else await shell.complain(`${word}: invalid signal specification`, 'trap');
      return name ? 0 : 1;
    });
  if (has('l')) return printLines(shell, signalTable(dialect));
  const [first, ...rest] = operands;
  if (first === undefined || has('p'))
    return forEachSignal(first === undefined ? [...SIGNALS, ...EVENTS[dialect]] : operands, (name) => {
      const action = (state.parentTraps ?? state.traps).get(name);
      const prefix = dialect === 'bash' && SIGNALS.indexOf(name) > 0 ? 'SIG' : '';
      return action !== undefined && printLines(shell, [`trap -- ${singleQuoted(action, dialect)} ${prefix}${name}`]);
    });
  if (rest.length === 0 && !nameOf(first) && dialect === 'bash') return refuseUsage(shell, 'trap');
  const hasAction = rest.length > 0 && !(/^\d+$/.test(first) && (dialect === 'ash' || nameOf(first)));
  const words = hasAction ? rest : operands;
  state.parentTraps = undefined;
  // dash stops at the first name that it doesn't know.
  return forEachSignal(words.slice(0, (dialect === 'dash' && words.findIndex((word) => !nameOf(word)) + 1) || undefined), (name) => {
    if (hasAction && first !== '-') state.traps.set(name, first);
    else state.traps.delete(name);
    updateSignalHandlers(shell, name);
  });
});
