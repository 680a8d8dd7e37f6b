/** minikube's main function finds the command, parses its flags, and prints help and errors. */
import { BrokenPipeError, type Process, type Program } from '#host';
import {
  commandTree,
  declareFlags,
  dispatch,
  errorMessage,
  FlagError,
  formatTable,
  limitsHelp,
  parseFlags,
  unknownCommand,
  withDashes,
  type FlagSpec,
} from '#stdlib';
import { addonCommands } from './addons.ts';
import { clusterCommands } from './cluster.ts';
import { MinikubeError, USAGE_EXIT_CODE, type Command, type MinikubeDependencies } from './command.ts';
import { imageCommands } from './images.ts';
import { INEFFECTIVE_EVERYWHERE, notesOn, type IneffectiveFlag } from './ineffective-flags.ts';
import { nodeCommands } from './nodes.ts';
import { currentProfile, profileCommands, requireProfile } from './profiles.ts';
import { serviceCommands } from './services.ts';

const ABOUT = "This isn't the real minikube. It maps the commands that courses use onto the lab's cluster.";
const GLOBAL_FLAGS = declareFlags({ string: 'profile,p', bool: 'help,h' });

const COMMANDS: readonly Command[] = [
  ...clusterCommands,
  ...nodeCommands,
  ...serviceCommands,
  ...addonCommands,
  ...imageCommands,
  ...profileCommands,
  {
    name: 'kubectl',
    short: 'Run kubectl',
    usage: '-- ARGUMENTS',
    argCount: [0, Infinity],
    run: ({ process, programs, args }) => process.exec(programs.get('kubectl')!, { name: 'kubectl', argv: args }),
  },
  {
    name: 'completion',
    short: "Print a script that completes minikube's commands",
    usage: 'bash',
    argCount: [1, 1],
    run({ args: [shell], print }) {
      if (shell !== 'bash') throw new MinikubeError(`The lab has no ${shell}. Use "minikube completion bash".`, USAGE_EXIT_CODE);
      const names = new Set(COMMANDS.map(({ name }) => name.split(' ')[0]));
      return print(`# bash completion for minikube\ncomplete -o default -W '${[...names].join(' ')}' minikube`);
    },
  },
  { name: 'version', short: 'Say what this program is', run: ({ print }) => print(`minikube version: none\n${ABOUT}`) },
];

/** The real minikube's commands that the lab doesn't have, each with advice on what to do instead. */
const UNSUPPORTED_COMMANDS: ReadonlyMap<string, string> = new Map([
  ['cache', 'Use "minikube image load".'],
  ['podman-env', 'Use "minikube docker-env", which works for podman too.'],
  ...['pause', 'unpause'].map((name) => [name, "Pause and resume the cluster on the page's timeline."] as const),
  ...['cp', 'mount'].map((name) => [name, 'Copy files to a node with scp.'] as const),
  ...['ssh-key', 'ssh-host'].map((name) => [name, 'ssh already knows every node: try "minikube ssh".'] as const),
  ...['config', 'update-check', 'license', 'options'].map((name) => [name, "You don't need it here."] as const),
  [
    'tunnel',
    'Use "minikube service", because a LoadBalancer Service also has a node port. It gets an external IP address only in a cluster with a cloud provider. An Ingress needs no tunnel: use the address in "kubectl get ingress".',
  ],
  ['logs', 'Use "kubectl logs", or "minikube ssh -- journalctl -u kubelet".'],
]);

function listOf(commands: readonly Command[]): string {
  const rows = commands.map(({ name, short }) => [`  ${name}`, short]);
  const table = formatTable(rows, { minWidth: 0, padding: 3 }).trimEnd();
  return `${ABOUT}\n\nCommands:\n${table}\n\nUse "minikube COMMAND --help" for a command's flags.\n`;
}

function helpOf({ name, short, usage, flags = {}, ineffective = [] }: Command): string {
  const lines = [...declareFlags(flags), ...GLOBAL_FLAGS].map(
    (flag) => `  ${flag.short ? `-${flag.short},` : '   '} --${flag.name}${flag.type === 'bool' ? '' : ` ${flag.type}`}\n`,
  );
  return `${short}.\n\nFlags:\n${lines.join('')}${limitsHelp(
    [],
    ineffective.map((flag) => withDashes(flag.name)),
  )}\nUsage:\n  minikube ${name} [flags]${usage ? ` ${usage}` : ''}\n`;
}

const ineffectiveIn = (command: Command | undefined): IneffectiveFlag[] => [...(command?.ineffective ?? []), ...INEFFECTIVE_EVERYWHERE];

const flagsOf = (command: Command | undefined): FlagSpec[] => [
  ...GLOBAL_FLAGS,
  ...declareFlags(command?.flags ?? {}),
  ...ineffectiveIn(command),
];

async function run(process: Process, dependencies: MinikubeDependencies): Promise<number> {
  const found = dispatch(commandTree('minikube', COMMANDS), process.argv, { flagsOf: ({ entry }) => flagsOf(entry), guessesValues: true });
  const { path, rest, unknown, warning } = found;
  const { entry: command, commands } = found.command;
  if (warning) await process.stderr.write(warning);
  if (!command) {
    const isRoot = path === 'minikube';
    const advice = isRoot && UNSUPPORTED_COMMANDS.get(unknown ?? '');
    if (advice) throw new MinikubeError(`The lab's minikube has no command "${unknown}". ${advice}`);
    if (unknown !== undefined) throw new FlagError(unknownCommand(path, unknown, commands));
    parseFlags(rest, GLOBAL_FLAGS);
    const group = COMMANDS.filter(({ name }) => `minikube ${name}`.startsWith(`${path} `));
    return process.stdout.write(listOf(group) + limitsHelp(isRoot ? [...UNSUPPORTED_COMMANDS.keys()] : [])).then(() => 0);
  }
  const flags = parseFlags(rest, flagsOf(command));
  if (flags.on('help')) return process.stdout.write(helpOf(command)).then(() => 0);
  const [min, max] = command.argCount ?? [0, 0];
  if (flags.args.length < min || flags.args.length > max)
    throw new MinikubeError(`Usage: minikube ${command.name} [flags] ${command.usage ?? ''}`.trimEnd(), USAGE_EXIT_CODE);
  const profile = flags.get('profile') ?? currentProfile(process);
  if (command.name !== 'start') requireProfile(process, profile);
  const print = (text: string): Promise<void> => process.stdout.write(`${text}\n`);
  const note = (text: string): Promise<void> => process.stderr.write(`${text}\n`);
  for (const text of notesOn(flags, ineffectiveIn(command))) await note(text);
  return (await command.run({ ...dependencies, process, flags, args: flags.args, profile, print, note })) ?? 0;
}

export const minikubeWith =
  (dependencies: MinikubeDependencies): Program =>
  async (process) => {
    try {
      return await run(process, dependencies);
    } catch (error) {
      if (error instanceof BrokenPipeError) throw error;
      if (error instanceof FlagError) {
        await process.stderr.write(`Error: ${error.message}\nThe lab's minikube is a small stand-in. Run 'minikube --help' for usage.\n`);
        return USAGE_EXIT_CODE;
      }
      await process.stderr.write(`X ${errorMessage(error)}\n`);
      return error instanceof MinikubeError ? error.exitCode : 1;
    }
  };
