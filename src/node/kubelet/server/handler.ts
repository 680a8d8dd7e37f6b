/** Answers the kubelet's API: logs, exec, attach, port-forward, pods, stats and metrics. The kubelet loads this at its first request. */
import { statuszPage } from '#client';
import type { Pod, PodStatus } from '#api';
import { maybeParseTime } from '#apimachinery';
import { type HttpAnswer, type HttpHandler, type IncomingRequest } from '#host';
import type { cri } from '#contracts';
import { allContainers } from '#rules';
import { hasStrayPercent } from '#stdlib';
import { cadvisorMetrics } from '../cadvisor.ts';
import type { KubeletContext } from '../context.ts';
import { LABEL_CONTAINER_NAME } from '../cri-client.ts';
import { kubeletMetrics, resourceMetrics, statsSummary } from '../stats.ts';
import { createAccess } from './access.ts';
import { joinExec } from './exec-channel.ts';
import { forwardedPorts, joinPortForward } from './port-forward.ts';
import { logSourceOf } from './log-source.ts';
import { readLog, type LogOptions } from './log-reader.ts';
import { configz } from './configz.ts';
import { text } from './text-answer.ts';

const DEBUGGING_PATHS = ['/configz', '/healthz', '/metrics'];

export interface KubeletServerOptions {
  readonly context: KubeletContext;
  readonly pods: () => Pod[];
  readonly probeMetrics: () => string;
  readonly status: (uid: string) => PodStatus | undefined;
}

const json = (value: unknown): HttpAnswer => ({
  status: 200,
  headers: [['content-type', 'application/json']],
  body: JSON.stringify(value),
});
const flag = (query: URLSearchParams, name: string): boolean => ['true', '1'].includes(query.get(name) ?? '');
const number = (query: URLSearchParams, name: string): number | undefined => (query.has(name) ? Number(query.get(name)) : undefined);

function podOf(options: KubeletServerOptions, namespace: string, name: string): Pod | undefined {
  return options.pods().find((pod) => pod.metadata.namespace === namespace && pod.metadata.name === name);
}

async function instancesOf({ context }: KubeletServerOptions, pod: Pod, container: string): Promise<readonly cri.ContainerStatus[]> {
  const runtime = await context.cri.pod(pod.metadata.uid!);
  return (runtime?.containers ?? []).filter((status) => status.labels[LABEL_CONTAINER_NAME] === container);
}

async function containerLogs(
  options: KubeletServerOptions,
  request: IncomingRequest,
  namespace: string,
  name: string,
  container: string,
  query: URLSearchParams,
): Promise<HttpAnswer> {
  const { context } = options;
  const { files, clock } = context.process;
  const pod = podOf(options, namespace, name);
  if (!pod) return text(404, `pod "${name}" does not exist\n`);
  const known = allContainers(pod.spec).some((candidate) => candidate.name === container);
  if (!known) return text(404, `container "${container}" not found in pod "${name}"\n`);
  const source = logSourceOf(name, options.status(pod.metadata.uid!) ?? pod.status, container, flag(query, 'previous'));
  if ('problem' in source) return text(400, `${source.problem}\n`);
  const instance = (await instancesOf(options, pod, container)).find((status) => status.id === source.id);
  if (!instance) return text(200, `unable to retrieve container logs for containerd://${source.id}`);
  const sinceSeconds = number(query, 'sinceSeconds');
  const log: LogOptions = {
    follow: flag(query, 'follow'),
    tailLines: number(query, 'tailLines'),
    sinceMs: sinceSeconds === undefined ? maybeParseTime(query.get('sinceTime')) : clock.wallMs() - sinceSeconds * 1000,
    timestamps: flag(query, 'timestamps'),
    limitBytes: number(query, 'limitBytes'),
  };
  const isRunning = async (): Promise<boolean> =>
    (await instancesOf(options, pod, container)).some((status) => status.id === instance.id && status.state === 'CONTAINER_RUNNING');
  const lines = readLog(files, clock, instance.logPath, log, isRunning, request.signal);
  if (log.follow)
    return {
      status: 200,
      headers: [
        ['content-type', 'text/plain'],
        ['transfer-encoding', 'chunked'],
      ],
      body: lines,
    };
  let body = '';
  for await (const piece of lines) body += piece;
  return { status: 200, headers: [['content-type', 'text/plain']], body };
}

async function exec(
  options: KubeletServerOptions,
  namespace: string,
  name: string,
  container: string,
  query: URLSearchParams,
  attach: boolean,
): Promise<HttpAnswer> {
  const pod = podOf(options, namespace, name);
  if (!pod) return text(404, 'pod does not exist');
  const instance = (await instancesOf(options, pod, container))[0];
  if (!instance || instance.state !== 'CONTAINER_RUNNING')
    return text(500, attach ? `container ${container} not found in pod ${name}_${namespace}` : `container not found ("${container}")`);
  const on = (short: string, long: string): boolean => flag(query, short) || flag(query, long);
  const wanted: cri.ExecRequest = {
    containerId: instance.id,
    command: query.getAll('command'),
    stdin: on('stdin', 'input'),
    stdout: on('stdout', 'output'),
    stderr: on('stderr', 'error'),
    tty: flag(query, 'tty'),
    ...(attach && { attach: true }),
  };
  return {
    status: 101,
    headers: [['sec-websocket-protocol', 'v5.channel.k8s.io']],
    upgrade: (duplex) =>
      joinExec(
        duplex,
        () => options.context.cri.exec(wanted),
        attach ? 'error attaching to container' : 'error executing command in container',
      ),
  };
}

async function portForward(options: KubeletServerOptions, namespace: string, name: string, query: URLSearchParams): Promise<HttpAnswer> {
  const { cri } = options.context;
  let ports: number[];
  try {
    ports = forwardedPorts(query);
  } catch (error) {
    return text(400, `${(error as Error).message}\n`);
  }
  const pod = podOf(options, namespace, name);
  const sandbox = pod && (await cri.pod(pod.metadata.uid!))?.sandboxes.find((candidate) => candidate.state === 'SANDBOX_READY');
  if (!sandbox) return text(404, 'pod does not exist\n');
  return {
    status: 101,
    headers: [['sec-websocket-protocol', 'v4.channel.k8s.io']],
    upgrade: (duplex) =>
      joinPortForward(duplex, {
        sandboxId: sandbox.id,
        ports,
        open: () => cri.rpc.stream('Runtime/PortForward', { timeoutMs: Infinity }),
      }),
  };
}

/** The handler for the kubelet's API, on port 10250 by default. */
export function kubeletHandler(options: KubeletServerOptions): HttpHandler {
  const { context } = options;
  const refusal = createAccess(context);
  return async (request) => {
    const refused = await refusal(request);
    if (refused) return refused;
    const [path = '/', queryText = ''] = request.path.split('?');
    if (hasStrayPercent(path)) return text(400, '400 Bad Request');
    const query = new URLSearchParams(queryText);
    const parts = path
      .split('/')
      .filter((part) => part !== '')
      .map(decodeURIComponent);
    const [verb, namespace = '', name = '', ...rest] = parts;
    // Take the last segment, because the API server may put the pod's UID between the pod and container names.
    const container = rest.at(-1) ?? '';
    if (verb === 'flagz' && context.settings.flagz) return text(200, context.settings.flagz);
    const statusz = verb === 'statusz' && statuszPage('kubelet', context.settings.release, context.process, DEBUGGING_PATHS);
    if (statusz) return text(200, statusz());
    switch (verb) {
      case 'healthz':
        return text(200, 'ok');
      case 'configz':
        return json(configz(context.settings));
      case 'pods':
        return json({
          kind: 'PodList',
          apiVersion: 'v1',
          metadata: {},
          items: options.pods().map((pod) => ({ ...pod, status: options.status(pod.metadata.uid!) ?? pod.status })),
        });
      case 'containerLogs':
        return containerLogs(options, request, namespace, name, container, query);
      case 'exec':
        return exec(options, namespace, name, container, query, false);
      case 'attach':
        return exec(options, namespace, name, container, query, true);
      case 'portForward':
        return portForward(options, namespace, name, query);
      case 'stats':
        return json(await statsSummary(context, options.pods()));
      case 'metrics':
        if (namespace === 'probes') return text(200, options.probeMetrics());
        if (namespace === 'cadvisor') return text(200, await cadvisorMetrics(context, options.pods()));
        return text(200, namespace === 'resource' ? await resourceMetrics(context) : await kubeletMetrics(context, options.pods()));
      default:
        return text(404, '404 page not found\n');
    }
  };
}
