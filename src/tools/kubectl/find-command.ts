/** Finds the command that a command line names. Flags may appear before and between the subcommands. */
import type { Command } from './command.ts';
import { globalFlags } from './common-flags.ts';

/** The deepest matching command, its path (such as `kubectl create secret`), and the remaining arguments. */
export interface Found {
  readonly command: Command | undefined;
  readonly path: string;
  readonly rest: readonly string[];
}

/** Whether a word is a global flag that takes the next word as its value. */
export function takesValue(word: string): boolean {
  if (word.includes('=')) return false;
  const spec = globalFlags.find(({ name, short }) => word === `--${name}` || (short && word === `-${short}`));
  return spec !== undefined && spec.type !== 'bool';
}

export function findCommand(commands: readonly Command[], argv: readonly string[]): Found {
  let known = commands;
  let command: Command | undefined;
  let path = 'kubectl';
  const rest: string[] = [];
  const named = (word = ''): Command | undefined => known.find(({ name, aliases }) => name === word || aliases?.includes(word));
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!;
    if (word.startsWith('-')) {
      if (word === '--') {
        rest.push(...argv.slice(at));
        break;
      }
      rest.push(word);
      // Allow a command's own flag and its value before the command, as in `kubectl -o wide get pods`.
      const isValueNext = /^(-\w|--[\w-]+)$/.test(word) && !named(argv[at + 1]) && !command?.run && argv.slice(at + 2).some(named);
      if ((takesValue(word) || (isValueNext && !argv[at + 1]!.startsWith('-'))) && argv[at + 1] !== undefined) rest.push(argv[++at]!);
      continue;
    }
    const next = named(word);
    if (!next) {
      rest.push(...argv.slice(at));
      break;
    }
    command = next;
    path += ` ${next.name}`;
    known = next.commands ?? [];
    if (known.length === 0) {
      rest.push(...argv.slice(at + 1));
      break;
    }
  }
  return { command, path, rest };
}
