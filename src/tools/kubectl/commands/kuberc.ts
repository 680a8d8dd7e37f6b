/** `kubectl kuberc` shows and changes the file with a user's aliases and default flags. */
import type { KubeObject } from '#apimachinery';
import { directoryName } from '#shell';
import { quoteGo } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import type { Command, Invocation } from '../command.ts';
import { defineFlag, outputFlags } from '../common-flags.ts';
import { CommandError } from '../errors.ts';
import { hasKuberc } from '../features.ts';
import { PREFERENCE_TYPE, readKuberc, type Entry, type Preferences } from '../kuberc/file.ts';
import { findKuberc, type KubercFile } from '../kuberc/location.ts';
import { objectPrinter } from '../printers/output.ts';
import { readLine } from '../prompts.ts';

const RECOMMENDED: Preferences = {
  defaults: [
    { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
    { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
  ],
};

/** Finds and reads the kuberc file. `preferences` is undefined if the file doesn't exist. */
function open({ session: { process }, flags }: Invocation): { file: KubercFile; preferences?: Preferences } {
  if (!hasKuberc(process)) throw new CommandError('kuberc is turned off, because KUBECTL_KUBERC is false');
  const file = findKuberc(process, flags.text('kuberc'));
  if (!file) throw new CommandError('KUBERC is disabled via KUBERC=off environment variable');
  if (!process.files.stat(file.path)) return { file };
  const { preferences } = readKuberc(process, file, (reason) => {
    throw new CommandError(`error parsing kuberc file: ${reason}`);
  });
  return { file, preferences };
}

function save({ session }: Invocation, { name, path }: KubercFile, preferences: Preferences): Promise<void> {
  session.process.files.makeDirectory(directoryName(path), { recursive: true });
  session.process.files.write(path, writeYaml({ aliases: null, defaults: null, ...preferences, ...PREFERENCE_TYPE }));
  return session.out(`Updated ${name}\n`);
}

async function view(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const { file, preferences } = open(invocation);
  if (preferences) {
    if (flags.text('output') === 'name') throw new CommandError('a kuberc file has no name to print');
    const shown = { aliases: [], defaults: [], ...preferences, ...PREFERENCE_TYPE };
    return session.out(objectPrinter(session, flags, false)?.text(shown as unknown as KubeObject) ?? writeYaml(shown));
  }
  await session.out(
    `kuberc file not found at ${file.name}\nWould you like to generate a default kuberc file with recommended options? (y/N): `,
  );
  if ((await readLine(session.process.stdin)).trim().toLowerCase() === 'y') await save(invocation, file, RECOMMENDED);
}

function entryOf({ flags }: Invocation, isAlias: boolean): Entry {
  const [name, command, prependArgs, appendArgs] = [
    flags.text('name'),
    flags.text('command'),
    flags.list('prependarg'),
    flags.list('appendarg'),
  ];
  if (isAlias && !name) throw new CommandError('--name is required when --section=aliases');
  if (!isAlias && name) throw new CommandError('--name should not be specified when --section=defaults');
  if (!isAlias && prependArgs.length + appendArgs.length > 0)
    throw new CommandError('--prependarg and --appendarg are only valid for --section=aliases');
  const options = flags.list('option').map((option) => {
    const at = option.indexOf('=');
    if (at < 0) throw new CommandError(`invalid option format ${quoteGo(option)}, expected flag=value`);
    return { name: option.slice(0, at).replace(/^-+/, ''), default: option.slice(at + 1) };
  });
  const lists = Object.entries({ prependArgs, appendArgs, options }).filter(([, list]) => list.length > 0);
  return { command, ...(isAlias ? { name } : { options: null }), ...Object.fromEntries(lists) };
}

function set(invocation: Invocation): Promise<void> {
  const { flags } = invocation;
  const { file, preferences } = open(invocation);
  const section = flags.text('section');
  if (section !== 'defaults' && section !== 'aliases') throw new CommandError(`--section must be "defaults" or "aliases", got: ${section}`);
  const entry = entryOf(invocation, section === 'aliases');
  const entries = preferences?.[section] ?? [];
  const at = entries.findIndex(({ name, command }) => (entry.name ? name === entry.name : command === entry.command));
  if (at >= 0 && !flags.on('overwrite')) {
    const problem = entry.name
      ? `alias ${quoteGo(entry.name)} already exists`
      : `defaults for command ${quoteGo(entry.command!)} already exist`;
    throw new CommandError(`${problem}, use --overwrite to replace`);
  }
  return save(invocation, file, { ...preferences, [section]: at < 0 ? [...entries, entry] : entries.with(at, entry) });
}

const fileFlag = defineFlag('kuberc', 'string', 'The kuberc file to use instead of ~/.kube/kuberc.');

export const kuberc: Command = {
  name: 'kuberc',
  since: 'kubercLeavesAlpha',
  short: 'View or change your aliases and default flags',
  usage: 'SUBCOMMAND [options]',
  commands: [
    {
      name: 'set',
      short: 'Save an alias, or default flags for a command',
      usage: '--section (defaults|aliases) --command COMMAND [options]',
      flags: [
        fileFlag,
        defineFlag('section', 'string', "The list to change: 'defaults' or 'aliases'.", { required: true }),
        defineFlag('command', 'string', "The command that the entry is for, such as 'get' or 'set env'.", { required: true }),
        defineFlag('name', 'string', "The alias's name."),
        defineFlag('option', 'array', 'A default, as flag=value. You can repeat this flag.'),
        defineFlag('prependarg', 'array', 'An argument that the alias puts before yours. You can repeat this flag.'),
        defineFlag('appendarg', 'array', 'An argument that the alias puts after yours. You can repeat this flag.'),
        defineFlag('overwrite', 'bool', 'If true, replace an existing entry.'),
      ],
      run: set,
    },
    { name: 'view', short: 'Print your aliases and default flags', flags: [fileFlag, ...outputFlags], run: view },
  ],
};

export const alpha: Command = {
  name: 'alpha',
  short: 'Try experimental commands, which may still change',
  since: 'kubercCommand',
  until: 'kubercLeavesAlpha',
  alone: { onStdout: true, exitCode: 0 },
  commands: [{ ...kuberc, since: undefined, commands: kuberc.commands!.map((each) => ({ ...each, until: 'kubercLeavesAlpha' })) }],
};
