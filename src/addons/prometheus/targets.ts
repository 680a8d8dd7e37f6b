/** The scrape manager: turns what discovery finds into targets, and keeps a scrape loop for each. */
import { inClusterConfig, informerFactory, restClient, type InformerFactory, type RestClient } from '#client';
import type { Process, Stop, Telemetry } from '#host';
import { errorMessage } from '#stdlib';
import type { Job } from './config.ts';
import { discover } from './discovery.ts';
import { pick, type Labels, type Log } from './model.ts';
import { ScrapeLoop, type Target } from './scrape.ts';
import type { Storage } from './storage.ts';

/** How long to collect discovery changes before applying them in one batch. */
const SYNC_AFTER_MS = 2_000;
const TARGETS_MAX = 2_000;
const DROPPED_SHOWN_MAX = 100;

function targetOf(job: Job, found: Labels): Target | undefined {
  const discoveredLabels = { ...job.defaults, ...found };
  const all = job.relabel(discoveredLabels);
  const address = all?.['__address__'];
  if (!all || !address) return undefined;
  const params = Object.entries(all).filter(([name]) => name.startsWith('__param_'));
  const query = new URLSearchParams(Object.fromEntries(params.map(([name, value]) => [name.replace('__param_', ''), value]))).toString();
  const url = `${all['__scheme__']}://${address}${(all['__metrics_path__'] ?? '').replace(/^\/?/, '/')}${query && `?${query}`}`;
  const labels = pick({ ...all, instance: all['instance'] || address }, (name) => !name.startsWith('__'));
  return { key: JSON.stringify([job.name, url, labels]), job, url, labels, discoveredLabels };
}

export class Targets {
  readonly loops = new Map<string, ScrapeLoop>();
  dropped: { readonly discoveredLabels: Labels; readonly scrapePool: string }[] = [];
  private sources: (readonly [Job, () => readonly Labels[]])[] = [];
  private readonly relabelled = new WeakMap<Labels, Target | undefined>();
  private client: RestClient | undefined;
  private watching: AbortController | undefined;
  private stopWaiting: Stop | undefined;

  constructor(
    private readonly process: Process,
    private readonly storage: Storage,
    private readonly log: Log,
  ) {}

  /** Replaces the scrape jobs. Targets that remain keep their series. */
  apply(jobs: readonly Job[]): void {
    this.watching?.abort();
    this.watching = new AbortController();
    this.stopWaiting?.();
    this.stopWaiting = undefined;
    const changed = (): void => void (this.stopWaiting ??= this.process.clock.after(SYNC_AFTER_MS, () => this.sync()));
    const factory = jobs.some(({ discoveries }) => discoveries.length > 0) && this.informers();
    this.sources = jobs.map((job) => [job, () => job.statics]);
    changed();
    if (!factory) return;
    for (const job of jobs)
      for (const discovery of job.discoveries) {
        const named = [...discovery.namespaces, ...(discovery.inOwnNamespace ? [this.client?.config.namespace ?? ''] : [])];
        for (const namespace of named.length > 0 && discovery.role !== 'node' ? named : [''])
          this.sources.push([job, discover(factory, discovery, namespace, changed)]);
      }
    factory.start(this.watching.signal);
  }

  private informers(): InformerFactory | undefined {
    const { files, env, crypto, network, clock, random } = this.process;
    try {
      this.client ??= restClient({ network, clock, files, config: inClusterConfig(files, env, crypto), userAgent: 'Prometheus/3.5.0' });
    } catch (error) {
      this.log('ERROR', 'Cannot create service discovery', { err: errorMessage(error) });
      return undefined;
    }
    const telemetry: Telemetry = {
      ...this.process.telemetry,
      log: (_, message) => this.log('WARN', message, { component: 'k8s_client_runtime' }),
    };
    return informerFactory({ client: this.client, clock, random, telemetry, trimsManagedFields: true });
  }

  private sync(): void {
    const { process, loops, relabelled } = this;
    const wanted = new Map<string, Target>();
    this.stopWaiting = undefined;
    this.dropped = [];
    for (const [job, list] of this.sources)
      for (const found of list()) {
        if (!relabelled.has(found)) relabelled.set(found, targetOf(job, found));
        const target = relabelled.get(found);
        if (target && wanted.size < TARGETS_MAX) wanted.set(target.key, target);
        else if (this.dropped.length < DROPPED_SHOWN_MAX) this.dropped.push({ discoveredLabels: found, scrapePool: job.name });
      }
    if (wanted.size === TARGETS_MAX) this.log('WARN', 'Further targets are dropped', { limit: TARGETS_MAX });
    for (const [key, loop] of loops) {
      if (wanted.has(key)) continue;
      loop.stop();
      loop.appender.end(Math.floor(process.clock.wallMs()));
      loops.delete(key);
    }
    for (const [key, target] of wanted) {
      const old = loops.get(key);
      if (old?.target.job === target.job) continue;
      old?.stop();
      loops.set(key, new ScrapeLoop(process, target, old?.appender ?? this.storage.appender()));
    }
  }
}
