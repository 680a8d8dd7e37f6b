/** One target's scrape loop, which reuses its connection. A series that's missing from a scrape becomes stale immediately. */
import { createHttpClient, HTTP_REASONS, lookUp, type HttpClient, type Process, type Stop } from '#host';
import { errorMessage } from '#stdlib';
import { readFile, withErrorPrefix, type Job } from './config.ts';
import { pageReader, type PageReader } from './exposition.ts';
import { fail, INTERVAL_MIN_MS, showTime, type Labels } from './model.ts';
import type { Appender, Series } from './storage.ts';

/** A scrape target after relabeling. */
export interface Target {
  /** Identifies the target, for deduplication. */
  readonly key: string;
  readonly job: Job;
  readonly url: string;
  readonly labels: Labels;
  readonly discoveredLabels: Labels;
}

const PAGE_BYTES_MAX = 8 * 2 ** 20;

async function connect(process: Process, { tls }: Job, url: URL): Promise<HttpClient> {
  const { files, crypto, network, clock } = process;
  if (!/^https?:$/.test(url.protocol)) fail(`unsupported protocol scheme "${url.protocol.slice(0, -1)}"`);
  const address = (await lookUp(process, url.hostname))[0]!;
  if (url.protocol === 'http:') return createHttpClient(network, clock, { address, port: Number(url.port || 80) });
  return createHttpClient(network, clock, {
    address,
    port: Number(url.port || 443),
    serverName: tls.serverName || url.hostname,
    ...(tls.skipsVerify
      ? { insecureSkipVerify: true }
      : { rootCas: tls.caFile ? crypto.certificatesFromPem(readFile(files, tls.caFile)) : [] }),
    ...(tls.certFile && {
      identity: { chain: crypto.certificatesFromPem(readFile(files, tls.certFile)), key: crypto.keyFromPem(readFile(files, tls.keyFile)) },
    }),
  });
}

/** Scrapes one target periodically, starting when it's constructed. */
export class ScrapeLoop {
  private client: HttpClient | undefined;
  private reader: PageReader | undefined;
  private last: { readonly atMs: number; readonly seconds: number; readonly error: string } | undefined;
  private isBusy = false;
  private isStopped = false;
  private readonly stopTicks: Stop;

  constructor(
    private readonly process: Process,
    readonly target: Target,
    readonly appender: Appender,
  ) {
    this.stopTicks = process.clock.every(Math.max(target.job.intervalMs, INTERVAL_MIN_MS), () => void this.scrape());
    void this.scrape();
  }

  stop(): void {
    this.isStopped = true;
    this.stopTicks();
    this.client?.close();
  }

  /** Returns the target's entry for /api/v1/targets. */
  show(): object {
    const { last } = this;
    const { job, url, labels, discoveredLabels } = this.target;
    return {
      discoveredLabels,
      labels,
      scrapePool: job.name,
      scrapeUrl: url,
      lastError: last?.error ?? '',
      lastScrape: showTime(last?.atMs),
      lastScrapeDuration: last?.seconds ?? 0,
      health: last ? (last.error ? 'down' : 'up') : 'unknown',
      scrapeInterval: `${job.intervalMs / 1_000}s`,
      scrapeTimeout: `${job.timeoutMs / 1_000}s`,
    };
  }

  private async get(signal: AbortSignal): Promise<[status: number, page: string]> {
    const { job } = this.target;
    const { type, credentials, file } = job.authorization;
    const url = new URL(this.target.url);
    const token = file
      ? withErrorPrefix('unable to read authorization credentials', () => readFile(this.process.files, file).trim())
      : credentials;
    const headers: [string, string][] = [
      ['host', url.host],
      ['user-agent', 'Prometheus/3.5.0'],
      ['accept', 'text/plain;version=0.0.4,*/*;q=0.1'],
    ];
    if (token) headers.push(['authorization', `${type} ${token}`]);
    this.client ??= await connect(this.process, job, url);
    const answer = await this.client.request({ method: 'GET', path: url.pathname + url.search, headers }, { signal, timeoutMs: Infinity });
    let decoder: InstanceType<typeof TextDecoder> | undefined;
    let page = '';
    for await (const chunk of answer.chunks()) {
      page += typeof chunk === 'string' ? chunk : (decoder ??= new TextDecoder()).decode(chunk, { stream: true });
      if (page.length > PAGE_BYTES_MAX) fail('body size limit exceeded');
    }
    return [answer.status, page];
  }

  private async page(): Promise<string> {
    const deadline = new AbortController();
    // Subtract 1 ms, so that a timeout equal to the interval fires before the next tick.
    const stop = this.process.clock.after(this.target.job.timeoutMs - 1, () => deadline.abort());
    const [status, page] = await this.get(deadline.signal)
      .finally(stop)
      .catch((error: unknown) => {
        this.client?.close();
        this.client = undefined;
        return fail(`Get "${this.target.url}": ${deadline.signal.aborted ? 'context deadline exceeded' : errorMessage(error)}`);
      });
    return status === 200 ? page : fail(`server returned HTTP status ${status} ${HTTP_REASONS[status] ?? ''}`);
  }

  private seriesOf(exposed: Labels): Series | null {
    const { job, labels } = this.target;
    const all = job.honorsLabels ? { ...labels, ...exposed } : { ...exposed, ...labels };
    if (!job.honorsLabels) for (const name in labels) if (exposed[name]) all[`exported_${name}`] = exposed[name];
    const kept = job.relabelMetric(all);
    if (kept && !kept['__name__']) fail('missing metric name (__name__ label)');
    return kept ? this.appender.series(kept) : null;
  }

  private async scrape(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    const { appender, target } = this;
    const { clock } = this.process;
    const [atMs, startMs] = [Math.floor(clock.wallMs()), clock.monotonicMs()];
    let counts = { scraped: 0, kept: 0 };
    let error = '';
    try {
      const page = await this.page();
      if (this.isStopped) return this.stop();
      counts = (this.reader ??= pageReader((labels) => this.seriesOf(labels)))(page);
      if (counts.kept > target.job.sampleLimit) fail('sample limit exceeded');
    } catch (cause) {
      if (this.isStopped) return this.stop();
      error = errorMessage(cause);
      this.reader = undefined;
      appender.rollBack();
    }
    const seconds = (clock.monotonicMs() - startMs) / 1_000;
    const report = {
      up: error ? 0 : 1,
      scrape_duration_seconds: seconds,
      scrape_samples_scraped: counts.scraped,
      scrape_samples_post_metric_relabeling: counts.kept,
    };
    for (const [name, value] of Object.entries(report)) appender.series({ ...target.labels, __name__: name }, true).next = value;
    appender.commit(atMs);
    this.last = { atMs, seconds, error };
    this.isBusy = false;
  }
}
