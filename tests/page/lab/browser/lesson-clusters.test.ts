/** What happens to workers and to the learner's own cluster as lessons open, restart and close. */
// @covers workers/expose-service.ts
import { afterAll, describe, expect, test } from 'vitest';
import { openLab, PATIENCE_MS, until, type LabPage } from '../../lab-page.ts';
import { step, STORY } from '../../story.ts';

declare global {
  /** How many workers the page has started for machines, how often it has paused a clock, and how far its wall clock is set ahead. */
  var probe: { started: number; pauses: number; aheadMs: number };
}

/** In the page, before its scripts. */
function instrument(deviceMemory: number): void {
  window.probe = { started: 0, pauses: 0, aheadMs: 0 };
  Object.defineProperty(navigator, 'deviceMemory', { value: deviceMemory });
  const now = Date.now.bind(Date);
  Date.now = () => now() + probe.aheadMs;
  MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
    apply(post, port, [call, ...rest]) {
      if (call?.path?.[0] === 'setRate' && call.argumentList[0].value === 0) probe.pauses++;
      return Reflect.apply(post, port, [call, ...rest]);
    },
  });
  window.Worker = class extends Worker {
    constructor(address: string | URL, options?: WorkerOptions) {
      super(address, options);
      if (!/clock|memory-disks/.test(String(address))) probe.started++;
    }
  };
}

describe("a lesson's cluster", () => {
  let open: LabPage;
  const started = (): Promise<number> => open.page.evaluate(() => probe.started);
  const openLesson = (id: string): Promise<void> => open.page.evaluate((lesson) => lab.lessons.open(lesson), id);
  const closeLesson = (): Promise<void> => open.page.evaluate(() => lab.lessons.close());
  const machineWorkers = (): number => open.page.workers().filter((worker) => !/clock|memory-disks/.test(worker.url())).length;
  async function visit(deviceMemory: number, query: string): Promise<void> {
    await open?.close();
    open = await openLab(null);
    await open.page.addInitScript(instrument, deviceMemory);
    await open.open(query);
    await open.ready();
  }

  afterAll(() => open?.close());

  test('takes the place of the learner’s own, which returns as it was', STORY, async () => {
    await visit(4, '?controlPlanes=3&workers=3');

    await step("takes the workers of the learner's own cluster, which wakes as it was", async () => {
      await open.sh('MINE=kept; cd /tmp; kubectl create configmap mine');
      await open.page.evaluate(() => lab.faults.begin('isolate', { machine: 'worker-3' }).then(() => lab.time.setRate(0.5)));
      const own = () => open.page.evaluate(() => ({ faults: lab.faults.list(), rate: lab.time.rate }));
      const pods = () => open.sh("kubectl get pods -A -o jsonpath='{.items[*].status.containerStatuses[*].containerID}'");
      const [before, podsBefore, count] = [await own(), await pods(), await started()];
      await openLesson('kill-the-etcd-leader');
      expect(await started()).toBe(count);
      await openLesson('lose-quorum');
      await open.page.evaluate(() => lab.lessons.reset());
      expect(await open.sh('kubectl get configmaps,deployments -o name')).toBe('configmap/kube-root-ca.crt\ndeployment.apps/web\n');
      // With 4 GiB, the control plane's workers have been replaced once, and no second cluster starts while the learner reads.
      await open.sh('sleep 2');
      expect([await started(), machineWorkers()]).toEqual([count + 3, 6]);
      await closeLesson();
      expect(await own()).toEqual(before);
      expect(await open.sh('echo $MINE $PWD; kubectl get configmap mine -o name')).toBe('kept /tmp\nconfigmap/mine\n');
      expect(await pods()).toBe(podsBefore);
    });

    await step('leaves a paused cluster paused, however quickly lessons follow each other', async () => {
      await open.page.evaluate(async () => {
        await lab.time.setRate(0);
        for (const next of [() => lab.lessons.open('three-doors'), () => lab.lessons.close()]) {
          const inFront = new Promise((resolve) => lab.on('cluster', resolve));
          const opening = lab.lessons.open('who-is-who');
          await inFront;
          await Promise.all([opening, next()]);
        }
        await Promise.all([lab.lessons.open('three-doors'), lab.lessons.close(), lab.lessons.open('who-is-who')]);
      });
      expect(await open.sh('kubectl get nodes -o name')).toBe('node/control-plane\nnode/worker-1\nnode/worker-2\n');
      await closeLesson();
      expect(await open.page.evaluate(() => lab.time.rate)).toBe(0);
      await open.page.evaluate(() => lab.time.setRate(1));
      expect(await open.sh('echo $MINE; kubectl get configmap mine -o name')).toBe('kept\nconfigmap/mine\n');
      await until('only the own cluster has workers', () => machineWorkers() === 8);
    });

    await step('boots if its prepared cluster is missing, and never suspends a cluster with running work', async () => {
      await open.sh('sleep 1000 &');
      await open.page.evaluate(() => {
        const online = fetch;
        window.fetch = (input, init) =>
          /prepared-cluster-\d/.test(String(input)) ? Promise.reject(new TypeError('offline')) : online(input, init);
      });
      const count = await started();
      await open.page.evaluate(() => lab.lessons.open('three-doors', 1));
      expect(await open.sh('kubectl get nodes')).toMatch(/worker-1 +Ready +\S+ +\d+s/);
      expect(await started()).toBeGreaterThan(count);
      await closeLesson();
      expect(await open.sh('jobs')).toMatch(/Running +sleep 1000/);
    });
  });

  test('is ready before its lesson opens, and can be undone', STORY, async () => {
    await step("is prepared while the learner reads the end of the lesson before it, and opens at the device's time", async () => {
      await visit(8, '?lesson=kill-the-etcd-leader');
      await open.page.evaluate(async () => {
        while (!(await lab.lessons.state()).done) await lab.lessons.solve();
        probe.pauses = 0;
      });
      // Above real speed, time waits for a busy computer, which would otherwise cause an election by itself.
      await open.page.evaluate(() => lab.time.setRate(2));
      const term = async () => (await open.machine('control-plane-1')).components.find(({ name }) => name === 'etcd')?.raft?.term;
      const termBefore = await term();
      await until('the second cluster has started', () => machineWorkers() === 12);
      await until('the second cluster is set up and paused', () => open.page.evaluate(() => probe.pauses));
      await open.sh('sleep 3');
      expect(await term()).toBe(termBefore);
      const count = await started();
      await open.page.evaluate(() => void (probe.aheadMs = 20 * 60_000));
      await openLesson('lose-quorum');
      expect(await started()).toBe(count);
      for (const where of ['', 'ssh worker-1']) {
        const seconds = Number(await open.sh(`${where} date +%s`));
        expect(Math.abs(seconds * 1_000 - (await open.page.evaluate(() => Date.now())))).toBeLessThan(PATIENCE_MS);
      }
      await open.page.evaluate(() => lab.time.setRate(60));
      const after = await open.sh('sleep 60; kubectl get nodes; kubectl events --types=Warning; kubectl get pods -A');
      expect(after).not.toMatch(/NotReady|Warning|0\/1|ago\)/);
      expect(open.errors).toEqual([]);
    });

    await step('goes back with Undo, and so does the lesson', async () => {
      const { page } = open;
      await page.evaluate(() => lab.time.setRate(1));
      await page.evaluate(() => lab.lessons.act());
      await until('the check has passed', () => page.evaluate(async () => (await lab.lessons.state()).checks[0]?.passed));
      await page.getByRole('button', { name: /^Undo/ }).first().click();
      await until('the machine is back', async () => (await open.machine('control-plane-3')).state === 'running');
      await open.ready();
      await open.sh('sleep 4');
      expect((await page.evaluate(() => lab.lessons.state())).checks.filter(({ passed }) => passed)).toEqual([]);
    });
  });
});
