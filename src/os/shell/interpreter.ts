/**
 * Runs the statements and commands of a parsed script, as bash does. Programs are processes of their own; everything else runs in the
 * shell's process. Pipelines, subshells, substitutions and traps each have their own file.
 */
import { withUmask, type ByteWriter, type Child, type Files, type Random, type Terminal } from '#host';
import type {
  AndOr,
  CommandExpansionPart,
  CommandNode,
  CompoundCommand,
  CompoundList,
  PipelineNode,
  ProcessSubstitutionPart,
  Redirected,
  Redirection,
  Statement,
} from 'unbash';
import { startBackground } from './background.ts';
import { runCompound } from './compound.ts';
import { errorPrefixOf } from './error-prefix.ts';
import { messageFor, type DialectMessage } from './dialect.ts';
import { reportError } from './errors.ts';
import { writerOf, type Descriptors } from './io.ts';
import { SIGNAL_TEXTS } from './job-control.ts';
import { JobSignalled, type Job } from './jobs.ts';
import { unlessUnwritable } from './limits.ts';
import { runPipeline, setPipeStatus } from './pipeline.ts';
import { findExecutable, type Executable, type LookupContext } from './program.ts';
import { applyRedirections, RedirectionError, reportRedirection } from './redirect.ts';
import type { Frame, Stack } from './resume/stack.ts';
import type { Origin, RunningShell, ShellHost, ExecutionContext } from './running-shell.ts';
import { runScript } from './script.ts';
import { runSimpleCommand } from './simple-command.ts';
import { specialVariable } from './special-variables.ts';
import { exportFunction, functionVariable, variableText, type ShellState } from './state.ts';
import { runInSubshell } from './subshell.ts';
import { substituteCommand, substituteProcess } from './substitution.ts';
import { betweenCommands, checkExitStatus, runEventTrap } from './traps.ts';

/**
 * Whether a command has an exit status of its own. Groups, loops, `if` and `case` only pass on an inner command's status, which `set -e`
 * has already checked.
 */
const hasOwnStatus = (node: CommandNode): boolean =>
  node.type === 'Redirected' ? hasOwnStatus(node.command) : ['Command', 'Subshell', 'TestCommand', 'ArithmeticCommand'].includes(node.type);

/** Runs syntax nodes with a given state, descriptors and job. `with` derives an interpreter for a nested command. */
export class Interpreter implements RunningShell {
  readonly state: ShellState;
  readonly io: Descriptors;
  readonly job: Job;
  readonly tested: boolean;
  readonly stack: Stack;
  readonly isRepeated: boolean | undefined;

  constructor(
    readonly host: ShellHost,
    context: ExecutionContext,
    readonly depth = 0,
  ) {
    this.state = context.state;
    this.io = context.io;
    this.job = context.job;
    this.tested = context.tested;
    this.stack = context.stack;
    this.isRepeated = context.isRepeated;
  }

  get files(): Files {
    const { files } = this.host.process;
    return this.state.umask === undefined ? files : withUmask(files, this.state.umask);
  }

  get place(): LookupContext {
    return {
      files: this.files,
      cwd: this.state.cwd,
      path: variableText(this.state, 'PATH'),
      shell: this.state.dialect === 'bash' ? 'bash' : 'sh',
    };
  }

  get random(): Random {
    return this.host.process.random;
  }

  get terminal(): Terminal | undefined {
    return this.job.terminal ?? this.host.process.terminal;
  }

  get pid(): number {
    return this.host.process.pid;
  }

  with(change: Partial<ExecutionContext>, depth = this.depth): Interpreter {
    const { state, io, job, tested, stack, isRepeated } = this;
    return new Interpreter(this.host, { state, io, job, tested, stack, isRepeated, ...change }, depth);
  }

  special(name: string): string | undefined {
    return specialVariable(name, this);
  }

  find(name: string): Executable | undefined {
    const found = findExecutable(name, this.host.programs, this.place);
    return found?.kind === 'refused' ? undefined : found;
  }

  writer(fd: number): ByteWriter {
    return writerOf(this.io, fd);
  }

  async complain(message: DialectMessage, command?: string): Promise<void> {
    await unlessUnwritable(this.writer(2).write(`${errorPrefixOf(this.state, command)}${messageFor(message, this.state.dialect)}\n`));
  }

  runText(text: string, origin: Origin): Promise<number> {
    return runScript(this, text, origin);
  }

  /** Runs statements in order; the status is the last one's. */
  async runStatements(statements: readonly Statement[]): Promise<number> {
    const { stack } = this;
    const { depth } = stack;
    const shell = this.isRepeated ? this.with({ isRepeated: false }) : this;
    try {
      for (const frame = stack.enter('list'); frame.at < statements.length; frame.at++) {
        const { command, background } = statements[frame.at]!;
        await (background ? startBackground(shell, command) : shell.runNode(command));
      }
    } finally {
      stack.unwind(depth);
    }
    return this.state.status;
  }

  runList(list: CompoundList): Promise<number> {
    return list.commands.length === 0 ? Promise.resolve((this.state.status = 0)) : this.runStatements(list.commands);
  }

  async runNode(node: PipelineNode | AndOr): Promise<number> {
    await betweenCommands(this);
    if (this.state.options.noexec && !this.state.isInteractive) return 0;
    const { stack } = this;
    const { depth } = stack;
    const frame = stack.enter<{ status?: number }>('node');
    try {
      if (node.type === 'AndOr') return await this.runAndOr(node, frame);
      if (node.type === 'Pipeline') return await runPipeline(this, node, frame);
      frame.status ??= await this.runCommand(node);
      if (!hasOwnStatus(node)) return frame.status;
      if (!this.state.isInTrap) setPipeStatus(this, [frame.status]);
      return await checkExitStatus(this, frame.status);
    } finally {
      stack.unwind(depth);
    }
  }

  private async runAndOr({ commands, operators }: AndOr, frame: Frame & { status?: number }): Promise<number> {
    for (; frame.at < commands.length; frame.at++) {
      const operator = operators[frame.at - 1];
      if ((operator === '&&' && frame.status !== 0) || (operator === '||' && frame.status === 0)) continue;
      const isLast = frame.at === commands.length - 1;
      frame.status = await (isLast ? this : this.with({ tested: true })).runNode(commands[frame.at]!);
    }
    return (this.state.status = frame.status ?? 0);
  }

  subshell(work: (shell: RunningShell) => Promise<number>, change?: Partial<ExecutionContext>): Promise<number> {
    return runInSubshell(this, work, change);
  }

  async runCommand(node: CommandNode): Promise<number> {
    const { state, stack } = this;
    const { depth } = stack;
    state.position = node.pos;
    if (!state.isInTrap) state.command = state.script.text.slice(node.pos, node.end);
    try {
      if ((state.traps.has('DEBUG') || stack.next) && node.type.endsWith('Command')) await runEventTrap(this, 'DEBUG');
      switch (node.type) {
        case 'Command':
          return (state.status = await runSimpleCommand(node, this));
        case 'Redirected':
          return (state.status = await this.runRedirected(node));
        case 'Function':
          state.functions.set(node.name.value, { name: node.name.value, body: node.body, node, script: state.script });
          if (state.variables.has(functionVariable(node.name.value))) exportFunction(state, node.name.value);
          return (state.status = 0);
        case 'Coproc':
          await this.complain('coproc: not supported');
          return (state.status = 2);
        default:
          return (state.status = await runCompound(node, this));
      }
    } catch (error) {
      throw await reportError(this, error);
    } finally {
      stack.unwind(depth);
    }
  }

  /** Runs the body of a function, a group or a redirected compound. */
  runBody(body: CompoundCommand | Redirected | CompoundList): Promise<number> {
    return body.type === 'CompoundList' ? this.runList(body) : this.runCommand(body);
  }

  private async runRedirected(node: Redirected): Promise<number> {
    const { state } = this;
    const isSubshell = node.command.type === 'Subshell';
    if (state.dialect === 'bash') state.position = isSubshell ? node.command.end : state.outerPosition;
    try {
      return await this.with({ io: await this.redirect(node.redirects) }).runCommand(node.command);
    } catch (error) {
      if (!(error instanceof RedirectionError)) throw error;
      const status = await reportRedirection(this, error);
      if (state.dialect === 'ash') return isSubshell ? 2 : status;
      return hasOwnStatus(node) ? status : checkExitStatus(this, status);
    }
  }

  async redirect(redirections: readonly Redirection[]): Promise<Descriptors> {
    const frame = this.stack.enter<{ io?: Descriptors }>('redirections');
    frame.io ??= await applyRedirections(redirections, this.io, this);
    return frame.io;
  }

  capture(part: CommandExpansionPart): Promise<string> {
    return substituteCommand(this, part);
  }

  captureToFile(part: ProcessSubstitutionPart): Promise<string> {
    return substituteProcess(this, part);
  }

  async waitFor(child: Child): Promise<number> {
    const exit = await child.exit;
    if (exit.signal === 'INT' && this.job.signal === 'INT') throw new JobSignalled('INT');
    // As in bash, continue with the rest of the line if the program handled Ctrl+C itself, as ping does. Ctrl+C always ends a loop.
    const isHandled = this.job.signal === 'INT' && exit.code < 128 && this.state.loops === 0 && !this.state.isSubshell;
    if (isHandled && this.job.terminal) this.job.signal = undefined;
    const notice = exit.signal && exit.signal !== 'INT' && !this.job.signal && SIGNAL_TEXTS[exit.signal];
    if (notice && !this.state.isSubshell) this.job.terminal?.print(`${notice}\n`);
    if (this.host.pendingTraps.size > 0 || this.stack.next) await betweenCommands(this);
    return exit.code;
  }
}
