/** `kubectl proxy` runs a local HTTP server that forwards requests to the API server with kubectl's credentials. */
import { klogLine } from '#client';
import { header, listenHttp, NetworkError, type HttpAnswer, type IncomingRequest } from '#host';
import { restartOnResume } from '#shell';
import { errorMessage, loadRegexps, PatternError, type Pattern } from '#stdlib';
import { defineFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError } from '../errors.ts';

/** Headers that apply to a single hop and aren't forwarded. */
const UNFORWARDED_HEADERS = ['connection', 'host', 'authorization', 'content-length', 'transfer-encoding', 'keep-alive'];

const RELAXED_FILTER = 'Request filter has been relaxed, your proxy may be vulnerable to attacks, please be cautious';

/** Whether a text matches one of the patterns of a flag. */
type Filter = (flag: 'accept-hosts' | 'accept-paths' | 'reject-paths' | 'reject-methods', text: string) => boolean;

/** Compiles the filter flags. Throws CommandError for a malformed pattern. */
async function readFilter({ session, flags }: Invocation): Promise<Filter> {
  if (session.release.has('proxyWarnsOfRelaxedFilter') && (!flags.text('reject-paths') || !flags.text('reject-methods')))
    await session.err(klogLine('warning', session.nowMs(), session.process.pid, 'proxy.go:182', RELAXED_FILTER));
  const regexps = await session.process.load(loadRegexps);
  const compile = (source: string): Pattern => {
    try {
      return regexps.compile(source, { dialect: 'go' });
    } catch (error) {
      throw error instanceof PatternError ? new CommandError(`Error compiling re: ${error.message}`) : error;
    }
  };
  const read = (flag: string): Pattern[] => flags.text(flag).split(',').filter(Boolean).map(compile);
  const patterns = {
    'accept-hosts': read('accept-hosts'),
    'accept-paths': read('accept-paths'),
    'reject-paths': read('reject-paths'),
    'reject-methods': read('reject-methods'),
  };
  return (flag, text) => patterns[flag].some((pattern) => pattern.test(text));
}

const refusal = (status: number, text: string): HttpAnswer => ({
  status,
  headers: [['content-type', 'text/plain; charset=utf-8']],
  body: `${text}\n`,
});

async function forward({ session, flags }: Invocation, matches: Filter | undefined, request: IncomingRequest): Promise<HttpAnswer> {
  const path = request.path.split('?')[0]!;
  if (matches && (!matches('accept-paths', path) || matches('reject-paths', path) || matches('reject-methods', request.method)))
    return refusal(403, 'Forbidden');
  const host = header(request.headers, 'host')?.replace(/:\d+$/, '');
  if (matches && host !== undefined && !matches('accept-hosts', host)) return refusal(403, 'Forbidden');
  const prefix = flags.text('api-prefix').replace(/\/$/, '');
  if (prefix !== '' && !request.path.startsWith(prefix)) return refusal(404, '404 page not found');
  const response = await session.client.request({
    method: request.method,
    path: request.path.slice(prefix.length) || '/',
    headers: request.headers.filter(([name]) => !UNFORWARDED_HEADERS.includes(name.toLowerCase())),
    ...(request.method !== 'GET' && request.method !== 'HEAD' && { body: await request.text() }),
    timeoutMs: Infinity,
    repeats: false,
    signal: request.signal,
  });
  return {
    status: response.status,
    headers: response.headers.filter(([name]) => !UNFORWARDED_HEADERS.includes(name.toLowerCase())),
    body: response.chunks(),
  };
}

async function run(invocation: Invocation): Promise<number> {
  const { session, flags } = invocation;
  let boundPort: number | undefined;
  const resumedPort = restartOnResume(session.process, 'kubectl', () => boundPort);
  const [address, port] = [flags.text('address'), resumedPort ?? flags.number('port')];
  const filter = flags.on('disable-filter') ? undefined : await readFilter(invocation);
  const { network } = session.process;
  const printError = (error: unknown): void => void session.err(`${errorMessage(error)}\n`);
  try {
    const listener = await listenHttp(network, port, { address }, (request) => forward(invocation, filter, request), printError);
    boundPort = listener.port;
    if (resumedPort === undefined) await session.out(`Starting to serve on ${address}:${listener.port}\n`);
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new CommandError(`listen tcp ${address}:${port}: bind: address already in use`);
  }
  return new Promise((resolve) => {
    for (const signal of ['INT', 'TERM', 'HUP'] as const) session.process.onSignal(signal, () => resolve(0));
  });
}

export const proxy: Command = {
  name: 'proxy',
  short: 'Serve the API on a local port, with your credentials added to each request',
  group: 'Troubleshooting and Debugging Commands',
  usage: '[--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix] [options]',
  completes: 'none',
  flags: [
    defineFlag('accept-hosts', 'string', 'Forward a request only if its Host header matches one of these patterns.', {
      initial: '^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$',
    }),
    defineFlag(
      'append-server-path',
      'bool',
      "If true, put the path of the kubeconfig's server before each request. The lab always does that.",
    ),
    defineFlag('keepalive', 'duration', 'The period of TCP keep-alive probes.', {
      ineffective: 'its connections need no keep-alive probes',
    }),
    defineFlag('unix-socket', 'string', 'Listen on this socket file instead of a port.', {
      short: 'u',
      unsupported: 'its proxy listens only on TCP ports',
    }),
    defineFlag('www', 'string', 'A directory to publish next to the API.', { short: 'w', unsupported: 'its proxy serves no files' }),
    defineFlag('www-prefix', 'string', 'The URL path for the files of --www.', {
      short: 'P',
      initial: '/static/',
      ineffective: 'its proxy serves no files',
    }),
    defineFlag('accept-paths', 'string', 'Forward a request only if its path matches one of these patterns.', { initial: '^.*' }),
    defineFlag('address', 'string', 'The local IP address to listen on. Whoever can use the proxy acts as you.', { initial: '127.0.0.1' }),
    defineFlag('api-prefix', 'string', 'The URL path at which the API appears.', { initial: '/' }),
    defineFlag('disable-filter', 'bool', 'Forward every request, whatever the accept and reject flags say.'),
    defineFlag('port', 'int', 'The local port. With 0, kubectl finds a free one.', { short: 'p', initial: '8001' }),
    defineFlag('reject-methods', 'string', "Refuse methods that match these patterns. 'POST,PUT,PATCH,DELETE' blocks writes.", {
      initial: '^$',
    }),
    defineFlag('reject-paths', 'string', 'Refuse paths that match these patterns.', {
      initial: '^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach',
    }),
  ],
  run,
};
