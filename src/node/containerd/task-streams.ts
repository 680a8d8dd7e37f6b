/** The standard streams of a container's processes. */
import {
  createPipe,
  createPseudoTerminal,
  emptyReader,
  type ByteReader,
  type ByteWriter,
  type Child,
  type Pipe,
  type PseudoTerminal,
  type RpcStream,
  type SpawnOptions,
} from '#host';
import type { ExecMessage } from './cri-types.ts';

/** Both ends of a process's standard streams. */
interface Streams {
  readonly stdio: Pick<SpawnOptions, 'stdin' | 'stdout' | 'stderr' | 'terminal'>;
  readonly pty?: PseudoTerminal;
  readonly input: ByteWriter | undefined;
  readonly outputs: readonly (readonly ['stdout' | 'stderr', Pipe])[];
}

/** The streams of a sandbox's pause container, which has neither a log nor clients. */
export const NO_STREAMS: Streams = { stdio: {}, input: undefined, outputs: [] };

export function createStreams(wanted: { readonly stdin: boolean; readonly tty: boolean }, child: () => Child | undefined): Streams {
  const stdout = createPipe();
  if (wanted.tty) {
    const pty = createPseudoTerminal(stdout.writer, { onSignal: (signal) => child()?.killGroup(signal) });
    return { stdio: pty.stdio, pty, input: wanted.stdin ? pty.keyboard : undefined, outputs: [['stdout', stdout]] };
  }
  const stdin = wanted.stdin ? createPipe() : undefined;
  const stderr = createPipe();
  const stdio = { stdin: stdin?.reader ?? emptyReader, stdout: stdout.writer, stderr: stderr.writer };
  return {
    stdio,
    input: stdin?.writer,
    outputs: [
      ['stdout', stdout],
      ['stderr', stderr],
    ],
  };
}

/** Passes a client's input and resize messages to `onMessage` until the stream ends. */
export async function takeInput(
  stream: RpcStream<ExecMessage, ExecMessage>,
  onMessage: (message: ExecMessage) => Promise<void> | void,
): Promise<void> {
  for (let message = await stream.receive(); message !== undefined; message = await stream.receive()) await onMessage(message);
}

export async function pump(reader: ByteReader, take: (chunk: Uint8Array) => Promise<void> | void): Promise<void> {
  for (let chunk = await reader.read(); chunk; chunk = await reader.read()) await take(chunk);
}
