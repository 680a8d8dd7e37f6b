/** A node that is short of CPU or memory, as a user's tools show it. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../../student.ts';

let student: Student;
const sh = (line: string): Promise<string> => student.sh(line);
const containers = (name: string, resources: object): string => `'${JSON.stringify({ spec: { containers: [{ name, resources }] } })}'`;
const run = (name: string, resources: object, command: string): Promise<string> =>
  sh(
    `kubectl run ${name} --image=polinux/stress --restart=Never --override-type=strategic --overrides=${containers(name, resources)} -- ${command}`,
  );
const topFigures = async (): Promise<number[]> =>
  (await sh("sleep 10; ssh worker-1 top -bn1 | awk 'NR > 7 && NR < 11 { print $9 }'"))
    .split('\n', 3)
    .map((cell) => Math.round(Number(cell) / 10) * 10);
const throttledPeriods = async (): Promise<number> =>
  Number(/nr_throttled (\d+)/.exec(await sh('kubectl exec loop -- cat /sys/fs/cgroup/cpu.stat'))![1]);

beforeAll(async () => {
  student = await resumedCluster('capacity', { controlPlanes: 1, workers: 1 });
});
afterAll(() => student.lab.close());

it('shares its CPUs by requests and limits, also after a resize and a restore', async () => {
  await run('one', { requests: { cpu: '250m' } }, 'stress --cpu 4');
  await run('two', { requests: { cpu: '500m' } }, 'stress --cpu 4');
  await run('loop', { limits: { cpu: '100m' } }, "sh -c 'while :; do :; done'");
  expect(await topFigures()).toEqual([260, 130, 10]);
  await sh(`kubectl patch pod one --subresource resize -p ${containers('one', { requests: { cpu: '500m' } })}`);
  expect(await topFigures()).toEqual([190, 190, 10]);
  const before = await throttledPeriods();
  expect(before).toBeGreaterThan(100);
  await student.settle(student.lab.snapshots.restore((await student.settle(student.lab.snapshots.take())).id));
  expect(await throttledPeriods()).toBeGreaterThanOrEqual(before);
  expect(await sh('ssh worker-1 uptime')).toMatch(/load average: [1-7]\./);
  expect(await topFigures()).toEqual([190, 190, 10]);
  expect(await sh('kubectl get --raw /api/v1/nodes/worker-1/proxy/metrics/cadvisor')).toMatch(
    /cfs_throttled_periods_total\{container="loop".* \d{3}\n/,
  );
  await sh('kubectl delete pods --all --now');
});

it('kills a BestEffort container for a larger Guaranteed one', async () => {
  await run('cheap', {}, 'stress --vm 1 --vm-bytes 3G');
  await run('paid', { limits: { cpu: '1', memory: '7Gi' } }, "sh -c 'sleep 3; stress --vm 1 --vm-bytes 6G'");
  expect(await sh('sleep 10; kubectl get pods')).toMatch(/cheap +0\/1 +OOMKilled.*\npaid +1\/1 +Running/);
  expect(await sh('kubectl describe node worker-1')).toMatch(/SystemOOM .* victim process: stress, pid: \d+/);
  expect(await sh('ssh worker-1 dmesg -l err')).toMatch(
    /^\[ +[\d.]+\] Out of memory: Killed process \d+ \(stress\).*oom_score_adj:1000\n$/,
  );
  expect(await sh('ssh worker-1 journalctl -k')).toMatch(/ kernel: oom-kill:.*task_memcg=\/kubepods.slice\/kubepods-besteffort.slice\//);
  expect(await sh('ssh worker-1 free -g')).toMatch(/Mem: +8 +6 +1 /);
  for (const key of ['rss', 'size']) expect(await sh(`ssh worker-1 ps -eo comm,pmem --sort -${key}`)).toMatch(/%MEM\nstress +75.0\n/);
  await sh('kubectl debug node/worker-1 --image=busybox --profile=sysadmin -- chroot /host free -g; sleep 10');
  expect(await sh('kubectl logs $(kubectl get pods -o name | grep debugger)')).toMatch(/Mem: +8 +6 +1 /);
  await sh('kubectl delete pods --all --now');
});
