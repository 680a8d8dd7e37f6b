/** The forward proxy from Kubernetes' tests, which the documentation uses for TCP probes. It opens no CONNECT tunnels. */
import {
  createHttpClient,
  DnsError,
  lookUp,
  NetworkError,
  type BodyChunk,
  type HttpAnswer,
  type IncomingRequest,
  type Process,
  type Program,
} from '#host';
import type { CatalogImage } from '../catalog-image.ts';
import { goLog } from '../../base/go-log.ts';
import { serveUntilTerminated, text } from '../../base/http-server.ts';

const DROPPED_HEADERS: readonly string[] = [
  'host',
  'date',
  'connection',
  'upgrade',
  'accept-encoding',
  'proxy-connection',
  'proxy-authorization',
];
const isForwarded = ([name]: readonly [string, string]): boolean => !DROPPED_HEADERS.includes(name.toLowerCase());

async function forward(process: Process, request: IncomingRequest, url: URL): Promise<HttpAnswer> {
  const isTls = url.protocol === 'https:';
  const [address] = await lookUp(process, url.hostname);
  const port = Number(url.port || (isTls ? 443 : 80));
  const client = createHttpClient(process.network, process.clock, { address: address!, port, insecureSkipVerify: isTls });
  const { method, signal } = request;
  signal.addEventListener('abort', () => client.close(), { once: true });
  const headers = [['host', url.host] as const, ...request.headers.filter(isForwarded)];
  const response = await client.request({ method, path: url.pathname + url.search, headers, body: request.chunks() }, { signal });
  async function* body(): AsyncGenerator<BodyChunk> {
    try {
      yield* response.chunks();
    } finally {
      client.close();
    }
  }
  return { status: response.status, headers: response.headers.filter(isForwarded), body: body() };
}

const serve: Program = (process) =>
  serveUntilTerminated(process, 8080, async (request) => {
    const { method, path } = request;
    await goLog(process, `INFO: Got request ${method} ${path}`);
    if (method === 'CONNECT') return text("SIMULATED: the lab's goproxy opens no CONNECT tunnels.\n", 501);
    if (!/^https?:\/\//.test(path)) return text('This is a proxy server. Does not respond to non-proxy requests.\n', 500);
    if (!URL.canParse(path)) return text('400 Bad Request', 400);
    try {
      return await forward(process, request, new URL(path));
    } catch (error) {
      if (!(error instanceof NetworkError || error instanceof DnsError)) throw error;
      return text(`${error.message}\n`, 500);
    }
  });

/** registry.k8s.io/goproxy. Like the real image, it has no shell. */
export const goproxy: CatalogImage = {
  repository: 'registry.k8s.io/goproxy',
  entrypoint: ['/goproxy'],
  releases: [{ version: '0.1', tags: ['0.1'] }],
  sizeBytes: 1_700_000,
  usage: { cpuMillis: 1, memoryBytes: 2_097_152 },
  programs: { '/goproxy': serve },
};
