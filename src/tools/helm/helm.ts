/** The `helm` program, which follows Helm 4.2. It finds the command, reads its flags, runs it, and prints help and errors. */
import { BrokenPipeError, type Process, type Program } from '#host';
import { withStdinFile } from '#shell';
import { errorMessage, parseFlags, unknownCommand, usageLine, type Dispatched } from '#stdlib';
import { checkFlags } from './check-flags.ts';
import { HelmError, isExpected, type HelmCommand } from './command.ts';
import { rootCommand } from './commands/index.ts';
import { complete } from './complete.ts';
import { findCommand, flagsOf } from './find-command.ts';
import { helpText } from './help.ts';
import { withInvocation } from './invocation.ts';

/** The simulated startup time. It gives the cluster a moment to react to the previous command. */
const START_MS = 25;

function checkArgCount({ command, path }: Dispatched<HelmCommand>, count: number): void {
  const [min, max] = command.argCount ?? [0, Infinity];
  if (count >= min && count <= max) return;
  const counted = (number: number): string => `${number} argument${number === 1 ? '' : 's'}`;
  let rule = count < min ? `requires at least ${counted(min)}` : `accepts at most ${counted(max)}`;
  if (min === max) rule = max === 0 ? 'accepts no arguments' : `requires ${counted(min)}`;
  throw new HelmError(`"${path}" ${rule}\n\nUsage:  ${usageLine(path, command.usage)}`);
}

async function run(process: Process, found: Dispatched<HelmCommand>): Promise<number> {
  const { command, path, rest, warning } = found;
  if (warning) await process.stderr.write(warning);
  if (command.refusal) throw command.refusal();
  const specs = flagsOf(command);
  const flags = parseFlags(rest, specs, { keepsUnknown: command.commands !== undefined && rest.some((word) => !word.startsWith('-')) });
  const [word] = flags.args;
  if (!command.run && word !== undefined)
    throw new HelmError(`${unknownCommand(path, word, command.commands)}\nRun '${path} --help' for usage.`);
  if (!command.run || flags.on('help')) {
    parseFlags(rest, specs);
    await process.stdout.write(helpText(command, path));
    return 0;
  }
  checkArgCount(found, flags.args.length);
  await checkFlags(process, flags, specs);
  return withInvocation(process, path, flags, (invocation) => command.run!(invocation));
}

export const helm: Program = withStdinFile(async (process) => {
  const { argv } = process;
  try {
    if (argv[0]?.startsWith('__complete')) return await complete(process, argv.slice(1));
    await process.clock.sleep(START_MS);
    return await run(process, findCommand(rootCommand, argv));
  } catch (error) {
    if (error instanceof BrokenPipeError || !isExpected(error)) throw error;
    await process.stderr.write(`Error: ${errorMessage(error)}\n`);
    return 1;
  }
});
