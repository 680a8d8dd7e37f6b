/** A prepared cluster may be years older than the device's clock, or ahead of it. */
// @covers src/os/host/snapshot
import { expect, test } from 'vitest';
import { SIMULATED_START_MS } from '../../../../src/lab/simulated/simulated-lab.ts';
import { atTheKeyboard, prepared, type Student } from '../../student.ts';
import { simulatedLab } from '../../simulated-lab.ts';

const DAY_MS = 86_400_000;

/** The shared clusters were prepared a day before the simulator's usual start. */
async function openAtAge(days: number): Promise<Student & { wallMs: number; problems: string[] }> {
  const wallMs = SIMULATED_START_MS + (days - 1) * DAY_MS;
  const site = await simulatedLab('age', {}, undefined, { prepared, wallMs });
  const problems: string[] = [];
  site.lab.on('log', ({ level, machine, component, message }) => level === 'error' && problems.push(`${machine} ${component}: ${message}`));
  site.lab.on('error', ({ message }) => problems.push(message));
  site.lab.on('notice', ({ message }) => problems.push(message));
  await site.settle(site.lab.ready);
  return { ...atTheKeyboard(site), wallMs, problems };
}

const createdMs = async (student: Student): Promise<number> =>
  Date.parse(String((await student.read('/api/v1/namespaces/default'))!.metadata['creationTimestamp']));

test.each([1, 100, 2 * 365])('a cluster that was prepared %i days ago works at once, on the time of the device', async (days) => {
  const student = await openAtAge(days);
  const { lab, wallMs } = student;
  expect(lab.time.now - wallMs).toBeLessThan(2_000);
  expect(await student.sh('ssh worker-1 date +%F')).toBe(`${new Date(wallMs).toISOString().slice(0, 10)}\n`);
  expect(Math.round((wallMs - (await createdMs(student))) / DAY_MS)).toBe(days);
  await student.sh(
    'kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80; kubectl rollout status deployment web --timeout=5s',
  );
  expect(await student.sh('sleep 1; kubectl run client --image=busybox:1.36 --rm -i --restart=Never -- wget -T2 -qO- web')).toContain(
    'Welcome',
  );
  expect(await student.sh('ssh root@control-plane kubeadm certs check-expiration')).not.toMatch(/invalid|MISSING/);
  await student.settle(lab.machines.add({ role: 'worker' }));
  await student.simulation.run(20_000);
  expect(await student.sh('kubectl get nodes --no-headers; kubectl get pods -A --no-headers')).not.toMatch(/NotReady| 0\/1|ago\)/);
  expect(
    await student.sh('kubectl get events -A --field-selector type=Warning --no-headers 2>&1 | grep -E "^\\S+ +[0-9]+(s|m) " || true'),
  ).toBe('');
  // Any machine that joins logs that it has no network yet, and CoreDNS is refused until the kubelet has renewed an expired token.
  expect(student.problems.filter((line) => !/^worker-2|coredns: .*Unauthorized/.test(line))).toEqual([]);
  lab.close();
});

test('the certificates that a resume has renewed survive a power cut', async () => {
  const student = await openAtAge(2 * 365);
  await student.settle(student.lab.machines.restart('control-plane'));
  await student.eventually('kubectl works', 30_000, async () => (await student.run('kubectl get nodes')).exitCode === 0);
  student.lab.close();
});

test.each([-30, 12 * 365])('on a device whose clock is %i days from the build, the cluster boots', async (days) => {
  const student = await openAtAge(days);
  await student.sh('kubectl run web --image=nginx:1.27; kubectl wait pod web --for=condition=Ready --timeout=5s');
  expect(await createdMs(student)).toBeGreaterThanOrEqual(student.wallMs);
  expect(await createdMs(student)).toBeLessThanOrEqual(student.lab.time.now);
  student.lab.close();
});

test('new objects and containers never get the IDs of those in a snapshot, or of those that a restore has undone', async () => {
  // With the seed of the simulation that prepared the cluster, only the machines' incarnations tell the two apart.
  const student = atTheKeyboard(await simulatedLab('prepared', {}, undefined, { prepared }));
  const { lab, settle } = student;
  await settle(lab.ready);
  const idsOf = async (what: string): Promise<string[]> =>
    (await student.sh(`kubectl get ${what} -o jsonpath='{.items[*].metadata.uid} {..containerID}'`)).trim().split(/\s+/);
  const seen = await idsOf('-A all,namespaces,nodes,configmaps,leases,clusterroles,clusterrolebindings,events');
  const { id } = await settle(lab.snapshots.take());
  for (let round = 0; round < 3; round++) {
    await student.sh('kubectl create deployment web --image=nginx:1.27 --replicas=10; sleep 3');
    const ids = await idsOf('pods,replicasets,deployments');
    expect(ids).toHaveLength(22);
    seen.push(...ids);
    await settle(round === 1 ? lab.reset() : lab.snapshots.restore(id));
  }
  expect(new Set(seen).size).toBe(seen.length);
  lab.close();
});
