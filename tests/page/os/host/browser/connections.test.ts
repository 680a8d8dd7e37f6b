/** The wire between real workers: what a dead process, a dead machine and a cut link look like from outside, and that every wait ends. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openLab, SMALL, until, type LabPage } from '../../../lab-page.ts';
import { step, STORY } from '../../../story.ts';

declare global {
  interface Window {
    /** Renewals of the controller manager's Lease as a watch told them, by resource version. */
    renewals: { version: number; renewMs: number; heardMs: number }[];
    watchEnded: string | undefined;
    timed: typeof timed;
  }
}

/** How a call ended and how long it took, in lab milliseconds. */
interface Ended {
  readonly outcome: string;
  readonly labMs: number;
}

/** Runs in the page, and steps the paused lab until `work` has ended. So the lab time that it takes doesn't depend on the computer's speed. */
async function timed<Result>(work: () => Promise<Result>): Promise<{ outcome: Result; labMs: number }> {
  const { rate } = lab.time;
  await lab.time.setRate(0);
  let hasEnded = false;
  const ending = work().finally(() => (hasEnded = true));
  let labMs = 0;
  for (; !hasEnded; labMs += 100) await lab.time.step(100);
  await lab.time.setRate(rate);
  return { outcome: await ending, labMs };
}

describe('the wire of one control plane and one worker', () => {
  let tab: LabPage;

  /** Calls a port of a machine from the workstation. */
  const dial = (machine: string, port: number): Promise<Ended> =>
    tab.page.evaluate(
      async ([name, to]) => {
        const service = (await lab.dial(name, to)) as { call(method: string, request: unknown): Promise<unknown> };
        return window.timed(() =>
          service.call('Maintenance.Status', {}).then(
            () => 'answered',
            (error: unknown) => (error as Error).message,
          ),
        );
      },
      [machine, port] as const,
    );
  const kubectl = (line: string) => tab.run(`kubectl --request-timeout=3s ${line}`);

  beforeAll(async () => {
    // Above real speed, time waits for the slowest machine.
    tab = await openLab(`${SMALL}&speed=2`);
    await tab.ready();
    await tab.page.evaluate(`void (window.timed = ${timed})`);
  });
  afterAll(() => tab?.close());

  it('stalls over a cut link and goes on in order, without a gap, when it heals', async () => {
    await tab.page.evaluate(async () => {
      window.renewals = [];
      const { body } = await lab.fetch(
        '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases?watch=true&fieldSelector=metadata.name%3Dkube-controller-manager',
      );
      let rest = '';
      const take = (text: string): void => {
        const lines = (rest + text).split('\n');
        rest = lines.pop()!;
        for (const line of lines) {
          const { object } = JSON.parse(line) as { object: { metadata: { resourceVersion: string }; spec: { renewTime: string } } };
          window.renewals.push({
            version: Number(object.metadata.resourceVersion),
            renewMs: Date.parse(object.spec.renewTime),
            heardMs: lab.time.now,
          });
        }
      };
      void body!
        .pipeThrough(new TextDecoderStream())
        .pipeTo(new WritableStream({ write: take }))
        .then(
          () => (window.watchEnded = 'ended'),
          (error: unknown) => (window.watchEnded = String(error)),
        );
    });
    // The watch starts with the Lease as it is, which may still have the time at which the cluster was prepared.
    const renewals = () => tab.page.evaluate(() => window.renewals.slice(1));
    await until('two renewals', async () => (await renewals()).length >= 2);
    const { cutMs, healedMs, heardDuringCut, exitCode } = await tab.page.evaluate(async () => {
      const { outcome } = await window.timed(async () => {
        await lab.network.partition(['workstation'], ['control-plane']);
        const cutMs = lab.time.now;
        // What the workstation had got before the cut is in the page once it has answered.
        await lab.run('sleep 0.2');
        const heard = window.renewals.length;
        const { exitCode } = await lab.run('sleep 7; kubectl --request-timeout=3s get nodes');
        const seen = { cutMs, healedMs: lab.time.now, heardDuringCut: window.renewals.length - heard, exitCode };
        await lab.network.heal();
        return seen;
      });
      return outcome;
    });
    expect(heardDuringCut).toBe(0);
    expect(exitCode).not.toBe(0);
    const after = await until('the watch goes on', async () => {
      const seen = await renewals();
      return seen.some(({ renewMs }) => renewMs > healedMs) ? seen : undefined;
    });
    // What was said during the cut was heard after it, and nothing was left out: a renewal every two seconds.
    expect(after.some(({ renewMs, heardMs }) => renewMs < healedMs && renewMs > cutMs && heardMs >= healedMs)).toBe(true);
    for (const [at, { version, renewMs }] of after.entries()) {
      if (at === 0) continue;
      expect(version).toBeGreaterThan(after[at - 1]!.version);
      expect(renewMs - after[at - 1]!.renewMs).toBeLessThan(4_500);
    }
    expect(await tab.page.evaluate(() => window.watchEnded)).toBeUndefined();
    expect((await kubectl('get nodes')).exitCode).toBe(0);
  });

  it('tells a dead process from a dead machine', STORY, async () => {
    await step('refuses a connection at once where the process is dead and its machine lives', async () => {
      // Without its kubelet nobody restarts it.
      await tab.page.evaluate(() => lab.machines.stop('control-plane', 'kubelet'));
      await until('the kubelet has stopped', async () => (await dial('control-plane', 10_250)).outcome.includes('refused'));
      await tab.page.evaluate(() => lab.machines.kill('control-plane', 'kube-apiserver'));
      const { outcome, labMs } = await dial('control-plane', 6443);
      expect(outcome).toContain('connection refused');
      expect(labMs).toBeLessThan(1_000);
      const { stderr, exitCode } = await tab.run('kubectl --server https://10.0.0.11:6443 get nodes');
      expect([stderr, exitCode]).toEqual([
        'The connection to the server 10.0.0.11:6443 was refused - did you specify the right host or port?\n',
        1,
      ]);
    });

    await step('gives no answer where the machine is dead, until a deadline ends the wait', async () => {
      await tab.page.evaluate(() => lab.machines.powerOff('control-plane'));
      const { outcome, labMs } = await dial('control-plane', 6443);
      expect(outcome).toContain('context deadline exceeded');
      expect(labMs).toBeGreaterThan(4_500);
      expect(labMs).toBeLessThan(15_000);
      await tab.page.evaluate(() => lab.machines.powerOn('control-plane'));
      await until('the API server answers', async () => (await kubectl('get nodes')).exitCode === 0);
    });
  });

  it('ends a watch whose machine died at the latest when a keep-alive finds out, although nobody told it', async () => {
    const { exitCode, stdout, stderr, labMs } = await tab.page.evaluate(async () => {
      let isThere: () => void;
      const nextRow = () => new Promise<void>((resolve) => (isThere = resolve));
      const listed = nextRow();
      const line = 'kubectl --server https://10.0.0.11:6443 get namespaces -w --field-selector metadata.name=default --no-headers';
      const answer = lab.run(line, { session: 'under-way', onOutput: () => isThere() });
      await listed;
      // Only a second row shows that the watch is open.
      await Promise.all([nextRow(), lab.run('kubectl label namespace default watched=yes')]);
      const { outcome, labMs } = await window.timed(() => lab.machines.powerOff('control-plane').then(() => answer));
      return { ...outcome, labMs };
    });
    // The client pings after 30 s of silence, and gives up 15 s later. kubectl prints that error as a last row.
    expect(labMs).toBeLessThan(60_000);
    expect([exitCode, stderr]).toEqual([0, '']);
    expect(stdout).toContain('http2: client connection lost');
    await tab.page.evaluate(() => lab.machines.powerOn('control-plane'));
    await until('the API server answers', async () => (await kubectl('get nodes')).exitCode === 0);
  });

  it('ends what the page waits for when the worker behind it is terminated', async () => {
    const outcome = await tab.page.evaluate(async () => {
      const line = lab.run('sleep 1000', { session: 'doomed' });
      const logs = lab.fetch('/api/v1/pods?watch=true').then((response) => response.text());
      await lab.run('true');
      await lab.machines.powerOff('workstation');
      const told = (promise: Promise<unknown>): Promise<string> =>
        promise.then(
          () => 'answered',
          (error: unknown) => (error as Error).message,
        );
      return Promise.all([told(line), told(logs), told(lab.run('true'))]);
    });
    for (const sentence of outcome) expect(sentence).toContain('workstation');
    await tab.page.evaluate(() => lab.machines.powerOn('workstation'));
    expect(await tab.sh('echo back')).toBe('back\n');
  });
});
