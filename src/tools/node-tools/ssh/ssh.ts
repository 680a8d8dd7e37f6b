/** ssh: a shell or one command on another machine. Understands -t -T -n -q -v -l -p -i -o; logs in as root unless told otherwise. */
import {
  createRpcClient,
  forwardInput,
  localAddressOf,
  NetworkError,
  RpcError,
  type Process,
  type Program,
  type RpcClient,
  type RpcStream,
  type Stop,
} from '#host';
import { provenanceOf, readOptions, UsageError, type GivenOptions, type OptionSpec, RESUME_COMMAND } from '#shell';
import {
  ALIVE,
  OPEN,
  SSH_PORT,
  USER_CA,
  USER_CERTIFICATE,
  USER_KEY,
  type FromClient,
  type FromServer,
  type OpenRequest,
} from './protocol.ts';
import { uplinkForServer } from './uplink.ts';

/** ServerAliveInterval and what three unanswered ones come to. */
const ALIVE_EVERY_MS = 15_000;
const ALIVE_TIMEOUT_MS = 45_000;
const CONNECT_TIMEOUT_MS = 30_000;
const FAILED = 255;

class SshError extends Error {}

const FAILURES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'Connection refused',
  ETIMEDOUT: 'Connection timed out',
  EHOSTUNREACH: 'No route to host',
  ECONNRESET: 'Connection reset by peer',
};

async function connect(process: Process, host: string, port: number, user: string, home: string): Promise<RpcClient> {
  const { files, crypto, network, clock } = process;
  const address = localAddressOf(process.files, host);
  if (address === undefined) throw new SshError(`ssh: Could not resolve hostname ${host}: Name or service not known`);
  const [certificate, key] = [`${home}/${USER_CERTIFICATE}`, `${home}/${USER_KEY}`];
  const hasKey = files.stat(certificate) && files.stat(key);
  const options = {
    rootCas: files.stat(USER_CA) ? crypto.certificatesFromPem(files.readText(USER_CA)) : [],
    ...(hasKey
      ? { identity: { chain: crypto.certificatesFromPem(files.readText(certificate)), key: crypto.keyFromPem(files.readText(key)) } }
      : {}),
    timeoutMs: CONNECT_TIMEOUT_MS,
    ignoresDates: true,
  };
  // Tried once by itself, because a failed dial has a text of its own.
  try {
    const probe = await network.dial(address, port, options);
    probe.close();
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    if (error.code === 'EPROTO') throw new SshError(`${user}@${host}: Permission denied (publickey).`);
    const mayBeOff = process.stderr.terminal && host !== address && (error.code === 'ETIMEDOUT' || error.code === 'EHOSTUNREACH');
    const hint = mayBeOff ? `\nIf the machine is off, run "minikube node start ${host}" on the workstation.` : '';
    throw new SshError(`ssh: connect to host ${host} port ${port}: ${FAILURES[error.code] ?? error.message}${hint}`);
  }
  return createRpcClient(network, clock, address, port, options);
}

/** Passes a request of `edit` or `download` on to the page, and its reply back. */
function forwardRequest(
  process: Process,
  stream: RpcStream<FromServer, OpenRequest | FromClient>,
  { id, request }: Extract<FromServer, { request: unknown }>,
): void {
  const forward = async (): Promise<void> => {
    const reply = (await process.terminal?.requestPage?.(request)) ?? { error: 'this terminal has no page' };
    await process.yield();
    await stream.send({ id, reply });
  };
  // The session can end before the user closes the editor, and `session` reports that.
  forward().catch(() => undefined);
}

async function session(process: Process, client: RpcClient, request: OpenRequest, host: string, withInput: boolean): Promise<number> {
  const { clock } = process;
  const stream = await client.stream<FromServer, OpenRequest | FromClient>(OPEN, { timeoutMs: CONNECT_TIMEOUT_MS });
  let isSilent = false;
  const stopKeepAlive = clock.every(ALIVE_EVERY_MS, () => {
    client.call(ALIVE, {}, { timeoutMs: ALIVE_TIMEOUT_MS }).catch((error: unknown) => {
      if (!(error instanceof RpcError) || error.code !== 'DeadlineExceeded') return;
      isSilent = true;
      stream.cancel();
    });
  });
  const tty = request.terminal !== undefined;
  let stopInput: Stop | undefined;
  // A remote terminal knows who typed its commands. Without one, they count as the ssh command does.
  const forwardDownload = uplinkForServer(
    async (wanted, signal) => await process.uplink?.(tty ? wanted : { ...wanted, ...provenanceOf(process, wanted.url) }, signal),
    (message) => stream.send(message),
  );
  const isTyped = (): boolean => process.stdin.terminal?.wasReadTyped ?? false;
  const sendInput = (message: FromClient): Promise<void> => stream.send('stdin' in message ? { ...message, isTyped: isTyped() } : message);
  const startInput = (): void => void (stopInput ??= forwardInput(process, { stdin: withInput, tty }, sendInput));
  try {
    await stream.send(request);
    // Keys stay here until the command reads, so that `ssh worker-1 sleep 5` doesn't swallow what is typed ahead.
    if (tty || !process.stdin.terminal) startInput();
    if (!withInput) await stream.send({ stdinEnd: true });
    for (let message = await stream.receive(); message; message = await stream.receive()) {
      if ('stdout' in message) await process.stdout.write(message.stdout);
      else if ('stderr' in message) await process.stderr.write(message.stderr);
      else if ('request' in message) forwardRequest(process, stream, message);
      else if ('download' in message) forwardDownload(message.download, message.wanted);
      else if ('wantsInput' in message) startInput();
      else {
        stopInput?.();
        if (tty) await process.stderr.write(`Connection to ${host} closed.\n`);
        return message.exitCode;
      }
    }
    throw new RpcError('Unavailable', 'EOF');
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    if (error.code === 'PermissionDenied') throw new SshError(`${request.user}@${host}: ${error.message}`);
    if (isSilent) throw new SshError(`Timeout, server ${host} not responding.`);
    throw new SshError(`Connection to ${host} closed by remote host.${tty ? `\nConnection to ${host} closed.` : ''}`);
  } finally {
    stopInput?.();
    stopKeepAlive();
  }
}

const SPEC: OptionSpec = { flags: 'nqtTvAaCfgNxXY46', values: 'lpioFJL', stopAtOperand: true };

/** Options stand before the destination, and between it and the command. */
function readSshOptions(argv: readonly string[]): GivenOptions {
  const { operands } = readOptions(argv, SPEC);
  const before = argv.slice(0, argv.length - operands.length);
  if (!operands[1]?.startsWith('-') || before.at(-1) === '--') return readOptions(argv, SPEC);
  const after = operands.slice(1);
  const command = readOptions(after, SPEC).operands;
  const between = after.slice(0, after.length - command.length).filter((word) => word !== '--');
  return readOptions([...before, ...between, '--', operands[0]!, ...command], SPEC);
}

/** The value of a setting such as `-o User=root`; the first one counts. */
const settingOf = (options: GivenOptions, name: string): string | undefined =>
  options
    .values('o')
    .map((setting) => /^(\w+)[\s=]+(.*)$/.exec(setting) ?? [])
    .find(([, key]) => key?.toLowerCase() === name)?.[2];

async function run(process: Process, options: GivenOptions): Promise<number> {
  const [target, ...words] = options.operands;
  if (target === undefined)
    throw new UsageError(
      'usage: ssh [-nqtTv] [-i identity_file] [-l login_name] [-o option] [-p port] destination [command [argument ...]]',
      FAILED,
    );
  const [, named, alias = ''] = /^(?:ssh:\/\/)?(?:([^@]*)@)?(.*)$/.exec(target) ?? [];
  const host = settingOf(options, 'hostname') ?? alias;
  const user = named ?? options.value('l') ?? settingOf(options, 'user') ?? 'root';
  if (options.has('N') && words.length > 0) throw new SshError("ssh: -N runs no command, and the lab's ssh forwards no ports");
  // A configuration file can send the command to another host than the one that is named.
  if (!['none', '/dev/null'].includes(options.value('F') ?? 'none')) throw new SshError("ssh: the lab's ssh reads no configuration file");
  if (options.has('L')) await process.stderr.write("Warning: the lab's ssh forwards no ports, so -L has no effect.\n");
  if (options.has('J')) await process.stderr.write("Warning: the lab's ssh connects directly, so -J has no effect.\n");
  const home = process.env['HOME'] ?? '/root';
  const client = await connect(process, host, Number(options.value('p') ?? settingOf(options, 'port') ?? SSH_PORT), user, home);
  try {
    const command = words.length > 0 ? words.join(' ') : undefined;
    const asksForTerminal = !options.has('T') && (command === undefined || options.has('t'));
    const wantsTerminal =
      asksForTerminal && (options.values('t').length > 1 || (process.stdin.terminal !== undefined && !options.has('n')));
    const { columns = 0, rows = 0 } = process.stdin.terminal ?? {};
    if (asksForTerminal && !wantsTerminal && process.terminal && !options.has('q'))
      await process.stderr.write('Pseudo-terminal will not be allocated because stdin is not a terminal.\n');
    // After a resume, the shell logs in again and finds its remote shell as it was.
    const isLogin = wantsTerminal && process.stdin.terminal !== undefined && command === undefined && process.checkpoint.key !== '';
    if (isLogin) process.checkpoint.keep(RESUME_COMMAND, () => [process.name, ...process.argv]);
    const abilities = {
      ...(process.terminal?.wantsMarks && { wantsMarks: true }),
      ...(process.terminal?.requestPage && { hasPage: true }),
    };
    const request: OpenRequest = {
      ...(isLogin ? { login: `${process.hostname}/${process.checkpoint.key}` } : {}),
      user,
      ...(command === undefined ? {} : { command }),
      ...(wantsTerminal ? { terminal: { columns, rows, ...abilities } } : {}),
      hasUplink: process.uplink !== undefined,
      isTyped: process.terminal?.isTyped ?? false,
      commandLine: process.terminal?.commandLine,
      env: { TERM: process.env['TERM'] ?? 'dumb' },
    };
    return await session(process, client, request, host, !options.has('n'));
  } finally {
    client.close();
  }
}

/** The program. Exit code: that of the command, 255 where ssh itself failed. */
export const ssh: Program = async (process) => {
  try {
    return await run(process, readSshOptions(process.argv));
  } catch (error) {
    if (!(error instanceof SshError) && !(error instanceof UsageError)) throw error;
    await process.stderr.write(`${error.message}\n`);
    return FAILED;
  }
};
