/** Builtins that declare variables: export, readonly, local, declare and typeset. */
import { ShellExit } from '../control-flow.ts';
import { arithmeticValueOf } from '../references.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { demandWritable, makeLocal, setVariable, variableText, type Variable } from '../state.ts';
import { isName, refuse } from './builtin.ts';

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

async function printDeclarations(mode: DeclareMode, words: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  let status = 0;
  const names = words.length ? words : [...state.variables.keys()].sort();
  const wanted = (variable: Variable): boolean =>
    words.length > 0 || ((!mode.exported || variable.exported) && (!mode.readonly || variable.readonly));
  for (const name of names) {
    const variable = state.variables.get(name);
    if (!variable) status = await refuse(shell, mode.name, `${name}: not found`);
    else if (wanted(variable)) await shell.writer(1).write(declaration(name, variable));
  }
  return status;
}

/** A function may hide its caller's read-only local variable, but not a read-only global one. */
const hidesLocal = (mode: DeclareMode, name: string, { state: { scopes } }: RunningShell): boolean =>
  mode.local === true && !scopes.at(-1)?.has(name) && scopes.some((scope) => scope.has(name));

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
  if (printing) return printDeclarations(mode, words, shell);
  if (mode.name === 'local' && state.scopes.length === 0)
    return refuse(shell, 'local', { bash: 'can only be used in a function', dash: 'not in a function' });
  let status = 0;
  for (const word of words) {
    if (word === '-' && mode.name === 'local') {
      state.optionsAtReturn ??= { ...state.options };
      continue;
    }
    const [, name, append, text] = /^([^=+]*)(\+)?(?:=([^]*))?$/.exec(word) ?? [undefined, word, undefined, undefined];
    if (!isName(name!)) {
      status = await refuse(shell, mode.name, { bash: `\`${word}': not a valid identifier`, dash: `${name}: bad variable name` });
      continue;
    }
    if (text !== undefined && state.variables.get(name!)?.readonly && !hidesLocal(mode, name!, shell)) {
      if (state.dialect !== 'bash') demandWritable(state, name!);
      await shell.complain(`${name}: readonly variable`, mode.local ? mode.name : undefined);
      if (state.options.errexit && !mode.local) throw new ShellExit(1);
      status = 1;
      continue;
    }
    if (mode.local && !global && state.scopes.length > 0) makeLocal(state, name!);
    if (text !== undefined) {
      const old = append ? (variableText(state, name!) ?? '') : '';
      setVariable(
        state,
        name!,
        becomes === 'integer' ? String(await arithmeticValueOf(text, shell, { command: mode.name, ends: 'outer-line' })) : old + text,
      );
    } else if (!state.variables.has(name!) || (array && state.variables.get(name!)!.value === undefined)) {
      const made = { value: array ? new Map<number | string, string>() : undefined, exported: false, readonly: false };
      state.variables.set(name!, array === 'associative' ? { ...made, isAssociative: true } : made);
    }
    const variable = state.variables.get(name!)!;
    if (becomes) {
      variable.becomes = becomes;
      // The attribute also applies to the current value.
      if (typeof variable.value === 'string') setVariable(state, name!, variable.value);
    }
    if (exported !== undefined) variable.exported = exported;
    if (readonly) variable.readonly = true;
  }
  return status;
}

const declaring = (mode: DeclareMode): Builtin => ({ name: mode.name, run: (args, shell) => declare(mode, args, shell) });

export const declarationBuiltins: readonly Builtin[] = [
  declaring({ name: 'export', exported: true }),
  declaring({ name: 'readonly', readonly: true }),
  declaring({ name: 'local', local: true }),
  declaring({ name: 'declare', local: true }),
  declaring({ name: 'typeset', local: true }),
];
