/** A plugin is an executable file named `kubectl-…` in PATH. This file finds, lists and runs plugins. */
import { FileError, type Process } from '#host';
import { releaseOf } from '#releases';
import { baseName, findExecutable, joinPath, prepareLaunch, resolvePath, spawnChild, type Programs } from '#shell';
import { quoteGo } from '#stdlib';
import type { Command, Invocation } from './command.ts';
import { CommandError } from './errors.ts';
import { findCommand } from './find-command.ts';

const PREFIX = 'kubectl-';
/** Matches /bin, /sbin, /usr/bin and /usr/sbin. There's no warning if they're missing, because the lab's own programs aren't files. */
const SYSTEM_DIRECTORY = /^(\/usr)?\/s?bin$/;

/** From 1.37 on, a plugin finds kubectl in KUBECTL_PATH. A process doesn't know its own file, so this searches PATH for its name. */
function pluginEnvironment(process: Process, programs: Programs): Process['env'] {
  const { name, files, cwd, env } = process;
  if (!releaseOf(process).has('pluginsGetKubectlPath')) return env;
  const found = findExecutable(name, programs, { files, cwd, path: env.PATH });
  return { ...env, KUBECTL_PATH: resolvePath(cwd, found?.kind === 'program' ? found.path : name) };
}

/**
 * Runs the plugin with the longest name that matches the leading arguments, and returns its exit code. Returns undefined if none matches.
 */
export async function runPlugin(process: Process, programs: Programs, wordsMin: number): Promise<number | undefined> {
  const { argv, files, cwd, env } = process;
  const end = argv.findIndex((word) => word.startsWith('-') || word.includes('/'));
  const words = argv.slice(0, end < 0 ? undefined : end).map((word) => word.replaceAll('-', '_'));
  for (let count = words.length; count >= wordsMin; count--) {
    const launch = prepareLaunch(PREFIX + words.slice(0, count).join('-'), argv.slice(count), programs, { files, cwd, path: env.PATH });
    if (!launch) continue;
    if (launch.program) return (await spawnChild(process, launch, { env: pluginEnvironment(process, programs) }).exit).code;
    await process.stderr.write(`Error: ${launch.reason}\n`);
    return 1;
  }
  return undefined;
}

/** Returns the files that are named like plugins, in the order of PATH. */
async function findCandidates({ files, cwd, env, stderr }: Process): Promise<{ path: string; isExecutable: boolean }[]> {
  const found = [];
  for (const directory of new Set(env.PATH?.split(':').filter((entry) => entry.trim() !== ''))) {
    try {
      for (const name of files.list(resolvePath(cwd, directory)).toSorted()) {
        const path = joinPath(directory, name);
        const stat = name.startsWith(PREFIX) ? files.stat(resolvePath(cwd, path)) : undefined;
        if (stat?.kind === 'file') found.push({ path, isExecutable: (stat.mode & 0o111) !== 0 });
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (SYSTEM_DIRECTORY.test(directory)) continue;
      await stderr.write(
        `Unable to read directory ${quoteGo(directory)} from your PATH: open ${directory}: ${error.message}. Skipping...\n`,
      );
    }
  }
  return found;
}

/**
 * Runs `kubectl plugin list`. Like the real command, it warns that a plugin for a new `create` subcommand overwrites `create`, although
 * such a plugin works.
 */
export async function listPlugins({ session, flags }: Invocation, commands: readonly Command[]): Promise<void> {
  const candidates = await findCandidates(session.process);
  if (candidates.length === 0) throw new CommandError('unable to find any kubectl plugins in your PATH');
  await session.out('The following compatible plugins are available:\n\n');
  let count = 0;
  for (const { path, isExecutable } of candidates) {
    const name = baseName(path);
    const first = candidates.find((other) => baseName(other.path) === name)!.path;
    const builtIn = findCommand(commands, name.split('-').slice(1));
    const warnings = [
      !isExecutable && `${path} identified as a kubectl plugin, but it is not executable`,
      first !== path && `${path} is overshadowed by a similarly named plugin: ${first}`,
      builtIn.command !== undefined && `${name} overwrites existing command: "${builtIn.path}"`,
    ].filter((warning) => warning !== false);
    await session.out(`${flags.on('name-only') ? name : path}\n`);
    for (const warning of warnings) await session.err(`  - warning: ${warning}\n`);
    count += warnings.length;
  }
  if (count > 0) throw new CommandError(count === 1 ? 'one plugin warning was found' : `${count} plugin warnings were found`);
}
