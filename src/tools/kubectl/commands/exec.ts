/** `kubectl exec` runs a command in a container over a WebSocket. Each message's first byte says which stream it belongs to. */
import type { Status } from '#apimachinery';
import { forwardInput, type ByteReader } from '#host';
import { isPodTerminal } from '#rules';
import { encodePercent } from '#stdlib';
import { defineFlag, filenameFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError, RemoteExitError, UsageError } from '../errors.ts';
import { containerToEnter, podOf, podTimeoutMs } from '../pods.ts';
import { pathWithQuery, errorOfResponse, type Session } from '../session.ts';
import { groupResource } from '../discovery.ts';
import { readTargets } from '../targets.ts';
import { hasFiles } from '../flags.ts';
import { pingWhileOpen } from './stream-pings.ts';

const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;
const ERROR = 3;
const RESIZE = 4;
const CLOSE = 255;

function frame(channel: number, payload: Uint8Array): Uint8Array {
  const message = new Uint8Array(payload.length + 1);
  message[0] = channel;
  message.set(payload, 1);
  return message;
}

/** Returns the remote command's exit code. Throws CommandError if it couldn't run. */
function exitCodeOf(status: Status): number {
  if (status.status === 'Success') return 0;
  const code = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message;
  if ((status.reason as string) === 'NonZeroExitCode' && code !== undefined) return Number(code);
  throw new CommandError(status.message ?? 'unknown error');
}

/** Opens an exec or attach stream, and connects this process's standard streams to it. Returns the remote exit code. */
export async function runRemote(
  session: Session,
  path: string,
  query: readonly (readonly [string, string])[],
  streams: { stdin: boolean; tty: boolean },
  input: ByteReader = session.process.stdin,
): Promise<number> {
  const { process } = session;
  const text = query.map(([name, value]) => `${name}=${encodePercent(value)}`).join('&');
  const response = await session.client.request({
    method: 'GET',
    path: pathWithQuery(`${path}?${text}`),
    headers: [
      ['connection', 'Upgrade'],
      ['upgrade', 'websocket'],
      ['sec-websocket-version', '13'],
      ['sec-websocket-protocol', 'v5.channel.k8s.io'],
    ],
    timeoutMs: Infinity,
    traceparent: session.traceparent,
  });
  if (response.status !== 101) throw await errorOfResponse(response);
  const { duplex } = response;
  pingWhileOpen(process.clock, duplex);
  const encoder = new TextEncoder();
  const stopInput = forwardInput({ stdin: input }, streams, (message) => {
    if ('stdin' in message) return duplex.send(frame(STDIN, message.stdin));
    if ('stdinEnd' in message) return duplex.send(new Uint8Array([CLOSE, STDIN]));
    return duplex.send(frame(RESIZE, encoder.encode(JSON.stringify({ Width: message.resize.columns, Height: message.resize.rows }))));
  });
  let code: number | undefined;
  try {
    for (let message = await duplex.receive(); message !== undefined; message = await duplex.receive()) {
      const bytes = typeof message === 'string' ? encoder.encode(message) : message;
      const payload = bytes.subarray(1);
      if (bytes[0] === STDOUT) await process.stdout.write(payload);
      else if (bytes[0] === STDERR) await process.stderr.write(payload);
      else if (bytes[0] === ERROR) {
        code = exitCodeOf(JSON.parse(new TextDecoder().decode(payload)) as Status);
        break;
      }
    }
  } finally {
    stopInput();
    duplex.end();
  }
  return code ?? 0;
}

/** Whether to give the remote command a TTY. Prints a notice if one was requested but standard input isn't a terminal. */
export async function terminalFor(
  session: Session,
  { stdin, tty, quiet }: { stdin: boolean; tty: boolean; quiet: boolean },
): Promise<boolean> {
  if (!tty || !stdin) return false;
  if (session.process.stdin.terminal) return true;
  if (!quiet) await session.err('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  return false;
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags, args, dashAt, path } = invocation;
  const names = dashAt >= 0 ? args.slice(0, dashAt) : args.slice(0, 1);
  const command = dashAt >= 0 ? args.slice(dashAt) : args.slice(1);
  const [inFile] = hasFiles(flags) ? await readTargets(invocation, { args: names, allowCollections: false }) : [];
  const word = inFile ? `${groupResource(inFile.resource)}/${inFile.name ?? ''}` : names[0];
  if (!word) throw new CommandError('pod, type/name or --filename must be specified');
  if (command.length === 0) throw new CommandError('you must specify at least one command for the container');
  if (dashAt < 0 || (dashAt > 1 && session.release.has('execTakesOneName')))
    throw new UsageError('exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead', path);
  const pod = await podOf(inFile?.namespace ? { ...session, namespace: inFile.namespace } : session, word, podTimeoutMs(flags));
  if (isPodTerminal(pod)) throw new CommandError(`cannot exec into a container in a completed pod; current phase is ${pod.status?.phase}`);
  // Older releases leave it to the server to validate the container name.
  const named = flags.text('container');
  const isLeftToServer = named !== '' && !session.release.has('wrongContainerListsNames');
  const container = isLeftToServer ? named : await containerToEnter(session, pod, named, flags.on('quiet'));
  const stdin = flags.on('stdin');
  const tty = await terminalFor(session, { stdin, tty: flags.on('tty'), quiet: flags.on('quiet') });
  const query: [string, string][] = [
    ...command.map((part): [string, string] => ['command', part]),
    ['container', container],
    ...(stdin ? [['stdin', 'true'] as [string, string]] : []),
    ...(tty ? [] : [['stderr', 'true'] as [string, string]]),
    ['stdout', 'true'],
    ...(tty ? [['tty', 'true'] as [string, string]] : []),
  ];
  const code = await runRemote(
    session,
    `/api/v1/namespaces/${pod.metadata.namespace ?? session.namespace}/pods/${pod.metadata.name}/exec`,
    query,
    { stdin, tty },
  );
  if (code !== 0) throw new RemoteExitError(`command terminated with exit code ${code}`, code);
}

export const exec: Command = {
  name: 'exec',
  short: 'Start another process, such as a shell, in a running container',
  group: 'Troubleshooting and Debugging Commands',
  usage: '(POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...] [options]',
  completes: 'pods',
  flags: [
    ...filenameFlags.slice(0, 1),
    defineFlag('container', 'string', 'The container to use, if the pod has several.', { short: 'c' }),
    defineFlag('pod-running-timeout', 'duration', "How long to wait if there's no running pod yet.", { initial: '1m0s' }),
    defineFlag('quiet', 'bool', "Hide kubectl's own notices.", { short: 'q' }),
    defineFlag('stdin', 'bool', 'Send your input to the process.', { short: 'i' }),
    defineFlag('tty', 'bool', 'Use a terminal, as an interactive shell needs. Combine it with -i.', { short: 't' }),
  ],
  run,
};
