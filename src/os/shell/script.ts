/** Parses the text of a script, and runs it line by line. */
import { parse, type Statement } from 'unbash';
import { lineOf } from './complaint.ts';
import { Abort } from './control-flow.ts';
import type { Origin, RunningShell } from './running-shell.ts';
import type { Script, ShellState } from './state.ts';
import { findSyntaxFault, syntaxComplaint } from './syntax-fault.ts';

/** Groups the statements that a real shell reads at once: those up to a line end that is outside of any compound command. */
function groupByLine(statements: readonly Statement[], text: string): Statement[][] {
  const lines: Statement[][] = [];
  for (const [at, statement] of statements.entries()) {
    if (at === 0 || /(?<!\\)\n/.test(text.slice(statements[at - 1]!.end, statement.pos))) lines.push([]);
    lines.at(-1)!.push(statement);
  }
  return lines;
}

/** Returns the complete lines before a syntax error. */
function linesBefore(text: string, position: number): Statement[][] {
  const { commands, errors } = parse(text.slice(0, text.slice(0, position).lastIndexOf('\n') + 1));
  return groupByLine(commands, text).slice(0, errors?.length ? -1 : undefined);
}

function scriptOf(state: ShellState, text: string, origin: Origin): Script {
  if (origin.kind === 'input') return { text, firstLine: state.linesRead + 1 };
  if (origin.kind === 'source') return { text, firstLine: 1, file: origin.name };
  const continuesCount = state.dialect === 'ash' || (state.dialect === 'bash' && (origin.kind === 'eval' || origin.name === 'error trap'));
  return { text, firstLine: continuesCount ? lineOf(state) : 1, file: state.script.file };
}

function continuesAfter({ ends }: Abort, state: ShellState, origin: Origin): boolean {
  if (state.isSubshell) return false;
  return ends === 'line' || (ends === 'outer-line' && origin.kind === 'input' && state.mode !== 'argument');
}

/** Runs a text and returns its status. The lines before a syntax error still run, because a real shell hasn't read the error yet. */
export async function runScript(shell: RunningShell, text: string, origin: Origin): Promise<number> {
  const { state } = shell;
  const { script, position, outerPosition, runBy } = state;
  state.script = scriptOf(state, text, origin);
  if (origin.kind === 'eval' || origin.kind === 'source') state.runBy = origin.name;
  if (origin.kind === 'input' && (state.mode === 'stdin' || state.isInteractive)) state.linesRead += text.split('\n').length;
  try {
    const parsed = parse(text);
    const fault = findSyntaxFault(parsed, text, state.dialect);
    if (parsed.commands.length === 0 && origin.kind !== 'input') state.status = 0;
    for (const line of fault ? linesBefore(text, fault.position) : groupByLine(parsed.commands, text)) {
      state.outerPosition = line.at(-1)!.end;
      try {
        await shell.runStatements(line, text);
      } catch (error) {
        if (!(error instanceof Abort && continuesAfter(error, state, origin))) throw error;
        state.status = error.status;
      }
    }
    if (!fault) return state.status;
    await shell.writer(2).write(syntaxComplaint(shell, fault, origin));
    if (state.dialect !== 'bash' || origin.kind === 'input') throw new Abort(2, 'input');
    return (state.status = 2);
  } finally {
    if (origin.kind !== 'input') Object.assign(state, { script, position, outerPosition, runBy });
  }
}
