/**
 * etcdctl's main function finds the command, reads the flags, ETCDCTL_ variables and certificates, and runs it.
 * make-mirror, downgrade, completion, DNS discovery and protobuf output aren't supported.
 */
import { isEtcdError } from '#etcd/errors';
import { keptOpen, RpcError, type Process, type Program } from '#host';
import { availableIn, releaseOf, type Release } from '#releases';
import { withStdinFile, type Programs } from '#shell';
import { baseName, commandTree, dispatch, FlagError, unknownCommand, type Dispatched, type Flags, type ListedCommand } from '#stdlib';
import { bytesOf } from '#stdlib/template';
import { CommandError, EXIT, LoggedError, RequestError, type Command, type Context } from './command.ts';
import { commands } from './commands/index.ts';
import { clientsOf } from './connect.ts';
import { failureOf, logLine } from './failure.ts';
import { GLOBAL_FLAGS, readFlags, variableOf, type FlagSpec } from './flags.ts';
import { commandHelp, groupHelp, rootHelp } from './help.ts';
import { givenUser } from './password.ts';
import { printerOf } from './printers/index.ts';

const HELP_FLAG: FlagSpec = { name: 'help', short: 'h', initial: 'false', type: 'bool', usage: 'help for etcdctl' };

type Found = Dispatched<ListedCommand<Command>>;

const isRoot = ({ path }: Found): boolean => path === 'etcdctl';

function findCommand(release: Release, argv: readonly string[]): Found {
  const tree = commandTree('etcdctl', availableIn(release, commands));
  return dispatch(tree, argv, { flagsOf: () => [...GLOBAL_FLAGS, HELP_FLAG], guessesValues: true, matchesPrefixes: true });
}

/** Throws for an unknown first word. An unknown word in a group only shows the group's help, unless a flag is unknown to the whole group. */
function checkGroup(release: Release, found: Found): void {
  const { command, path, rest, unknown } = found;
  if (isRoot(found) && unknown !== undefined) {
    // Print the message twice, as the real etcdctl does: once from its Cobra library and once from its own code.
    const message = unknownCommand(path, unknown, command.commands);
    throw new CommandError(`${message}\nRun 'etcdctl --help' for usage.\nError: ${message}`);
  }
  if (isRoot(found)) return;
  if (command.name === 'check' && unknown === 'datascale') throw new CommandError(`the lab doesn't support "check datascale"`);
  const known = command.commands.flatMap(({ entry }) => flagsOf(release, entry!));
  readFlags(rest, known, {});
}

function runWith(process: Process, programs: Programs): Context['run'] {
  return async ([name = '', ...argv], env) => {
    const program = programs.get(baseName(name));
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

const warningsOf = (flags: Flags): string[] =>
  GLOBAL_FLAGS.filter(({ name, isIneffective }) => isIneffective && flags.given(name)).map(
    ({ name }) => `--${name} has no effect in this lab`,
  );

/**
 * Wraps stdout so that binary keys and values print as raw bytes. In strings, the lab stores bytes that aren't UTF-8 as lone surrogates.
 */
function withBinaryOutput(process: Process): Process {
  const { stdout } = process;
  return {
    ...process,
    stdout: {
      ...stdout,
      inherited: undefined,
      write: (data) => stdout.write(typeof data === 'string' && /\p{Cs}/u.test(data) ? bytesOf(data) : data),
    },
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
  for (const warning of warningsOf(flags)) await process.stderr.write(`Warning: ${warning}\n`);
  if (flags.text('auth-jwt-token'))
    throw new CommandError("the lab doesn't support --auth-jwt-token: its etcd has only simple tokens", EXIT.badFeature);
  const endpoints = flags.list('endpoints');
  const clients = clientsOf(process, flags, {
    endpoints,
    user: await givenUser(process, flags),
    isSecure: !flags.on('insecure-transport'),
    insecureSkipVerify: flags.on('insecure-skip-tls-verify'),
    // The page's etcd view sets this variable for the reads that a lesson's checks must not take for the learner's.
    isTraced: process.env['LAB_UNTRACED'] === undefined,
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
      throw new RequestError(text, isEtcdError(failure, 'authFailed') ? EXIT.badConnection : EXIT.error);
    });
    // On Ctrl+C, wait for `lock` and `elect` to revoke their lease. Other commands exit immediately.
    return (await (command.name === 'lock' || command.name === 'elect' ? work : Promise.race([work, interruption]))) ?? 0;
  } finally {
    clients.closeAll();
  }
}

function helpOf(release: Release, found: Found): string {
  const { name, entry } = found.command;
  if (entry) return commandHelp(release, entry);
  return isRoot(found) ? rootHelp(release, commands) : groupHelp(release, name, commands);
}

/** The simulated delay before the first request, for process startup and the handshake. */
const START_MS = 15;

/** On the workstation, no member listens at the default endpoint. */
async function suggestSettings({ argv, env, files, stderr }: Process): Promise<void> {
  const hasEndpoints = env['ETCDCTL_ENDPOINTS'] !== undefined || argv.some((word) => word.startsWith('--endpoints'));
  if (hasEndpoints || !files.stat(`${env['HOME']}/etcdctl.env`)) return;
  await stderr.write('Note: etcdctl needs the URLs of the members and a client certificate. In this lab, run: source ~/etcdctl.env\n');
}

/** `programs` holds the programs that etcdctl can start, for example with `watch --` or `lock`. */
export const etcdctl = (programs: Programs): Program =>
  withStdinFile(async (process) => {
    const release = releaseOf(process);
    const found = findCommand(release, process.argv);
    try {
      await process.clock.sleep(START_MS);
      if (found.warning) await process.stderr.write(found.warning);
      if (found.command.entry) {
        const exitCode = await runCommand(process, programs, found.command.entry, found.rest);
        if (exitCode === EXIT.error) await suggestSettings(process);
        return exitCode;
      }
      checkGroup(release, found);
      await process.stdout.write(helpOf(release, found));
      return 0;
    } catch (error) {
      if (error instanceof FlagError) {
        await process.stderr.write(`Error: ${error.message}\n${helpOf(release, found)}\nError: ${error.message}\n`);
        return EXIT.error;
      }
      if (!(error instanceof CommandError)) throw error;
      await process.stderr.write(error instanceof LoggedError ? error.message : `Error: ${error.message}\n`);
      if (error instanceof RequestError) await suggestSettings(process);
      return error.exitCode;
    }
  });
