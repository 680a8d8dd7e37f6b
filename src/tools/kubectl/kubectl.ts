/** kubectl's main function finds the command, parses its flags, runs it, and prints errors and help. */
import { BrokenPipeError, lazyProgram, type Process, type Program } from '#host';
import { releaseOf } from '#releases';
import { withStdinFile, type Programs } from '#shell';
import { FlagError, unknownCommand } from '#stdlib';
import type { Command } from './command.ts';
import { get } from './commands/get.ts';
import { checkWriteFlags } from './dry-run.ts';
import { CommandError, ErrorList, errorText, exitCodeOf, isPrintableError, PrintError, SilentExit } from './errors.ts';
import { commandsIn, flagsOf, globalFlagsOf, hasKuberc, hasKyaml, hasSubcommandPlugins, ownFlagsOf, withKyamlListed } from './features.ts';
import { findCommand, type Found } from './find-command.ts';
import { checkSupport, deprecationNotices, parseCommandFlags, type Flags } from './flags.ts';
import { helpText, rootHelp } from './help.ts';
import { mayHavePreferences } from './kuberc/location.ts';
import { loadGoTemplate, loadKyaml } from './lazy-parts.ts';
import { requireSameVersion } from './same-version.ts';
import { openSession } from './session.ts';

/**
 * The simulated startup time before the first request. Without it, a command would see the cluster at the instant that the previous command
 * changed it, which can't happen with the real kubectl.
 */
const START_MS = 25;

const loadAllCommands = () => import('./all-commands.ts');
type AllCommands = Awaited<ReturnType<typeof loadAllCommands>>;

/** Hides a command's own flags from the connection settings. For example, --user in `create rolebinding` isn't the global --user. */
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
  const specs = flagsOf(process, command);
  const flags = parseCommandFlags(rest, specs);
  const notices = deprecationNotices(flags, specs);
  if (notices) await process.stderr.write(notices);
  if (flags.on('help')) {
    await process.stdout.write(withKyamlListed(process, helpText({ ...command, flags: ownFlagsOf(process, command) }, path)));
    return 0;
  }
  if (!command.run) {
    if (flags.args[0] !== undefined) {
      await process.stderr.write(`error: unknown command "${flags.args.join(' ')}"\nSee '${path} -h' for help and examples\n`);
      return 1;
    }
    // Running a group without a subcommand is normally a usage error (DefaultSubCommandRun).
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
  const hasTemplate = /^(go-)?template/.test(flags.text('output')) || flags.given('template');
  let exitCode = 1;
  try {
    if (flags.text('output').toLowerCase() === 'kyaml' && hasKyaml(process))
      session.writeKyaml = (await loadKyaml(process)).kyamlWriter(path);
    if ((hasTemplate || flags.text('output').toLowerCase() === 'json') && path !== 'kubectl get')
      session.keyOrder = (await loadKyaml(process)).keyOrderOf.bind(undefined, path);
    if (hasTemplate) session.templateWriter = (await loadGoTemplate(process)).templateWriter;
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

/** Finds the command, applying the kuberc file's aliases and defaults. Prints any kuberc problem, and returns undefined if it's fatal. */
async function applyPreferences(
  process: Process,
  commands: readonly Command[],
  { findWithPreferences }: AllCommands,
): Promise<Found | undefined> {
  const messages: string[] = [];
  let found: Found | undefined;
  try {
    found = findWithPreferences(process, commands, process.argv, messages);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    messages.push(`error occurred while applying preferences ${error.message}\n`);
  }
  if (messages.length > 0) await process.stderr.write(messages.join(''));
  return found;
}

/** Runs the plugin that the first `wordCount` or more words name, and returns undefined if there is none. */
type RunPlugin = (wordCount: number) => Promise<number | undefined>;

async function runFound(process: Process, commands: readonly Command[], found: Found, runPlugin?: RunPlugin): Promise<number> {
  const [verb = ''] = process.argv;
  const { command, unknown, warning } = found;
  try {
    await process.clock.sleep(START_MS);
    if (warning) await process.stderr.write(warning);
    // Plugins can add subcommands only to `create`.
    if (runPlugin && (!command || (found.path === 'kubectl create' && hasSubcommandPlugins(process)))) {
      const exitCode = await runPlugin(command ? 2 : 1);
      if (exitCode !== undefined) return exitCode;
    }
    if (command) return await withStdinFile((buffered) => runCommand(buffered, { ...found, command }))(process);
    if (unknown !== undefined && verb.startsWith('-')) {
      await process.stderr.write(`Error: flags cannot be placed before plugin name: ${verb}\n`);
      return 1;
    }
    if (unknown !== undefined) {
      await process.stderr.write(`error: ${unknownCommand('kubectl', unknown, commands).trimEnd()}\n`);
      return 1;
    }
    parseCommandFlags(found.rest, globalFlagsOf(process));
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
    for (const each of error instanceof ErrorList ? error.errors : [error])
      if (each instanceof PrintError) await process.stdout.write(each.printed);
    const text = errorText(error);
    // After a list of errors, kubectl adds a newline even if the last message already ends with one.
    const isEnded = text.endsWith('\n') && !(error instanceof ErrorList && error.errors.at(-1) instanceof CommandError);
    await process.stderr.write(isEnded ? text : `${text}\n`);
    return exitCodeOf(error);
  }
}

async function runWithAll(given: Process, all: AllCommands, programs?: Programs): Promise<number> {
  const process = await all.withCurrentArguments(given);
  const [verb = '', ...words] = process.argv;
  const commands = commandsIn(releaseOf(process), all.commands);
  if (all.COMPLETE_VERBS.includes(verb)) return all.complete(process, commands, verb, words);
  const found = hasKuberc(process) ? await applyPreferences(process, commands, all) : findCommand(commands, process.argv);
  const runPlugin: RunPlugin | undefined = programs && ((wordCount) => all.runPlugin(process, programs, wordCount));
  return found ? runFound(process, commands, found, runPlugin) : 1;
}

/**
 * Runs kubectl. `get` is usually the first command, so it runs without loading the other commands, unless a kuberc file might refer to
 * them.
 */
async function run(process: Process, programs?: Programs): Promise<number> {
  if (process.argv[0] !== get.name || (hasKuberc(process) && mayHavePreferences(process)))
    return lazyProgram(loadAllCommands, (all) => () => runWithAll(process, all, programs))(process);
  const commands = commandsIn(releaseOf(process), [get]);
  return runFound(process, commands, findCommand(commands, process.argv));
}

/** kubectl without plugins. `process.argv` excludes the program name, and KUBECONFIG and HOME come from the environment. */
export const kubectl: Program = (process) => run(process);

/** Returns a kubectl that also runs plugins. `programs` has the machine's shell and other commands, which a plugin script needs. */
export const kubectlWithPlugins =
  (programs: Programs): Program =>
  (process) =>
    run(process, programs);
