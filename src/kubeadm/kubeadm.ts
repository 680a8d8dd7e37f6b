/**
 * The kubeadm command on a machine: finds the command its words name, reads its flags, and prints its last words or its error.
 * Machines of the lab are set up by provisioning; this is for looking and for doing the same by hand.
 */
import { parseFlags, type Program } from '#host';
import { errorMessage } from '#stdlib';
import { CommandError, type UnitControl } from './command-error.ts';
import { COMMON_SWITCHES, COMMON_VALUES, type KubeadmCommand } from './commands/command.ts';
import { commands } from './commands/index.ts';
import { initPhases } from './commands/init.ts';

/** Short flags and what they stand for. */
const SHORT: Readonly<Record<string, string>> = { f: 'force', y: 'yes', h: 'help', o: 'output', v: 'v' };

/** Arguments with their short flags written out: `-f`, `-o short`, `-o=short`, `-v5`. */
function writtenOut(argv: readonly string[]): string[] {
  return argv.map((word) => {
    const [, letter = '', rest = ''] = /^-([a-z])(.*)$/.exec(word) ?? [];
    const name = SHORT[letter];
    if (!name) return word;
    return rest === '' ? `--${name}` : `--${name}=${rest.replace(/^=/, '')}`;
  });
}

/** The command with the most words that `words` begin with. */
function commandOf(words: readonly string[]): KubeadmCommand | undefined {
  const begins = (name: string): boolean => name.split(' ').every((word, at) => words[at] === word);
  return commands.filter(({ name }) => begins(name)).sort((a, b) => b.name.length - a.name.length)[0];
}

/** What groups of commands are for. */
const GROUPS: Readonly<Record<string, string>> = {
  certs: 'Commands related to handling Kubernetes certificates',
  'certs renew': 'Renew certificates for a Kubernetes cluster',
  config: 'Manage configuration for a kubeadm cluster persisted in a ConfigMap in the cluster',
  'config images': 'Interact with container images used by kubeadm',
  'config print': 'Print configuration',
  'init phase': 'Use this command to invoke single phase of the "init" workflow',
  ...Object.fromEntries(initPhases.map(({ name, about }) => [`init phase ${name}`, about])),
  kubeconfig: 'Kubeconfig file utilities',
  token: 'Manage bootstrap tokens',
  upgrade: 'Upgrade your cluster smoothly to a newer version with this command',
};

/** Help for the commands that begin with `words`; undefined where there are none. */
function helpOf(words: readonly string[]): string | undefined {
  const prefix = words.length > 0 ? `${words.join(' ')} ` : '';
  const below = commands.filter(({ name }) => name.startsWith(prefix));
  if (below.length === 0) return undefined;
  const names = new Map<string, string>();
  for (const { name, about } of below) {
    const [next = '', ...deeper] = name.slice(prefix.length).split(' ');
    if (!names.has(next) || deeper.length === 0) names.set(next, deeper.length === 0 ? about : (GROUPS[`${prefix}${next}`] ?? ''));
  }
  const width = Math.max(...[...names.keys()].map(({ length }) => length)) + 2;
  const rows = [...names].map(([name, about]) => `  ${name.padEnd(width)}${about}\n`).join('');
  return `Usage:\n  kubeadm ${prefix}[command]\n\nAvailable Commands:\n${rows}\nUse "kubeadm ${prefix}[command] --help" for more information about a command.\n`;
}

function flagsText({ name, about, values = [], switches = [] }: KubeadmCommand): string {
  const own = [...values.map((flag) => `--${flag} string`), ...switches.map((flag) => `--${flag}`), '--dry-run', '--help'].sort();
  return `${about}\n\nUsage:\n  kubeadm ${name} [flags]\n\nFlags:\n${own.map((flag) => `      ${flag}\n`).join('')}`;
}

function run(process: Parameters<Program>[0], units: UnitControl | undefined): Promise<string> | string {
  const argv = writtenOut(process.argv);
  const known = commandOf(argv.filter((word) => !word.startsWith('-')));
  const switches = [...COMMON_SWITCHES, ...(known?.switches ?? [])];
  const flags = parseFlags(argv, switches);
  const command = commandOf(flags.args);
  // `init phase` begins with a command, and is a group of others.
  const depth = command?.name.split(' ').length ?? 0;
  const isGroup = flags.args.length > depth && commands.some(({ name }) => name.startsWith(`${flags.args.slice(0, depth + 1).join(' ')} `));
  if (!command || isGroup) {
    const help = helpOf(flags.args);
    if (help) return help;
    throw new CommandError(`unknown command "${flags.args.at(-1)!}" for "${['kubeadm', ...flags.args.slice(0, -1)].join(' ')}"`);
  }
  if (flags.boolean('help', false)) return flagsText(command);
  const unknown = flags.names.find((name) => ![...switches, ...COMMON_VALUES, ...(command.values ?? [])].includes(name));
  if (unknown) throw new CommandError(`unknown flag: --${unknown}`);
  return command.run({
    process,
    flags,
    args: flags.args.slice(command.name.split(' ').length),
    units,
    isDryRun: flags.boolean('dry-run', false),
  });
}

/** The command, over the units of its machine (none: the kubelet is left as it is); ends with 1 and a text on standard error where something is wrong. */
export const kubeadmWith =
  (units: UnitControl | undefined): Program =>
  async (process) => {
    try {
      await process.stdout.write(await run(process, units));
      return 0;
    } catch (error) {
      await process.stderr.write(
        `${errorMessage(error)}\n${error instanceof CommandError ? 'To see the stack trace of this error execute with --v=5 or higher\n' : ''}`,
      );
      return 1;
    }
  };

/** The command where there are no units to start and stop. */
export const kubeadm: Program = kubeadmWith(undefined);
