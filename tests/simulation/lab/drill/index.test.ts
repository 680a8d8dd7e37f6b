/** Single trials of `lab.drill` on small simulated clusters. */
// @covers src/lab/clusters/drills.ts
// @covers src/diagnoses/drill-wording.ts
import { expect, onTestFinished, test, vi } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { apply, workload } from '../../workload.ts';

/** Starts a cluster whose only `web` pod is on worker-1. */
async function clusterWithWeb(): Promise<Student> {
  const student = await resumedCluster('drill', { controlPlanes: 1, workers: 2 });
  await student.sh('kubectl cordon worker-2');
  const tolerations = [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }];
  await apply(student, workload('Deployment', 'web', {}, {}, { tolerations }));
  await student.sh('kubectl expose deployment web --port 80 && kubectl rollout status deployment web && kubectl uncordon worker-2');
  return student;
}

test('the only pod is back after its eviction, and the cluster itself stays as it was', async () => {
  const { lab, sh } = await clusterWithWeb();
  const [pods, beganMs] = [await sh('kubectl get pods -o name'), lab.time.now];
  const heard: string[] = [];
  for (const name of ['change', 'snapshots', 'faults', 'visitors', 'cluster', 'restore', 'error'] as const)
    lab.on(name, () => heard.push(name));
  const { trials } = await lab.drill({ machines: ['worker-1'], actions: ['power-off'] });
  expect(trials).toMatchObject([
    {
      services: { 'default/web': { outcome: 'recovered' } },
      changes: { outcome: 'ok' },
      selfHealing: { outcome: 'recovered' },
      summary: 'It runs the only `web` pod',
    },
  ]);
  expect(trials[0]!.services['default/web']!.seconds).toBeGreaterThan(50);
  expect(trials[0]!.labSeconds).toBeLessThan(600);
  expect(lab.time.now - beganMs).toBeLessThan(1_000);
  expect(heard).toEqual([]);
  expect(await lab.snapshots.list()).toEqual([]);
  expect(await sh('kubectl get pods -o name')).toBe(pods);
});

test('draining the only pod is an outage for as long as a pod takes to start, even if the other node has its image', async () => {
  const student = await clusterWithWeb();
  await apply(student, workload('DaemonSet', 'pulls-the-image'));
  const { trials } = await student.lab.drill({ machines: ['worker-1'], actions: ['drain'], limitSeconds: 10 });
  expect(trials[0]!.visitors).toEqual({ outcome: 'recovered', seconds: expect.toBeOneOf([1, 2]) });
});

test('a drill reads no body in a way that Firefox finishes in a later task, when the copy’s time has moved on', async () => {
  const { lab } = await clusterWithWeb();
  onTestFinished(() => void vi.restoreAllMocks());
  // Firefox has no `Request.body`.
  vi.spyOn(Request.prototype, 'body', 'get').mockReturnValue(undefined as never);
  const reads = [vi.spyOn(Request.prototype, 'text'), vi.spyOn(Response.prototype, 'text'), vi.spyOn(Response.prototype, 'json')];
  const { trials } = await lab.drill({ roles: ['control-plane'], actions: ['power-off'], limitSeconds: 10 });
  expect(trials).toMatchObject([{ changes: { outcome: 'down' } }]);
  expect(reads.map(({ mock }) => mock.calls.length)).toEqual([0, 0, 0]);
});

test('a spec can set how long a pod takes to start', async () => {
  const student = await resumedCluster('slow-start', { controlPlanes: 1, workers: 1, podStartMs: 4_000 });
  const beganMs = student.lab.time.now;
  await student.sh('kubectl run pause --image registry.k8s.io/pause:3.10 && kubectl wait --for condition=Ready pod/pause');
  expect(student.lab.time.now - beganMs).toBeGreaterThan(4_000);
});

test('a budget blocks a drain for ten minutes, and Why? gives its numbers', async () => {
  const { lab, sh } = await clusterWithWeb();
  await sh('kubectl create pdb keep --selector app=web --min-available 1');
  const { trials } = await lab.drill({ machines: ['worker-1'], actions: ['drain'] });
  expect(trials).toMatchObject([{ blocked: true, labSeconds: 600, visitors: { outcome: 'ok' }, pods: { blocked: [expect.any(String)] } }]);
  expect(trials[0]!.cause).toMatch(/`minAvailable: 1`.*`keep` allows no eviction because it requires 1 ready pod and has 1/);
});

test('a short trial names the cause of an outage, and trials that are no longer wanted are dropped', async () => {
  const { lab } = await clusterWithWeb();
  const counts = new Set<number>();
  const { trials } = await lab.drill({
    limitSeconds: 20,
    isWanted: ({ role }, finished) => role === 'worker' && finished.length === 0,
    onProgress: ({ planned }) => counts.add(planned.length),
  });
  expect(trials).toMatchObject([{ labSeconds: 20, visitors: { outcome: 'down' }, summary: 'It runs the only `web` pod' }]);
  expect([...counts]).toEqual([4, 1]);
  await expect(lab.drill({ limitSeconds: 601 })).rejects.toThrow('limitSeconds is a number from 1 to 600');
});

test('tells an unhealthy Service from one that has nothing to visit', async () => {
  const { lab, sh } = await clusterWithWeb();
  await sh('kubectl expose deployment web --name wrong --port 80 --target-port 81');
  await sh('kubectl create service externalname outside --external-name example.com');
  const options = { machines: ['worker-1'], actions: ['drain'] } as const;
  const report = await lab.drill(options);
  expect(report.unmeasured).toMatchObject([
    { name: 'default/outside', isUnhealthy: false },
    { name: 'default/wrong', isUnhealthy: true, reason: expect.stringContaining('targets port 81') },
  ]);
  await expect(lab.drill({ ...options, requireHealthy: true })).rejects.toMatchObject({ name: 'DrillError', code: 'unhealthy' });
});

test('measures a Service behind a NetworkPolicy or with a closed first port, and says so', async () => {
  const student = await clusterWithWeb();
  const ports = [
    { name: 'closed', port: 81 },
    { name: 'http', port: 80 },
  ];
  await apply(
    student,
    { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec: { podSelector: {} } },
    { apiVersion: 'v1', kind: 'Service', metadata: { name: 'two' }, spec: { selector: { app: 'web' }, ports } },
  );
  const { trials, unmeasured, notes } = await student.lab.drill({ machines: ['worker-1'], actions: ['drain'], requireHealthy: true });
  expect(unmeasured).toEqual([]);
  expect(trials[0]!.services).toMatchObject({ 'default/web': { outcome: 'recovered' }, 'default/two': { outcome: 'recovered' } });
  expect(notes?.map(({ name, text }) => `${name}: ${text}`)).toEqual([
    'default/two: Visitors use port 80, because its first port fails: `connection refused`.',
    expect.stringMatching(/^default\/web: Visitors bypass .*`deny`/),
    expect.stringMatching(/^default\/two: Visitors bypass .*`deny`/),
  ]);
});

test('a failing target doesn’t stop the visitors of another port', async () => {
  const student = await clusterWithWeb();
  await student.sh('kubectl create service clusterip two --tcp 81,80 && kubectl set selector service two app=web');
  const targets = [{ name: 'two' }, { name: 'two', port: 80 }];
  const { trials, unmeasured } = await student.lab.drill({ machines: ['worker-2'], actions: ['drain'], limitSeconds: 5, targets });
  expect(unmeasured).toMatchObject([{ name: 'default/two', isUnhealthy: true }]);
  expect(trials[0]!.services).toEqual({ 'default/two': { outcome: 'ok', seconds: 0 } });
});

test('a machine that was already off is no trial’s fault', async () => {
  const student = await clusterWithWeb();
  await student.sh('kubectl delete service web');
  await student.powerOff('worker-1');
  const { trials } = await student.lab.drill({
    machines: ['worker-2'],
    actions: ['drain'],
    limitSeconds: 10,
  });
  expect(trials[0]!.pods.evicted).toContainEqual(expect.stringMatching(/^default\/web-/));
});

test('runs one drill at a time, and cancels it on request or when the lab closes', async () => {
  const { lab } = await resumedCluster('drill', { controlPlanes: 1, workers: 2 });
  const aborter = new AbortController();
  const first = lab.drill({ signal: aborter.signal, onStart: () => aborter.abort(new Error('enough')) });
  await expect(lab.drill()).rejects.toMatchObject({ code: 'busy' });
  await expect(first).rejects.toThrow('enough');
  await expect(lab.drill({ onStart: () => lab.close() })).rejects.toMatchObject({ code: 'replaced' });
});

test('the same seed gives the same report', async () => {
  const drainOnce = async () => (await clusterWithWeb()).lab.drill({ machines: ['worker-1'], actions: ['drain'] });
  const report = await drainOnce();
  expect(report.trials).toMatchObject([{ finding: { what: 'onlyPodEvicted' }, visitors: { outcome: 'recovered' } }]);
  expect(await drainOnce()).toEqual(report);
});
