/** What metrics-server, monitoring and logging cost on 3+3 while nobody looks (goal: 3 % of a core), and a query over 15 minutes (50 ms). */
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../tests/page/lab-page.ts';
import { corePercent } from './load.ts';
import { withPlainTab, type PlainTab } from './plain-tab.ts';
import type { Benchmark, Figures } from './benchmark.ts';
import { todaysBuild } from './build-of.ts';

/** Two rounds of scrapes. */
const IDLE_SECONDS = 30;
/** After the fast minutes, the browser takes about so long to collect their garbage. */
const SETTLE_MS = 40_000;

/** In the page: medians of five, through the API server's proxy. */
async function storeFigures(): Promise<Figures> {
  const get = async (namespace: string, service: string, path: string): Promise<string> => {
    const response = await lab.fetch(`/api/v1/namespaces/${namespace}/services/${service}/proxy${path}`);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.text();
  };
  const ask = (path: string): Promise<string> => get('monitoring', 'prometheus:9090', path);
  const [end] = (JSON.parse(await ask('/api/v1/query?query=time()')) as { data: { result: [number] } }).data.result;
  const queryMs = async (query: string): Promise<number> => {
    const times: number[] = [];
    while (times.length < 5) {
      const startMs = performance.now();
      const answer = await ask(`/api/v1/query_range?query=${encodeURIComponent(query)}&start=${end - 900}&end=${end}&step=5`);
      times.push(performance.now() - startMs);
      if (!answer.includes('"values"')) throw new Error(`${query} found nothing`);
    }
    return times.sort((a, b) => a - b)[2]!;
  };
  const metrics = await ask('/metrics');
  return {
    'rate of requests over 15 minutes, ms': await queryMs('sum by (verb) (rate(apiserver_request_total[1m]))'),
    'their 99th percentile, ms': await queryMs(
      'histogram_quantile(0.99, sum by (le) (rate(apiserver_request_duration_seconds_bucket[1m])))',
    ),
    'Prometheus, series': Number(/head_series (\d+)/.exec(metrics)![1]),
    'Prometheus, MiB by its own count': Number(/storage_size_bytes (\d+)/.exec(metrics)![1]) / 2 ** 20,
    'log store, MiB by its own count': Number(/(\d+) of \d+ KiB/.exec(await get('logging', 'log-store', '/status'))![1]) / 1_024,
  };
}

async function measure(tab: PlainTab, seconds: number): Promise<Figures> {
  const { page, profile } = tab;
  const other = await page.browser().newPage();
  await page.bringToFront();
  await tab.boot('?controlPlanes=3&workers=3');
  await other.bringToFront();
  await until('the tab is hidden', () => page.evaluate(() => document.hidden));
  const idleAfter = async (line: string): Promise<number> => {
    await page.evaluate(() => lab.time.setRate(60));
    await tab.sh(line);
    await page.evaluate(() => lab.time.setRate(1));
    await sleep(SETTLE_MS);
    return corePercent(profile, seconds * 1_000);
  };
  const files = '-f addons/metrics-server.yaml -f addons/monitoring.yaml -f addons/logging.yaml';
  const withAddons = await idleAfter(
    `kubectl apply ${files} && kubectl wait -A --all --for=condition=Available deploy --timeout=120s && sleep 900`,
  );
  const stores = await page.evaluate(storeFigures);
  // Afterwards: code that has run for a while is faster, which would flatter the add-ons.
  const without = await idleAfter(`kubectl delete ${files} && sleep 20`);
  return { 'hidden, without, % of a core': without, 'hidden, added, % of a core': withAddons - without, ...stores };
}

/** `seconds`: how long the idle cluster is watched, if not as usual. */
export const addonsBenchmark = (seconds = IDLE_SECONDS): Benchmark => ({
  name: 'add-ons',
  run: () => withPlainTab(todaysBuild.site(), (tab) => measure(tab, seconds)),
});
