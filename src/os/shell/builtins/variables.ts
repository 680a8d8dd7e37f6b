/** Builtins about variables: unset, shift, set, getopts, let. */
import { expandArithmetic } from '../expand.ts';
import { keyOf, resolveKey, tryArithmetic } from '../references.ts';
import { readText } from '../input.ts';
import { readerOf } from '../io.ts';
import { quoteForShell } from '../parameter.ts';
import { demandWritable, setVariable, variableText, type ShellOptions } from '../state.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { refuse, refuseUnknownOption } from './builtin.ts';
import { read } from './read.ts';

async function unset(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  const refusal = refuseUnknownOption(shell, 'unset', args, 'fnv');
  if (refusal) {
    const status = await refusal;
    await shell.writer(2).write('unset: usage: unset [-f] [-v] [-n] [name ...]\n');
    return status;
  }
  const functionsOnly = args[0] === '-f';
  let status = 0;
  for (const word of args.filter((arg) => !arg.startsWith('-'))) {
    const [, name = word, subscript] = /^(\w+)\[(.+)\]$/.exec(word) ?? [];
    const { value, readonly } = state.variables.get(name) ?? {};
    if (readonly && !functionsOnly)
      status = await refuse(shell, 'unset', { bash: `${name}: cannot unset: readonly variable`, dash: `${name}: is read only` });
    else if (value instanceof Map && (subscript === '@' || subscript === '*')) value.clear();
    else if (value instanceof Map && subscript !== undefined) {
      const key = resolveKey(state, {
        name,
        key: await keyOf(name, /^'(.*)'$/.exec(subscript)?.[1] ?? (await expandArithmetic(subscript, shell)), shell),
      });
      if (key === undefined) status = await refuse(shell, 'unset', `[${subscript}]: bad array subscript`);
      else value.delete(key);
    } else if (functionsOnly || (!state.variables.delete(word) && args[0] !== '-v')) state.functions.delete(word);
  }
  return status;
}

async function shift(args: readonly string[], shell: RunningShell): Promise<number> {
  const count = Number(args[0] ?? 1);
  if (!Number.isInteger(count) || count < 0)
    return refuse(shell, 'shift', {
      bash: `${args[0]}: ${count < 0 ? 'shift count out of range' : 'numeric argument required'}`,
      dash: `Illegal number: ${args[0]}`,
    });
  if (count > shell.state.positional.length) return shell.state.dialect === 'dash' ? refuse(shell, 'shift', "can't shift that many") : 1;
  shell.state.positional = shell.state.positional.slice(count);
  return 0;
}

const LETTER_OPTIONS: Readonly<Record<string, keyof ShellOptions>> = {
  a: 'allexport',
  e: 'errexit',
  E: 'errtrace',
  u: 'nounset',
  x: 'xtrace',
  f: 'noglob',
  n: 'noexec',
  C: 'noclobber',
};
const NAMED_OPTIONS: readonly (keyof ShellOptions)[] = [
  'allexport',
  'errexit',
  'errtrace',
  'noclobber',
  'noexec',
  'noglob',
  'nounset',
  'pipefail',
  'xtrace',
];
/** Options of bash that change nothing here. */
const ACCEPTED_OPTIONS = [
  'emacs',
  'history',
  'monitor',
  'posix',
  'braceexpand',
  'hashall',
  'verbose',
  'functrace',
  'histexpand',
  'ignoreeof',
  'notify',
];
/** Turning one of these on prints a warning. An error would end a script that the real shell runs. */
const MISSING_OPTIONS = ['vi', 'nolog', 'debug', 'privileged', 'physical', 'keyword', 'onecmd'];

async function refuseOption(shell: RunningShell, name: string | undefined, given: string): Promise<number> {
  if (name !== undefined && shell.state.dialect === 'ash') {
    await shell.complain(`illegal option ${given}`, 'set');
    return 1;
  }
  const bash = name === undefined ? `${given}: invalid option` : `${name}: invalid option name`;
  await refuse(shell, 'set', { bash, dash: `Illegal option ${given}`, ash: `illegal option ${given}` });
  if (name === undefined && shell.state.dialect === 'bash')
    await shell.writer(2).write('set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]\n');
  return 2;
}

async function set(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  if (args.length === 0) {
    for (const [name, variable] of [...state.variables].sort(([a], [b]) => (a < b ? -1 : 1))) {
      if (typeof variable.value === 'string') await shell.writer(1).write(`${name}=${quoteForShell(variable.value)}\n`);
    }
    return 0;
  }
  for (let at = 0; at < args.length; at++) {
    const arg = args[at]!;
    if (arg === '--' || arg === '-') {
      state.positional = args.slice(at + 1);
      return 0;
    }
    if (!/^[-+]/.test(arg)) {
      state.positional = args.slice(at);
      return 0;
    }
    const on = arg.startsWith('-');
    for (const letter of arg.slice(1)) {
      const option = LETTER_OPTIONS[letter];
      if (option) state.options[option] = on;
      else if (letter === 'o') {
        const name = args[++at];
        if (name === undefined)
          for (const known of NAMED_OPTIONS) await shell.writer(1).write(`${known.padEnd(15)}\t${state.options[known] ? 'on' : 'off'}\n`);
        else if ((NAMED_OPTIONS as readonly string[]).includes(name) && !(name === 'pipefail' && state.dialect === 'dash'))
          state.options[name as keyof ShellOptions] = on;
        else if (MISSING_OPTIONS.includes(name)) {
          if (on) await shell.complain(`warning: ${name} has no effect in this lab`, 'set');
        } else if (!ACCEPTED_OPTIONS.includes(name)) return refuseOption(shell, name, `${arg} ${name}`);
      } else if (!'bhkmptvBHPT'.includes(letter)) return refuseOption(shell, undefined, arg);
    }
  }
  return 0;
}

/** getopts speaks for the script, not for a line of it. */
const printOption = (shell: RunningShell, bash: string, plain: string): Promise<void> =>
  shell.writer(2).write(shell.state.dialect === 'bash' ? `${shell.state.scriptName}: ${bash}\n` : `${plain}\n`);

async function getopts(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  const [spec = '', name = 'opt', ...given] = args;
  const words = given.length ? given : state.positional;
  const position = Number(variableText(state, 'OPTIND') ?? 1);
  const offset = Number(variableText(state, '__getopts') ?? 1);
  const word = words[position - 1];
  const finish = (): number => {
    setVariable(state, name, '?');
    return 1;
  };
  if (word === undefined || !/^-./.test(word) || word === '--') {
    if (word === '--') setVariable(state, 'OPTIND', String(position + 1));
    return finish();
  }
  const letter = word[offset]!;
  const at = spec.replace(/^:/, '').indexOf(letter);
  const takes = spec.replace(/^:/, '')[at + 1] === ':';
  let next = offset + 1 < word.length ? position : position + 1;
  let nextOffset = offset + 1 < word.length ? offset + 1 : 1;
  if (at < 0) {
    setVariable(state, name, '?');
    if (spec.startsWith(':')) setVariable(state, 'OPTARG', letter);
    else {
      state.variables.delete('OPTARG');
      await printOption(shell, `illegal option -- ${letter}`, `Illegal option -${letter}`);
    }
  } else if (takes) {
    const value = offset + 1 < word.length ? word.slice(offset + 1) : words[position];
    next = offset + 1 < word.length ? position + 1 : position + 2;
    nextOffset = 1;
    setVariable(state, name, value === undefined ? (spec.startsWith(':') ? ':' : '?') : letter);
    setVariable(state, 'OPTARG', value ?? (spec.startsWith(':') ? letter : ''));
    if (value === undefined && !spec.startsWith(':'))
      await printOption(shell, `option requires an argument -- ${letter}`, `No arg for -${letter} option`);
  } else setVariable(state, name, letter);
  setVariable(state, 'OPTIND', String(next));
  setVariable(state, '__getopts', String(nextOffset));
  return 0;
}

async function mapfile(args: readonly string[], shell: RunningShell): Promise<number> {
  const strip = args.includes('-t');
  const name = args.find((arg) => !arg.startsWith('-')) ?? 'MAPFILE';
  demandWritable(shell.state, name);
  const lines = (await shell.job.untilSignalled(readText(readerOf(shell.io, 0)))).match(/[^\n]*\n|[^\n]+$/g) ?? [];
  shell.state.variables.set(name, {
    value: new Map(lines.map((line, index) => [index, strip ? line.replace(/\n$/, '') : line])),
    exported: false,
    readonly: false,
  });
  return 0;
}

async function evaluateLet(args: readonly string[], shell: RunningShell): Promise<number> {
  if (args.length === 0) return refuse(shell, 'let', 'expression expected');
  let value: bigint | undefined;
  for (const arg of args) {
    value = await tryArithmetic(arg, shell, 'let');
    if (value === undefined) return shell.state.dialect === 'bash' ? 1 : 2;
  }
  return value === 0n ? 1 : 0;
}

/** The builtins of this file. */
export const variableBuiltins: readonly Builtin[] = [
  { name: 'unset', run: unset },
  { name: 'shift', run: shift },
  { name: 'set', run: set },
  { name: 'read', run: read },
  { name: 'getopts', run: getopts },
  { name: 'mapfile', run: mapfile },
  { name: 'readarray', run: mapfile },
  { name: 'let', run: evaluateLet },
];
