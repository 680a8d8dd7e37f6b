/** Runs a simple command: expands its words, applies its assignments and redirections, and calls a function, builtin, program or script. */
import { FileError } from '#host';
import type { Assignment, Command, CommandArgument } from 'unbash';
import { expandAssigned, expandToFields } from './expand.ts';
import { Abort, AssignmentError, ShellError } from './control-flow.ts';
import { isSpecialBuiltin, reportError } from './errors.ts';
import type { Builtin, RunningShell } from './running-shell.ts';
import { checkItemCount, checkTextLength } from './input.ts';
import { checkNestingLimit, unlessUnwritable } from './limits.ts';
import { fileErrorText } from './messages.ts';
import { unitsOf } from './pace.ts';
import { writerOf } from './io.ts';
import { prepareLaunch } from './launch.ts';
import { baseName } from './paths.ts';
import type { Frame } from './resume/stack.ts';
import { resumedLaunch, spawnProgram } from './spawn-program.ts';
import { RedirectionError, reportRedirection } from './redirect.ts';
import { INHERITED_TRAPS, leaveScope, type ShellFunction, type ShellState, type Variable } from './state.ts';
import { assign, declareArray } from './assignment.ts';
import { tracedWord } from './quoting.ts';
import { trace } from './trace.ts';
import { untilReturn } from './traps.ts';

/** A simple command. Its index counts the assignments that are done. */
interface CommandFrame extends Frame {
  words?: readonly string[];
  /** The variables that its assignments hide. */
  before?: Map<string, Variable | undefined>;
  isTraced?: boolean;
}

/** Expands a command's arguments. A word may become several fields, but an assignment, as in `export A=$b`, isn't split. */
async function expandArguments(command: string, args: readonly CommandArgument[], shell: RunningShell): Promise<string[]> {
  const fields: string[] = [];
  for (const arg of args) {
    if (arg.type === 'Word') for (const field of await expandToFields([arg], shell)) fields.push(field);
    else if (arg.value.type === 'Word')
      fields.push(
        `${arg.name}${arg.index ? `[${await expandAssigned(arg.index, shell)}]` : ''}${arg.append ? '+' : ''}=${await expandAssigned(arg.value, shell)}`,
      );
    else {
      await declareArray(command, fields, arg, shell);
      fields.push(arg.name);
    }
    checkItemCount(fields.length);
  }
  return fields;
}

/** Prints a command for `set -x`. bash gives each assignment its own line. */
async function traceCommand(shell: RunningShell, assigned: readonly string[], frame: CommandFrame): Promise<void> {
  const { words = [], isTraced } = frame;
  if (isTraced || shell.stack.next) return;
  frame.isTraced = true;
  const { dialect } = shell.state;
  const parts = words.length === 0 ? assigned : [...assigned, words.map((word) => tracedWord(word, dialect)).join(' ')];
  for (const line of dialect === 'bash' ? parts : [parts.join(' ')]) await trace(shell, line);
}

/** Runs `work` with a command's prefix assignments, as in `A=1 command`, and then restores the variables. */
async function withAssignments(
  shell: RunningShell,
  assignments: readonly Assignment[],
  frame: CommandFrame,
  work: () => Promise<number>,
): Promise<number> {
  const { state } = shell;
  const { variables } = state;
  const { words = [], before = new Map<string, Variable | undefined>() } = frame;
  if (assignments.length > 0 && !frame.before) state.overridden = [...state.overridden, before];
  frame.before = before;
  const assigned: string[] = [];
  try {
    for (; frame.at < assignments.length; frame.at++) {
      const node = assignments[frame.at]!;
      const known = variables.get(node.name);
      if (known?.readonly && shell.state.dialect === 'bash' && !shell.state.options.errexit) {
        await shell.complain(`${node.name}: readonly variable`);
        continue;
      }
      // An assignment before a special builtin persists after the command.
      const stays = isSpecialBuiltin(state, words[0]!) && words[0] !== 'exec';
      if (!before.has(node.name) && !stays) before.set(node.name, known && { ...known });
      assigned.push(await assign(node, shell));
      const variable = variables.get(node.name);
      if (variable && !stays) variable.exported = true;
    }
    if (state.options.xtrace) await traceCommand(shell, assigned, frame);
    return await work();
  } finally {
    if (assignments.length > 0) state.overridden = state.overridden.filter((other) => other !== before);
    for (const [name, variable] of before) {
      if (variable) variables.set(name, variable);
      else variables.delete(name);
    }
  }
}

/** A function call, with what it has to restore when it returns. */
interface FunctionFrame extends Pick<ShellState, 'positional' | 'optionsAtReturn' | 'getopts'> {
  readonly fn: ShellFunction;
  readonly hiddenTraps: readonly (readonly [name: string, action: string])[];
}

function beginCall(state: ShellState, fn: ShellFunction, args: readonly string[]): FunctionFrame {
  const { positional, optionsAtReturn, getopts } = state;
  const hiddenTraps = [...state.traps].filter(([name]) => INHERITED_TRAPS[name] && !state.options[INHERITED_TRAPS[name]]);
  for (const [name] of hiddenTraps) state.traps.delete(name);
  state.optionsAtReturn = undefined;
  if (state.dialect !== 'bash') state.getopts = { index: 1, offset: 0 };
  state.positional = [...args];
  state.scopes.push(new Map());
  return { fn, positional, optionsAtReturn, getopts, hiddenTraps };
}

async function callFunction(called: string, args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  checkNestingLimit('function', called, shell.depth + 1);
  const frame = shell.stack.enter('function', () => beginCall(state, state.functions.get(called)!, args));
  const { fn, positional, optionsAtReturn, getopts, hiddenTraps } = frame;
  const { script, position, outerPosition, calls, callSites, loops } = state;
  state.callSites = [{ script, position, calls }, ...callSites];
  if (state.dialect === 'bash') state.outerPosition = fn.body.pos;
  state.loops = 0;
  state.script = fn.script;
  state.calls = [fn.name, ...calls];
  try {
    return await untilReturn(shell, () => shell.with({}, shell.depth + 1).runBody(fn.body));
  } finally {
    leaveScope(state);
    state.options = state.optionsAtReturn ?? state.options;
    for (const [name, action] of hiddenTraps) if (!state.traps.has(name)) state.traps.set(name, action);
    Object.assign(state, { positional, script, position, outerPosition, calls, callSites, loops, optionsAtReturn });
    if (state.dialect !== 'bash') state.getopts = getopts;
  }
}

async function runBuiltin({ name, run }: Builtin, args: readonly string[], shell: RunningShell, isSpecial: boolean): Promise<number> {
  const { dialect } = shell.state;
  try {
    return await run(args, shell);
  } catch (error) {
    if (error instanceof FileError) {
      const message = `${error.code === 'ENOSPC' ? 'write error' : error.path}: ${fileErrorText(error.code)}${error.note}`;
      if (dialect === 'ash') await unlessUnwritable(shell.writer(2).write(`${shell.host.process.name}: ${message}\n`));
      else await shell.complain({ bash: message, dash: `${name}: I/O error` }, name);
      return 1;
    }
    if (dialect === 'bash' && error instanceof AssignmentError) {
      await shell.complain(error.messages);
      return name === 'getopts' ? 2 : 1;
    }
    const reported = await reportError(shell, error, dialect === 'bash' ? undefined : name);
    if (dialect !== 'bash' && !isSpecial && reported instanceof Abort) return reported.status;
    throw reported;
  }
}

/** Runs work with a command's redirections. If one fails, the command fails without running. */
async function withRedirections(
  node: Command,
  name: string,
  shell: RunningShell,
  work: (redirected: RunningShell) => Promise<number> | number,
): Promise<number> {
  const { state } = shell;
  let { io } = shell;
  try {
    if (node.redirects.length > 0) io = await shell.redirect(node.redirects);
  } catch (error) {
    // In bash, an expansion error in an external program's redirection fails only that command, because bash redirects after the fork.
    const isForked = state.dialect === 'bash' && name !== '' && !state.functions.has(name) && !shell.host.builtins.has(name);
    if (!(error instanceof RedirectionError || (isForked && error instanceof ShellError))) throw error;
    const status = await reportRedirection(shell, error);
    if (isSpecialBuiltin(state, name)) throw new Abort(status, 'input');
    return status;
  }
  return work(shell.with({ io }));
}

/** Looks up a name as a function (if `options.functions` is set), then as a builtin, then as a program or script, and runs it. */
export async function runNamed(
  name: string,
  args: readonly string[],
  shell: RunningShell,
  options: { functions: boolean; path?: string | undefined },
): Promise<number> {
  const { next } = shell.stack;
  if (next ? next.kind === 'function' : options.functions && shell.state.functions.has(name)) return callFunction(name, args, shell);
  const builtin = shell.host.builtins.get(name);
  if (builtin) return runBuiltin(builtin, args, shell, options.functions && isSpecialBuiltin(shell.state, name));
  const launch =
    resumedLaunch(shell) ??
    prepareLaunch(name, args, shell.host.programs, options.path ? { ...shell.place, path: options.path } : shell.place);
  if (launch?.program) return spawnProgram(name, launch, shell);
  const reason = launch?.reason;
  const plain = reason === undefined || launch?.code === 127 ? 'not found' : reason === 'Is a directory' ? 'Permission denied' : reason;
  await shell.complain({ bash: `${name}: ${reason ?? 'command not found'}`, dash: `${name}: ${plain}` });
  const hint = shell.terminal && (launch?.code ?? 127) === 127 ? shell.host.programs.hintFor?.(baseName(name)) : undefined;
  if (hint !== undefined) await writerOf(shell.io, 2).write(`${hint}\n`);
  return launch?.code ?? 127;
}

export async function runSimpleCommand(node: Command, shell: RunningShell): Promise<number> {
  const frame: CommandFrame = shell.stack.enter('command');
  if (!frame.words) {
    shell.state.substitutionStatus = 0;
    const first = node.name ? await expandToFields([node.name], shell) : [];
    frame.words = [...first, ...(await expandArguments(first[0] ?? '', node.args, shell))];
  }
  const [name, ...rest] = frame.words;
  const length = rest.reduce((sum, word) => sum + word.length, 0);
  checkTextLength(length);
  if (unitsOf(length) > 0) await shell.host.pace.spend(unitsOf(length));
  const assignments = node.prefix.filter((item) => item.type === 'Assignment');
  if (name === undefined) {
    const assigned: string[] = [];
    for (; frame.at < assignments.length; frame.at++) assigned.push(await assign(assignments[frame.at]!, shell));
    if (shell.state.options.xtrace) await traceCommand(shell, assigned, frame);
    return withRedirections(node, '', shell, () => shell.state.substitutionStatus);
  }
  if (name === 'exec' && rest.length === 0) {
    await trace(shell, name);
    // The redirections of `exec` without a command apply to the shell itself from now on.
    return withRedirections(node, name, shell, ({ io }) => {
      for (const [fd, descriptor] of io) (shell.io as Map<number, typeof descriptor>).set(fd, descriptor);
      return 0;
    });
  }
  const status = await withAssignments(shell, assignments, frame, () =>
    withRedirections(node, name, shell, (redirected) => runNamed(name, rest, redirected, { functions: true })),
  );
  shell.state.lastArgument = rest.at(-1) ?? name;
  return status;
}
