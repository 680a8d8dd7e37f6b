/** `kubectl attach` connects to the standard streams of a container's main process. */
import type { Pod } from '#api';
import { isPodTerminal } from '#rules';
import { errorMessage, isoNanoseconds } from '#stdlib';
import { defineFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError, isPrintableError, UsageError } from '../errors.ts';
import { containerToEnter, podOf, podTimeoutMs } from '../pods.ts';
import type { Session } from '../session.ts';
import { detachKeysFlag, endingAtKeys } from './detach-keys.ts';
import { runRemote, terminalFor } from './exec.ts';

export interface AttachOptions {
  readonly container: string;
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly quiet: boolean;
  /** The value of --detach-keys, or an empty string for the default. */
  readonly detachKeys: string;
}

const EARLIER_LOG_TIMEOUT_MS = 5_000;

const LOG_WARNING =
  'All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\n';

/** Attaches to a container's main process. Unlike exec, attach doesn't get the process's exit code. */
async function attachTo(session: Session, pod: Pod, { container, stdin, tty, quiet, detachKeys }: AttachOptions): Promise<void> {
  if (stdin && !quiet && session.release.has('attachWarnsOfLogs')) await session.err(LOG_WARNING);
  if (stdin && !quiet) await session.err("If you don't see a command prompt, try pressing enter.\n");
  const query: [string, string][] = [
    ['container', container],
    ...(stdin ? [['stdin', 'true'] as [string, string]] : []),
    ...(tty ? [] : [['stderr', 'true'] as [string, string]]),
    ['stdout', 'true'],
    ...(tty ? [['tty', 'true'] as [string, string]] : []),
  ];
  const path = `/api/v1/namespaces/${pod.metadata.namespace ?? session.namespace}/pods/${pod.metadata.name}/attach`;
  const typed = session.process.stdin;
  const input = tty && session.release.has('detachKeys') ? endingAtKeys(typed, detachKeys) : typed;
  await runRemote(session, path, query, { stdin, tty }, input);
  const isNewHint = session.release.has('attachHintNamesNamespace');
  const namespace = isNewHint ? ` -n ${pod.metadata.namespace ?? session.namespace}` : '';
  const again = `'kubectl attach ${pod.metadata.name} -c ${container}${namespace} -i -t'`;
  if (tty && stdin && !quiet && (isNewHint || pod.spec?.restartPolicy === 'Always'))
    await session.out(
      pod.spec?.ephemeralContainers?.some(({ name }) => name === container)
        ? `Session ended, the ephemeral container will not be restarted but may be reattached using ${again} if it is still running\n`
        : `Session ended, resume using ${again} command${isNewHint ? '' : ' when the pod is running'}\n`,
    );
}

async function printLog(
  session: Session,
  { metadata }: Pod,
  container: string,
  { sinceTime, timeoutMs }: { sinceTime?: string | undefined; timeoutMs?: number } = {},
): Promise<void> {
  const path = `/api/v1/namespaces/${metadata.namespace ?? session.namespace}/pods/${metadata.name}/log`;
  const response = await session.send({
    method: 'GET',
    path,
    query: { container, sinceTime },
    accept: 'application/json, */*',
    ...(timeoutMs && { timeoutMs }),
  });
  for await (const chunk of response.chunks()) await session.process.stdout.write(chunk);
}

/** Prints what a new container wrote before kubectl could attach. Returns the time at which its log continues, if kubectl remembers it. */
export async function printEarlierLog(session: Session, pod: Pod, container: string): Promise<string | undefined> {
  try {
    await printLog(session, pod, container, { timeoutMs: EARLIER_LOG_TIMEOUT_MS });
  } catch (error) {
    if (!isPrintableError(error)) throw error;
    await session.err(`warning: couldn't fetch pre-attach logs: ${errorMessage(error)}\n`);
    return undefined;
  }
  // The real kubectl rounds down to the second. The lab's pods are so quick that this would repeat nearly every short command's output.
  return session.release.has('runResumesLog') ? isoNanoseconds(session.nowMs()) : undefined;
}

/** Attaches to a new container according to -i and -t. If it has exited or attaching fails, prints its log from `sinceTime` instead. */
export async function attachOrPrintLog(
  { session, flags }: Invocation,
  pod: Pod,
  container: string,
  hasEnded: boolean,
  sinceTime?: string,
): Promise<void> {
  if (hasEnded) return printLog(session, pod, container);
  const stdin = flags.on('stdin');
  const quiet = flags.on('quiet');
  const tty = await terminalFor(session, { stdin, tty: flags.on('tty'), quiet });
  try {
    await attachTo(session, pod, { container, stdin, tty, quiet, detachKeys: flags.text('detach-keys') });
  } catch (error) {
    if (!isPrintableError(error)) throw error;
    const reason = errorMessage(error);
    await session.err(`warning: couldn't attach to pod/${pod.metadata.name}, falling back to streaming logs: ${reason}\n`);
    await printLog(session, pod, container, { sinceTime });
  }
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags, args, path } = invocation;
  if (args.length === 0) throw new UsageError('at least 1 argument is required for attach', path);
  if (args.length > 2)
    throw new UsageError(`expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`, path);
  const pod = await podOf(session, args.join('/'), podTimeoutMs(flags));
  if (isPodTerminal(pod)) throw new CommandError(`cannot attach a container in a completed pod; current phase is ${pod.status?.phase}`);
  const container = await containerToEnter(session, pod, flags.text('container'), flags.on('quiet'));
  const spec = pod.spec?.containers.find(({ name }) => name === container);
  const stdin = flags.on('stdin');
  const quiet = flags.on('quiet');
  if (flags.on('tty') && !spec?.tty && !quiet)
    await session.err(`error: Unable to use a TTY - container ${container} did not allocate one\n`);
  // Use a TTY if the container has one, even without -t.
  const tty = await terminalFor(session, { stdin, tty: spec?.tty === true, quiet });
  await attachTo(session, pod, { container, stdin, tty, quiet, detachKeys: flags.text('detach-keys') });
}

export const attach: Command = {
  name: 'attach',
  short: "Connect your terminal to a container's main process",
  group: 'Troubleshooting and Debugging Commands',
  usage: '(POD | TYPE/NAME) -c CONTAINER [options]',
  completes: 'pods',
  flags: [
    defineFlag('container', 'string', 'The container to use, if the pod has several.', { short: 'c' }),
    detachKeysFlag,
    defineFlag('pod-running-timeout', 'duration', "How long to wait if there's no running pod yet.", { initial: '1m0s' }),
    defineFlag('quiet', 'bool', "Hide kubectl's own notices.", { short: 'q' }),
    defineFlag('stdin', 'bool', 'Send your input to the process.', { short: 'i' }),
    defineFlag('tty', 'bool', 'Use a terminal, as an interactive shell needs. Combine it with -i.', { short: 't' }),
  ],
  run,
};
