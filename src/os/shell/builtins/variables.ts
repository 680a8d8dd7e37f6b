/** Builtins about variables: export, declare, local, readonly, unset, shift, set, getopts, let. */
import { ShellExit } from '../control-flow.ts';
import { arithmeticValueOf } from '../expand.ts';
import { readText } from '../input.ts';
import { readerOf } from '../io.ts';
import { quoteForShell } from '../parameter.ts';
import { makeLocal, setVariable, variableText, type ShellOptions, type Variable } from '../state.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { isName, refuse, refuseUnknownOption } from './builtin.ts';
import { read } from './read.ts';

function declaration(name: string, variable: Variable): string {
  const letters =
    `${variable.value instanceof Map ? (variable.isAssociative ? 'A' : 'a') : ''}${variable.becomes?.[0] ?? ''}${variable.readonly ? 'r' : ''}${variable.exported ? 'x' : ''}` ||
    '-';
  if (variable.value instanceof Map) {
    const items = [...variable.value].map(([index, text]) => `[${index}]="${text}"`).join(' ');
    return `declare -${letters} ${name}=(${items})\n`;
  }
  return `declare -${letters} ${name}${variable.value === undefined ? '' : `="${variable.value.replace(/[\\"$`]/g, '\\$&')}"`}\n`;
}

interface DeclareMode {
  readonly name: string;
  readonly exported?: boolean;
  readonly readonly?: boolean;
  readonly local?: boolean;
}

async function declare(mode: DeclareMode, args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  let { exported, readonly } = mode;
  let printing = args.length === 0;
  let becomes: Variable['becomes'];
  let array: 'indexed' | 'associative' | undefined;
  let global = false;
  const words: string[] = [];
  for (const arg of args) {
    if (words.length > 0 || !/^[-+][A-Za-z]+$/.test(arg)) {
      if (arg !== '--') words.push(arg);
      continue;
    }
    if (arg.includes('p')) printing = true;
    if (arg.includes('x') || (mode.name === 'export' && arg === '-n')) exported = arg.startsWith('-') && arg !== '-n';
    if (arg.includes('r')) readonly = true;
    if (arg.includes('i')) becomes = 'integer';
    if (arg.includes('l')) becomes = 'lower';
    if (arg.includes('u')) becomes = 'upper';
    if (arg.includes('g')) global = true;
    if (/[aA]/.test(arg)) array = arg.includes('A') ? 'associative' : 'indexed';
    if (arg.includes('f')) return 0;
  }
  if (printing) {
    const names = words.length ? words : [...state.variables.keys()].sort();
    const wanted = (variable: Variable): boolean =>
      words.length > 0 || ((!mode.exported || variable.exported) && (!mode.readonly || variable.readonly));
    for (const name of names) {
      const variable = state.variables.get(name);
      if (variable && wanted(variable)) await shell.writer(1).write(declaration(name, variable));
    }
    return 0;
  }
  if (mode.name === 'local' && state.scopes.length === 0) return refuse(shell, 'local', 'can only be used in a function');
  let status = 0;
  for (const word of words) {
    const [, name, append, text] = /^([^=+]*)(\+)?(?:=([^]*))?$/.exec(word) ?? [undefined, word, undefined, undefined];
    if (!isName(name!)) {
      status = await refuse(
        shell,
        mode.name,
        { bash: `\`${word}': not a valid identifier`, dash: `${name}: bad variable name` },
        state.dialect === 'bash' ? 1 : 2,
      );
      continue;
    }
    if (mode.local && !global && state.scopes.length > 0) makeLocal(state, name!);
    if (text !== undefined) {
      const old = append ? (variableText(state, name!) ?? '') : '';
      setVariable(state, name!, becomes === 'integer' ? String(await arithmeticValueOf(text, shell)) : old + text);
    } else if (!state.variables.has(name!) || (array && state.variables.get(name!)!.value === undefined)) {
      const made = { value: array ? new Map<number | string, string>() : undefined, exported: false, readonly: false };
      state.variables.set(name!, array === 'associative' ? { ...made, isAssociative: true } : made);
    }
    const variable = state.variables.get(name!)!;
    if (becomes) {
      variable.becomes = becomes;
      // What it holds becomes so as well.
      if (typeof variable.value === 'string') setVariable(state, name!, variable.value);
    }
    if (exported !== undefined) variable.exported = exported;
    if (readonly) variable.readonly = true;
  }
  return status;
}

const declaring = (mode: DeclareMode): Builtin => ({ name: mode.name, run: (args, shell) => declare(mode, args, shell) });

async function unset(args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  const refusal = refuseUnknownOption(shell, 'unset', args, 'fnv');
  if (refusal) return refusal;
  const functionsOnly = args[0] === '-f';
  for (const name of args.filter((arg) => !arg.startsWith('-'))) {
    const element = /^(\w+)\[(.+)\]$/.exec(name);
    const value = element ? state.variables.get(element[1]!)?.value : undefined;
    if (element && value instanceof Map) value.delete(state.variables.get(element[1]!)?.isAssociative ? element[2]! : Number(element[2]));
    else if (!functionsOnly && state.variables.get(name)?.readonly)
      return refuse(shell, 'unset', `${name}: cannot unset: readonly variable`);
    else if (functionsOnly || (!state.variables.delete(name) && args[0] !== '-v')) state.functions.delete(name);
  }
  return 0;
}

async function shift(args: readonly string[], shell: RunningShell): Promise<number> {
  const count = Number(args[0] ?? 1);
  if (!Number.isInteger(count) || count < 0) return refuse(shell, 'shift', `${args[0]}: numeric argument required`);
  if (count > shell.state.positional.length) {
    if (shell.state.dialect !== 'dash') return 1;
    await refuse(shell, 'shift', "can't shift that many");
    throw new ShellExit(2);
  }
  shell.state.positional = shell.state.positional.slice(count);
  return 0;
}

const LETTER_OPTIONS: Readonly<Record<string, keyof ShellOptions>> = {
  e: 'errexit',
  u: 'nounset',
  x: 'xtrace',
  f: 'noglob',
  n: 'noexec',
  C: 'noclobber',
};
const NAMED_OPTIONS: readonly (keyof ShellOptions)[] = ['errexit', 'noclobber', 'noexec', 'noglob', 'nounset', 'pipefail', 'xtrace'];
/** Options of bash that change nothing here. */
const ACCEPTED_OPTIONS = [
  'emacs',
  'vi',
  'history',
  'monitor',
  'posix',
  'braceexpand',
  'hashall',
  'allexport',
  'verbose',
  'errtrace',
  'functrace',
  'histexpand',
  'ignoreeof',
  'notify',
];

async function refuseOption(shell: RunningShell, name: string | undefined, given: string): Promise<number> {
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
        else if (!ACCEPTED_OPTIONS.includes(name)) return refuseOption(shell, name, `${arg} ${name}`);
      } else if (!'abhkmptvBEHPT'.includes(letter)) return refuseOption(shell, undefined, arg);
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
  const lines = (await readText(readerOf(shell.io, 0))).match(/[^\n]*\n|[^\n]+$/g) ?? [];
  shell.state.variables.set(name, {
    value: new Map(lines.map((line, index) => [index, strip ? line.replace(/\n$/, '') : line])),
    exported: false,
    readonly: false,
  });
  return 0;
}

async function evaluateLet(args: readonly string[], shell: RunningShell): Promise<number> {
  if (args.length === 0) return refuse(shell, 'let', 'expression expected');
  let value = 0;
  for (const arg of args) value = await arithmeticValueOf(arg, shell);
  return value === 0 ? 1 : 0;
}

/** The builtins of this file. */
export const variableBuiltins: readonly Builtin[] = [
  declaring({ name: 'export', exported: true }),
  declaring({ name: 'readonly', readonly: true }),
  declaring({ name: 'local', local: true }),
  declaring({ name: 'declare', local: true }),
  declaring({ name: 'typeset', local: true }),
  { name: 'unset', run: unset },
  { name: 'shift', run: shift },
  { name: 'set', run: set },
  { name: 'read', run: read },
  { name: 'getopts', run: getopts },
  { name: 'mapfile', run: mapfile },
  { name: 'readarray', run: mapfile },
  { name: 'let', run: evaluateLet },
];
