/** The package's entries in Node: a simulated lab is awaited as one in a browser is, and nobody drives its simulation. */
// @covers src/lab/api/lab-options.ts
// @covers src/lab/fetch.ts
import { beforeAll, expect, test } from 'vitest';
import * as browser from '../../../../src/lab/library/browser.ts';
import * as simulated from '../../../../src/lab/library/simulated.ts';

let lab: simulated.Lab;
beforeAll(async () => {
  lab = await simulated.createLab({ workers: 0 }, { limitMs: 60_000 });
  await lab.ready;
});

test('the same seed gives the same cluster', async () => {
  const [one, twin] = [await simulated.createLab({ workers: 0 }), await simulated.createLab({ workers: 0 })];
  await one.ready;
  await twin.ready;
  const { stdout } = await one.run('kubectl get nodes -o yaml');
  expect(stdout).toContain('uid: ');
  expect((await twin.run('kubectl get nodes -o yaml')).stdout).toBe(stdout);
});

test('bodies arrive while they are read, that of a watch too', async () => {
  const missing = await lab.fetch('/api/v1/nodes/none');
  expect([missing.status, missing.headers.get('content-type')]).toEqual([404, 'application/json']);
  expect(await missing.json()).toMatchObject({ reason: 'NotFound' });
  const watch = await lab.fetch('/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases?watch=1&timeoutSeconds=15');
  expect(await watch.text()).toContain('"MODIFIED"');
});

test('a call beyond the limit rejects with its name; a step may be longer', async () => {
  await expect(lab.run('sleep 100')).rejects.toThrow('lab.run("sleep 100"): not within 60000 ms of lab time');
  const beforeMs = lab.time.now;
  await lab.time.step(61_000);
  expect(lab.time.now - beforeMs).toBeCloseTo(61_000, 0);
});

test('a machine that is added joins', async () => {
  await lab.machines.add({ role: 'worker' });
  expect((await lab.run('kubectl get nodes')).stdout).toMatch(/worker-1 +Ready/);
});

test('what cannot be is refused with a sentence', async () => {
  await expect(simulated.createLab({ controlPlanes: 9 })).rejects.toThrow('controlPlanes: 9 is not a number from 1 to 5');
  await expect(simulated.createLab({}, { limitMs: NaN })).rejects.toThrow('limitMs: NaN');
  await expect(browser.createLab()).rejects.toThrow('"tabernetes/simulated"');
});

test('a snapshot brings back what was deleted, and the clock, also in a paused lab', async () => {
  await lab.run('kubectl create configmap precious');
  await lab.time.setRate(0);
  const snapshot = await lab.snapshots.take('before');
  expect(snapshot).toEqual({ id: expect.any(String), name: 'before', wallMs: Math.ceil(lab.time.now) });
  await lab.run('kubectl delete configmap precious; sleep 5');
  await lab.snapshots.restore(snapshot.id);
  expect([lab.time.rate, lab.time.now - snapshot.wallMs < 1_000]).toEqual([0, true]);
  expect((await lab.run('kubectl get configmap precious')).exitCode).toBe(0);
  await lab.snapshots.remove(snapshot.id);
  expect(await lab.snapshots.list()).toEqual([]);
});
