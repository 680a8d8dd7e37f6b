/** The options of `set` and `shopt`: which ones each shell has, and whether they're on. */
import type { Dialect } from './dialect.ts';
import type { ShellState } from './state.ts';

/** Parses a space-separated list of `name` or `name:letter` into a map from name to letter. */
const table = (text: string): ReadonlyMap<string, string | undefined> =>
  new Map(text.split(/\s+/).map((entry) => entry.split(':') as [string, string]));

/** The names and letters of `set`, in the order of `set -o`. */
export const SET_OPTIONS: Readonly<Record<Dialect, ReturnType<typeof table>>> = {
  bash: table(`allexport:a braceexpand:B emacs errexit:e errtrace:E functrace:T hashall:h histexpand:H history ignoreeof
    interactive-comments keyword:k monitor:m noclobber:C noexec:n noglob:f nolog notify:b nounset:u onecmd:t physical:P pipefail posix
    privileged:p verbose:v vi xtrace:x`),
  ash: table(`errexit:e noglob:f ignoreeof:I monitor:m noexec:n xtrace:x verbose:v noclobber:C allexport:a notify:b nounset:u errtrace:E
    vi pipefail`),
  dash: table(`errexit:e noglob:f ignoreeof:I interactive:i monitor:m noexec:n stdin:s xtrace:x verbose:v vi:V emacs:E noclobber:C
    allexport:a notify:b nounset:u privileged:p nolog debug`),
};

export const isOnByDefault = ({ isInteractive }: ShellState, name: string): boolean =>
  /^(braceexpand|hashall|interactive-comments)$/.test(name) ||
  (isInteractive && /^(emacs|histexpand|history|monitor|interactive)$/.test(name));

export const isOptionOn = (state: ShellState, name: string): boolean =>
  SET_OPTIONS[state.dialect].has(name) && (state.options[name] ?? isOnByDefault(state, name));

/** Returns `$-`. */
export function optionLetters(state: ShellState): string {
  const { dialect, isInteractive, mode } = state;
  const letters = [...SET_OPTIONS[dialect]].map(([name, letter]) => isOptionOn(state, name) && letter);
  letters.push(isInteractive && 'i', mode === 'argument' && dialect !== 'dash' && 'c', mode === 'stdin' && 's');
  const order = { bash: 'abefhikmnptuvxBCEHPTcs', ash: 'EubaCvxcsnmiIfe', dash: 'pubaCEVvxsnmiIfe' }[dialect];
  return [...order].filter((letter) => letters.includes(letter)).join('');
}

/** Whether a `shopt` option is on. `state.shopt` holds `name` after `shopt -s`, and `-name` after `shopt -u`. */
export const isShoptOn = ({ shopt }: ShellState, name: string, byDefault: boolean): boolean =>
  byDefault ? !shopt.has(`-${name}`) : shopt.has(name);

export const expandsAliases = (state: ShellState): boolean =>
  state.dialect !== 'bash' || isShoptOn(state, 'expand_aliases', state.mode === 'prompt' || state.mode === 'stdin');
