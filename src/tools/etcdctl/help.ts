/** etcdctl's help texts, laid out like those of the real etcdctl. */
import { availableIn, etcdVersionOf, type Release } from '#releases';
import { commandHelp as cobraHelp, flagList, type FlagHelp } from '#stdlib';
import type { Command } from './command.ts';
import { GLOBAL_FLAGS, type FlagSpec } from './flags.ts';

const indented = (release: Release, text: string): string => (release.has('etcdctlSpacedHelp') ? text.replace(/^\t/gm, '  ') : text);

const ABOUT = "Read and write etcd's keys, and manage its members.";

const usageOf = ({ usage, isIneffective }: FlagSpec): string => (isIneffective ? `${usage} (no effect in the lab)` : usage);

function flagLines(release: Release, specs: readonly FlagSpec[]): string {
  const shown = availableIn(release, specs).map((spec) => {
    const { name, short, initial, type } = spec;
    const value = type === 'string' ? JSON.stringify(initial) : type === 'list' ? `[${initial}]` : initial;
    return [`  ${short ? `-${short}, ` : '    '}--${name}${type === 'bool' ? `[=${initial}]` : `=${value}`}`, usageOf(spec)] as const;
  });
  return shown.map(([flag, usage]) => `${flag}\t${usage}\n`).join('');
}

const flagHelpOf = (release: Release, specs: readonly FlagSpec[]): FlagHelp[] =>
  availableIn(release, specs).map((spec) => ({ ...spec, help: usageOf(spec) }));

export const optionsHelp = (release: Release): string =>
  `The following options can be passed to any command:\n\n${flagList(flagHelpOf(release, GLOBAL_FLAGS))}`;

const HEADINGS: Readonly<Record<string, readonly string[]>> = Object.freeze({
  'Key-value commands': ['compaction', 'del', 'get', 'lease', 'put', 'txn', 'watch'],
  'Cluster maintenance commands': ['alarm', 'defrag', 'endpoint', 'member', 'move-leader', 'snapshot'],
  'Concurrency commands': ['elect', 'lock'],
  'Authentication commands': ['auth', 'role', 'user'],
  'Utility commands': ['check', 'options', 'version'],
});

/** The help from etcdctl 3.7 on, which leaves out the global flags. */
function shortHelp(release: Release, path: string, about: string, subcommands: readonly Command[], command?: Command): string {
  const text = cobraHelp({
    path,
    about: [about],
    usage: command?.usage,
    commands: summariesOf(availableIn(release, subcommands)),
    headings: path === 'etcdctl' ? HEADINGS : undefined,
    flags: flagHelpOf(release, command?.flags ?? []),
    globalFlags: [],
  });
  return `${text}Use "etcdctl options" for a list of global command-line options (applies to all commands).\n`;
}

const groupSummary = (group: string): string => `The commands that start with "${group}"`;

/** Lists the commands by their first word. */
function summariesOf(commands: readonly Command[]): { name: string; summary: string }[] {
  const words = new Set(commands.map(({ name }) => name.split(' ')[0]!));
  return [...words].map((name) => ({ name, summary: commands.find((each) => each.name === name)?.summary ?? groupSummary(name) }));
}

export function rootHelp(release: Release, commands: readonly Command[]): string {
  if (release.has('etcdctlOptionsCommand')) return shortHelp(release, 'etcdctl', ABOUT, commands);
  const width = Math.max(...commands.map(({ name }) => name.length));
  const list = availableIn(release, commands)
    .map(({ name, summary }) => `\t${name.padEnd(width)}\t${summary}\n`)
    .join('');
  return indented(
    release,
    `NAME:\n\tetcdctl - ${ABOUT}\n\nUSAGE:\n\tetcdctl [flags]\n\nVERSION:\n\t${etcdVersionOf(release).version}\n\nAPI VERSION:\n\t${etcdVersionOf(release).minor}\n\n\nCOMMANDS:\n${list}\nOPTIONS:\n${flagLines(release, GLOBAL_FLAGS)}\n`,
  );
}

export function commandHelp(release: Release, command: Command): string {
  const { name, usage, summary, flags = [] } = command;
  if (release.has('etcdctlOptionsCommand')) return shortHelp(release, `etcdctl ${name}`, summary, [], command);
  const options = flags.length > 0 ? `OPTIONS:\n${flagLines(release, flags)}\n` : '';
  return indented(
    release,
    `NAME:\n\t${name} - ${summary}\n\nUSAGE:\n\tetcdctl ${name}${usage === '' ? '' : ` ${usage}`} [flags]\n\n${options}GLOBAL OPTIONS:\n${flagLines(release, GLOBAL_FLAGS)}\n`,
  );
}

/** Lists the subcommands of a group, such as `member`. */
export function groupHelp(release: Release, group: string, commands: readonly Command[]): string {
  const own = availableIn(release, commands).filter(({ name }) => name.startsWith(`${group} `));
  if (release.has('etcdctlOptionsCommand')) {
    const subcommands = own.map((each) => ({ ...each, name: each.name.slice(group.length + 1) }));
    return shortHelp(release, `etcdctl ${group}`, groupSummary(group), subcommands);
  }
  return indented(
    release,
    `NAME:\n\t${group} - ${groupSummary(group)}\n\nUSAGE:\n\tetcdctl ${group} <subcommand> [flags]\n\nAPI VERSION:\n\t${etcdVersionOf(release).minor}\n\n\nCOMMANDS:\n${own.map(({ name, summary }) => `\t${name.slice(group.length + 1)}\t${summary}\n`).join('')}\n`,
  );
}
