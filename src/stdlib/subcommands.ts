/**
 * Finds the subcommand that a command line names, as programs built with Go's Cobra library do. Flags may come before and between the
 * words of its name. Start at `dispatch`.
 */
import { editDistance } from './edit-distance.ts';
import type { FlagSpec } from './flags.ts';
import { quoteGo } from './quote.ts';

/** A program, a command or a group of commands. */
export interface CommandTree<Command> {
  readonly name: string;
  readonly aliases?: readonly string[] | undefined;
  readonly commands?: readonly Command[] | undefined;
}

export interface DispatchOptions<Command> {
  /** Returns the flags that a command is known to accept, which tells their values from the words of a name. */
  flagsOf(command: Command): readonly FlagSpec[];
  /** Whether an unknown flag takes the next word only if a later one names a command. By default it always takes it. */
  readonly guessesValues?: boolean;
  /** Whether the start of a name is enough if only one command has it, so that `compact` means `compaction`. */
  readonly matchesPrefixes?: boolean;
}

export interface Dispatched<Command> {
  /** The deepest command that the words name. It's the root if they name none. */
  readonly command: Command;
  /** The command's full name, such as `kubectl create secret`. */
  readonly path: string;
  /** The command line without the words of that name. */
  readonly rest: readonly string[];
  /** The word that should have named one of the command's subcommands, but doesn't. */
  readonly unknown?: string;
  /** A line for standard error, if `help` was asked about an unknown command. */
  readonly warning?: string;
}

const MAX_SUGGESTION_DISTANCE = 2;

function subcommandNamed<Command extends CommandTree<Command>>(
  { commands = [] }: Command,
  word: string,
  { matchesPrefixes }: DispatchOptions<Command>,
): Command | undefined {
  const exact = commands.find(({ name, aliases }) => name === word || aliases?.includes(word));
  if (exact || !matchesPrefixes || word === '') return exact;
  const longer = commands.filter(({ name }) => name.startsWith(word));
  return longer.length === 1 ? longer[0] : undefined;
}

/** Whether `word` is a flag that takes the next word as its value. `ifUnknown` is the answer for a flag that isn't among the `specs`. */
export function takesValue(specs: readonly FlagSpec[], word: string, ifUnknown = true): boolean {
  if (!/^(?:--[^=]+|-[^-])$/.test(word)) return false;
  const spec = specs.find(({ name, short }) => word === `--${name}` || word === `-${short}`);
  return spec ? spec.type !== 'bool' && spec.bare === undefined : ifUnknown;
}

/** Returns the index of the next word that is neither a flag nor a flag's value, or -1 if there is none before `--`. */
function nextWord<Command extends CommandTree<Command>>(
  command: Command,
  words: readonly string[],
  start: number,
  options: DispatchOptions<Command>,
): number {
  const isCommand = (word: string): boolean => subcommandNamed(command, word, options) !== undefined;
  for (let at = start; at < words.length && words[at] !== '--'; at++) {
    if (!words[at]!.startsWith('-')) return at;
    const [next = '', ...later] = words.slice(at + 1);
    const looksLikeValue = !next.startsWith('-') && !isCommand(next) && later.some(isCommand);
    if (takesValue(options.flagsOf(command), words[at]!, !options.guessesValues || looksLikeValue)) at++;
  }
  return -1;
}

function walk<Command extends CommandTree<Command>>(
  root: Command,
  argv: readonly string[],
  options: DispatchOptions<Command>,
): Dispatched<Command> {
  const rest = [...argv];
  let command = root;
  let path = root.name;
  let at = 0;
  while (command.commands?.length) {
    at = nextWord(command, rest, at, options);
    if (at < 0) break;
    const below = subcommandNamed(command, rest[at]!, options);
    if (!below) return { command, path, rest, unknown: rest[at]! };
    command = below;
    path += ` ${below.name}`;
    rest.splice(at, 1);
  }
  return { command, path, rest };
}

/** Finds the command that `argv` names. `help COMMAND` gives the same result as `COMMAND --help`. */
export function dispatch<Command extends CommandTree<Command>>(
  root: Command,
  argv: readonly string[],
  options: DispatchOptions<Command>,
): Dispatched<Command> {
  const found = walk(root, argv, options);
  if (found.command !== root || found.unknown !== 'help') return found;
  const words = argv.toSpliced(argv.indexOf('help'), 1);
  const { command, path, rest, unknown } = walk(root, words, options);
  if (unknown === undefined) return { command, path, rest: ['--help', ...rest] };
  const warning = command === root ? `Unknown help topic [\`${unknown}\`]\n` : undefined;
  return { command, path, rest: ['--help'], ...(warning && { warning }) };
}

/** Returns the message for a word that names none of a command's subcommands, with the names that are close to it. */
export function unknownCommand(
  path: string,
  word: string,
  commands: readonly { readonly name: string; readonly suggestFor?: readonly string[] }[] = [],
): string {
  const isClose = (name: string): boolean =>
    editDistance(word.toLowerCase(), name.toLowerCase()) <= MAX_SUGGESTION_DISTANCE || name.startsWith(word);
  const close = commands
    .filter(({ name, suggestFor }) => isClose(name) || suggestFor?.includes(word.toLowerCase()))
    .map(({ name }) => `\t${name}\n`);
  const suggestions = close.length > 0 ? `\n\nDid you mean this?\n${close.join('')}` : '';
  return `unknown command ${quoteGo(word)} for "${path}"${suggestions}`;
}

/** A place in the tree of a program that lists its commands by their full names. A group that isn't listed itself has no `entry`. */
export interface ListedCommand<Entry> extends CommandTree<ListedCommand<Entry>> {
  readonly entry: Entry | undefined;
  readonly commands: readonly ListedCommand<Entry>[];
}

/** Builds a program's tree from commands with full names, such as `member list`. The entry named '' is the program itself. */
export function commandTree<Entry extends { readonly name: string }>(
  program: string,
  entries: readonly Entry[],
  aliasesOf: (name: string) => readonly string[] | undefined = () => undefined,
): ListedCommand<Entry> {
  function build(name: string, fullName: string, candidates: readonly Entry[]): ListedCommand<Entry> {
    const prefix = fullName === '' ? '' : `${fullName} `;
    const below = candidates.filter((each) => each.name !== fullName && each.name.startsWith(prefix));
    const names = new Set(below.map((each) => each.name.slice(prefix.length).split(' ')[0]!));
    return {
      name,
      aliases: aliasesOf(name),
      entry: candidates.find((each) => each.name === fullName),
      commands: [...names].sort().map((word) => build(word, prefix + word, below)),
    };
  }
  return build(program, '', entries);
}
