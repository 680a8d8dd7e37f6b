/** Finds the command that a command line names. As with cobra, flags can come before and between its words. */
import type { FlagSpec, HelmCommand } from './command.ts';
import { defineFlag } from './command.ts';
import { GLOBAL_FLAGS } from './settings.ts';

/** A command, its full name, and the remaining arguments. */
export interface Found {
  readonly command: HelmCommand;
  readonly path: string;
  readonly rest: readonly string[];
}

/** A command's own flags, with `--help`. */
export const ownFlags = ({ name, flags = [] }: HelmCommand): FlagSpec[] => [
  ...flags,
  defineFlag('help', 'bool', `help for ${name}`, { short: 'h' }),
];

export const flagsOf = (command: HelmCommand): FlagSpec[] => [...ownFlags(command), ...GLOBAL_FLAGS];

/** Whether a word is a flag that takes the next word as its value. As in Cobra, an unknown flag is assumed to take one. */
export function takesValue(command: HelmCommand, word: string): boolean {
  if (!/^(?:--[^=]+|-[^-])$/.test(word)) return false;
  const spec = flagsOf(command).find(({ name, short }) => word === `--${name}` || word === `-${short}`);
  return spec?.type !== 'bool' && spec?.bare === undefined;
}

/** Walks down from `root` for as long as the words name commands. */
export function findCommand(root: HelmCommand, argv: readonly string[]): Found {
  let [command, path] = [root, root.name];
  const rest = [...argv];
  for (let at = 0; at < rest.length && rest[at] !== '--';) {
    const word = rest[at]!;
    if (word.startsWith('-')) {
      at += takesValue(command, word) ? 2 : 1;
      continue;
    }
    const next = command.commands?.find(({ name, aliases }) => name === word || aliases?.includes(word));
    if (!next) break;
    [command, path] = [next, `${path} ${next.name}`];
    rest.splice(at, 1);
  }
  return { command, path, rest };
}
