/** A whole drill of the three-replica shop: by the command, and by a click on the page's 3+3 cluster. Also one large trial. */
import { execFile } from 'node:child_process';
import { extname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { DrillReport } from '../src/lab/index.ts';
import type { Benchmark, Build, Figures } from './benchmark.ts';
import { pageMiB } from './load.ts';
import { withPlainTab, type PlainTab } from './plain-tab.ts';

const SHOP = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3 --port=80';
const MANIFEST = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 3
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers: [{ name: nginx, image: 'nginx:1.27' }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ port: 80 }]
`;
const MANY = 100;
const LOOK_EVERY_MS = 1_000;

function coverageOf({ trials }: Pick<DrillReport, 'trials'>): Figures {
  return { trials: trials.length, 'lab time, s': trials.reduce((sum, { labSeconds }) => sum + labSeconds, 0) };
}

/** Runs the command on manifests. It reports its own use of CPU and memory as it exits. */
function byCommand(build: Build, manifests: string, ...options: string[]): Promise<{ report: DrillReport; usage: Figures }> {
  const simulator = build.simulator();
  const command = fileURLToPath(new URL(`./command${extname(simulator)}`, simulator));
  const printUsage = 'data:text/javascript,process.on("exit",()=>console.error(JSON.stringify(process.resourceUsage())))';
  const args = ['--import', printUsage, command, 'drill', '--json', ...options, '-'];
  return new Promise((resolve, reject) => {
    const child = execFile(process.execPath, args, { maxBuffer: 2 ** 26 }, (error, stdout, stderr) => {
      if (error) return reject(new Error(`The drill failed: ${stderr}`, { cause: error }));
      const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(stderr) as NodeJS.ResourceUsage;
      const usage = { 'CPU, s': (userCPUTime + systemCPUTime) / 1e6, 'peak memory, MiB': maxRSS / 1_024 };
      resolve({ report: JSON.parse(stdout) as DrillReport, usage });
    });
    child.stdin!.end(manifests);
  });
}

async function shopByCommand(build: Build): Promise<Figures> {
  const { report, usage } = await byCommand(build, MANIFEST);
  return { ...usage, ...coverageOf(report) };
}

/** One power-off of 100 Services with two pods each. */
async function manyServices(build: Build): Promise<Figures> {
  const manifests = Array.from({ length: MANY }, (_, at) =>
    MANIFEST.replaceAll('shop', `app-${at}`)
      .replace('replicas: 3', 'replicas: 2')
      .replace("'nginx:1.27'", `'registry.example.com/app-${at}:1', ports: [{ containerPort: 80 }]`),
  );
  const { report, usage } = await byCommand(build, manifests.join('---'), '--node=worker-1', '--action=power-off');
  return { ...usage, 'Services measured': Object.keys(report.trials[0]!.services).length };
}

/** In the page: returns an object that follows the next drill. */
function followDrill(): { trials: DrillReport['trials']; isOver: boolean } {
  const followed = { trials: [] as DrillReport['trials'], isOver: false };
  const { drill } = lab;
  lab.drill = (options) =>
    drill({
      ...options,
      onProgress(progress) {
        followed.trials = progress.trials;
        options?.onProgress?.(progress);
      },
    }).finally(() => (followed.isOver = true));
  return followed;
}

async function onPage(tab: PlainTab): Promise<Figures> {
  const { page, profile } = tab;
  await tab.boot('');
  await tab.sh(`${SHOP} && kubectl expose deployment shop && kubectl rollout status deployment shop`);
  await tab.offlineCopy();
  const followed = await page.evaluateHandle(followDrill);
  await page.locator('button::-p-text(Test my cluster)').click();
  const [startMs, cpuBefore] = [performance.now(), tab.cpuSeconds()];
  await page.locator('button::-p-text(Start the test)').click();
  const waits: number[] = [];
  const mebibytes: number[] = [];
  for (let isOver = false; !isOver; await sleep(LOOK_EVERY_MS)) {
    mebibytes.push(pageMiB(profile));
    waits.push((await tab.sh('kubectl get pods')).real);
    isOver = await followed.evaluate((each) => each.isOver);
  }
  const trials = await followed.evaluate((each) => each.trials);
  return {
    'whole drill, s': (performance.now() - startMs) / 1_000,
    'whole drill, CPU s': tab.cpuSeconds() - cpuBefore,
    ...coverageOf({ trials }),
    'slowest kubectl get pods meanwhile, s': Math.max(...waits),
    'peak memory, MiB': Math.max(...mebibytes),
  };
}

export const drillBenchmarks: readonly Benchmark[] = [
  { name: 'drill by command', runBuild: shopByCommand, isSimultaneous: true },
  { name: 'drill of 100 Services', runBuild: manyServices, isSimultaneous: true },
  { name: 'drill on the page', runBuild: (build) => withPlainTab(build.site(), onPage) },
];
