/** Runs a simple command: expands its words, applies its assignments and redirections, and calls a function, builtin, program or script. */
import { FileError, keptOpen, type Program } from '#host';
import type { Assignment, Command, CommandArgument } from 'unbash';
import { expandAssigned, expandToFields } from './expand.ts';
import { Abort, AssignmentError, ShellError } from './control-flow.ts';
import { isSpecialBuiltin, reportError } from './errors.ts';
import type { Builtin, RunningShell } from './running-shell.ts';
import { checkItemCount, checkTextLength } from './input.ts';
import { checkNestingLimit, unlessUnwritable } from './limits.ts';
import { fileErrorText } from './messages.ts';
import { UNITS_PER_PROCESS, unitsOf } from './pace.ts';
import { keptOpenReader, readerOf, writerOf } from './io.ts';
import { prepareLaunch, type Launch } from './launch.ts';
import { baseName } from './paths.ts';
import { endingOnBrokenPipe } from './program.ts';
import { RedirectionError, reportRedirection } from './redirect.ts';
import { environmentOf, INHERITED_TRAPS, leaveScope, type ShellFunction, type Variable } from './state.ts';
import { assign, declareArray } from './assignment.ts';
import { bashSourceOf, lineOf } from './error-prefix.ts';
import { tracedWord } from './quoting.ts';
import { trace } from './trace.ts';
import { untilReturn } from './traps.ts';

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
async function traceCommand(shell: RunningShell, assigned: readonly string[], words: readonly string[]): Promise<void> {
  const { dialect } = shell.state;
  const parts = words.length === 0 ? assigned : [...assigned, words.map((word) => tracedWord(word, dialect)).join(' ')];
  for (const line of dialect === 'bash' ? parts : [parts.join(' ')]) await trace(shell, line);
}

/** Runs `work` with a command's prefix assignments, as in `A=1 command`, and then restores the variables. */
async function withAssignments(
  shell: RunningShell,
  assignments: readonly Assignment[],
  words: readonly string[],
  work: () => Promise<number>,
): Promise<number> {
  const { state } = shell;
  const { variables } = state;
  const before = new Map<string, Variable | undefined>();
  if (assignments.length > 0) state.overridden = [...state.overridden, before];
  const assigned: string[] = [];
  try {
    for (const node of assignments) {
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
    if (state.options.xtrace) await traceCommand(shell, assigned, words);
    return await work();
  } finally {
    if (assignments.length > 0) state.overridden = state.overridden.filter((other) => other !== before);
    for (const [name, variable] of before) {
      if (variable) variables.set(name, variable);
      else variables.delete(name);
    }
  }
}

async function callFunction(fn: ShellFunction, args: readonly string[], shell: RunningShell): Promise<number> {
  const { state } = shell;
  checkNestingLimit('function', fn.name, shell.depth + 1);
  const { positional, script, position, outerPosition, calls, callSites, loops, optionsAtReturn, getopts } = state;
  state.optionsAtReturn = undefined;
  const hiddenTraps = [...state.traps].filter(([name]) => INHERITED_TRAPS[name] && !state.options[INHERITED_TRAPS[name]]);
  for (const [name] of hiddenTraps) state.traps.delete(name);
  state.callSites = [
    () => ({ line: lineOf({ ...state, script, position }), file: bashSourceOf({ ...state, script, calls }) }),
    ...callSites,
  ];
  if (state.dialect === 'bash') state.outerPosition = fn.body.pos;
  else state.getopts = { index: 1, offset: 0 };
  state.loops = 0;
  state.positional = [...args];
  state.script = fn.script;
  state.calls = [fn.name, ...calls];
  state.scopes.push(new Map());
  try {
    return await untilReturn(shell, shell.with({}, shell.depth + 1).runBody(fn.body));
  } finally {
    leaveScope(state);
    state.options = state.optionsAtReturn ?? state.options;
    for (const [name, action] of hiddenTraps) if (!state.traps.has(name)) state.traps.set(name, action);
    Object.assign(state, { positional, script, position, outerPosition, calls, callSites, loops, optionsAtReturn });
    if (state.dialect !== 'bash') state.getopts = getopts;
  }
}

/** Starts a program as a child process and waits for it. */
async function spawnProgram(launch: Launch & { program: Program }, shell: RunningShell): Promise<number> {
  const { process } = shell.host;
  const { terminal } = shell;
  // Count the process start as work in `pace`, to slow down loops that may never end. A `for` loop over a list is finite, so it's exempt.
  if (!shell.state.loopsEnd) await shell.host.pace.spend(UNITS_PER_PROCESS);
  const child = process.spawn(endingOnBrokenPipe(launch.program), {
    name: launch.name,
    argv: launch.argv,
    env: environmentOf(shell.state),
    cwd: shell.state.cwd,
    stdin: keptOpenReader(readerOf(shell.io, 0)),
    stdout: keptOpen(writerOf(shell.io, 1)),
    stderr: keptOpen(writerOf(shell.io, 2)),
    ...(shell.state.umask !== undefined && { umask: shell.state.umask }),
    ...(terminal && { terminal }),
    ...(process.kernel && { privileged: true }),
  });
  return shell.waitFor(child);
}

async function runBuiltin({ name, run }: Builtin, args: readonly string[], shell: RunningShell, isSpecial: boolean): Promise<number> {
  const { dialect } = shell.state;
  try {
    return await run(args, shell);
  } catch (error) {
    if (error instanceof FileError) {
      const message = `${error.code === 'ENOSPC' ? 'write error' : error.path}: ${fileErrorText(error.code)}`;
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
  const fn = options.functions ? shell.state.functions.get(name) : undefined;
  if (fn) return callFunction(fn, args, shell);
  const builtin = shell.host.builtins.get(name);
  if (builtin) return runBuiltin(builtin, args, shell, options.functions && isSpecialBuiltin(shell.state, name));
  const launch = prepareLaunch(name, args, shell.host.programs, options.path ? { ...shell.place, path: options.path } : shell.place);
  if (launch?.program) return spawnProgram(launch, shell);
  const reason = launch?.reason;
  const plain = reason === undefined || launch?.code === 127 ? 'not found' : reason === 'Is a directory' ? 'Permission denied' : reason;
  await shell.complain({ bash: `${name}: ${reason ?? 'command not found'}`, dash: `${name}: ${plain}` });
  const hint = shell.terminal && (launch?.code ?? 127) === 127 ? shell.host.programs.hintFor?.(baseName(name)) : undefined;
  if (hint !== undefined) await writerOf(shell.io, 2).write(`${hint}\n`);
  return launch?.code ?? 127;
}

export async function runSimpleCommand(node: Command, shell: RunningShell): Promise<number> {
  shell.state.substitutionStatus = 0;
  const words = node.name ? await expandToFields([node.name], shell) : [];
  const [name, ...rest] = [...words, ...(await expandArguments(words[0] ?? '', node.args, shell))];
  const length = rest.reduce((sum, word) => sum + word.length, 0);
  checkTextLength(length);
  if (unitsOf(length) > 0) await shell.host.pace.spend(unitsOf(length));
  const assignments = node.prefix.filter((item) => item.type === 'Assignment');
  if (name === undefined) {
    const assigned: string[] = [];
    for (const assignment of assignments) assigned.push(await assign(assignment, shell));
    if (shell.state.options.xtrace) await traceCommand(shell, assigned, []);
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
  const status = await withAssignments(shell, assignments, [name, ...rest], () =>
    withRedirections(node, name, shell, (redirected) => runNamed(name, rest, redirected, { functions: true })),
  );
  shell.state.lastArgument = rest.at(-1) ?? name;
  return status;
}
