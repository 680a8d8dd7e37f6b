/** The kubelet's API: 10250 over TLS for the API server (logs, exec, attach, port-forward, pods, stats, metrics) and 10248 for health on the loopback. */
import { listenHttp, NetworkError, type HttpHandler, type Process } from '#host';
import type { KubeletSettings } from '../configuration.ts';
import { servingIdentity } from './certificate.ts';
import type { KubeletServerOptions } from './handler.ts';
import { text } from './text-answer.ts';

const loadHandler = () => import('./handler.ts');

const faultLogger =
  ({ telemetry }: Process) =>
  (error: unknown): void =>
    telemetry.log('error', `the kubelet's API failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);

/** Listens on the port of /healthz, which answers from the start. */
export async function serveHealth(process: Process, settings: KubeletSettings): Promise<void> {
  if (settings.healthzPort === 0) return;
  await listenHttp(
    process.network,
    settings.healthzPort,
    { address: settings.healthzAddress },
    async (request) => (request.path === '/healthz' ? text(200, 'ok') : text(404, '404 page not found\n')),
    faultLogger(process),
  ).catch((error: unknown) => {
    if (!(error instanceof NetworkError)) throw error;
    process.telemetry.log(
      'error',
      `Failed to start healthz server: listen tcp ${settings.healthzAddress}:${settings.healthzPort}: ${error.message}`,
    );
  });
}

/** Listens on the port of the API. */
export async function serveKubelet(options: KubeletServerOptions): Promise<void> {
  const { process, settings } = options.context;
  const { files, crypto, network } = process;
  const clientCas =
    settings.clientCaPath && files.stat(settings.clientCaPath) ? crypto.certificatesFromPem(files.readText(settings.clientCaPath)) : [];
  let handler: HttpHandler | undefined;
  const handle: HttpHandler = async (request) => {
    handler ??= (await process.load(loadHandler)).kubeletHandler(options);
    return handler(request);
  };
  await listenHttp(
    network,
    settings.port,
    { address: settings.address, ...servingIdentity(options.context), clientCas, clientAuth: 'request' },
    handle,
    faultLogger(process),
  );
}
