/** The CPU time of all of a browser's processes, phase by phase, as a learner uses the lab. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Figures, Together } from './benchmark.ts';
import { deploy, FIRST_COMMAND, withWorkers } from './commands.ts';
import { SHRINKS_WITHIN_MS } from './load.ts';
import type { PlainTab } from './plain-tab.ts';

const PHASE_MS = 20_000;
/** After a burst of work, the browser compiles code and collects garbage for a while. */
const SETTLE_MS = 12_000;

export async function pageCpuFigures(tab: PlainTab, together: Together): Promise<Figures> {
  const figures: Record<string, number> = {};
  async function measure(phase: string, work: () => Promise<unknown>): Promise<void> {
    await together();
    const before = tab.cpuSeconds();
    await work();
    figures[`${phase}, CPU s`] = tab.cpuSeconds() - before;
  }

  await together();
  const atStart = tab.cpuSeconds();
  await measure('first visit', () => tab.boot(withWorkers(3), FIRST_COMMAND));
  await measure('the next 20 s, with the whole offline copy', () => Promise.all([sleep(PHASE_MS), tab.offlineCopy()]));
  await sleep(SHRINKS_WITHIN_MS - PHASE_MS);
  await measure('20 idle seconds', () => sleep(PHASE_MS));
  await measure('100 pods', () => tab.sh(deploy(100)));
  await tab.sh('kubectl scale deployment bench --replicas=5');
  await sleep(SETTLE_MS);
  await measure('reload', () => tab.boot(undefined, FIRST_COMMAND));
  await sleep(SETTLE_MS);
  await measure('open a lesson', async () => {
    await tab.page.evaluate(() => lab.lessons.open('kill-the-etcd-leader').then(async () => void (await lab.ready)));
    await tab.sh(FIRST_COMMAND);
  });
  await sleep(SETTLE_MS);
  await together();
  // Work that was only put off until after its phase still shows here.
  return { ...figures, 'all of it, with the pauses, CPU s': tab.cpuSeconds() - atStart };
}
