/**
 * The Prometheus 3 server. It scrapes targets, stores samples in memory, evaluates rules and answers queries. It has no web UI.
 * Start with `Server` below, and then read scrape.ts, storage.ts and promql/engine.ts.
 */
import {
  withCpuCost,
  createMetrics,
  listenHttp,
  type HttpAnswer,
  type IncomingRequest,
  type Process,
  type Program,
  type Stop,
} from '#host';
import { declareFlags, errorMessage, parseFlags, type Flags } from '#stdlib';
import { answerApi } from './api.ts';
import { DEFAULT_PATH, loadConfig, resolvePath, type Config } from './config.ts';
import { durationMs, fail, showTime, type Log } from './model.ts';
import { runGroups } from './rules.ts';
import { Storage } from './storage.ts';
import { Targets } from './targets.ts';

/** The most memory for the time series database. No flag raises it, because it protects the browser tab. */
const BYTES_MAX = 64 * 2 ** 20;
const TRUNCATE_EVERY_MS = 30_000;
const REPORT_EVERY_ROUNDS = 20;
const SERIES_PER_MILLICORE = 1_000;
const FLAGS = {
  bool: 'web.enable-lifecycle',
  string: `config.file storage.tsdb.retention storage.tsdb.retention.time storage.tsdb.retention.size
    web.listen-address web.route-prefix web.external-url`,
} as const;

const plain = (status: number, text: string): HttpAnswer => ({
  status,
  headers: [['content-type', 'text/plain; charset=utf-8']],
  body: text && `${text}\n`,
});

function openStorage(flags: Flags): Storage {
  const size = flags.get('storage.tsdb.retention.size') ?? '0';
  const [, amount, unit = ' '] = /^(?:0|([\d.]+)(?:([KMGTPE])i?)?B)$/.exec(size) ?? fail(`units: invalid ${size}`);
  return new Storage(
    durationMs(flags.get('storage.tsdb.retention.time') ?? flags.get('storage.tsdb.retention') ?? '0') || durationMs('15d'),
    Math.min(Number(amount) * 1_024 ** ' KMGTPE'.indexOf(unit) || Infinity, BYTES_MAX),
  );
}

class Server {
  private readonly storage: Storage;
  private readonly targets: Targets;
  private config: Config = { text: '', jobs: [], groups: [], ignored: new Set() };
  private stopRules: Stop | undefined;
  private isLoaded = false;
  private rounds = 0;

  constructor(
    private readonly process: Process,
    private readonly flags: Flags,
    private readonly log: Log,
  ) {
    this.storage = openStorage(flags);
    this.targets = new Targets(process, this.storage, log);
    log('INFO', 'TSDB started, in memory only', { retention: `${this.storage.retentionMs / 1_000}s`, limit_bytes: this.storage.bytesMax });
  }

  /** Loads the configuration. On failure, it returns the error message and keeps the previous one. */
  load(): string | undefined {
    const { process, log } = this;
    const filename = resolvePath(process.cwd, this.flags.get('config.file') ?? DEFAULT_PATH);
    const before = this.config.groups;
    log('INFO', 'Loading configuration file', { filename });
    this.isLoaded = false;
    try {
      this.config = loadConfig(process.files, filename);
    } catch (error) {
      const message = `couldn't load configuration (--config.file="${filename}"): ${errorMessage(error)}`;
      if (this.stopRules) log('ERROR', 'Error reloading config', { err: message });
      else log('ERROR', `Error loading config (--config.file=${filename})`, { file: filename, err: errorMessage(error) });
      return message;
    }
    const { jobs, groups, ignored } = this.config;
    for (const what of ignored) log('WARN', 'Ignored in this lab', { what });
    this.targets.apply(jobs);
    this.stopRules?.();
    this.stopRules = runGroups(process.clock, this.storage, groups, before, log);
    this.isLoaded = true;
    log('INFO', 'Completed loading of configuration file', { filename });
    return undefined;
  }

  truncate(): void {
    const { storage, process } = this;
    storage.truncate(process.clock.wallMs());
    const { seriesCount: series, bytes } = storage;
    process.declareUsage({ cpuMillis: Math.ceil(series / SERIES_PER_MILLICORE), memoryBytes: bytes });
    if (this.rounds++ % REPORT_EVERY_ROUNDS === 0) this.log('INFO', 'Head GC completed', { series, bytes, limit_bytes: storage.bytesMax });
  }

  private metrics(): string {
    const { storage } = this;
    const metrics = createMetrics();
    const gauge = (name: string, help: string, value: number): void => metrics.gauge(`prometheus_${name}`, help).set(value);
    gauge('config_last_reload_successful', '0 if the newest configuration was rejected.', +this.isLoaded);
    gauge('tsdb_head_series', 'Time series held in memory.', storage.seriesCount);
    gauge('tsdb_head_chunks_storage_size_bytes', 'Estimated size of series and samples in memory.', storage.bytes);
    gauge('tsdb_retention_limit_bytes', 'The size limit for stored samples.', storage.bytesMax);
    gauge('tsdb_retention_limit_seconds', 'The age at which samples are dropped.', storage.retentionMs / 1_000);
    return metrics.text().trim();
  }

  async serve(request: IncomingRequest): Promise<HttpAnswer> {
    const { flags, storage, targets, config } = this;
    const prefix = (flags.get('web.route-prefix') ?? flags.get('web.external-url') ?? '')
      .replace(/^(\w+:\/\/[^/]*)?\/?/, '/')
      .replace(/\/$/, '');
    const [whole = '', query = ''] = request.path.split(/\?(.*)/s);
    const path = whole.startsWith(prefix) ? whole.slice(prefix.length) : whole;
    if (path.startsWith('/api/v1/')) {
      const params = new URLSearchParams(request.method === 'POST' ? `${await request.text()}&${query}` : query);
      const nowMs = Math.floor(this.process.clock.wallMs());
      return {
        ...answerApi(path.replace('/api/v1/', ''), { storage, targets, config, params, nowMs }),
        headers: [['content-type', 'application/json']],
      };
    }
    if (path === '/-/ready') return plain(200, 'Prometheus Server is Ready.');
    if (path === '/-/healthy') return plain(200, 'Prometheus Server is Healthy.');
    if (path === '/metrics') return plain(200, this.metrics());
    if (/^\/?(graph|query|status|targets|alerts|rules)?$/.test(path))
      return plain(200, "This lab's Prometheus has no web pages. Ask /api/v1/query?query=up, /api/v1/targets or /api/v1/alerts.");
    if (path !== '/-/reload') return plain(404, '404 page not found');
    if (request.method !== 'POST' && request.method !== 'PUT') return plain(405, 'Only POST or PUT requests allowed');
    if (!flags.on('web.enable-lifecycle', false)) return plain(403, 'Lifecycle API is not enabled.');
    const message = this.load();
    return message ? plain(500, `failed to reload config: ${message}`) : plain(200, '');
  }
}

/** Exits with 0 after SIGTERM, 2 for a bad configuration, or 1 for a bad flag or a port that's in use. */
export const prometheus: Program = async (process) => {
  const { clock } = process;
  let written = Promise.resolve();
  const log: Log = (level, msg, fields) => {
    const pairs = Object.entries({ time: showTime(clock.wallMs()), level, msg, ...fields });
    written = process.stderr.write(
      `${pairs.map(([name, value]) => `${name}=${/[\s"=]/.test(`${value}`) ? JSON.stringify(value) : value}`).join(' ')}\n`,
    );
  };
  log('INFO', 'Starting Prometheus Server');
  try {
    const specs = declareFlags(FLAGS);
    // Use Go's flag syntax, which also accepts the single-dash flags of Prometheus 1.
    const flags = parseFlags(process.argv, specs, { dialect: 'go', isInterspersed: true, keepsUnknown: true });
    for (const name of flags.names)
      if (!specs.some((spec) => spec.name === name)) log('WARN', 'Ignored in this lab', { what: `--${name}` });
    const server = new Server(process, flags, log);
    if (server.load()) return await written.then(() => 2);
    const address = flags.get('web.listen-address') ?? ':9090';
    const port = Number(/:(\d+)$/.exec(address)?.[1] ?? fail(`listen tcp: address ${address}: missing port in address`));
    await listenHttp(
      process.network,
      port,
      {},
      withCpuCost(process, (request) => server.serve(request)),
      (error) => log('ERROR', 'Error serving a request', { err: errorMessage(error) }),
    );
    process.onSignal('HUP', () => void server.load());
    clock.every(TRUNCATE_EVERY_MS, () => server.truncate());
  } catch (error) {
    log('ERROR', 'Fatal error', { err: errorMessage(error) });
    return written.then(() => 1);
  }
  log('INFO', 'Server is ready to receive web requests.');
  await new Promise<void>((resolve) => process.onSignal('TERM', resolve));
  log('INFO', 'See you next time!');
  return written.then(() => 0);
};
