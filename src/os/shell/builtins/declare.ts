/** Builtins that declare variables and list them: export, readonly, local, declare and typeset. */
import { ShellExit } from '../control-flow.ts';
import { messageFor, type DialectMessage } from '../dialect.ts';
import { attributesOf, declarationOf, declaredValue, dollarQuoted, singleQuoted, tracedWord } from '../quoting.ts';
import { assignValue, keyOf } from '../references.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { checkWritable, exportFunction, functionVariable, makeLocal, targetOf, type ShellState, type Variable } from '../state.ts';
import {
  fail,
  forEachOperand,
  invalidName,
  invalidOption,
  isName,
  loadPart,
  printLines,
  refuse,
  refuseUsage,
  warnOfNoEffect,
} from './builtin.ts';

interface Declaration {
  readonly command: string;
  /** The option letters that were given with a minus sign. `off` has those with a plus sign. */
  readonly on: string;
  readonly off: string;
}

const importFunctionText = () => import('./function-text.ts');

export async function printFunction(name: string, shell: RunningShell): Promise<number> {
  return printLines(shell, [(await loadPart(shell, importFunctionText)).functionText(shell.state.functions.get(name)!)]);
}

const sortedVariables = ({ variables }: ShellState): [string, Variable][] =>
  [...variables].filter(([name]) => isName(name)).sort(([a], [b]) => (a < b ? -1 : 1));

/** Whether a builtin makes its variables local inside a function. `export` and `readonly` don't. */
const isScoped = (command: string): boolean => command !== 'export' && command !== 'readonly';

/** Implements `set` or `declare` without arguments. */
export async function listVariables(shell: RunningShell): Promise<number> {
  const { dialect, functions } = shell.state;
  const quote = (text: string): string =>
    dialect === 'bash' ? text && (dollarQuoted(text) ?? tracedWord(text, dialect)) : singleQuoted(text, dialect);
  for (const [name, variable] of sortedVariables(shell.state))
    if (variable.value !== undefined && !variable.isUnassigned)
      await printLines(shell, [`${name}=${typeof variable.value === 'string' ? quote(variable.value) : declaredValue(variable)}`]);
  return forEachOperand(dialect === 'bash' ? [...functions.keys()].sort() : [], (name) => printFunction(name, shell));
}

function listDeclarations({ command, on }: Declaration, shell: RunningShell): Promise<number> {
  const { state } = shell;
  const isWanted = ([name, variable]: [string, Variable]): boolean =>
    command === 'local'
      ? state.dialect === 'bash' && state.scopes.at(-1)!.has(name)
      : [/[aA]/g, /[ilnrux]/g].every((group) => on.match(group)?.some((letter) => attributesOf(variable).includes(letter)) ?? true);
  const lineOf = ([name, variable]: [string, Variable]): string =>
    state.dialect === 'bash'
      ? declarationOf(name, variable)
      : `${command} ${name}${typeof variable.value === 'string' ? `=${singleQuoted(variable.value, state.dialect)}` : ''}`;
  return printLines(shell, sortedVariables(state).filter(isWanted).map(lineOf));
}

function declareFunctions({ command, on, off }: Declaration, words: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  const isExported = (name: string): boolean => state.variables.has(functionVariable(name));
  const all = [...state.functions.keys()].filter((name) => (on.includes('x') ? isExported(name) : !on.includes('r'))).sort();
  return forEachOperand(words.length > 0 ? words : all, async (name) => {
    if (!state.functions.has(name)) {
      if (!isScoped(command)) return refuse(shell, command, `${name}: not a function`);
      if (on.includes('p')) return refuse(shell, command, `${name}: not found`);
      return name.includes('=') ? refuse(shell, command, "cannot use `-f' to make functions") : 1;
    }
    if (words.length > 0 && /[xr]/.test(on + off)) {
      if (on.includes('r')) await warnOfNoEffect(shell, command, 'making a function read-only');
      if (on.includes('x')) exportFunction(state, name);
      if (off.includes('x')) state.variables.delete(functionVariable(name));
      return 0;
    }
    const isFull = words.length === 0 || on.includes('p');
    if (!on.includes('F')) await printFunction(name, shell);
    const line = isFull ? `declare -f${isExported(name) ? 'x' : ''} ${name}` : name;
    return printLines(shell, on.includes('F') || (isFull && isExported(name)) ? [line] : []);
  });
}

/** Sets the variable's type attributes in `on` and clears those in `off`. Returns an error message if the change isn't allowed. */
export function changeType(variable: Variable, on: string, off = ''): string | undefined {
  const { value, isAssociative } = variable;
  if (value instanceof Map) {
    if (off.includes(isAssociative ? 'A' : 'a')) return 'cannot destroy array variables in this way';
    if (on.includes(isAssociative ? 'a' : 'A'))
      return `cannot convert ${isAssociative ? 'associative to indexed' : 'indexed to associative'} array`;
    if (on.includes('n')) return 'reference variable cannot be an array';
  } else if (/a/i.test(on)) {
    variable.isAssociative = on.includes('A');
    variable.isUnassigned = value === undefined;
    variable.value = new Map(value === undefined ? [] : [[variable.isAssociative ? '0' : 0, value]]);
  }
  for (const type of ['lower', 'upper', 'integer'] as const)
    if (on.includes(type[0]!) && variable.becomes !== 'integer') variable.becomes = type;
  if ((variable.becomes && off.includes(variable.becomes[0]!)) || /l.*u|u.*l/.test(on)) delete variable.becomes;
  return undefined;
}

/** Returns the variable that a declaration refers to, and creates it if necessary. */
export function declaredVariable(state: ShellState, { command, on, off }: Declaration, name: string): Variable {
  if (isScoped(command) && !on.includes('g')) makeLocal(state, name);
  const target = (on + off).includes('n') ? name : targetOf(state, name);
  if (!state.variables.has(target)) state.variables.set(target, { value: undefined, exported: false, readonly: false });
  return state.variables.get(target)!;
}

async function declareVariable(declaration: Declaration, word: string, shell: RunningShell): Promise<number> {
  const { state } = shell;
  const { command, on, off } = declaration;
  if (word === '-' && command === 'local') {
    state.optionsAtReturn ??= { ...state.options };
    return 0;
  }
  const [, name = '', subscript, append, text] = /^(\w+)(?:\[(.+?)\])?(?:(\+)?=([^]*))?$/.exec(word) ?? [];
  const isPlain = state.dialect !== 'bash' && !state.isLenient;
  const left = word.split('=')[0]!;
  if (!isName(isPlain ? left : name) || (subscript && !isScoped(command)))
    return refuse(shell, command, invalidName(subscript ? left : word, left));
  // A function may hide its caller's read-only local variable, but not a read-only global one.
  const hides = isScoped(command) && !on.includes('g') && state.scopes.at(-1)?.has(name) === false && !isPlain;
  if (
    state.variables.get(name)?.readonly &&
    (hides
      ? !state.scopes.some((scope) => scope.has(name))
      : text !== undefined || (command === 'local' && state.dialect === 'ash') || (off.includes('r') && isScoped(command)))
  ) {
    if (state.dialect !== 'bash') checkWritable(state, name);
    await shell.complain(`${name}: readonly variable`, isScoped(command) || /a/i.test(on) ? command : undefined);
    if (command === 'export') state.variables.get(name)!.exported = !off;
    if (state.options.errexit && !isScoped(command)) throw new ShellExit(1);
    return 1;
  }
  if (on.includes('n') && text !== undefined) {
    if (!isName(text)) return refuse(shell, command, text ? `\`${text}': invalid variable name for name reference` : invalidName(''));
    if (text === name) return refuse(shell, command, `${name}: nameref variable self references not allowed`);
  }
  if (command === 'export' && off && text === undefined && !state.variables.has(name)) return 0;
  const variable = declaredVariable(state, declaration, name);
  const types = isScoped(command) || text !== undefined ? on : '';
  const problem = changeType(variable, subscript && !variable.isAssociative ? `${types}a` : types, off);
  if (problem) return refuse(shell, command, `${name}: ${problem}`);
  if ((on + off).includes('n')) variable.isReference = false;
  if (text !== undefined)
    await assignValue(shell, { name, key: subscript && (await keyOf(name, subscript, shell)) }, text, {
      appends: append !== undefined,
      command,
    });
  if (on.includes('n')) variable.isReference = true;
  if ((on + off).includes('x')) variable.exported = !off.includes('x');
  if (on.includes('r') && !off.includes('r')) variable.readonly = true;
  return 0;
}

async function declare(declaration: Declaration, words: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  const { command, on } = declaration;
  if (/f/i.test(on)) return declareFunctions(declaration, words, shell);
  if (words.length === 0 || (state.dialect === 'dash' && on.includes('p')))
    return /^g*$/.test(on) && command !== 'local' ? listVariables(shell) : listDeclarations(declaration, shell);
  return forEachOperand(words, (word) => {
    if (!on.includes('p') || !isScoped(command)) return declareVariable(declaration, word, shell);
    const variable = (command !== 'local' || state.scopes.at(-1)!.has(word)) && state.variables.get(word);
    return variable ? printLines(shell, [declarationOf(word, variable)]) : refuse(shell, command, `${word}: not found`);
  });
}

const declaring = (command: string, letters: DialectMessage, implied = ''): Builtin => ({
  name: command,
  letters,
  async run(args, shell) {
    const { state } = shell;
    if (command === 'local' && state.scopes.length === 0)
      return fail(shell, command, { bash: 'can only be used in a function', dash: 'not in a function' });
    const known = messageFor(letters, state.isLenient ? 'bash' : state.dialect);
    const words = [...args];
    let [on, off] = [implied, ''];
    while (known && (isScoped(command) ? /^[-+]./ : /^-./).test(words[0] ?? '')) {
      const word = words.shift()!;
      if (word === '--') break;
      for (const letter of word.slice(1)) {
        if (isScoped(command) && 'tI'.includes(letter)) await warnOfNoEffect(shell, command, `-${letter}`);
        else if (!known.includes(letter)) return refuseUsage(shell, command, invalidOption(word[0]! + letter));
        else if (letter === 'n' && implied) off = implied;
        else if (word.startsWith('-')) on += letter;
        else off += letter;
      }
    }
    return declare({ command, on, off }, words, shell);
  },
});

const ATTRIBUTES = 'aAfFgilnprux';

export const declarationBuiltins: readonly Builtin[] = [
  declaring('export', { bash: 'aAfnp', dash: 'p', ash: 'np' }, 'x'),
  declaring('readonly', { bash: 'aAfnp', dash: 'p', ash: 'np' }, 'r'),
  declaring('local', { bash: ATTRIBUTES, dash: '' }),
  declaring('declare', ATTRIBUTES),
  declaring('typeset', ATTRIBUTES),
];
