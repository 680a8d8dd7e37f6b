/**
 * metrics-server 0.7 supplies `kubectl top` and the autoscaler. It scrapes each kubelet's /metrics/resource every `--metric-resolution`.
 * usage.ts computes usage from two scrapes, and api.ts serves it.
 */
import type { Node } from '#api';
import { StatusError } from '#apimachinery';
import { inClusterConfig, klogLine, resources, restClient, servingIdentity, type RestClient } from '#client';
import { createHttpClient, header, listenHttp, withFlags, type HttpAnswer, type Process, type Program } from '#host';
import { errorMessage, type Flags } from '#stdlib';
import { readAccess, type Access } from './access.ts';
import { serveMetrics, type NodeScrapes } from './api.ts';
import { parseScrape, type NodeScrape } from './usage.ts';

const KUBELET_PORT = 10_250;
const FLAGS = {
  bool: 'kubelet-insecure-tls kubelet-use-node-status-port',
  int: 'secure-port',
  duration: 'metric-resolution',
  string: 'cert-dir kubelet-preferred-address-types',
} as const;

const plain = (status: number, body: string): HttpAnswer => ({ status, headers: [['content-type', 'text/plain; charset=utf-8']], body });

/** Scrapes one kubelet. Rejects if it's unreachable or returns an error. */
async function scrapeNode(process: Process, client: RestClient, node: Node, skipsTlsVerify: boolean): Promise<NodeScrape> {
  const address = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
  const { rootCas = [], token } = client.config;
  const kubelet = createHttpClient(process.network, process.clock, {
    address,
    port: node.status?.daemonEndpoints?.kubeletEndpoint?.Port ?? KUBELET_PORT,
    ...(skipsTlsVerify ? { insecureSkipVerify: true } : { rootCas }),
  });
  const url = `https://${address}:${KUBELET_PORT}/metrics/resource`;
  try {
    const headers = [['authorization', `Bearer ${token?.() ?? ''}`]] as const;
    const answer = await kubelet.request({ method: 'GET', path: '/metrics/resource', headers }, { timeoutMs: 10_000 });
    const page = await answer.text();
    if (answer.status !== 200) throw new Error(`request failed, status: "${answer.status} ${page.trim()}"`);
    return parseScrape(page, process.clock.wallMs());
  } catch (error) {
    throw new Error(`Get "${url}": ${errorMessage(error)}`, { cause: error });
  } finally {
    kubelet.close();
  }
}

type Scrapes = Map<string, { readonly before?: NodeScrape; readonly now: NodeScrape }>;

/**
 * Restores the scrapes from the process's checkpoint, and registers them for the next one. They're saved by age instead of by timestamp,
 * because the wall clock may jump before a resume.
 */
function keptScrapes({ checkpoint, clock }: Process): Scrapes {
  const save = ({ atMs, figures }: NodeScrape) => ({ ageMs: clock.wallMs() - atMs, figures: [...figures] });
  const revive = ({ ageMs, figures }: ReturnType<typeof save>): NodeScrape => ({ atMs: clock.wallMs() - ageMs, figures: new Map(figures) });
  const scrapes: Scrapes = new Map();
  const saved = checkpoint.keep('scrapes', () =>
    [...scrapes].map(([name, { before, now }]) => ({ name, before: before && save(before), now: save(now) })),
  );
  for (const { name, before, now } of saved ?? []) scrapes.set(name, { now: revive(now), ...(before && { before: revive(before) }) });
  return scrapes;
}

/** Scrapes all nodes periodically, and keeps the last two results. */
function watchNodes(process: Process, client: RestClient, flags: Flags): NodeScrapes {
  const scrapes = keptScrapes(process);
  const skipsTlsVerify = flags.on('kubelet-insecure-tls', false);
  const log = (text: string): Promise<void> =>
    process.stderr.write(klogLine('error', process.clock.wallMs(), process.pid, 'scraper.go:149', text));
  const scrape = async (): Promise<void> => {
    try {
      const { items } = await client.list(resources.nodes);
      const names = new Set(items.map(({ metadata }) => metadata.name));
      for (const name of scrapes.keys()) if (!names.has(name)) scrapes.delete(name);
      await Promise.all(
        items.map(async (node) => {
          const { name } = node.metadata;
          try {
            const now = await scrapeNode(process, client, node, skipsTlsVerify);
            const before = scrapes.get(name)?.now;
            scrapes.set(name, { now, ...(before && { before }) });
          } catch (error) {
            scrapes.delete(name);
            await log(`"Failed to scrape node" err=${JSON.stringify(errorMessage(error))} node="${name}"`);
          }
        }),
      );
    } catch (error) {
      await log(`"Failed to list nodes" err=${JSON.stringify(errorMessage(error))}`);
    }
  };
  const { clock } = process;
  const periodMs = flags.durationMs('metric-resolution', 60_000);
  const begin = (): void => {
    void scrape();
    clock.every(periodMs, () => void scrape());
  };
  const [kept] = scrapes.values();
  if (kept) clock.after(Math.max(0, kept.now.atMs + periodMs - clock.wallMs()), begin);
  else begin();
  return scrapes;
}

/** Exits with 0 after SIGTERM, or with 1 if it can't read its configuration from the cluster. */
export const metricsServer: Program = withFlags(FLAGS, { keepsUnknown: true }, async (process, flags) => {
  const { files, env, crypto, network, clock, telemetry, stderr } = process;
  let client: RestClient;
  let access: Access;
  try {
    client = restClient({ network, clock, files, config: inClusterConfig(files, env, crypto), userAgent: 'metrics-server/v0.7.2' });
    access = await readAccess(client, process);
  } catch (error) {
    return stderr.write(`panic: ${errorMessage(error)}\n`).then(() => 1);
  }
  const scrapes = watchNodes(process, client, flags);
  const hasScrapedTwice = (): boolean => [...scrapes.values()].some(({ before }) => before !== undefined);
  const port = flags.number('secure-port', KUBELET_PORT);
  await listenHttp(
    network,
    port,
    {
      identity: servingIdentity(crypto, clock, files, 'metrics-server', process.hostname),
      clientCas: access.clientCas,
      clientAuth: 'request',
    },
    async (request) => {
      const { path, method, headers } = request;
      if (path.startsWith('/livez') || path.startsWith('/healthz')) return plain(200, 'ok');
      if (path.startsWith('/readyz'))
        return hasScrapedTwice()
          ? plain(200, 'ok')
          : plain(500, '[-]metric-storage-ready failed: no metrics to serve\nreadyz check failed\n');
      const parent = header(headers, 'traceparent');
      const span = parent ? telemetry.span('metrics-server', { 'url.path': path }, parent) : undefined;
      try {
        const refused = await access.refusal(request);
        if (refused) return refused;
        if (method !== 'GET') return plain(405, '405: Method Not Allowed');
        return await serveMetrics(client, scrapes, path);
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        return { status: error.status.code ?? 500, headers: [['content-type', 'application/json']], body: JSON.stringify(error.status) };
      } finally {
        span?.end();
      }
    },
    (error) => telemetry.log('error', errorMessage(error)),
  );
  await stderr.write(klogLine('info', clock.wallMs(), process.pid, 'secure_serving.go:213', `Serving securely on [::]:${port}`));
  return new Promise((resolve) => process.onSignal('TERM', () => resolve(0)));
});
