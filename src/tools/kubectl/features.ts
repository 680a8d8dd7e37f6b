/** Decides which commands, flags and output formats kubectl has, from its release and its KUBECTL_* variables. */
import type { Process } from '#host';
import { availableIn, releaseOf, type Change, type Release } from '#releases';
import type { Command } from './command.ts';
import { globalFlags } from './common-flags.ts';
import type { FlagSpec, Versioned } from './flags.ts';

type ReleaseSource = Parameters<typeof releaseOf>[0];

export const hasKuberc = (process: ReleaseSource): boolean =>
  releaseOf(process).has('kuberc') && process.env['KUBECTL_KUBERC']?.toLowerCase() !== 'false';

export const hasSubcommandPlugins = (process: Process): boolean =>
  releaseOf(process).has('subcommandPluginsAlwaysOn') || process.env['KUBECTL_ENABLE_CMD_SHADOW']?.toLowerCase() !== 'false';

export function hasKyaml(process: Process): boolean {
  const [release, setting] = [releaseOf(process), process.env['KUBECTL_KYAML']?.toLowerCase()];
  return release.has('kyamlByDefault') ? setting !== 'false' : release.has('kyaml') && setting === 'true';
}

/** Inserts `kyaml` before `name` in each list of output formats in a help text or an error, if this kubectl supports KYAML. */
export const withKyamlListed = (process: Process, text: string): string =>
  hasKyaml(process) ? text.replace(/(?<=yaml|json|jsonpath-file)(, ?|\|)name\b/g, '$1kyaml$&') : text;

function entriesIn<T extends Versioned<T>>(release: Release, entries: readonly T[]): T[] {
  return availableIn(release, entries).map((entry) =>
    Object.entries(entry.changes ?? {}).reduce<T>(
      (all, [change, fields]) => (release.has(change as Change) ? { ...all, ...fields } : all),
      entry,
    ),
  );
}

/** Returns the commands, subcommands and flags that exist in a Kubernetes release, with their `changes` for that release applied. */
export const commandsIn = (release: Release, commands: readonly Command[]): Command[] =>
  entriesIn(release, commands).map((command) => ({
    ...command,
    ...(command.flags && { flags: entriesIn(release, command.flags) }),
    ...(command.commands && { commands: commandsIn(release, command.commands) }),
  }));

export const globalFlagsOf = (process: ReleaseSource): FlagSpec[] =>
  entriesIn(releaseOf(process), globalFlags).filter(({ name }) => name !== 'kuberc' || hasKuberc(process));

export const ownFlagsOf = ({ env }: Process, command: Command | undefined): FlagSpec[] =>
  (command?.flags ?? []).filter(({ enabledBy }) => !enabledBy || env[enabledBy]?.toLowerCase() === 'true');

/** Returns a command's own flags, plus each global flag whose name and shorthand the command doesn't redefine. */
export function flagsOf(process: Process, command: Command | undefined): FlagSpec[] {
  const own = ownFlagsOf(process, command);
  const isHidden = (flag: FlagSpec): boolean => own.some(({ name, short }) => name === flag.name || (short && short === flag.short));
  return [...own, ...globalFlagsOf(process).filter((flag) => !isHidden(flag))];
}
