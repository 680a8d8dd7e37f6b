/** Runs a pipeline. Its stages run side by side, each in a subshell, with a pipe between each pair. */
import { createPipe } from '#host';
import type { Pipeline } from 'unbash';
import { readerOf, shareReader } from './io.ts';
import type { RunningShell } from './running-shell.ts';
import { checkExitStatus, runEventTrap } from './traps.ts';
import { isOptionOn } from './shell-options.ts';

export function setPipeStatus({ state }: RunningShell, codes: readonly number[]): void {
  if (state.dialect === 'bash' || state.isLenient)
    state.variables.set('PIPESTATUS', { value: new Map(codes.map(String).entries()), exported: false, readonly: false });
}

async function runStages(shell: RunningShell, node: Pipeline): Promise<number> {
  const { state } = shell;
  for (const { pos, end, type } of state.isInTrap ? [] : node.commands) {
    state.command = state.script.text.slice(pos, end);
    if (type === 'Command' && state.traps.has('DEBUG') && !state.options['functrace']) await runEventTrap(shell, 'DEBUG');
  }
  let reader = readerOf(shell.io, 0);
  const stages = node.commands.map(async (command, at) => {
    const input = reader;
    const io = new Map(shell.io).set(0, { reader: input });
    const pipe = at < node.commands.length - 1 ? createPipe() : undefined;
    if (pipe) {
      io.set(1, { writer: pipe.writer });
      if (node.operators[at] === '|&') io.set(2, { writer: pipe.writer });
      reader = shareReader(pipe.reader);
    }
    try {
      if (!pipe && shell.state.shopt.has('lastpipe') && !isOptionOn(shell.state, 'monitor'))
        return await shell.with({ io }).runCommand(command);
      return await shell.subshell((stage) => stage.runCommand(command), { io });
    } finally {
      // Close this stage's input, so that the previous stage gets a broken pipe. The first stage reads the shell's own input, which stays
      // open.
      if (at > 0) input.cancel();
      pipe?.writer.close();
    }
  });
  const codes = await Promise.all(stages);
  setPipeStatus(shell, codes);
  return (shell.state.options.pipefail ? codes.findLast((code) => code !== 0) : codes.at(-1)) ?? 0;
}

const formatTimes = (ms: number): string =>
  `\nreal\t${Math.floor(ms / 60_000)}m${((ms % 60_000) / 1000).toFixed(3)}s\nuser\t0m0.000s\nsys\t0m0.000s\n`;

/** Runs a pipeline with its prefixes `!` and `time`, and returns its status. */
export async function runPipeline(shell: RunningShell, node: Pipeline): Promise<number> {
  const { clock } = shell.host.process;
  const isNegated = node.prefixes.filter((prefix) => prefix.type === 'Negation').length % 2 === 1;
  const startMs = clock.monotonicMs();
  const inner = isNegated ? shell.with({ tested: true }) : shell;
  shell.state.position = node.pos;
  let status = 0;
  if (node.commands.length > 1) status = await runStages(inner, node);
  else if (node.commands[0]) status = await inner.runCommand(node.commands[0]);
  if (node.prefixes.some((prefix) => prefix.type === 'Time')) await shell.writer(2).write(formatTimes(clock.monotonicMs() - startMs));
  if (isNegated) return (shell.state.status = status === 0 ? 1 : 0);
  return checkExitStatus(shell, status);
}
