/** Applies a kuberc file to a command line. It expands an alias, and adds the default flags that the line doesn't set. */
import { klogLine } from '#client';
import type { Process } from '#host';
import { errorMessage, FlagError, quoteGo } from '#stdlib';
import type { Command } from '../command.ts';
import { CommandError, isPrintableError } from '../errors.ts';
import { flagsOf } from '../features.ts';
import { findCommand, type Found } from '../find-command.ts';
import { parseCommandFlags, type FlagSpec } from '../flags.ts';
import { readKuberc, type Entry, type Preferences } from './file.ts';
import { findKuberc } from './location.ts';

/** At this -v level and above, kubectl logs why it skips an invalid YAML document in the kuberc file. */
const DETAILS_LEVEL = 5;

const wordsOf = ({ command = '' }: Entry): string[] => command.match(/\S+/g) ?? [];

/** Reads one flag from the raw arguments, because the command and its flags aren't known yet. */
function earlyValue(argv: readonly string[], flag: RegExp): string | undefined {
  const at = argv.findIndex((word) => word === '--' || flag.test(word));
  return at < 0 || argv[at] === '--' ? undefined : (argv[at]!.split('=')[1] ?? argv[at + 1] ?? '');
}

/**
 * Loads the kuberc file. If the default file is invalid, it adds a message to `warnings` instead of throwing. As in the real kubectl, that
 * message has no final newline.
 */
function loadPreferences(process: Process, argv: readonly string[], flag: string, warnings: string[]): Preferences {
  const file = findKuberc(process, flag);
  if (!file) return {};
  try {
    if (!file.isExplicit && !process.files.stat(file.path)) return {};
    const { preferences, unknownFields } = readKuberc(process, file, (reason) => {
      if (Number(earlyValue(argv, /^--?v(=|$)/)) >= DETAILS_LEVEL)
        warnings.push(klogLine('info', process.clock.wallMs(), process.pid, 'marshal.go:67', `kuberc: ${reason}`));
    });
    const unknown = unknownFields.map((field) => `unknown field ${quoteGo(field)}`).join(', ');
    if (unknown) warnings.push(`kuberc: ignoring strict decoding error in ${file.name}: strict decoding error: ${unknown}`);
    return preferences;
  } catch (error) {
    if (!isPrintableError(error)) throw error;
    if (file.isExplicit) throw new CommandError(`kuberc: ${errorMessage(error)}`);
    warnings.push(`kuberc: no preferences loaded from ${file.name}: ${errorMessage(error)}`);
    return {};
  }
}

function validate({ aliases = [], defaults = [] }: Preferences): void {
  for (const [at, { name = '' }] of aliases.entries()) {
    if (!/^[a-zA-Z]+$/.test(name)) throw new CommandError('invalid alias name, can only include alphabetical characters');
    if (aliases.findIndex((other) => other.name === name) < at) throw new CommandError(`duplicate alias name ${name}`);
  }
  const dashed = [...aliases, ...defaults].flatMap(({ options }) => options ?? []).find(({ name }) => name?.startsWith('-'));
  if (dashed) throw new CommandError(`flag name ${dashed.name!} should be in long form without dashes`);
}

/**
 * Whether an argument sets a flag. Like kubectl, it only searches the text, so it mistakes `-nfoo` for a group of shorthands that includes
 * `-o`.
 */
function setsFlag(word: string, { name, short }: FlagSpec): boolean {
  if (word.split('=')[0] === `--${name}`) return true;
  return short !== undefined && (word.startsWith(`-${short}`) || (/^-[a-zA-Z]+$/.test(word) && word.includes(short)));
}

/** Returns the entry's options as flags, without those that the user has typed. */
function flagsToAdd(entry: Entry, specs: readonly FlagSpec[], argv: readonly string[]): string[] {
  const command = `command ${entry.command ?? ''}`;
  return (entry.options ?? []).flatMap(({ name = '', default: value = '' }) => {
    const spec = specs.find((one) => one.name === name);
    // The message says "alias kubectl" instead of the alias's name, as the real one does.
    if (!spec) throw new CommandError(entry.name ? `invalid alias flag ${name} in alias kubectl` : `invalid flag ${name} for ${command}`);
    if (argv.some((word) => setsFlag(word, spec))) return [];
    const words = [`--${name}=${value}`];
    try {
      parseCommandFlags(words, specs);
    } catch (error) {
      if (!(error instanceof FlagError)) throw error;
      const [what, where] = entry.name ? ['value', 'alias kubectl'] : ['override value', command];
      throw new CommandError(`could not apply ${what} ${value} to flag ${name} in ${where} err: ${error.message}`);
    }
    return words;
  });
}

/** Like `findCommand`, but applies the kuberc file's aliases and defaults. Appends messages to `warnings`. Throws CommandError. */
export function findWithPreferences(process: Process, commands: readonly Command[], argv: readonly string[], warnings: string[]): Found {
  const flag = earlyValue(argv, /^--kuberc(=|$)/);
  if (flag === '') throw new CommandError('kuberc file is not found');
  let preferences: Preferences;
  try {
    preferences = loadPreferences(process, argv, flag ?? '', warnings);
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(`kuberc error ${error.message}`) : error;
  }
  validate(preferences);
  let found = findCommand(commands, argv);
  const at = argv.findIndex((word) => !word.startsWith('-'));
  const alias = found.command ? undefined : preferences.aliases?.find(({ name }) => name === argv[at]);
  if (alias) {
    const words = wordsOf(alias);
    const { command, path } = findCommand(commands, words);
    if (!command)
      throw new CommandError(`command ${quoteGo(alias.command ?? '')} not found to set alias "${alias.name!}": [${words.join(' ')}]`);
    const expanded = argv.toSpliced(at, 1, ...path.split(' ').slice(1), ...(alias.prependArgs ?? []));
    found = findCommand(commands, [...expanded, ...(alias.appendArgs ?? [])]);
  }
  if (!found.command) return found;
  const entries = alias ? [alias] : [];
  for (const entry of preferences.defaults ?? []) {
    if (alias && wordsOf(entry)[0] === alias.name) throw new CommandError(`alias ${alias.name!} can not be overridden`);
    const { command } = findCommand(commands, wordsOf(entry));
    if (!command) warnings.push(`Warning: command ${quoteGo(entry.command ?? '')} not found to set kuberc override\n`);
    else if (!alias && command.name === found.command.name) entries.push(entry);
  }
  const specs = flagsOf(process, found.command);
  return { ...found, rest: [...entries.flatMap((entry) => flagsToAdd(entry, specs, argv)), ...found.rest] };
}
