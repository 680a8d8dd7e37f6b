/** The state of a shell session: variables, functions, aliases, options, working directory and jobs. */
import { MemoryExhausted, TEXT_LENGTH_MAX } from '#host';
import { bytesOf } from '#stdlib';
import type { CompoundCommand, Function as FunctionNode, Redirected, CompoundList } from 'unbash';
import { AssignmentError } from './control-flow.ts';
import type { Dialect } from './dialect.ts';
import { checkTextLength } from './input.ts';
import type { Job } from './jobs.ts';

/** The elements of an array by index, or by key where it is associative. */
export type ArrayValue = Map<number | string, string>;

/** A shell variable: text, or an array with holes. */
export interface Variable {
  value: string | ArrayValue | undefined;
  isAssociative?: boolean;
  /** Whether this array was declared but never assigned. */
  isUnassigned?: boolean;
  /** Whether this is a reference made with `declare -n`. Its value is then the name of another variable. */
  isReference?: boolean;
  /** The conversion that `declare -i`, `-l` or `-u` applies on assignment. */
  becomes?: 'integer' | 'lower' | 'upper';
  exported: boolean;
  readonly: boolean;
}

/** A function's body, with the source text that the body's positions refer to. */
export interface ShellFunction {
  readonly name: string;
  readonly body: CompoundCommand | Redirected | CompoundList;
  readonly node: FunctionNode;
  readonly script: Script;
}

/** Source text. The positions in syntax nodes are offsets into it. */
export interface Script {
  readonly text: string;
  readonly firstLine: number;
  /** The sourced file that it comes from. */
  readonly file?: string | undefined;
}

/** How the arguments of a command are completed (`complete`). */
export interface CompletionSpec {
  /** The values of `-o`, such as `default` and `nospace`. */
  readonly options: readonly string[];
  /** `-F`: a function that fills COMPREPLY. */
  readonly function?: string;
  /** `-W`: the list of candidate words. */
  readonly words?: string;
}

/** The options of `set`. A missing option has its default value, so read them with `isOptionOn`. */
export interface ShellOptions {
  [name: string]: boolean | undefined;
  errexit: boolean;
  errtrace: boolean;
  allexport: boolean;
  nounset: boolean;
  xtrace: boolean;
  noglob: boolean;
  pipefail: boolean;
  noexec: boolean;
  noclobber: boolean;
}

/** Everything a session keeps. A subshell works on a copy. */
export interface ShellState {
  dialect: Dialect;
  /**
   * Whether this shell runs in the generic image that replaces an unknown one. The real image's `sh` may be bash, and it may have files
   * that the lab lacks, so the shell accepts bash syntax and continues after more errors.
   */
  isLenient?: boolean | undefined;
  /** The options that `local -` has saved, to restore when the current function returns. */
  optionsAtReturn?: ShellOptions | undefined;
  /** The parent shell's jobs, which `jobs` lists in a subshell, as in `kill $(jobs -p)`. */
  parentJobs?: readonly Job[];
  /** The parent shell's traps, which `trap` lists in a subshell until the subshell sets its own. dash lists only the ignored signals. */
  parentTraps?: ReadonlyMap<string, string> | undefined;
  /** The argument and the letter in it that `getopts` has reached. An assignment to OPTIND resets this. */
  getopts?: { readonly index: number; readonly offset: number } | undefined;
  /** The shell's umask. If it's unset, the process's umask applies. */
  umask?: number;
  /** The time from which `$SECONDS` counts. It's set only once a script assigns to SECONDS. */
  secondsFromMs?: number;
  /** `$BASH_COMMAND`, which stays the same while a trap runs. */
  command?: string;
  isInTrap?: boolean;
  /** The source of the shell's commands: a prompt (or a call to `session.run`), `-c`, a file, or standard input. */
  mode: 'prompt' | 'argument' | 'script' | 'stdin';
  /** How many lines the shell has read from its prompt or its standard input. */
  linesRead: number;
  /** The name that error messages show while `eval` or a sourced file is running: `eval`, or the file's path. */
  runBy?: string | undefined;
  script: Script;
  /** The running command's offset in the script. */
  position: number;
  /**
   * The offset up to which the shell has read its input, which some errors use for their line number. In bash, a function call moves it to
   * the function's start.
   */
  outerPosition: number;
  /** The function call stack, innermost first. */
  calls: readonly string[];
  /** The call site of each function in `calls`. */
  callSites: readonly Pick<ShellState, 'script' | 'position' | 'calls'>[];
  variables: Map<string, Variable>;
  /** Variables shadowed by `local`, innermost call last; undefined where there was none. */
  readonly scopes: Map<string, Variable | undefined>[];
  /** Variables shadowed by the prefix assignments of running commands, as in `A=1 command`. Undefined means that there was none. */
  overridden: readonly ReadonlyMap<string, Variable | undefined>[];
  functions: Map<string, ShellFunction>;
  aliases: Map<string, string>;
  completions: Map<string, CompletionSpec>;
  /** The options that the running completion function has set with `compopt`. */
  openCompletion: { noSpace: boolean } | undefined;
  options: ShellOptions;
  traps: Map<string, string>;
  cwd: string;
  /** Exit status of the last command. */
  status: number;
  /** Exit status of the current command's last command substitution. */
  substitutionStatus: number;
  /** The value of `$0`. */
  scriptName: string;
  /** The positional parameters: `$1`, `$2` and so on. */
  positional: string[];
  /** The value of `$!`. */
  lastBackgroundPid: number | undefined;
  readonly jobs: Job[];
  /** The directory stack of `pushd`, most recent first. */
  directories: string[];
  /** The options changed with `shopt`. See `isShoptOn`. */
  shopt: Set<string>;
  /** The nesting depths of loops and of sourced files. */
  loops: number;
  sources: number;
  /** The nesting depth of `eval`. */
  evals: number;
  substitutions: number;
  /** The total length assigned since the variables were last checked against their size limit. */
  assignedLength: number;
  /** Whether all enclosing loops iterate over a list, and so are finite. It's undefined outside of loops. */
  loopsEnd?: boolean | undefined;
  /** The value of `$_`. */
  lastArgument: string;
  history: string[];
  /** The history entries that the embedding page sent. They never count as typed by the learner. */
  readonly hostCommands: Set<string>;
  isInteractive: boolean;
  /** Whether this is a subshell, where `exit` doesn't end the parent shell. */
  isSubshell: boolean;
}

export function createShellState(env: Readonly<Record<string, string>>, cwd: string, dialect: Dialect = 'bash'): ShellState {
  const variables = new Map<string, Variable>();
  for (const [name, value] of Object.entries(env)) variables.set(name, { value, exported: true, readonly: false });
  const set = (name: string, value: string, exported: boolean): void => {
    if (!variables.has(name)) variables.set(name, { value, exported, readonly: false });
  };
  set('IFS', ' \t\n', false);
  // An inherited PWD is stale after `su -` or `sudo -i`.
  variables.set('PWD', { value: cwd, exported: true, readonly: false });
  set('OPTIND', '1', false);
  set('PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', true);
  return {
    dialect,
    mode: 'prompt',
    script: { text: '', firstLine: 1 },
    position: 0,
    outerPosition: 0,
    linesRead: 0,
    calls: [],
    callSites: [],
    variables,
    scopes: [],
    overridden: [],
    functions: new Map(),
    aliases: new Map(),
    completions: new Map(),
    openCompletion: undefined,
    options: {
      errexit: false,
      errtrace: false,
      allexport: false,
      nounset: false,
      xtrace: false,
      noglob: false,
      pipefail: false,
      noexec: false,
      noclobber: false,
    },
    traps: new Map(),
    cwd,
    status: 0,
    substitutionStatus: 0,
    scriptName: 'bash',
    positional: [],
    lastBackgroundPid: undefined,
    jobs: [],
    directories: [],
    shopt: new Set(),
    loops: 0,
    sources: 0,
    evals: 0,
    substitutions: 0,
    assignedLength: 0,
    lastArgument: '',
    history: [],
    hostCommands: new Set(),
    isInteractive: false,
    isSubshell: false,
  };
}

/** The traps that functions and subshells inherit only if an option is on, each with that option. */
export const INHERITED_TRAPS: Readonly<Record<string, string>> = { ERR: 'errtrace', DEBUG: 'functrace', RETURN: 'functrace' };

/** Returns a copy for a subshell, without jobs and signal traps. */
export function copyState(state: ShellState): ShellState {
  const variables = new Map<string, Variable>();
  for (const [name, variable] of state.variables) {
    variables.set(name, { ...variable, value: variable.value instanceof Map ? new Map(variable.value) : variable.value });
  }
  return {
    ...state,
    variables,
    scopes: state.scopes.map((scope) => new Map(scope)),
    functions: new Map(state.functions),
    aliases: new Map(state.aliases),
    completions: new Map(state.completions),
    options: { ...state.options },
    shopt: new Set(state.shopt),
    directories: [...state.directories],
    traps: new Map([...state.traps].filter(([name]) => state.options[INHERITED_TRAPS[name] ?? ''])),
    parentTraps:
      state.dialect === 'dash' ? new Map([...state.traps].filter(([, action]) => action === '')) : (state.parentTraps ?? state.traps),
    positional: [...state.positional],
    jobs: [],
    parentJobs: state.jobs.length > 0 ? state.jobs : state.parentJobs,
    history: state.history,
    hostCommands: state.hostCommands,
    isSubshell: true,
  };
}

/** An element's position in bash's listing order: its index, or for an associative array the low ten bits of its key's FNV-1 hash. */
const rankOf = (key: number | string): number =>
  typeof key === 'number' ? key : new Int8Array(bytesOf(key)).reduce((hash, byte) => Math.imul(hash, 16_777_619) ^ byte, 0x811c9dc5) & 1023;

/** Returns the elements of an array in bash's order. */
export const elementsOf = (value: ArrayValue): (readonly [key: number | string, text: string, rank: number])[] =>
  Array.from(value, ([key, text]) => [key, text, rankOf(key)] as const)
    .reverse()
    .sort((a, b) => a[2] - b[2]);

export function nextIndexOf(value: ArrayValue): number {
  let last = -1;
  for (const key of value.keys()) if (typeof key === 'number' && key > last) last = key;
  return last + 1;
}

/** The size limit for all of a shell's variables together, in UTF-16 units. Each element adds an overhead of `ELEMENT_LENGTH`. */
const VARIABLES_LENGTH_MAX = 8 * TEXT_LENGTH_MAX;
const ELEMENT_LENGTH = 48;

/** Checks the size limits before an assignment. Throws MemoryExhausted if the text, or all variables together, are too large. */
export function chargeAssignment(state: ShellState, text: string): void {
  checkTextLength(text.length);
  state.assignedLength += text.length + ELEMENT_LENGTH;
  if (state.assignedLength < TEXT_LENGTH_MAX) return;
  state.assignedLength = 0;
  let length = 0;
  for (const scope of [state.variables, ...state.scopes])
    for (const variable of scope.values()) {
      const value = variable?.value ?? '';
      if (typeof value === 'string') length += value.length + ELEMENT_LENGTH;
      else for (const [key, item] of value) length += String(key).length + item.length + ELEMENT_LENGTH;
    }
  if (length > VARIABLES_LENGTH_MAX) throw new MemoryExhausted();
}

const REFERENCE_DEPTH_MAX = 8;

/** Follows the references of `declare -n`, and returns the name at their end. */
export function targetOf(state: ShellState, name: string, depth = 0): string {
  const variable = state.variables.get(name);
  return variable?.isReference && typeof variable.value === 'string' && depth < REFERENCE_DEPTH_MAX
    ? targetOf(state, variable.value, depth + 1)
    : name;
}

export const variableOf = (state: ShellState, name: string): Variable | undefined => state.variables.get(targetOf(state, name));

/** Converts to uppercase as the C library does, which leaves ß unchanged. */
export const upperCase = (text: string): string => text.replace(/[^ß]+/g, (part) => part.toUpperCase());

/** Applies `declare -l` or `-u` to a new value. */
export const inDeclaredCase = (variable: Variable | undefined, text: string): string =>
  variable?.becomes === 'lower' ? text.toLowerCase() : variable?.becomes === 'upper' ? upperCase(text) : text;

/** Returns the name of the environment variable in which bash exports a function. */
export const functionVariable = (name: string): string => `BASH_FUNC_${name}%%`;

export function exportFunction(state: ShellState, name: string): void {
  const { body, script } = state.functions.get(name)!;
  setVariable(state, functionVariable(name), `() ${script.text.slice(body.pos, body.end)}`, true);
}

/** The text of a variable; an array gives its element 0. Undefined when unset. */
export function variableText(state: ShellState, name: string): string | undefined {
  const value = variableOf(state, name)?.value;
  return value instanceof Map ? (value.get(0) ?? value.get('0')) : value;
}

/** Throws AssignmentError if a variable is read-only. */
export function checkWritable(state: ShellState, name: string): void {
  if (variableOf(state, name)?.readonly) throw new AssignmentError({ bash: `${name}: readonly variable`, dash: `${name}: is read only` });
}

/** Sets a variable, keeping whether it is exported. Throws AssignmentError for a read-only one. */
export function setVariable(
  state: ShellState,
  name: string,
  value: string | ArrayValue,
  exported: boolean | undefined = state.options.allexport || undefined,
): void {
  name = targetOf(state, name);
  if (name === 'OPTIND') state.getopts = undefined;
  const known = state.variables.get(name);
  checkWritable(state, name);
  if (typeof value === 'string') chargeAssignment(state, value);
  if (typeof value === 'string') value = inDeclaredCase(known, value);
  if (known) {
    known.isUnassigned &&= false;
    if (known.value instanceof Map && typeof value === 'string') known.value.set(known.isAssociative ? '0' : 0, value);
    else known.value = value;
    if (exported !== undefined) known.exported = exported;
  } else state.variables.set(name, { value, exported: exported ?? false, readonly: false });
}

/** Makes a variable local to the running function. Returns false if no function is running. */
export function makeLocal(state: ShellState, name: string): boolean {
  const scope = state.scopes.at(-1);
  if (!scope) return false;
  if (!scope.has(name)) {
    const outer = state.variables.get(name);
    scope.set(name, outer);
    if (name === 'OPTIND') state.getopts = undefined;
    // In dash, a local variable starts with the outer value.
    state.variables.set(name, {
      value: state.dialect === 'dash' ? outer?.value : undefined,
      exported: outer?.exported ?? false,
      readonly: false,
    });
  }
  return true;
}

/** Ends a function's scope, and restores the variables that `local` shadowed. */
export function leaveScope(state: ShellState): void {
  for (const [name, outer] of state.scopes.pop() ?? []) {
    if (name === 'OPTIND') state.getopts = undefined;
    if (outer) state.variables.set(name, outer);
    else state.variables.delete(name);
  }
}

/** The environment of a child: every exported variable that has a value. */
export function environmentOf(state: ShellState): Record<string, string> {
  const env: Record<string, string> = {};
  for (const [name, variable] of state.variables) {
    if (variable.exported && typeof variable.value === 'string') env[name] = variable.value;
  }
  return env;
}
