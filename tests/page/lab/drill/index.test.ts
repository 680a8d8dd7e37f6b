/** `lab.drill` in a browser, where its copies run on the simulator in one Web Worker. */
// @covers src/lab/browser/make-lab.ts
// @covers src/lab/browser/drill-in-worker.ts
// @covers src/os/host/browser/service-calls.ts
// @covers workers/drill.ts
import { expect, onTestFinished, test } from 'vitest';
import type { DrillOptions } from '#lab';
import { openCourseSite } from '../../course-site.ts';
import { CURRENT_VERSION, openLab, SMALL, until } from '../../lab-page.ts';
import { step, STORY } from '../../story.ts';

test('a drill runs in one more worker, which ends with it', STORY, async () => {
  const tab = await openLab(`?controlPlanes=1&workers=2&${CURRENT_VERSION}`);
  onTestFinished(() => tab.close());
  const { page } = tab;
  await tab.ready();
  await tab.sh('kubectl create deployment web --image nginx && kubectl expose deployment web --port 80');
  await tab.sh('kubectl rollout status deployment web');
  const node = await tab.sh('kubectl get pods -o jsonpath={.items[0].spec.nodeName}');
  const started: string[] = [];
  page.on('worker', (worker) => started.push(/(\w+)-[\w-]{8}\.js$/.exec(worker.url())![1]!));
  const untilWorkerEnds = () => until('the drill’s worker has ended', () => !page.workers().some((each) => each.url().includes('/drill-')));
  const failureOf = (options: DrillOptions) =>
    page.evaluate(
      (given) => lab.drill(given).catch(({ name, code, message, copyCommand }) => ({ name, code, message, copyCommand })),
      options,
    );

  await step('drains a copy of a paused cluster, and reports its progress', async () => {
    const { trials, seconds } = await page.evaluate(async (machine) => {
      const times: number[] = [];
      await lab.time.setRate(0);
      const report = await lab.drill({ machines: [machine], actions: ['drain'], onProgress: ({ labSeconds }) => times.push(labSeconds) });
      await lab.time.setRate(1);
      return { ...report, seconds: times };
    }, node);
    expect(trials).toMatchObject([
      { blocked: false, services: { 'default/web': { outcome: 'recovered' } }, selfHealing: { outcome: 'ok' } },
    ]);
    expect([seconds[0], seconds.at(-1), Math.max(...seconds) > 0]).toEqual([0, 0, true]);
    expect(await tab.sh('kubectl get nodes')).not.toContain('SchedulingDisabled');
    expect(started).toEqual(['drill']);
    await untilWorkerEnds();
  });

  await step('skips unwanted trials, leaves the cluster usable, and can be canceled in a trial', async () => {
    const outcome = await page.evaluate(async () => {
      const aborter = new AbortController();
      const seen: { planned?: string[]; nodes?: Promise<unknown> } = {};
      const drill = lab.drill({
        signal: aborter.signal,
        isWanted: ({ action, role }) => action === 'power-off' && role !== 'load-balancer',
        onProgress({ planned, labSeconds }) {
          seen.planned = planned.map(({ machine }) => machine);
          if (labSeconds > 0) seen.nodes ??= lab.run('kubectl get nodes').then(({ exitCode }) => aborter.abort(`kubectl: ${exitCode}`));
        },
      });
      return [await drill.catch(String), seen.planned];
    });
    expect(outcome).toEqual(['kubectl: 0', ['worker-1', 'worker-2', 'control-plane']]);
    await untilWorkerEnds();
  });

  await step('ends with the error of a listener', async () => {
    const reason = await page.evaluate(() => {
      function onProgress({ labSeconds }: { labSeconds: number }) {
        if (labSeconds > 0) throw new Error('from the listener');
      }
      return lab.drill({ onProgress }).catch(String);
    });
    expect(reason).toBe('Error: from the listener');
    await untilWorkerEnds();
  });

  await step('fails instead of giving a verdict if a program’s code can’t be downloaded', async () => {
    await tab.context.route('**/workers/shared/common-images-*', (route) => route.abort());
    expect(await failureOf({ machines: [node] })).toMatchObject({ message: expect.stringContaining('could not be loaded') });
    await tab.context.unrouteAll();
    await untilWorkerEnds();
  });

  await step('keeps the code of an error from the worker', async () => {
    await tab.sh('kubectl create deployment broken --image ngnix');
    expect(await failureOf({ requireHealthy: true })).toMatchObject({ name: 'DrillError', code: 'unhealthy' });
    await untilWorkerEnds();
  });
  expect(tab.errors.filter((error) => !/ERR_FAILED|could not be loaded/.test(error))).toEqual([]);
});

test('a drill runs in a sandboxed frame', async () => {
  const site = await openCourseSite();
  onTestFinished(() => site.close());
  site.labHeaders.set('access-control-allow-origin', '*');
  await site.paste(`<iframe sandbox="allow-scripts" width="800" height="600" src="https://lab.example.org/${SMALL}"></iframe>`);
  const frame = site.page.frames()[1]!;
  await frame.waitForFunction(() => typeof window.lab?.drill === 'function');
  const { trials } = await frame.evaluate(() => lab.ready.then(() => lab.drill({ roles: ['control-plane'], limitSeconds: 20 })));
  expect(trials).toMatchObject([{ machine: 'control-plane', changes: { outcome: 'down' } }]);
});
