/** The `compgen` builtin lists the names, files or given words that start with a prefix. */
import { expandAsHereDocument } from '../expand.ts';
import { expandPathname, matchesPattern, quotePattern } from '../pattern.ts';
import { commandNames } from '../program.ts';
import type { RunningShell } from '../running-shell.ts';
import { environmentOf } from '../state.ts';
import { isName, printLines, refuse, type BuiltinBody } from './builtin.ts';
import { KEYWORDS } from './names.ts';

/** Returns the candidates for each `-A ACTION`, in bash's order. Each but `function` has a short option too: `-a` means `-A alias`. */
function actionsOf({ state, host, files, place }: RunningShell, prefix: string): Record<string, () => string[]> {
  const sorted = (names: ReadonlyMap<string, unknown>): string[] => [...names.keys()].sort();
  const paths = (end: string): string[] => expandPathname(quotePattern(prefix) + end, files, state.cwd, new Set(['dotglob']));
  return {
    alias: () => sorted(state.aliases),
    builtin: () => sorted(host.builtins),
    export: () => Object.keys(environmentOf(state)).filter(isName).sort(),
    function: () => sorted(state.functions),
    keyword: () => KEYWORDS,
    variable: () => sorted(state.variables).filter(isName),
    command: () =>
      [sorted(state.aliases), KEYWORDS, sorted(state.functions), sorted(host.builtins), commandNames(host.programs, place)].flat(),
    file: () => paths('*'),
    directory: () => paths('*/').map((path) => path.slice(0, -1)),
  };
}

export const compgen: BuiltinBody = async ({ has, value, values, sequence, operands: [prefix = ''] }, shell) => {
  const actions = actionsOf(shell, prefix);
  const unknown = values('A').find((name) => !Object.hasOwn(actions, name));
  if (unknown !== undefined) return refuse(shell, 'compgen', `${unknown}: invalid action name`, 2);
  const isChosen = (name: string): boolean => values('A').includes(name) || (name !== 'function' && has(name[0]!));
  const fits = (word: string): boolean => word !== '' && word.startsWith(prefix);
  const filter = value('X') ?? '';
  const found = [
    ...Object.entries(actions).flatMap(([name, list]) => (isChosen(name) ? list().filter(fits) : [])),
    ...(value('G') ? expandPathname(value('G')!, shell.files, shell.state.cwd, shell.state.shopt) : []),
    ...(await expandAsHereDocument(value('W') ?? '', shell)).split(/\s+/).filter(fits),
  ].filter((word) => matchesPattern(word, filter.replace(/^!/, '')) === filter.startsWith('!'));
  await printLines(
    shell,
    found.map((word) => `${value('P') ?? ''}${word}${value('S') ?? ''}`),
  );
  return Number(found.length === 0 && sequence.some(({ name }) => name));
};
