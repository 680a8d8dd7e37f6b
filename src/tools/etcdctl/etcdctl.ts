/**
 * etcdctl's main function finds the command, reads the flags, ETCDCTL_ variables and certificates, and runs it.
 * make-mirror, downgrade, completion, DNS discovery and protobuf output aren't supported.
 */
import { isEtcdError } from '#etcd/errors';
import { keptOpen, RpcError, type Process, type Program } from '#host';
import { availableIn, isRemovedIn, releaseOf, removalWarning, type Release } from '#releases';
import { withStdinFile, type Programs } from '#shell';
import { FlagError, type Flags } from '#stdlib';
import { bytesOf } from '#stdlib/template';
import { CommandError, EXIT, LoggedError, type Command, type Context } from './command.ts';
import { commands } from './commands/index.ts';
import { clientsOf } from './connect.ts';
import { failureOf, logLine } from './failure.ts';
import { GLOBAL_FLAGS, readFlags, variableOf, type FlagSpec } from './flags.ts';
import { commandHelp, groupHelp, rootHelp } from './help.ts';
import { givenUser } from './password.ts';
import { printerOf } from './printers/index.ts';

const HELP_FLAG: FlagSpec = { name: 'help', short: 'h', initial: 'false', type: 'bool', usage: 'help for etcdctl' };

/** Returns the first two arguments that aren't flags, with their indexes. */
function commandArgs(argv: readonly string[]): { args: string[]; at: number[] } {
  const args: string[] = [];
  const at: number[] = [];
  for (let index = 0; index < argv.length && args.length < 2; index++) {
    const arg = argv[index]!;
    if (arg === '--') break;
    if (!arg.startsWith('-')) {
      args.push(arg);
      at.push(index);
      continue;
    }
    const known = GLOBAL_FLAGS.find(({ name, short }) => arg === `--${name}` || (short !== undefined && arg === `-${short}`));
    if (known && known.type !== 'bool') index++;
  }
  return { args, at };
}

/** Finds the command name that equals `arg` or, as in Cobra, is the only one that starts with it: `compact` means `compaction`. */
function match(names: readonly string[], arg: string): string | undefined {
  if (names.includes(arg)) return arg;
  const found = names.filter((name) => arg !== '' && name.startsWith(arg));
  return found.length === 1 ? found[0] : undefined;
}

interface CommandMatch {
  readonly command?: Command;
  readonly group?: string;
  readonly argv: readonly string[];
}

function findCommand(release: Release, argv: readonly string[]): CommandMatch {
  const available = availableIn(release, commands);
  const { args, at } = commandArgs(argv);
  const without = (count: number): string[] => argv.filter((_, index) => !at.slice(0, count).includes(index));
  if (args[0] === undefined) return { argv };
  const first = match([...new Set(available.map(({ name }) => name.split(' ')[0]!))], args[0]);
  // Print the message twice, as the real etcdctl does: once from its Cobra library and once from its own code.
  const unknown = `unknown command "${args[0]}" for "etcdctl"`;
  if (first === undefined) throw new CommandError(`${unknown}\nRun 'etcdctl --help' for usage.\nError: ${unknown}`);
  const single = available.find(({ name }) => name === first);
  if (single) return { command: single, argv: without(1) };
  if (first === 'check' && args[1] === 'datascale') throw new CommandError(`the lab doesn't support "check datascale"`);
  const own = available.filter(({ name }) => name.startsWith(`${first} `)).map(({ name }) => name.slice(first.length + 1));
  const second = args[1] === undefined ? undefined : match(own, args[1]);
  if (second === undefined) return { group: first, argv: without(1) };
  return { command: available.find(({ name }) => name === `${first} ${second}`)!, argv: without(2) };
}

function runWith(process: Process, programs: Programs): Context['run'] {
  return async ([name = '', ...argv], env) => {
    const program = programs.get(name.slice(name.lastIndexOf('/') + 1));
    if (!program) throw new CommandError(`exec: "${name}": executable file not found in $PATH`);

    const child = process.spawn(program, {
      name,
      argv,
      cwd: process.cwd,
      env: { ...process.env, ...env },
      stdout: keptOpen(process.stdout),
      stderr: keptOpen(process.stderr),
      ...(process.kernel && { privileged: true }),
    });
    return (await child.exit).code;
  };
}

/** Throws CommandError if both a flag and its ETCDCTL_ variable are set. Warns about unknown variables. */
async function checkVariables(process: Process, flags: Flags, argv: readonly string[]): Promise<void> {
  const release = releaseOf(process);
  for (const [variable, value] of Object.entries(process.env)) {
    if (!variable.startsWith('ETCDCTL_') || variable.startsWith('ETCDCTL_WATCH_')) continue;
    if (variable === 'ETCDCTL_API' && !release.has('etcdV2Removed')) continue;
    const spec = availableIn(release, GLOBAL_FLAGS).find(({ name }) => variableOf(name) === variable);
    if (!spec)
      await process.stderr.write(
        logLine(process, 'warn', {
          caller: 'flags/flag.go:93',
          msg: 'unrecognized environment variable',
          'environment-variable': `${variable}=${value}`,
        }),
      );
    else if (flags.given(spec.name) && argv.some((arg) => arg === `--${spec.name}` || arg.startsWith(`--${spec.name}=`)))
      throw new LoggedError(
        logLine(process, 'fatal', {
          caller: 'flags/flag.go:85',
          msg: 'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)',
          'environment-variable': variable,
        }),
      );
  }
}

const flagsOf = (release: Release, command: Command): readonly FlagSpec[] =>
  availableIn(release, [...(command.flags ?? []), ...GLOBAL_FLAGS, HELP_FLAG]);

function warningsOf(release: Release, command: Command, flags: Flags): string[] {
  const removedFlags = (command.flags ?? []).filter((flag) => isRemovedIn(release, flag) && flags.given(flag.name));
  return [
    ...(isRemovedIn(release, command) ? [removalWarning(`etcdctl ${command.name}`, command.until!)] : []),
    ...removedFlags.map(({ name, until }) => removalWarning(`etcdctl ${command.name} --${name}`, until!)),
    ...GLOBAL_FLAGS.filter(({ name, isIneffective }) => isIneffective && flags.given(name)).map(
      ({ name }) => `--${name} has no effect in this lab`,
    ),
  ];
}

/**
 * Wraps stdout so that binary keys and values print as raw bytes. In strings, the lab stores bytes that aren't UTF-8 as lone surrogates.
 */
function withBinaryOutput(process: Process): Process {
  const { stdout } = process;
  return {
    ...process,
    stdout: { ...stdout, write: (data) => stdout.write(typeof data === 'string' && /\p{Cs}/u.test(data) ? bytesOf(data) : data) },
  };
}

async function runCommand(process: Process, programs: Programs, command: Command, argv: readonly string[]): Promise<number> {
  const release = releaseOf(process);
  const flags = readFlags(argv, flagsOf(release, command), process.env);
  if (flags.on('help')) {
    await process.stdout.write(commandHelp(release, command));
    return 0;
  }
  await checkVariables(process, flags, argv);
  for (const warning of warningsOf(release, command, flags)) await process.stderr.write(`Warning: ${warning}\n`);
  const endpoints = flags.list('endpoints');
  const clients = clientsOf(process, flags, {
    endpoints,
    user: await givenUser(process, flags),
    isSecure: !flags.on('insecure-transport'),
    insecureSkipVerify: flags.on('insecure-skip-tls-verify'),
    isTraced: true,
    limits: {
      dialTimeoutMs: flags.durationMs('dial-timeout'),
      keepAliveMs: flags.durationMs('keepalive-time'),
      keepAliveTimeoutMs: flags.durationMs('keepalive-timeout'),
      timeoutMs: flags.durationMs('command-timeout'),
    },
  });
  const aborter = new AbortController();
  for (const signal of ['INT', 'TERM', 'HUP'] as const) process.onSignal(signal, () => aborter.abort());
  const interruption = new Promise<number>((resolve) => aborter.signal.addEventListener('abort', () => resolve(130), { once: true }));
  const context: Context = {
    process: withBinaryOutput(process),
    release,
    flags,
    args: flags.args,
    printer: printerOf(flags.text('write-out'), flags.on('hex'), release),
    endpoints,
    client: (endpoint) => (endpoint === undefined ? clients.all() : clients.of(endpoint)),
    timeoutMs: flags.durationMs('command-timeout'),
    print: (line) => process.stdout.write(`${line}\n`),
    interrupted: aborter.signal,
    run: runWith(process, programs),
  };
  try {
    const work = command.run(context).catch(async (failure: unknown) => {
      if (!(failure instanceof RpcError)) throw failure;
      const text = await failureOf(process, failure, endpoints[0] ?? '');
      // The real client logs in while it connects, so a failed login counts as a bad connection.
      throw new CommandError(text, isEtcdError(failure, 'authFailed') ? EXIT.badConnection : EXIT.error);
    });
    // On Ctrl+C, wait for `lock` and `elect` to revoke their lease. Other commands exit immediately.
    return (await (command.name === 'lock' || command.name === 'elect' ? work : Promise.race([work, interruption]))) ?? 0;
  } finally {
    clients.closeAll();
  }
}

function helpOf(release: Release, { command, group }: CommandMatch): string {
  if (command) return commandHelp(release, command);
  return group ? groupHelp(release, group, commands) : rootHelp(release, commands);
}

/** The simulated delay before the first request, for process startup and the handshake. */
const START_MS = 15;

/** `programs` holds the programs that etcdctl can start, for example with `watch --` or `lock`. */
export const etcdctl = (programs: Programs): Program =>
  withStdinFile(async (process) => {
    const release = releaseOf(process);
    let found: CommandMatch = { argv: process.argv };
    try {
      found = findCommand(release, process.argv);
      await process.clock.sleep(START_MS);
      if (found.command) return await runCommand(process, programs, found.command, found.argv);
      // For an unknown subcommand, print the group's help. Parse the flags first, so that a flag unknown to the whole group is an error.
      const siblings = availableIn(release, commands).filter(({ name }) => name.split(' ')[0] === found.group);
      const known = siblings.flatMap((sibling) => flagsOf(release, sibling));
      if (found.group) readFlags(found.argv, known, {});
      await process.stdout.write(helpOf(release, found));
      return 0;
    } catch (error) {
      if (error instanceof FlagError) {
        await process.stderr.write(`Error: ${error.message}\n${helpOf(release, found)}\nError: ${error.message}\n`);
        return EXIT.error;
      }
      if (!(error instanceof CommandError)) throw error;
      await process.stderr.write(error instanceof LoggedError ? error.message : `Error: ${error.message}\n`);
      return error.exitCode;
    }
  });
