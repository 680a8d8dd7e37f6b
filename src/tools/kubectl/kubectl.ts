/** kubectl: finds the command, reads its flags, runs it, tells failures and help. */
import { BrokenPipeError, type Process, type Program } from '#host';
import { withStdinFile } from '#shell';
import { FlagError } from '#stdlib';
import type { Command } from './command.ts';
import { commands } from './commands/index.ts';
import { globalFlags } from './common-flags.ts';
import { complete, COMPLETE_VERBS } from './complete/index.ts';
import { checkWriteFlags } from './dry-run.ts';
import { errorText, exitCodeOf, isPrintableError, PrintError, SilentExit } from './errors.ts';
import { findCommand, takesValue, type Found } from './find-command.ts';
import { checkSupport, deprecationNotices, parseCommandFlags, type Flags, type FlagSpec } from './flags.ts';
import { helpText, rootHelp, suggestions } from './help.ts';
import { requireSameVersion } from './same-version.ts';
import { openSession } from './session.ts';

/**
 * Lab time a kubectl takes before its first request, as the real program does to be loaded and to read its configuration. Without it, one line
 * would see the cluster at the very moment the line before it changed it, which nobody who types can.
 */
const START_MS = 25;

async function unknownCommand(process: Process, word: string): Promise<number> {
  const near = suggestions(
    word,
    commands.map(({ name }) => name),
  );
  const hint = near.length ? `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join('')}` : '\n';
  await process.stderr.write(`error: unknown command "${word}" for "kubectl"${hint}`);
  return 1;
}

/** The flags as kubectl's configuration reads them: a command's own flag of the same name (--user of role bindings) hides the global one. */
function withoutOwn(flags: Flags, { flags: own = [] }: Command): Flags {
  const isOwn = (name: string): boolean => own.some((flag) => flag.name === name);
  return {
    ...flags,
    text: (name) => (isOwn(name) ? '' : flags.text(name)),
    on: (name) => !isOwn(name) && flags.on(name),
    given: (name) => !isOwn(name) && flags.given(name),
    list: (name) => (isOwn(name) ? [] : flags.list(name)),
  };
}

async function runCommand(process: Process, { command, path, rest }: Found & { command: Command }): Promise<number> {
  const specs: FlagSpec[] = [
    ...(command.flags ?? []),
    ...globalFlags.filter(
      (flag) => !command.flags?.some(({ name, short }) => name === flag.name || (short !== undefined && short === flag.short)),
    ),
  ];
  const flags = parseCommandFlags(rest, specs);
  const notices = deprecationNotices(flags, specs);
  if (notices) await process.stderr.write(notices);
  if (flags.on('help')) {
    await process.stdout.write(helpText(command, path));
    return 0;
  }
  if (!command.run) {
    if (flags.args[0] !== undefined) {
      await process.stderr.write(`error: unknown command "${flags.args.join(' ')}"\nSee '${path} -h' for help and examples\n`);
      return 1;
    }
    // A group by itself is a misuse (DefaultSubCommandRun).
    const { onStdout, exitCode } = command.alone ?? { onStdout: false, exitCode: 1 };
    await (onStdout ? process.stdout : process.stderr).write(helpText(command, path));
    return exitCode;
  }
  const unset = specs.filter(({ name, required }) => required && !flags.given(name)).map(({ name }) => `"${name}"`);
  if (unset.length > 0) {
    await process.stderr.write(`error: required flag(s) ${unset.sort().join(', ')} not set\n`);
    return 1;
  }
  const warnings = checkSupport(flags, specs);
  if (warnings) await process.stderr.write(warnings);
  const session = openSession(process, withoutOwn(flags, command), kubectl);
  let exitCode = 1;
  try {
    if (flags.on('match-server-version')) await requireSameVersion(session);
    await checkWriteFlags(session, flags, command);
    exitCode = (await command.run({ session, flags, args: flags.args, dashAt: flags.dashAt, path, command })) ?? 0;
    if (exitCode === 0 && flags.on('warnings-as-errors') && session.warningCount > 0) {
      await process.stderr.write(`error: ${session.warningCount} warning${session.warningCount === 1 ? '' : 's'} received\n`);
      exitCode = 1;
    }
    return exitCode;
  } catch (error) {
    exitCode = exitCodeOf(error);
    throw error;
  } finally {
    session.close({ command: path.replace(/^kubectl /, ''), flagNames: flags.names, exitCode });
  }
}

/** The program. `process.argv` is without its name; KUBECONFIG and HOME come from the environment. */
export const kubectl: Program = withStdinFile(async (process) => {
  const [verb = '', ...words] = process.argv;
  if (COMPLETE_VERBS.includes(verb)) return complete(process, commands, verb, words);
  const found = findCommand(commands, process.argv);
  const { command } = found;
  try {
    await process.clock.sleep(START_MS);
    if (command) return await runCommand(process, { ...found, command });
    const word = found.rest.find((one, at) => !one.startsWith('-') && !takesValue(found.rest[at - 1] ?? ''));
    if (word !== undefined) return await unknownCommand(process, word);
    parseCommandFlags(found.rest, globalFlags);
    await process.stdout.write(rootHelp(commands));
    return 0;
  } catch (error) {
    if (error instanceof BrokenPipeError) throw error;
    if (error instanceof FlagError) {
      await process.stderr.write(`error: ${error.message}\nSee '${found.path} --help' for usage.\n`);
      return 1;
    }
    if (error instanceof SilentExit) return error.exitCode;
    if (!isPrintableError(error)) throw error;
    if (error instanceof PrintError) await process.stdout.write(error.printed);
    const text = errorText(error);
    await process.stderr.write(text.endsWith('\n') ? text : `${text}\n`);
    return exitCodeOf(error);
  }
});
