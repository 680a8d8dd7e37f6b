/** The help of a kubeadm command. */
import { availableIn, type Release } from '#releases';
import { commandHelp, type FlagHelp } from '#stdlib';
import type { KubeadmCommand } from './commands/command.ts';
import { flagsNamed, GLOBAL_FLAGS, limitOf } from './flags.ts';

/** Returns only the direct subcommands. */
export function subcommandsOf(commands: readonly KubeadmCommand[], { name }: KubeadmCommand): KubeadmCommand[] {
  const prefix = name === '' ? '' : `${name} `;
  return commands.filter((other) => other.name.startsWith(prefix) && !other.name.slice(prefix.length).includes(' '));
}

/** The names of the flags that a command inherits from its parent commands, separated by spaces. */
export const inheritedFlags = (commands: readonly KubeadmCommand[], { name }: KubeadmCommand): string =>
  commands.flatMap((group) => (group.sharedFlags && name.startsWith(`${group.name} `) ? [group.sharedFlags] : [])).join(' ');

export function helpText(release: Release, all: readonly KubeadmCommand[], command: KubeadmCommand): string {
  const commands = availableIn(release, all);
  const { about, details, variable, ineffective, usage = '' } = command;
  const listed = (names: string): FlagHelp[] =>
    flagsNamed(release, names).map((flag) => ({ ...flag, help: `${flag.help}${limitOf(flag.name, variable, ineffective)}` }));
  const more = typeof details === 'function' ? details(release) : details;
  return commandHelp({
    path: `kubeadm ${command.name}`.trimEnd(),
    about: more ? [about, more] : [about],
    usage: command.run && usage,
    commands: subcommandsOf(commands, command).map((each) => ({ name: each.name.split(' ').at(-1)!, summary: each.about })),
    flags: listed(`help ${command.flags ?? ''} ${command.sharedFlags ?? ''}`),
    globalFlags: listed(`${GLOBAL_FLAGS} ${inheritedFlags(commands, command)}`),
  });
}
