/**
 * kube-rbac-proxy exposes a loopback port to callers whom the API server authorizes for the path. It forwards only GET and HEAD, including
 * the caller's token, and doesn't verify the upstream's certificate.
 */
import { delegatedRefusal, klogTelemetry, servingIdentity, type RestClient } from '#client';
import { createHttpClient, type HttpHandler, type Program } from '#host';
import { clientOf, serverProgram, listenAt, logError, plain } from '../../base/server.ts';

const FLAGS = {
  string: 'upstream secure-listen-address insecure-listen-address',
  list: 'allow-paths ignore-paths',
  int: 'proxy-endpoints-port',
} as const;
const UPSTREAM_TIMEOUT_MS = 10_000;

export const kubeRbacProxy: Program = serverProgram(FLAGS, async (process, flags) => {
  const { network, clock, crypto, files, hostname } = process;
  const url = flags.get('upstream') ?? '';
  const [, scheme, host, port = scheme === 'https' ? 443 : 80] = /^(https?):\/\/([^:/]+)(?::(\d+))?/.exec(url) ?? [];
  if (host === undefined) throw new Error(`failed to parse upstream URL: "${url}"`);
  const address = host === 'localhost' ? '127.0.0.1' : host;
  const upstream = createHttpClient(network, clock, {
    address,
    port: Number(port),
    ...(scheme === 'https' && { insecureSkipVerify: true }),
  });
  const [allowed, ignored] = [flags.list('allow-paths'), flags.list('ignore-paths')];
  const telemetry = klogTelemetry(process);
  let reviewer: RestClient | undefined;
  const pass: HttpHandler = async (request) => {
    const { method, path, headers } = request;
    const bare = path.split('?')[0]!;
    if (allowed.length > 0 && !allowed.includes(bare)) return plain(404, '404 page not found\n');
    const refused = !ignored.includes(bare) && (await delegatedRefusal(request, bare, (reviewer ??= clientOf(process)), telemetry));
    if (refused) return refused;
    if (method !== 'GET' && method !== 'HEAD') return plain(405, 'Method Not Allowed\n');
    try {
      const answer = await upstream.request({ method, path, headers }, { timeoutMs: UPSTREAM_TIMEOUT_MS });
      return { status: answer.status, headers: answer.headers, body: await answer.text() };
    } catch (error) {
      logError(process, error, 'http: proxy error: ');
      return plain(502, '');
    }
  };
  const tls = { identity: servingIdentity(crypto, clock, files, hostname, hostname) };
  for (const at of flags.list('secure-listen-address')) await listenAt(process, at, pass, tls);
  for (const at of flags.list('insecure-listen-address')) await listenAt(process, at, pass);
  for (const own of flags.list('proxy-endpoints-port')) await listenAt(process, `:${own}`, async () => plain(200, 'ok'), tls);
});
