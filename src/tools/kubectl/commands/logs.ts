/** `kubectl logs` prints or follows the logs of one or more containers and pods. */
import type { Pod } from '#api';
import { StatusError } from '#apimachinery';
import { defineFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { isNotFound } from '../discovery.ts';
import { CommandError, UsageError, isPrintableError } from '../errors.ts';
import { containerNames, containerOf, podOf, podsOf, podsOfWorkload, podTimeoutMs } from '../pods.ts';
import type { Session } from '../session.ts';

const RETRY_INTERVAL_MS = 1_000;

interface Source {
  readonly pod: Pod;
  readonly container: string;
}

/** Resolves `POD` or `TYPE/NAME` to one pod. If a workload has several, it prints which one it chose. */
async function onePod(session: Session, word: string, timeoutMs: number): Promise<Pod> {
  const pods = word.includes('/') ? await podsOfWorkload(session, word) : [];
  if (pods.length > 1) await session.err(`Found ${pods.length} pods, using pod/${pods[0]!.metadata.name}\n`);
  try {
    return pods[0] ?? (await podOf(session, word, timeoutMs));
  } catch (error) {
    if (!isNotFound(error) || word.includes('/')) throw error;
    throw new CommandError(`error from server (NotFound): ${(error as Error).message} in namespace ${JSON.stringify(session.namespace)}`);
  }
}

async function sourcesOf(invocation: Invocation): Promise<Source[]> {
  const { session, flags, args, path } = invocation;
  const selector = flags.text('selector');
  if (args.length === 0 && !selector)
    throw new UsageError(
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command",
      path,
    );
  if (args.length > 0 && selector) throw new UsageError('only a selector (-l) or a POD name is allowed', path);
  if (args.length > 2)
    throw new UsageError(
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command",
      path,
    );
  const requested = flags.text('container') || (args[1] ?? '');
  const pods = selector
    ? await podsOf(session, session.namespace, selector)
    : flags.on('all-pods')
      ? await podsOfWorkload(session, args[0]!)
      : [await onePod(session, args[0]!, podTimeoutMs(flags))];
  const sources: Source[] = [];
  for (const pod of pods) {
    if (flags.on('all-containers')) sources.push(...containerNames(pod).all.map((container) => ({ pod, container })));
    else {
      if (requested && !containerNames(pod).all.includes(requested) && !session.release.has('wrongContainerListsNames'))
        throw new CommandError(`container ${requested} is not valid for pod ${pod.metadata.name}`);
      sources.push({ pod, container: await containerOf(session, pod, requested, false) });
    }
  }
  return sources;
}

function logQuery({ flags }: Invocation, container: string): Record<string, string | number | undefined> {
  const tail = flags.given('tail') ? flags.number('tail') : flags.text('selector') ? 10 : -1;
  return {
    container,
    follow: flags.on('follow') ? 'true' : undefined,
    previous: flags.on('previous') ? 'true' : undefined,
    timestamps: flags.on('timestamps') ? 'true' : undefined,
    sinceSeconds: flags.durationMs('since') !== 0 ? Math.ceil(flags.durationMs('since') / 1000) : undefined,
    sinceTime: flags.text('since-time') || undefined,
    tailLines: tail >= 0 ? tail : undefined,
    insecureSkipTLSVerifyBackend: flags.on('insecure-skip-tls-verify-backend') ? 'true' : undefined,
    limitBytes: flags.number('limit-bytes') || undefined,
  };
}

/** Streams one container's log to standard output, optionally with a prefix on each line. */
async function copyLog(invocation: Invocation, { pod, container }: Source): Promise<void> {
  const { session, flags } = invocation;
  const prefix = flags.on('prefix') || flags.on('all-pods') ? `[pod/${pod.metadata.name}/${container}] ` : '';
  const path = `/api/v1/namespaces/${pod.metadata.namespace ?? session.namespace}/pods/${pod.metadata.name}/log`;
  const response = await session.send({
    method: 'GET',
    path,
    query: logQuery(invocation, container),
    accept: 'application/json, */*',
    timeoutMs: flags.on('follow') ? Infinity : 60_000,
  });
  if (!prefix) {
    for await (const chunk of response.chunks()) await session.process.stdout.write(chunk);
    return;
  }
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of response.chunks()) {
    rest += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true });
    const end = rest.lastIndexOf('\n') + 1;
    if (end > 0) await session.out(rest.slice(0, end).replace(/^/gm, prefix).slice(0, -prefix.length));
    rest = rest.slice(end);
  }
  if (rest) await session.out(`${prefix}${rest}`);
}

/** Prints each refusal, such as that of a container that is still being created, and tries again until --pod-running-timeout. */
async function followWithRetries(invocation: Invocation, source: Source): Promise<void> {
  const { session, flags } = invocation;
  const { clock } = session.process;
  const deadlineMs = clock.monotonicMs() + podTimeoutMs(flags);
  do {
    try {
      return await copyLog(invocation, source);
    } catch (error) {
      if (isPrintableError(error)) await session.err(`${(error as Error).message}\n`);
      if (!(error instanceof StatusError)) throw error;
    }
    await clock.sleep(RETRY_INTERVAL_MS);
  } while (clock.monotonicMs() < deadlineMs);
  throw new CommandError('context deadline exceeded');
}

/** With --ignore-errors, prints a log's error to standard output and continues. */
async function copyOrPrintError(invocation: Invocation, source: Source): Promise<void> {
  const { session, flags } = invocation;
  if (flags.on('follow') && !flags.on('ignore-errors') && session.release.has('logsRetriesFollow'))
    return followWithRetries(invocation, source);
  try {
    await copyLog(invocation, source);
  } catch (error) {
    if (!flags.on('ignore-errors') || !isPrintableError(error)) throw error;
    await session.out(`error: ${(error as Error).message}\n`);
  }
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  if (flags.durationMs('since') !== 0 && flags.text('since-time'))
    throw new CommandError('at most one of `sinceTime` or `sinceSeconds` may be specified');
  if (flags.number('limit-bytes') < 0) throw new CommandError('--limit-bytes must be greater than 0');
  if (flags.number('tail') < -1) throw new CommandError('--tail must be greater than or equal to -1');
  const sources = await sourcesOf(invocation);
  if (sources.length === 0) {
    await session.err(`No resources found in ${session.namespace} namespace.\n`);
    return;
  }
  if (flags.on('follow') && sources.length > 1) {
    const limit = flags.number('max-log-requests');
    if (sources.length > limit)
      throw new CommandError(
        `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${limit}, use --max-log-requests to increase the limit`,
      );
    await Promise.all(sources.map((source) => copyOrPrintError(invocation, source)));
    return;
  }
  for (const source of sources) await copyOrPrintError(invocation, source);
}

export const logs: Command = {
  name: 'logs',
  aliases: ['log'],
  short: 'Show what a container wrote to stdout and stderr',
  group: 'Troubleshooting and Debugging Commands',
  usage: '[-f] [-p] (POD | TYPE/NAME) [-c CONTAINER] [options]',
  completes: 'pod-containers',
  flags: [
    defineFlag('all-containers', 'bool', 'Include every container, even init containers.'),
    defineFlag('all-pods', 'bool', 'Read every pod of the workload instead of one, and mark each line as --prefix does.'),
    defineFlag('container', 'string', 'The container to use, if the pod has several.', { short: 'c' }),
    defineFlag('follow', 'bool', "Keep running, and print new lines as they're written.", { short: 'f' }),
    defineFlag('ignore-errors', 'bool', "Continue with the other logs if one can't be read."),
    defineFlag('insecure-skip-tls-verify-backend', 'bool', "If true, the API server doesn't verify the kubelet's serving certificate."),
    defineFlag('limit-bytes', 'int', 'Stop after this many bytes. 0 prints everything.', { initial: '0' }),
    defineFlag('max-log-requests', 'int', 'Refuse to follow more than this many logs at once.', {
      initial: '5',
    }),
    defineFlag('pod-running-timeout', 'duration', "How long to wait if there's no running pod yet.", { initial: '20s' }),
    defineFlag('prefix', 'bool', 'Start each line with the pod and container that wrote it.'),
    defineFlag('previous', 'bool', 'Show the log from before the last restart, which often explains a crash.', {
      short: 'p',
    }),
    defineFlag('selector', 'string', 'Read all pods with these labels, such as app=web.', { short: 'l' }),
    defineFlag('since', 'duration', 'Go back only this far, such as 10m.', { initial: '0s' }),
    defineFlag('since-time', 'string', 'Start at this time, such as 2026-01-05T09:00:00Z.'),
    defineFlag('tail', 'int', 'Show only this many lines from the end. The default is all, or 10 with -l.', { initial: '-1' }),
    defineFlag('timestamps', 'bool', 'Start each line with the time when it was written.'),
  ],
  run,
};
