/**
 * `kubectl __complete WORDS` implements Cobra's protocol. It prints the last word's completions, one per line, and then a shell directive.
 */
import type { Process } from '#host';
import { FlagError } from '#stdlib';
import type { Command } from '../command.ts';
import { isPrintableError } from '../errors.ts';
import { flagsOf, hasKuberc, withKyamlListed } from '../features.ts';
import { findCommand } from '../find-command.ts';
import { parseCommandFlags, type FlagSpec } from '../flags.ts';
import { findWithPreferences } from '../kuberc/apply.ts';
import { openSession } from '../session.ts';
import { completeArgument } from './arguments.ts';
import { completeFlagValue } from './flag-values.ts';
import { files, nothing, offerValues, type Offer } from './offer.ts';

/** The hidden completion commands, with and without a description after each choice. */
export const COMPLETE_VERBS: readonly string[] = ['__complete', '__completeNoDesc'];

/** Bits of cobra's ShellCompDirective. */
const DIRECTIVES: readonly (readonly [bit: number, name: string])[] = [
  [2, 'ShellCompDirectiveNoSpace'],
  [4, 'ShellCompDirectiveNoFileComp'],
  [8, 'ShellCompDirectiveFilterFileExt'],
];

const directiveText = (directive: number): string =>
  DIRECTIVES.filter(([bit]) => (directive & bit) !== 0)
    .map(([, name]) => name)
    .join(', ') || 'ShellCompDirectiveDefault';

function completeFlags(specs: readonly FlagSpec[], given: (name: string) => boolean, prefix: string): Offer {
  const left = specs.filter(({ name, type, hidden }) => !hidden && (type === 'list' || type === 'array' || !given(name)));
  const choices = left.flatMap(({ name, short, help }) => [
    { text: `--${name}`, description: help },
    ...(short ? [{ text: `-${short}`, description: help }] : []),
  ]);
  return { choices: choices.filter(({ text }) => text.startsWith(prefix)).sort((a, b) => (a.text < b.text ? -1 : 1)), directive: 4 };
}

/** Returns the flag whose value is being typed, as in `--output=js` or `-o js`, and the text typed so far. */
function openFlag(specs: readonly FlagSpec[], before: readonly string[], last: string): { spec: FlagSpec; typed: string } | undefined {
  const inline = /^--?([\w-]+)=(.*)$/s.exec(last);
  const ofName = (name: string): FlagSpec | undefined => specs.find((spec) => spec.name === name || spec.short === name);
  if (inline) {
    const spec = ofName(inline[1]!);
    return spec && { spec, typed: inline[2]! };
  }
  const previous = before.at(-1) ?? '';
  if (!previous.startsWith('-') || previous === '--' || previous.includes('=') || before.includes('--')) return undefined;
  const spec = previous.startsWith('--') ? ofName(previous.slice(2)) : specs.find(({ short }) => short === previous.at(-1));
  return spec && spec.type !== 'bool' && spec.bare === undefined ? { spec, typed: last } : undefined;
}

async function offer(process: Process, commands: readonly Command[], line: readonly string[]): Promise<Offer> {
  const last = line.at(-1) ?? '';
  const before = line.slice(0, -1);
  const usesKuberc = hasKuberc(process) && before.at(-1) !== '--kuberc';
  const { command, rest } = usesKuberc ? findWithPreferences(process, commands, before, []) : findCommand(commands, before);
  const specs = flagsOf(process, command).map((spec) =>
    spec.name === 'output' ? { ...spec, help: withKyamlListed(process, spec.help) } : spec,
  );
  const open = openFlag(specs, rest, last);
  const flags = parseCommandFlags(open && !last.startsWith('-') ? rest.slice(0, -1) : rest, specs);
  const { args, dashAt } = flags;
  if (dashAt < 0 && !open && last.startsWith('-')) return completeFlags(specs, flags.given, last);
  const below = command ? (command.commands ?? []) : commands;
  if (!open && args.length === 0 && below.length > 0) {
    const choices = below.filter(({ name }) => name.startsWith(last)).map(({ name, short }) => ({ text: name, description: short }));
    return { choices: choices.sort((a, b) => (a.text < b.text ? -1 : 1)), directive: 4 };
  }
  if ((!command && !open) || dashAt >= 0) return files();
  const session = openSession(process, flags);
  try {
    return open
      ? await completeFlagValue(session, open.spec, open.typed, args)
      : await completeArgument(session, command?.completes ?? 'none', args, last);
  } finally {
    session.close();
  }
}

/** Prints the completions. If a request fails, it offers none, because an error message would clutter the prompt. */
export async function complete(process: Process, commands: readonly Command[], verb: string, line: readonly string[]): Promise<number> {
  let found: Offer;
  try {
    found = await offer(process, commands, line);
  } catch (error) {
    if (!(error instanceof FlagError) && !isPrintableError(error)) throw error;
    found = error instanceof FlagError ? offerValues([]) : nothing();
  }
  const isDescribed = verb === '__complete';
  const lines = found.choices.map(({ text, description }) =>
    isDescribed && description ? `${text}\t${description.split('\n')[0]!}` : text,
  );
  await process.stdout.write([...lines, `:${found.directive}`, ''].join('\n'));
  await process.stderr.write(`Completion ended with directive: ${directiveText(found.directive)}\n`);
  return 0;
}
