/** Forwards local input to a command on another machine, for ssh, kubectl and crictl. */
import type { Stop } from '../machine/clock.ts';
import type { Process } from '../machine/process.ts';
import type { TerminalSize } from '../machine/streams.ts';
import { RAW_INPUT } from './mode.ts';

export type RemoteInput = { readonly stdin: Uint8Array } | { readonly stdinEnd: true } | { readonly resize: TerminalSize };

/**
 * Sends standard input until the returned function is called. If the command has a terminal of its own (`tty`), it also gets the window
 * size, and the local terminal passes everything through unchanged.
 */
export function forwardInput(
  { stdin }: Pick<Process, 'stdin'>,
  wanted: { readonly stdin: boolean; readonly tty: boolean },
  send: (message: RemoteInput) => Promise<void>,
): Stop {
  const { terminal } = stdin;
  const stopped = new AbortController();
  // Stop quietly if sending fails. That happens once the command has ended, which the caller learns from the stream's other direction.
  const stopSending = (): void => stopped.abort();
  const stops = [stopSending];
  if (wanted.tty && terminal) {
    const sendSize = (): void => void send({ resize: { columns: terminal.columns, rows: terminal.rows } }).catch(stopSending);
    sendSize();
    stops.push(terminal.onResize(sendSize));
    if (wanted.stdin) stops.push(terminal.borrow({ ...RAW_INPUT, opost: false }));
  }
  const read = (): Promise<Uint8Array | undefined> => stdin.read(stopped.signal);
  const pump = async (): Promise<void> => {
    for (let chunk = await read(); chunk && !stopped.signal.aborted; chunk = await read()) await send({ stdin: chunk });
    if (!stopped.signal.aborted) await send({ stdinEnd: true });
  };
  if (wanted.stdin) pump().catch(stopSending);
  return () => {
    for (const stop of stops.splice(0)) stop();
  };
}
