/** Service requests from a pod (goal: 5,000/s inside one machine, 3,000/s across), and what the shop costs while nobody looks (10 % of a core). */
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../tests/page/lab-page.ts';
import { corePercent } from './load.ts';
import { withPlainTab, type PlainTab } from './plain-tab.ts';
import type { Benchmark, Figures } from './benchmark.ts';
import { todaysBuild } from './build-of.ts';

const REQUESTS = 3_000;
const IDLE_SECONDS = 15;
/** The browser takes about so long to collect the garbage of the fast minute. */
const SETTLE_MS = 35_000;

const run = (name: string, node: string, rest: string): string =>
  `kubectl run ${name} --overrides='{"spec":{"nodeName":"${node}"}}' ${rest} && kubectl wait --for=condition=Ready pod/${name}`;

/** One curl on `node` asks the cluster IP, one request after the other; the answers are counted. The first round warms the code up. */
async function requestsPerSecond(tab: PlainTab, node: string): Promise<number> {
  await tab.sh(`${run(node, node, '--image=curlimages/curl --command -- sleep 3600')} && sleep 1`);
  // Into a file: a busy reader of a pipe is slowed down on purpose.
  const line = `kubectl exec ${node} -- sh -c 'curl -s $(yes $WEB_SERVICE_HOST:5678 | head -n ${REQUESTS}) > /tmp/answers; test $(grep -c hello /tmp/answers) = ${REQUESTS}'`;
  await tab.sh(line);
  return REQUESTS / (await tab.sh(line)).real;
}

async function measure(tab: PlainTab, seconds: number): Promise<Figures> {
  const { page, profile } = tab;
  const other = await page.browser().newPage();
  await page.bringToFront();
  await tab.boot('?controlPlanes=1&workers=2');
  await other.bringToFront();
  await until('the tab is hidden', () => page.evaluate(() => document.hidden));
  const idleAfter = async (line: string): Promise<number> => {
    await page.evaluate(() => lab.time.setRate(60));
    await tab.sh(`${line} && sleep 60`);
    await page.evaluate(() => lab.time.setRate(1));
    await sleep(SETTLE_MS);
    return corePercent(profile, seconds * 1_000);
  };
  const withShop = await idleAfter(
    'kubectl apply -f applications/shop.yaml && kubectl wait --all --for=condition=Available deploy --timeout=60s',
  );
  // Afterwards: code that has run for a while is faster, which would flatter the shop.
  const without = await idleAfter('kubectl delete -f applications/shop.yaml');
  await tab.sh(run('web', 'worker-1', '--image=hashicorp/http-echo --port=5678 --expose'));
  return {
    'hidden, without the shop, % of a core': without,
    'hidden, the shop adds, % of a core': withShop - without,
    'Service requests inside one machine, /s': await requestsPerSecond(tab, 'worker-1'),
    'Service requests across machines, /s': await requestsPerSecond(tab, 'worker-2'),
  };
}

/** `seconds`: how long the idle cluster is watched, if not as usual. */
export const applicationsBenchmark = (seconds = IDLE_SECONDS): Benchmark => ({
  name: 'applications',
  run: () => withPlainTab(todaysBuild.site(), (tab) => measure(tab, seconds)),
});
