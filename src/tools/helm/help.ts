/** The help of a Helm command. */
import { commandHelp, type FlagHelp } from '#stdlib';
import type { FlagSpec, HelmCommand } from './command.ts';
import { ownFlags } from './find-command.ts';
import { GLOBAL_FLAGS } from './settings.ts';

const listed = (flags: readonly FlagSpec[]): FlagHelp[] =>
  flags
    .filter(({ hidden, deprecated }) => !hidden && !deprecated)
    .map((flag) => ((flag.unsupported ?? flag.ineffective) ? { ...flag, help: `${flag.help} (not supported in the lab)` } : flag));

export function helpText(command: HelmCommand, path: string): string {
  const { name, aliases, commands, short, long, usage = '' } = command;
  const isRoot = path === name;
  return commandHelp({
    path,
    about: [long ?? short],
    usage: commands ? undefined : usage,
    aliases: aliases && [name, ...aliases],
    commands: (commands ?? []).map((each) => ({ name: each.name, summary: each.short })),
    flags: listed([...ownFlags(command), ...(isRoot ? GLOBAL_FLAGS : [])]),
    globalFlags: isRoot ? [] : listed(GLOBAL_FLAGS),
  });
}
