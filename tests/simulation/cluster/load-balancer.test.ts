/** What the loss of one of three API servers costs the clients behind the lab's load balancer. */
// @covers src/tools/workstation/ready-connection.ts
import { expect, it } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';

const SPEC = { controlPlanes: 3, workers: 2 };
const CONTROL_PLANES = ['control-plane-1', 'control-plane-2', 'control-plane-3'];

/** The longest time for which the page couldn't read, over the next `forMs`. */
async function longestWaitOfPage(student: Student, forMs: number): Promise<number> {
  let longestMs = 0;
  for (const untilMs = student.simulation.nowMs + forMs; student.simulation.nowMs < untilMs; await student.simulation.run(500)) {
    const reads = async (): Promise<boolean> => (await student.read('/api/v1/namespaces/default')) !== undefined;
    longestMs = Math.max(longestMs, await student.eventually('the page reads', 60_000, reads));
  }
  return longestMs;
}

it.each(CONTROL_PLANES)('fails some changes for seconds when %s loses power, and keeps the workers Ready', async (machine) => {
  const student = await resumedCluster(`without ${machine}`, SPEC);
  const { lab, simulation, settle } = student;
  await settle(lab.visitors.start(), 10_000, 'the visitors start');
  await simulation.run(20_000);
  await student.powerOff(machine);
  const lostMs = lab.time.now;
  expect(await longestWaitOfPage(student, 15_000)).toBeLessThanOrEqual(6_000);
  await simulation.run(70_000);

  const failing = lab.visitors.record().changes.filter(({ state, toMs }) => state !== 'ok' && toMs > lostMs);
  expect(failing.at(-1)!.toMs - lostMs).toBeGreaterThan(6_000);
  expect(failing.at(-1)!.toMs - lostMs).toBeLessThan(14_000);
  const events = await student.sh('kubectl get events --field-selector reason=NodeNotReady -o jsonpath={..involvedObject.name}');
  expect(events).toBe(machine);
});

it('moves the page away from an API server whose etcd member hangs', async () => {
  const student = await resumedCluster('hanging member', SPEC);
  const waitsMs: number[] = [];
  for (const machine of CONTROL_PLANES) {
    await student.lab.machines.freeze(machine, 'etcd');
    waitsMs.push(await longestWaitOfPage(student, 10_000));
    await student.lab.machines.thaw(machine, 'etcd');
    await student.simulation.run(15_000);
  }
  expect(Math.max(...waitsMs)).toBeGreaterThan(2_000);
  expect(Math.max(...waitsMs)).toBeLessThanOrEqual(7_000);
});
