/** The `set` builtin changes the shell's options and positional parameters, or lists its variables. */
import type { Builtin, RunningShell } from '../running-shell.ts';
import { isOnByDefault, isOptionOn, SET_OPTIONS } from '../shell-options.ts';
import type { ShellState } from '../state.ts';
import { invalidOption, printLines, refuse, refuseUsage, warnOfNoEffect } from './builtin.ts';
import { listVariables } from './declare.ts';

/**
 * Options that the lab doesn't implement. Changing one only prints a warning, because an error would end a script that works in a real
 * shell.
 */
const WITHOUT_EFFECT = /^(debug|emacs|ignoreeof|interactive.*|keyword|nolog|notify|onecmd|posix|privileged|stdin|vi)$/;

export async function changeOption(shell: RunningShell, name: string, isOn: boolean): Promise<void> {
  const { state } = shell;
  state.options[name] = isOn;
  const isIgnored = WITHOUT_EFFECT.test(name) || (state.isInteractive ? name === 'monitor' : name.startsWith('hist'));
  if (isIgnored && isOn !== isOnByDefault(state, name)) await warnOfNoEffect(shell, 'set', isOn ? name : `turning off ${name}`);
}

/** Formats an option as `set -o` lists it or, with `asCommand`, as `set +o` does. */
export const optionLine = (state: ShellState, name: string, asCommand: boolean, isOn = isOptionOn(state, name)): string =>
  asCommand ? `set ${isOn ? '-' : '+'}o ${name}` : `${name.padEnd(15)}${state.dialect === 'bash' ? '\t' : ' '}${isOn ? 'on' : 'off'}`;

async function run(args: readonly string[], shell: RunningShell): Promise<number> {
  if (args.length === 0) return listVariables(shell);
  const { state } = shell;
  const { dialect } = state;
  const known = SET_OPTIONS[state.isLenient ? 'bash' : dialect];
  const names = [...known.keys()];
  const rest = [...args];
  const changes: [sign: string, name: string | undefined][] = [];
  while (/^(\+|-(?!-?$))/.test(rest[0] ?? '')) {
    const [sign = '', ...letters] = rest.shift()!;
    for (const letter of letters) {
      const name = names.find((candidate) => known.get(candidate) === letter);
      if (!name && letter !== 'o') return refuseUsage(shell, 'set', invalidOption((dialect === 'dash' ? '-' : sign) + letter));
      changes.push([sign, name ?? (dialect === 'bash' && /^([-+]|$)/.test(rest[0] ?? '') ? undefined : rest.shift())]);
    }
  }
  for (const [sign, name] of changes) {
    if (name === undefined) {
      const title = dialect === 'dash' && sign === '-' ? ['Current option settings'] : [];
      await printLines(shell, [...title, ...names.map((option) => optionLine(state, option, sign === '+'))]);
    } else if (known.has(name)) await changeOption(shell, name, sign === '-');
    else if (dialect === 'ash') return shell.complain(`illegal option ${sign}o ${name}`, 'set').then(() => 1);
    else return refuse(shell, 'set', { bash: `${name}: invalid option name`, dash: `Illegal option -o ${name}` }, 2);
  }
  const separator = rest[0]?.startsWith('-') && rest.shift();
  if (separator === '-') Object.assign(state.options, { xtrace: false, verbose: false });
  if (separator === '--' || rest.length > 0) {
    state.positional = rest;
    if (dialect !== 'bash') state.getopts = { index: 1, offset: 0 };
  }
  return 0;
}

export const set: Builtin = { name: 'set', letters: `${[...SET_OPTIONS.bash.values()].join('')}o:`, run };
