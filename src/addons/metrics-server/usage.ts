/** Computes usage from two scrapes of a kubelet's /metrics/resource. CPU is the rate between them, and memory is the latest value. Pure. */

export interface NodeScrape {
  readonly atMs: number;
  /** Keyed by `namespace/pod/container`. The empty key is the node itself. */
  readonly figures: ReadonlyMap<string, Sample>;
}

/** Cumulative CPU time and current memory. */
export interface Sample {
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** The usage between two scrapes, as Kubernetes quantities. */
export interface Usage {
  readonly cpu: string;
  readonly memory: string;
}

const NANOS = 1e9;
const KIBI = 1024;
const sample = /^(container|node)_(cpu_usage_seconds_total|memory_working_set_bytes)(?:\{(.*)\})? ([\d.e+-]+)/;
const label = (labels: string, name: string): string =>
  [...labels.matchAll(/(?:^|,)(\w+)="([^"]*)"/g)].find(([, key]) => key === name)?.[2] ?? '';

/** Reads a page of /metrics/resource. */
export function parseScrape(page: string, atMs: number): NodeScrape {
  const figures = new Map<string, Sample>();
  for (const line of page.split('\n')) {
    const [, what, name, labels = '', value = '0'] = sample.exec(line) ?? [];
    if (!what) continue;
    const key = what === 'node' ? '' : ['namespace', 'pod', 'container'].map((each) => label(labels, each)).join('/');
    const known = figures.get(key) ?? { cpuSeconds: 0, memoryBytes: 0 };
    figures.set(
      key,
      name === 'cpu_usage_seconds_total' ? { ...known, cpuSeconds: Number(value) } : { ...known, memoryBytes: Number(value) },
    );
  }
  return { atMs, figures };
}

/** Computes the usage between two scrapes. Returns undefined if either one lacks the key, or if a restart reset the CPU counter. */
export function usageOf(before: NodeScrape | undefined, now: NodeScrape, key: string): Usage | undefined {
  const [first, last] = [before?.figures.get(key), now.figures.get(key)];
  if (!before || !first || !last || last.cpuSeconds < first.cpuSeconds || now.atMs <= before.atMs) return undefined;
  const nanocores = Math.round(((last.cpuSeconds - first.cpuSeconds) * NANOS * 1000) / (now.atMs - before.atMs));
  return { cpu: nanocores === 0 ? '0' : `${nanocores}n`, memory: `${Math.floor(last.memoryBytes / KIBI)}Ki` };
}
