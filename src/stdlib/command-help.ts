/** Lays out a command's help as Go's Cobra library does by default. kubectl, etcdctl and minikube replace that layout with their own. */
import type { FlagSpec } from './flags.ts';

export interface FlagHelp extends FlagSpec {
  readonly help: string;
}

export interface CommandHelp {
  /** The command's full name, such as `helm repo`. */
  readonly path: string;
  /** The paragraphs at the top. */
  readonly about: readonly string[];
  /** The arguments, as the usage line shows them. It's undefined for a group that doesn't run itself. */
  readonly usage: string | undefined;
  /** The command's name and its aliases, if it has any. */
  readonly aliases?: readonly string[] | undefined;
  readonly commands: readonly { readonly name: string; readonly summary: string }[];
  /** The headings to list the commands under, each with its commands' names. By default, they're all listed under one. */
  readonly headings?: Readonly<Record<string, readonly string[]>> | undefined;
  readonly flags: readonly FlagHelp[];
  readonly globalFlags: readonly FlagHelp[];
}

const MIN_NAME_WIDTH = 11;
const TYPE_NAMES: Readonly<Record<string, string>> = Object.freeze({ bool: '', list: ' strings', array: ' stringArray' });

const byName = (one: { readonly name: string }, other: { readonly name: string }): number => (one.name < other.name ? -1 : 1);

function defaultNote({ type, initial = '' }: FlagSpec): string {
  if (['', '0', '0s', 'false'].includes(initial)) return '';
  if (type === 'string') return ` (default "${initial}")`;
  return type === 'list' ? ` (default [${initial}])` : ` (default ${initial})`;
}

function flagHead({ name, short, type, bare }: FlagSpec): string {
  const value = `${TYPE_NAMES[type] ?? ` ${type}`}${bare ? `[="${bare}"]` : ''}`;
  return `  ${short ? `-${short},` : '   '} --${name}${value}`;
}

export function flagList(flags: readonly FlagHelp[]): string {
  const width = Math.max(...flags.map((flag) => flagHead(flag).length));
  const rows = flags.toSorted(byName).map((flag) => `${flagHead(flag).padEnd(width)}   ${flag.help}${defaultNote(flag)}\n`);
  return rows.join('');
}

function commandList(commands: CommandHelp['commands'], shown?: readonly string[]): string {
  const width = Math.max(MIN_NAME_WIDTH, ...commands.map(({ name }) => name.length));
  const rows = commands
    .filter(({ name }) => !shown || shown.includes(name))
    .toSorted(byName)
    .map(({ name, summary }) => `  ${name.padEnd(width)} ${summary}\n`);
  return rows.join('');
}

export const usageLine = (path: string, usage = ''): string => `${path}${usage ? ` ${usage}` : ''} [flags]`;

export function commandHelp({ path, about, usage, aliases, commands, headings, flags, globalFlags }: CommandHelp): string {
  const isGroup = commands.length > 0;
  const ownUsage = usage === undefined ? '' : `  ${usageLine(path, usage)}\n`;
  const parts = [
    ...about.map((paragraph) => `${paragraph.trimEnd()}\n`),
    `Usage:\n${ownUsage}${isGroup ? `  ${path} [command]\n` : ''}`,
    aliases && `Aliases:\n  ${aliases.join(', ')}\n`,
    isGroup && !headings && `Available Commands:\n${commandList(commands)}`,
    ...Object.entries(headings ?? {}).map(([heading, names]) => `${heading}\n${commandList(commands, names)}`),
    flags.length > 0 && `Flags:\n${flagList(flags)}`,
    globalFlags.length > 0 && `Global Flags:\n${flagList(globalFlags)}`,
    isGroup && `Use "${path} [command] --help" for more information about a command.\n`,
  ];
  return parts.filter(Boolean).join('\n');
}
