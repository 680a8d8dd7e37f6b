/** The load balancer is a single point of failure: however it fails, the workers lose the API server until it is back. */
// @covers src/cluster/units/load-balancer-units.ts
import { beforeAll, expect, it } from 'vitest';
import type { Lab } from '#lab';
import { resumedCluster, type Student } from '../../student.ts';

const BALANCER = 'load-balancer';
let student: Student;

/** Asks the API server directly. */
async function notReady(): Promise<string[]> {
  const table = await student.sh('kubectl --server https://10.0.0.11:6443 get nodes');
  return [...table.matchAll(/^(\S+) +NotReady/gm)].map(([, name]) => name!);
}

beforeAll(async () => {
  student = await resumedCluster('load-balancer-loss', { controlPlanes: 1, workers: 1 });
});

type Act = (lab: Lab) => Promise<unknown>;
const fault = (name: string, place: { component?: string; other?: string } = {}): [Act, Act] => [
  (lab) => lab.faults.begin(name, { machine: BALANCER, ...place }),
  (lab) => lab.faults.end(name, { machine: BALANCER, ...place }),
];
const systemctl =
  (verb: string): Act =>
  (lab) =>
    lab.run(`ssh ${BALANCER} systemctl ${verb} load-balancer`);

it.each<[string, Act, Act]>([
  ['is powered off', ...fault('power-off')],
  ['is stopped', systemctl('stop'), systemctl('start')],
  ['has its process frozen', ...fault('freeze', { component: BALANCER })],
  ['has its machine frozen', ...fault('freeze-machine')],
  ['is cut from the worker', ...fault('isolate', { other: 'worker-1' })],
  ['is cut from the control plane', ...fault('isolate', { other: 'control-plane' })],
])('turns only the worker NotReady, after the grace period, when the load balancer %s', async (_, begin, end) => {
  const { lab, simulation, settle } = student;
  await settle(begin(lab));
  // The grace period is 50 s, and the last heartbeat may be 10 s old.
  await simulation.run(38_000);
  expect(await notReady()).toEqual([]);
  // The controller looks every 5 s, both for the last heartbeat and for the end of the grace period.
  await simulation.run(24_000);
  expect(await notReady()).toEqual(['worker-1']);
  await settle(end(lab));
  await student.eventually('the worker is Ready again', 60_000, async () => {
    await simulation.run(2_000);
    return (await notReady()).length === 0;
  });
  await simulation.run(15_000);
  expect(await student.sh('kubectl get node worker-1')).toMatch(/worker-1 +Ready/);
});

it('keeps the worker Ready when the process is killed and restarts at once', async () => {
  await student.settle(student.lab.machines.kill(BALANCER, BALANCER));
  await student.simulation.run(60_000);
  expect(await notReady()).toEqual([]);
  await student.sh('kubectl run web --image=nginx:1.27 && kubectl wait --for=condition=Ready pod/web --timeout=60s');
});
