/** The add-ons' servers share this code for flags, listening, logging and exiting. */
import { inClusterConfig, klogTelemetry, restClient, type RestClient } from '#client';
import {
  withCpuCost,
  listenHttp,
  withFlags,
  type HttpAnswer,
  type HttpHandler,
  type ListenOptions,
  type Process,
  type Program,
} from '#host';
import { errorMessage, type FlagNames, type Flags } from '#stdlib';

export const plain = (status: number, body: string): HttpAnswer => ({
  status,
  headers: [['content-type', 'text/plain; charset=utf-8']],
  body,
});

export const logError = (process: Process, error: unknown, prefix = ''): void =>
  klogTelemetry(process).log('error', prefix + errorMessage(error));

/** Creates an API client that uses the pod's service account. Throws if the pod has none. */
export const clientOf = ({ network, clock, files, env, crypto, name }: Process): RestClient =>
  restClient({ network, clock, files, config: inClusterConfig(files, env, crypto), userAgent: name });

/** Listens on a Go-style `host:port`. Rejects if the address is invalid or in use. */
export async function listenAt(process: Process, at: string, handler: HttpHandler, options: ListenOptions = {}): Promise<void> {
  const [, host = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(at) ?? [];
  if (port === undefined) throw new Error(`listen tcp: address ${at}: missing port in address`);
  const bound = ['', '::', '0.0.0.0'].includes(host) ? {} : { address: host === 'localhost' ? '127.0.0.1' : host };
  await listenHttp(process.network, Number(port), { ...options, ...bound }, withCpuCost(process, handler), (error) =>
    logError(process, error),
  );
  klogTelemetry(process).log('info', `Listening on ${at}`);
}

/** Serves `page` at `metricsPath`. Every other path returns 200, because probe paths differ between versions. */
export const metricsHandler =
  (page: () => string | Promise<string>, metricsPath = '/metrics'): HttpHandler =>
  async ({ path }) =>
    path.split('?')[0] === metricsPath
      ? { status: 200, headers: [['content-type', 'text/plain; version=0.0.4; charset=utf-8']], body: await page() }
      : plain(200, 'OK');

/**
 * Creates a server program that supports the `known` flags and warns about others. It exits with 0 after SIGTERM, or 1 if `start` fails.
 */
export const serverProgram = (known: FlagNames, start: (process: Process, flags: Flags) => Promise<void>): Program =>
  withFlags(known, { keepsUnknown: true }, async (process, flags) => {
    try {
      await start(process, flags);
    } catch (error) {
      logError(process, error);
      return 1;
    }
    return new Promise((resolve) => process.onSignal('TERM', () => resolve(0)));
  });
