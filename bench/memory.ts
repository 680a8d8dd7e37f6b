/** The memory that pods and Undo's history add to the page and its workers. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Figures, Together } from './benchmark.ts';
import { deploy, withWorkers } from './commands.ts';
import { pageMiB, SHRINKS_WITHIN_MS } from './load.ts';
import type { PlainTab } from './plain-tab.ts';

const MIB = 2 ** 20;
const COMMANDS = 100;
/** Long enough for the machines to save, and for the browser to return freed pages to the system. */
const SETTLE_MS = 5_000;

interface Memory {
  /** The process, as the operating system counts it. */
  readonly processMiB: number;
  /** The same after a garbage collection in every thread. */
  readonly collectedMiB: number;
  /** The JavaScript objects and buffers that are left then. */
  readonly heapsMiB: number;
}

async function memoryOf({ page, profile }: PlainTab): Promise<Memory> {
  await sleep(SETTLE_MS);
  const processMiB = pageMiB(profile);
  let heapBytes = 0;
  for (const client of [await page.createCDPSession(), ...page.workers().map((worker) => worker.client)]) {
    await client.send('HeapProfiler.collectGarbage');
    const { usedSize, backingStorageSize } = await client.send('Runtime.getHeapUsage');
    heapBytes += usedSize + backingStorageSize;
  }
  return { processMiB, collectedMiB: pageMiB(profile), heapsMiB: heapBytes / MIB };
}

async function addedBy(tab: PlainTab, together: Together, work: () => Promise<unknown>): Promise<Figures> {
  await Promise.all([tab.offlineCopy(), sleep(SHRINKS_WITHIN_MS)]);
  await together();
  const before = await memoryOf(tab);
  await together();
  const cpuBefore = tab.cpuSeconds();
  await work();
  const cpuSeconds = tab.cpuSeconds() - cpuBefore;
  await together();
  const after = await memoryOf(tab);
  // The browsers share their program's pages, so closing one would raise the other's share.
  await together();
  return {
    'added to the process, MiB': after.processMiB - before.processMiB,
    'the same after collecting garbage, MiB': after.collectedMiB - before.collectedMiB,
    'added to the heaps, MiB': after.heapsMiB - before.heapsMiB,
    'the whole process, MiB': after.processMiB,
    'CPU s': cpuSeconds,
  };
}

export async function podMemoryFigures(tab: PlainTab, together: Together): Promise<Figures> {
  // A node takes 110 pods.
  await tab.boot(withWorkers(5));
  return addedBy(tab, together, () => tab.sh(deploy(500)));
}

/** The commands are typed, so the page keeps a step of Undo for each. */
export async function undoMemoryFigures(tab: PlainTab, together: Together): Promise<Figures> {
  await tab.boot(withWorkers(3));
  await tab.sh(deploy(20));
  await tab.prompt();
  return addedBy(tab, together, async () => {
    for (let count = 0; count < COMMANDS; count++) {
      await tab.type(`kubectl create configmap bench-${count}`);
      await tab.enter(`bench-${count} created`);
    }
  });
}
