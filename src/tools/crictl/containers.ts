/** The crictl commands `logs`, `exec`, `pull` and `version`. */
import type { cri } from '#contracts';
import { forwardInput, RpcError, type Process } from '#host';
import { tryParseDuration, type Flags } from '#stdlib';
import { idsOf, type CrictlAction, type CrictlCommand } from './command.ts';
import { statusOf } from './inspect.ts';
import { CrictlError, type Runtime } from './runtime-client.ts';

const FOLLOW_MS = 250;

/** Returns a predicate that applies --since and --stream to a line of a CRI log file. Throws CrictlError. */
function lineFilter({ clock }: Process, flags: Flags): (line: string) => boolean {
  const [since, wanted] = [flags.text('since'), flags.text('stream')];
  if (!['', 'stdout', 'stderr'].includes(wanted)) throw new CrictlError('--stream must be either "stdout" or "stderr"');
  const agoMs = since === '' ? Infinity : tryParseDuration(since);
  const absoluteMs = /^\d{4}-\d\d-\d\d/.test(since) ? Date.parse(since.replace(/T[\d:.]+$/, '$&Z')) : Number(since) * 1_000;
  const sinceMs = agoMs === undefined ? absoluteMs : clock.wallMs() - agoMs;
  if (Number.isNaN(sinceMs)) throw new CrictlError(`failed to parse value as time or duration: "${since}"`);
  return (line) => {
    const [stamp = '', stream] = line.split(' ', 2);
    return line !== '' && (wanted === '' || stream === wanted) && (since === '' || Date.parse(stamp) >= sinceMs);
  };
}

/** Splits a CRI log file into lines, and strips each line's prefix (time, stream and tag). */
function logText(content: string, withTime: boolean, isWanted: (line: string) => boolean): { stdout: string; stderr: string }[] {
  return content
    .split('\n')
    .filter(isWanted)
    .map((line) => {
      const [stamp = '', stream, tag] = line.split(' ', 3);
      const body = line.slice(stamp.length + (stream ?? '').length + (tag ?? '').length + 3);
      const text = `${withTime ? `${stamp} ` : ''}${body}${tag === 'P' ? '' : '\n'}`;
      return stream === 'stderr' ? { stdout: '', stderr: text } : { stdout: text, stderr: '' };
    });
}

const logs: CrictlAction = async (process, runtime, flags) => {
  const isWanted = lineFilter(process, flags);
  const status = await statusOf(runtime, idsOf(flags)[0]!);
  const { attempt, name } = status.metadata;
  if (flags.on('previous') && attempt === 0) throw new CrictlError(`previous terminated container ${name} not found`);
  const path = flags.on('previous') ? status.logPath.replace(/\d+\.log$/, `${attempt - 1}.log`) : status.logPath;
  const { files } = process;
  const read = (): string => (files.stat(path) ? files.readText(path) : '');
  const write = async (lines: readonly { stdout: string; stderr: string }[]): Promise<void> => {
    for (const { stdout, stderr } of lines) await (stdout === '' ? process.stderr.write(stderr) : process.stdout.write(stdout));
  };
  let content = read();
  const all = logText(content, flags.on('timestamps'), isWanted);
  const tail = flags.number('tail', -1);
  await write(tail < 0 ? all : all.slice(Math.max(0, all.length - tail)));
  while (flags.on('follow')) {
    await process.clock.sleep(FOLLOW_MS);
    const now = read();
    if (now.length > content.length) await write(logText(now.slice(content.length), flags.on('timestamps'), isWanted));
    content = now;
    if ((await statusOf(runtime, status.id)).state !== 'CONTAINER_RUNNING') return;
  }
};

async function execStream(
  process: Process,
  runtime: Runtime,
  containerId: string,
  command: readonly string[],
  isInteractive: boolean,
  tty: boolean,
): Promise<number> {
  const stream = await runtime.rpc.stream<cri.ExecMessage, cri.ExecRequest | cri.ExecMessage>('Runtime/Exec', { timeoutMs: Infinity });
  process.onSignal('INT', () => stream.cancel());
  await stream.send({ containerId, command, stdin: isInteractive, stdout: true, stderr: !tty, tty });
  const stopInput = forwardInput(process, { stdin: isInteractive, tty }, (message) => stream.send(message));
  try {
    for (let message = await stream.receive(); message; message = await stream.receive()) {
      if ('stdout' in message) await process.stdout.write(message.stdout);
      else if ('stderr' in message) await process.stderr.write(message.stderr);
      else if ('exitCode' in message) return message.exitCode;
    }
    return 1;
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    throw new CrictlError(`execing command in container: rpc error: code = ${error.code} desc = ${error.message}`);
  } finally {
    stopInput();
  }
}

const exec: CrictlAction = async (process, runtime, flags) => {
  const [prefix = '', ...command] = flags.args;
  const { id } = await runtime.container(prefix);
  const code = await execStream(
    process,
    runtime,
    id,
    command,
    flags.on('interactive'),
    flags.on('tty') && process.stdin.terminal !== undefined,
  );
  if (code !== 0) throw new CrictlError(`execing command in container: command terminated with exit code ${code}`);
};

const pull: CrictlAction = async (process, runtime, flags) => {
  const [image] = idsOf(flags, 'image name');
  const imageRef = await runtime.pull(image!);
  await process.stdout.write(`Image is up to date for ${imageRef}\n`);
};

const version: CrictlAction = async (process, runtime) => {
  const answer = await runtime.call<cri.VersionResponse>('Runtime/Version', {});
  await process.stdout.write(
    `Version:  ${answer.version}\nRuntimeName:  ${answer.runtimeName}\nRuntimeVersion:  ${answer.runtimeVersion}\nRuntimeApiVersion:  ${answer.runtimeApiVersion}\n`,
  );
};

export const containerCommands: Readonly<Record<string, CrictlCommand>> = Object.freeze({
  logs: {
    run: logs,
    flags: { bool: 'follow,f previous,p timestamps,t', int: 'tail,n', string: 'since stream,s' },
    unsupported: { bool: 'reopen,r', int: 'limit-bytes' },
  },
  exec: {
    run: exec,
    flags: { bool: 'interactive,i sync,s tty,t' },
    unsupported: {
      bool: 'ignore-errors,e latest,l parallel,x quiet,q',
      string: 'image label last,n name pod,p state timeout tls-ca tls-cert tls-key tls-sni transport,r',
    },
    endsFlagsAtArgument: true,
  },
  pull: { run: pull, unsupported: { string: 'annotation,a auth creds pod-config pull-timeout,pt username,u' } },
  version: { run: version },
});
