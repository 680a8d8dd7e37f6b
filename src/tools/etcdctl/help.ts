/** etcdctl's help texts, laid out like those of the real etcdctl. */
import { availableIn, etcdVersionOf, isRemovedIn, type Availability, type Release } from '#releases';
import type { Command } from './command.ts';
import { GLOBAL_FLAGS, type FlagSpec } from './flags.ts';

/** Returns the entries that the help lists. It omits those that this release has removed, even if they still work. */
const listed = <Entry extends Availability>(release: Release, entries: readonly Entry[]): Entry[] =>
  availableIn(release, entries).filter((entry) => !isRemovedIn(release, entry));

const indented = (release: Release, text: string): string => (release.has('etcdctlSpacedHelp') ? text.replace(/^\t/gm, '  ') : text);

function flagLines(release: Release, specs: readonly FlagSpec[]): string {
  const shown = listed(release, specs).map(({ name, short, initial, type, usage, isIneffective }) => {
    const value = type === 'string' ? JSON.stringify(initial) : type === 'list' ? `[${initial}]` : initial;
    return [
      `  ${short ? `-${short}, ` : '    '}--${name}${type === 'bool' ? `[=${initial}]` : `=${value}`}`,
      isIneffective ? `${usage} (no effect in the lab)` : usage,
    ] as const;
  });
  return shown.map(([flag, usage]) => `${flag}\t${usage}\n`).join('');
}

export function rootHelp(release: Release, commands: readonly Command[]): string {
  const width = Math.max(...commands.map(({ name }) => name.length));
  const list = listed(release, commands)
    .map(({ name, summary }) => `\t${name.padEnd(width)}\t${summary}\n`)
    .join('');
  return indented(
    release,
    `NAME:\n\tetcdctl - Read and write etcd's keys, and manage its members.\n\nUSAGE:\n\tetcdctl [flags]\n\nVERSION:\n\t${etcdVersionOf(release).version}\n\nAPI VERSION:\n\t${etcdVersionOf(release).minor}\n\n\nCOMMANDS:\n${list}\nOPTIONS:\n${flagLines(release, GLOBAL_FLAGS)}\n`,
  );
}

export function commandHelp(release: Release, { name, usage, summary, flags = [] }: Command): string {
  const options = flags.length > 0 ? `OPTIONS:\n${flagLines(release, flags)}\n` : '';
  return indented(
    release,
    `NAME:\n\t${name} - ${summary}\n\nUSAGE:\n\tetcdctl ${name}${usage === '' ? '' : ` ${usage}`} [flags]\n\n${options}GLOBAL OPTIONS:\n${flagLines(release, GLOBAL_FLAGS)}\n`,
  );
}

/** Lists the subcommands of a group, such as `member`. */
export function groupHelp(release: Release, group: string, commands: readonly Command[]): string {
  const own = listed(release, commands).filter(({ name }) => name.startsWith(`${group} `));
  return indented(
    release,
    `NAME:\n\t${group} - The commands that start with "${group}"\n\nUSAGE:\n\tetcdctl ${group} <subcommand> [flags]\n\nAPI VERSION:\n\t${etcdVersionOf(release).minor}\n\n\nCOMMANDS:\n${own.map(({ name, summary }) => `\t${name.slice(group.length + 1)}\t${summary}\n`).join('')}\n`,
  );
}
