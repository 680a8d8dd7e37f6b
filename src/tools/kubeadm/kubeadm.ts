/**
 * kubeadm's main function finds the command, parses its flags, runs it, and prints its output or error.
 * The provisioning module sets up the lab's machines, and this command lets learners do the same by hand.
 */
import { FileError, type Process, type Program } from '#host';
import { availableIn, isRemovedIn, missingReleaseNote, olderReleaseNote, releaseOf, removalWarning } from '#releases';
import { resolvePath, withStdinFile } from '#shell';
import { commandTree, dispatch, errorMessage, FlagError, parseFlags, unknownCommand, type Flags } from '#stdlib';
import { CommandError, type UnitControl } from './command-error.ts';
import type { KubeadmCommand, MachinePackages } from './commands/command.ts';
import { commands, root } from './commands/index.ts';
import { deprecationsOf, ignoredParts, readDocuments, unknownFieldsError, type ConfigDocument } from './configuration-file.ts';
import { FLAGS, flagsNamed, GLOBAL_FLAGS, LOG_FLAGS, requireSupported } from './flags.ts';
import { helpText, inheritedFlags } from './help.ts';
import { currentArguments } from './substitutes.ts';
import { timeoutsOf } from './timeouts.ts';
import { Waiter } from './waiter.ts';

const ALIASES: Readonly<Record<string, readonly string[]>> = Object.freeze({
  'bootstrap-token': ['bootstraptoken'],
  certs: ['certificates'],
  'cleanup-node': ['cleanupnode'],
  preflight: ['pre-flight'],
  'upload-config': ['uploadconfig'],
});

function checkArguments(path: string, { usage }: KubeadmCommand, args: readonly string[]): void {
  if (args.length > 0 && !usage) throw new CommandError(unknownCommand(path, args[0]!));
  if (args.length > 1 && !usage?.endsWith('...')) throw new CommandError(`accepts at most 1 arg(s), received ${args.length}`);
}

/** Warns about flags and --config fields that have no effect in the lab, and about features that this kubeadm release has removed. */
async function warnAboutUnused(
  process: Process,
  flags: Flags,
  { name, until, ineffective = [] }: KubeadmCommand,
  documents: readonly ConfigDocument[],
): Promise<void> {
  const unused = [...LOG_FLAGS, ...ineffective].filter((flag) => !['', '0', 'false'].includes(flags.text(flag))).map((flag) => `--${flag}`);
  const used = [
    { name: `"kubeadm ${name}"`, until },
    ...FLAGS.filter((flag) => flags.given(flag.name)).map((flag) => ({ ...flag, name: `--${flag.name}` })),
  ];
  const warnings = [
    ...used.filter((each) => isRemovedIn(releaseOf(process), each)).map((each) => removalWarning(each.name, each.until!)),
    ...documents.flatMap((document) => deprecationsOf(releaseOf(process), document)),
    ...documents.flatMap((document) => unknownFieldsError(document) ?? []),
    ...[...unused, ...documents.flatMap(ignoredParts)].map((part) => `${part} has no effect in the lab`),
  ];
  for (const warning of warnings) await process.stderr.write(`W ${warning}\n`);
}

async function run(process: Process, units: UnitControl | undefined, packages: MachinePackages): Promise<string> {
  const release = releaseOf(process);
  const tree = commandTree('kubeadm', [root, ...availableIn(release, commands)], (name) => ALIASES[name]);
  const notes = new Set<string>();
  const note = (text: string): void => void notes.add(text);
  const found = dispatch(tree, currentArguments(process, note), { flagsOf: () => FLAGS });
  const command = found.command.entry!;
  if (found.warning) await process.stderr.write(found.warning);
  // Only a mistake in the first word gets suggestions.
  if (!command.run && found.unknown !== undefined)
    throw new CommandError(unknownCommand(found.path, found.unknown, command === root ? tree.commands : []));
  const names = ['help', GLOBAL_FLAGS, command.flags, command.sharedFlags, inheritedFlags(commands, command)];
  const flags = parseFlags(found.rest, flagsNamed(release, names.join(' ')));
  if (flags.on('help') || !command.run) return helpText(release, commands, command);
  const { args } = flags;
  checkArguments(found.path, command, args);
  requireSupported(flags, command.variable);
  // Skip the file's warnings for `config validate`, which reports unknown fields as errors. Also skip a missing file, because each command
  // reports that itself.
  const path = command.name === 'config validate' ? '' : flags.text('config');
  const documents = path !== '' && process.files.stat(resolvePath(process.cwd, path)) ? readDocuments(process, path, 'config', note) : [];
  for (const text of notes) await process.stderr.write(`Note: ${text}\n`);
  await warnAboutUnused(process, flags, command, documents);
  return command.run({
    process,
    flags,
    args,
    units,
    packages,
    isDryRun: flags.on('dry-run'),
    waiter: new Waiter(process, timeoutsOf(documents, command.name), Number(flags.text('v'))),
  });
}

/**
 * Creates the kubeadm program. Without `units`, it doesn't start or stop the kubelet. On an error, it prints to stderr and exits with 1.
 */
export const kubeadmWith = (units: UnitControl | undefined, packages: MachinePackages = {}): Program =>
  withStdinFile(async (process) => {
    try {
      await process.stdout.write(await run(process, units, packages));
      return 0;
    } catch (error) {
      const prefix = releaseOf(process).has('kubeadmErrorPrefix') ? 'error: ' : '';
      await process.stderr.write(
        `${prefix}${error instanceof FileError ? `open ${error.path}: ` : ''}${errorMessage(error)}\n${error instanceof CommandError || error instanceof FlagError ? 'To see the stack trace of this error execute with --v=5 or higher\n' : ''}`,
      );
      const note = olderReleaseNote(process, errorMessage(error)) + missingReleaseNote(errorMessage(error));
      if (note) await process.stderr.write(note);
      return 1;
    }
  });

/** kubeadm for a machine without systemd units. */
export const kubeadm: Program = kubeadmWith(undefined);
