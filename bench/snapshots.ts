/** How long a learner waits for a lesson, and what taking and restoring a snapshot cost. Each wait ends when kubectl has answered. */
import { setTimeout as sleep } from 'node:timers/promises';
import { pageMiB } from './load.ts';
import type { PlainTab } from './plain-tab.ts';
import type { Figures } from './benchmark.ts';

const PODS = 20;
const UNDO_BUTTON = 'button[aria-label=Undo][title*=configmap]';
const TAKES = 9;

type Wait = readonly ['open', string, number?] | readonly ['reset'] | readonly ['restore' | 'undo', string];

/** In the page. */
async function secondsOf([action, id = '', step]: Wait): Promise<number> {
  const startMs = performance.now();
  if (action === 'undo')
    await new Promise((resolve) => {
      lab.on('cluster', resolve);
      document.querySelector<HTMLElement>(id)!.click();
    });
  else await (action === 'open' ? lab.lessons.open(id, step) : action === 'reset' ? lab.lessons.reset() : lab.snapshots.restore(id));
  await lab.ready;
  const { exitCode, stderr } = await lab.run('kubectl get nodes');
  if (exitCode !== 0) throw new Error(stderr);
  return (performance.now() - startMs) / 1_000;
}

async function costOf({ page, cpuSeconds }: PlainTab, name: string, afterSeconds: number, wait: Wait): Promise<Figures> {
  await sleep(afterSeconds * 1_000);
  const before = cpuSeconds();
  return { [`${name}, s`]: await page.evaluate(secondsOf, wait), [`${name}, CPU s`]: cpuSeconds() - before };
}

async function typeChange({ page, prompt, type, enter }: PlainTab): Promise<void> {
  await prompt();
  await type('kubectl create configmap bench');
  await enter('created');
  await page.waitForSelector(UNDO_BUTTON);
}

/** The learner reads for `readSeconds` before each wait. The browser reports `memoryGiB` as the device's memory. */
export async function lessonFigures(tab: PlainTab, memoryGiB: number, readSeconds = 5): Promise<Figures> {
  await tab.page.evaluateOnNewDocument((value) => void Object.defineProperty(navigator, 'deviceMemory', { value }), memoryGiB);
  await tab.boot('?controlPlanes=3&workers=3');
  const waitFor = (name: string, ...wait: Wait): Promise<Figures> => costOf(tab, name, readSeconds, wait);
  return {
    ...(await waitFor('open a lesson', 'open', 'kill-the-etcd-leader')),
    ...(await waitFor('open the next one', 'open', 'lose-quorum')),
    ...(await waitFor('restart it', 'reset')),
    ...(await waitFor('resume another at step 3', 'open', 'three-meanings-of-leader', 3)),
    'memory of the page in that lesson, MiB': await sleep(readSeconds * 1_000).then(() => pageMiB(tab.profile)),
    ...(await costOf(tab, 'resume a stored attempt', 0, ['open', 'kill-the-etcd-leader'])),
    ...(await typeChange(tab).then(() => waitFor('Undo', 'undo', UNDO_BUTTON))),
  };
}

/** In the page: how much the lab's clock falls behind during one snapshot, and how long the call takes. */
async function takeOnce(): Promise<{ pausedMs: number; tookMs: number }> {
  const [realMs, labMs] = [performance.now(), lab.time.now];
  await lab.snapshots.take();
  const tookMs = performance.now() - realMs;
  return { pausedMs: tookMs - (lab.time.now - labMs), tookMs };
}

const median = (values: readonly number[]): number => values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)]!;

async function withPods({ boot, sh }: PlainTab, query: string): Promise<void> {
  await boot(`?controlPlanes=3&workers=3${query}`);
  await sh(`kubectl create deployment web --image=nginx:1.27 --replicas=${PODS} && kubectl rollout status deployment/web && sleep 2`);
}

/** A build without snapshots has only the reload to compare with. */
export async function snapshotFigures(tab: PlainTab): Promise<Figures> {
  const { page, boot } = tab;
  await withPods(tab, '');
  const reload = async (): Promise<Figures> => ({ 'reload, s': (await boot(undefined, 'kubectl get nodes')).real });
  if (!(await page.evaluate(() => 'snapshots' in lab))) return reload();
  const takes: Awaited<ReturnType<typeof takeOnce>>[] = [];
  while (takes.length < TAKES) takes.push(await sleep(300).then(() => page.evaluate(takeOnce)));
  const restore = (what: string, id: string): Promise<Figures> => costOf(tab, `restore, ${what}`, 2, ['restore', id]);
  const { id } = await page.evaluate(() => lab.snapshots.take('bench'));
  const fromMemory = await restore('stored cluster', id);
  const reloaded = await reload();
  const stored = await restore('stored cluster and stored snapshot', id);
  await withPods(tab, '&ephemeral');
  return {
    ...reloaded,
    'take, paused ms': median(takes.map(({ pausedMs }) => pausedMs)),
    'take, longest pause, ms': Math.max(...takes.map(({ pausedMs }) => pausedMs)),
    'take, ms': median(takes.map(({ tookMs }) => tookMs)),
    ...(await restore('cluster in memory', (await page.evaluate(() => lab.snapshots.take())).id)),
    ...fromMemory,
    ...stored,
  };
}
