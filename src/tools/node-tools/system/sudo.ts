/** sudo runs a command as root or as another user. It never asks for a password, as is usual on cloud VMs. */
import type { Credentials, Process, Program } from '#host';
import {
  prepareLaunch,
  readOptions,
  resolvePath,
  UsageError,
  type GivenOptions,
  type Launch,
  type OptionSpec,
  type Programs,
} from '#shell';
import { findAccount, findUser } from './accounts.ts';

const USAGE = 'usage: sudo -h | -V\nusage: sudo [-EHin] [-u user] [VAR=value] [-s] [<command>]\n';

const SPEC: OptionSpec = {
  flags: 'ABEHKNPSVbhiklnsv',
  values: 'ugpD',
  long: {
    background: 'b',
    chdir: 'D',
    group: 'g',
    help: 'h',
    list: 'l',
    login: 'i',
    'non-interactive': 'n',
    'preserve-groups': 'P',
    prompt: 'p',
    'reset-timestamp': 'k',
    'set-home': 'H',
    shell: 's',
    stdin: 'S',
    user: 'u',
    validate: 'v',
    version: 'V',
  },
  longOptionalValues: ['preserve-env'],
  stopAtOperand: true,
};

/** Resolves the user and group of -u and -g. Throws UsageError. */
function readTarget(process: Process, options: GivenOptions): { user: string; home: string; credentials: Credentials } {
  const [user, group] = [options.value('u') ?? 'root', options.value('g')];
  const account = findUser(process.files, user);
  // Accept the current user ($USER) even if /etc/passwd doesn't list it, because some machines don't have that file.
  if (!account && user === process.env['USER']) return { user, home: process.env['HOME'] ?? '/', credentials: process.credentials };
  if (!account) throw new UsageError(`unknown user ${user}`);
  if (group === undefined) return account;
  const groupId = findAccount(process.files, '/etc/group', group)?.[2];
  if (groupId === undefined) throw new UsageError(`unknown group ${group}`);
  return { ...account, credentials: { ...account.credentials, gid: Number(groupId) } };
}

/** The directory of -D, or the home directory for a login shell. Throws UsageError. */
function readDirectory({ files, cwd }: Process, options: GivenOptions, home: string): string {
  const given = options.value('D');
  if (given === undefined) return options.has('i') && files.stat(home)?.kind === 'directory' ? home : cwd;
  const path = resolvePath(cwd, given);
  if (files.stat(path)?.kind !== 'directory') throw new UsageError(`unable to change directory to ${given}: No such file or directory`);
  return path;
}

/** Looks up the command. If the caller can't read it, as with a script of mode 700, this looks again as the target user. */
async function findCommand(
  process: Process,
  programs: Programs,
  credentials: Credentials,
  [command = '', ...argv]: readonly string[],
): Promise<Launch | undefined> {
  const lookUp = ({ files }: Process): Launch | undefined =>
    prepareLaunch(command, argv, programs, { files, cwd: process.cwd, path: process.env['PATH'] });
  let launch = lookUp(process);
  if (launch?.program || credentials.uid === process.credentials.uid) return launch;
  const asTarget: Program = (target) => {
    launch = lookUp(target);
    return Promise.resolve(0);
  };
  await process.spawn(asTarget, { name: 'sudo', credentials }).exit;
  return launch;
}

async function run(process: Process, programs: Programs): Promise<number> {
  const variables: Record<string, string> = {};
  const options = readOptions(process.argv, SPEC);
  const words = [...options.operands];
  for (let found; (found = /^([A-Za-z_]\w*)=([^]*)$/.exec(words[0] ?? '')); words.shift()) variables[found[1]!] = found[2]!;
  // Options may also come after the variables, as in `sudo A=1 -u bob id`. Move the variables into the environment and parse again.
  if (words.length < options.operands.length && words[0]?.startsWith('-')) {
    const before = process.argv.slice(0, -options.operands.length);
    return run({ ...process, argv: [...before, ...words], env: { ...process.env, ...variables } }, programs);
  }
  const { user, home, credentials } = readTarget(process, options);
  const [command = options.last('i', 's') && 'bash', ...argv] = words;
  // -v, -k and -K only manage a cached password. The lab's sudo has no password, so they just succeed.
  if (command === undefined && options.last('v', 'k', 'K')) return 0;
  if (command === undefined || options.last('h', 'V', 'K', 'v')) {
    await process.stderr.write(USAGE);
    return 1;
  }
  const launch = await findCommand(process, programs, credentials, [command, ...argv]);
  if (!launch?.program) {
    const hint = process.terminal && programs.hintFor?.(command);
    throw new UsageError(`${command}: command not found${hint ? `\n${hint}` : ''}`);
  }
  // -l only shows that the command is allowed.
  if (options.has('l')) return process.stdout.write(`${words.join(' ')}\n`).then(() => 0);
  const { stdin, stdout, stderr, terminal } = process;
  const child = process.spawn(launch.program, {
    name: launch.name,
    argv: launch.argv,
    env: { ...process.env, HOME: home, USER: user, LOGNAME: user, SUDO_USER: process.env['USER'] ?? '', ...variables },
    cwd: readDirectory(process, options, home),
    stdin,
    stdout,
    stderr,
    credentials,
    progress: process.progress?.child('command'),
    privileged: process.kernel !== undefined && credentials.uid === 0,
    ...(terminal && { terminal }),
  });
  for (const signal of ['INT', 'TERM', 'HUP'] as const) process.onSignal(signal, () => child.kill(signal));
  return (await child.exit).code;
}

/** Creates the sudo program, which looks up its command in `programs`. */
export const sudo =
  (programs: Programs): Program =>
  async (process) => {
    try {
      return await run(process, programs);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      await process.stderr.write(`sudo: ${error.message}\n`);
      return 1;
    }
  };
