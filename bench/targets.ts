/** What a student waits for and what the laptop pays, of today's build or another; and how both grow with machines and pods. */
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../tests/page/lab-page.ts';
import type { Benchmark, Figures, Together } from './benchmark.ts';
import { todaysBuild } from './build-of.ts';
import { deploy, FIRST_COMMAND, withWorkers } from './commands.ts';
import { electionFigures, putFigures } from './etcd.ts';
import { figureFigures } from './figures.ts';
import { firstMinuteFigures } from './first-minute.ts';
import { withFirstScreen } from './first-screen.ts';
import { corePercent, pageMiB, SHRINKS_WITHIN_MS, untilQuiet } from './load.ts';
import { podMemoryFigures, undoMemoryFigures } from './memory.ts';
import { pageCpuFigures } from './page-cpu.ts';
import { withPlainTab, type PlainTab } from './plain-tab.ts';
import { simulatorCpuBenchmark } from './simulator-cpu.ts';
import { lessonFigures, snapshotFigures } from './snapshots.ts';
import { behindSlowLink } from './slow-link.ts';
import { echoDuring } from './terminal.ts';
import { weightAtFirstAnswer } from '../tests/page/ui/start/download-size.ts';

const REQUESTS = 3_000;
/** Three rounds of the nodes' Leases. */
const IDLE_SECONDS = 30;
/** After a switch of tabs, the browser compiles code and collects garbage for a while. */
const SETTLE_MS = 20_000;
const BETWEEN_RELOADS_MS = 6_000;
const FLOOD_SECONDS = 30;
const FAST_SECONDS = 120;
/** Three control plane nodes, load balancer and workstation. */
const BESIDE_WORKERS = 5;
const MIB = 2 ** 20;

const largeFirstVisit = (tab: PlainTab, site: string): Promise<Figures> =>
  withFirstScreen(tab.page, 6, () => firstVisit(tab, site + withWorkers(3)));

async function largeBoot(tab: PlainTab): Promise<Figures> {
  const fresh = await largeFirstVisit(tab, '');
  // The copy would otherwise count toward the reload.
  await tab.offlineCopy();
  const again = await tab.boot(undefined, FIRST_COMMAND);
  await sleep(BETWEEN_RELOADS_MS);
  // From the third load on, the browser has the code compiled.
  const third = await tab.boot();
  return {
    ...fresh,
    'reload, first answer to kubectl, s': again.answer,
    'reload, ready, s': again.real,
    'reload, CPU s': again.processor,
    'second reload, ready, s': third.real,
    'second reload, CPU s': third.processor,
  };
}

async function firstVisit(tab: PlainTab, address: string): Promise<Figures> {
  const { answer, real, processor } = await tab.boot(address, FIRST_COMMAND);
  return { 'fresh, first answer to kubectl, s': answer, 'fresh, ready, s': real, 'fresh, CPU s': processor };
}

async function weight({ page, url, served }: PlainTab): Promise<Figures> {
  await page.goto(url + withWorkers(3));
  const { downloadKiB, files, scriptMiB } = await weightAtFirstAnswer(page, served);
  return { 'download, KiB gzip': downloadKiB, files, 'script in all threads, MiB': scriptMiB };
}

/** Of the largest, after a collection of its garbage. */
async function workerHeapMiB({ page }: PlainTab): Promise<number> {
  const heaps: number[] = [];
  for (const worker of page.workers()) {
    if (!/worker-\d/.test(await worker.evaluate(() => self.name))) continue;
    await worker.client.send('HeapProfiler.collectGarbage');
    heaps.push((await worker.client.send('Runtime.getHeapUsage')).usedSize / MIB);
  }
  if (heaps.length === 0) throw new Error('no Web Worker has the name of a worker machine');
  return Math.max(...heaps);
}

async function idle(tab: PlainTab, seconds = IDLE_SECONDS): Promise<Figures> {
  const { page, profile } = tab;
  // Opened now, so that its start is not counted as the lab's.
  const other = await page.browser().newPage();
  await page.bringToFront();
  await untilQuiet(profile);
  await tab.boot(withWorkers(3));
  await sleep(SHRINKS_WITHIN_MS);
  const seen = await corePercent(profile, seconds * 1_000);
  const memory = pageMiB(profile);
  await other.bringToFront();
  await until('the tab is hidden', () => page.evaluate(() => document.hidden));
  await sleep(SETTLE_MS);
  return {
    'page seen, % of a core': seen,
    'page hidden, % of a core': await corePercent(profile, seconds * 1_000),
    'memory of the page, MiB': memory,
    'heap of a worker machine, MiB': await workerHeapMiB(tab),
  };
}

async function fast(tab: PlainTab, seconds = FAST_SECONDS): Promise<Figures> {
  await tab.boot(withWorkers(3));
  const startMs = await tab.page.evaluate(() => lab.time.setRate(60).then(() => lab.time.now));
  await sleep(seconds * 1_000);
  return {
    [`memory of the page after ${seconds} s, MiB`]: pageMiB(tab.profile),
    'lab minutes that have passed': ((await tab.page.evaluate(() => lab.time.now)) - startMs) / 60_000,
  };
}

async function pods(tab: PlainTab, count: number, workers: number): Promise<Figures> {
  await tab.boot(withWorkers(workers));
  const { real, processor } = await tab.sh(deploy(count));
  return { 'pods ready, s': real, 'pods ready, CPU s': processor, 'memory of the page, MiB': pageMiB(tab.profile) };
}

/** At 1×, the clock follows real time even if the machines fall behind, so the rate of requests shows whether they keep up. */
async function flood(tab: PlainTab, seconds = FLOOD_SECONDS): Promise<Figures> {
  const { page, profile } = tab;
  await tab.boot(`${withWorkers(3)}#map?scene=load`);
  await page.evaluate(() => lab.faults.begin('noisy-client'));
  await until('the overload', () => page.evaluate(() => document.querySelector('.status')?.textContent?.includes('overloaded')));
  await page.waitForSelector('.load-scene tr.hot');
  const clocks = () => page.evaluate(() => ({ labMs: lab.time.now, realMs: performance.now() }));
  const start = await clocks();
  const [echo, percent] = await Promise.all([echoDuring(tab, `sleep ${seconds}`), corePercent(profile, seconds * 1_000)]);
  const end = await clocks();
  return {
    'lab seconds per second': (end.labMs - start.labMs) / (end.realMs - start.realMs),
    'requests of the flood, /s': await page.$eval('.load-scene .clients .hot .value', ({ textContent }) => parseFloat(textContent ?? '')),
    ...echo,
    '% of a core': percent,
  };
}

/** From the workstation to the NodePort of the node that has the Service's one pod. */
async function service(tab: PlainTab): Promise<Figures> {
  const curl = 'curl -sf -o /dev/null http://$NODE:31000';
  await tab.sh('kubectl create deployment web --image=nginx:1.27 && kubectl rollout status deployment/web');
  await tab.sh('kubectl create service nodeport web --tcp=80:80 --node-port=31000');
  await tab.sh(`NODE=$(kubectl get pods -l app=web -o jsonpath={.items[0].spec.nodeName}); until ${curl}; do sleep 0.1; done; sleep 2`);
  const { real } = await tab.sh(`for i in $(seq ${REQUESTS}); do ${curl} || exit 1; done`);
  return { 'Service requests, one at a time, /s': REQUESTS / real };
}

async function machines(tab: PlainTab, count: number): Promise<Figures> {
  const { real, processor } = await tab.boot(withWorkers(count - BESIDE_WORKERS));
  const found = await tab.page.evaluate(async () => (await lab.machines.list()).length);
  if (found !== count) throw new Error(`the lab has ${found} machines, not ${count}`);
  return { 'ready, s': real, 'ready, CPU s': processor, 'memory of the page, MiB': pageMiB(tab.profile) };
}

const ofAnyBuild = (name: string, measure: (site: string) => Promise<Figures>): Benchmark => ({
  name: `targets ${name}`,
  runBuild: (build) => measure(build.site()),
});
const target = (name: string, measure: (tab: PlainTab) => Promise<Figures>): Benchmark =>
  ofAnyBuild(name, (site) => withPlainTab(site, measure));
const simultaneous = (name: string, measure: (tab: PlainTab, together: Together) => Promise<Figures>): Benchmark => ({
  name: `targets ${name}`,
  isSimultaneous: true,
  runBuild: (build, together) => withPlainTab(build.site(), (tab) => measure(tab, together)),
});
const growth = (name: string, measure: (tab: PlainTab) => Promise<Figures>): Benchmark => ({
  name: `growth ${name}`,
  run: () => withPlainTab(todaysBuild.site(), measure),
});

/** `seconds`: how long an idle, flooded or fast cluster is watched, if not as usual. */
export const targetBenchmarks = (seconds?: number): readonly Benchmark[] => [
  simulatorCpuBenchmark,
  simultaneous('CPU in the browser, 3+3', pageCpuFigures),
  simultaneous('memory of 500 pods, 3+5', podMemoryFigures),
  simultaneous('memory of 100 commands with Undo, 3+3', undoMemoryFigures),
  target('first minute', firstMinuteFigures),
  target('boot 3+3', largeBoot),
  target('boot 3+3 at 5 Mbit/s and 100 ms', async (tab) => largeFirstVisit(tab, await behindSlowLink(tab.url))),
  target('boot 1+2', (tab) => firstVisit(tab, '?controlPlanes=1&workers=2')),
  target('boot of an embed without a version', (tab) => firstVisit(tab, '?embed&ephemeral&start=auto&controlPlanes=1&workers=1')),
  target('weight until kubectl answers, 3+3', weight),
  ...[8, 4].map((gib) => target(`lessons with ${gib} GiB`, (tab) => lessonFigures(tab, gib, seconds))),
  target('snapshots, 3+3 with 20 pods', snapshotFigures),
  target('idle 3+3', (tab) => idle(tab, seconds)),
  target('pods 100 and a Service, 3+3', async (tab) => ({ ...(await pods(tab, 100, 3)), ...(await service(tab)) })),
  // A node takes 110 pods.
  ...[500, 1_000].map((count) => target(`pods ${count}, 3+${count / 100}`, (tab) => pods(tab, count, count / 100))),
  target('typing during 500 pods, 3+5', (tab) => tab.boot(withWorkers(5)).then(() => echoDuring(tab, deploy(500)))),
  target('flood with the Load scene, 3+3', (tab) => flood(tab, seconds)),
  target('memory at 60 times the speed, 3+3', (tab) => fast(tab, seconds)),
  ofAnyBuild('puts, 3 members', async (folder) =>
    Object.fromEntries(Object.entries(await putFigures(folder)).filter(([name]) => /(puts\/s|%)$/.test(name))),
  ),
  ofAnyBuild('elections, 3 members', electionFigures),
  { name: 'figures', run: () => figureFigures(todaysBuild.site()) },
  ...[15, 30, 60].map((count) => growth(`machines ${count}`, (tab) => machines(tab, count))),
  ...[500, 1_000, 2_000].map((count) => growth(`pods ${count}, 3+20`, (tab) => pods(tab, count, 20))),
];
