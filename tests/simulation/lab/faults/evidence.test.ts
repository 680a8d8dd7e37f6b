/** Every fault and incident leaves the evidence that docs/reference/EVIDENCE.md lists, and a healthy cluster has none of it. */
// @covers src/control-plane/apiserver/failure-log.ts
// @covers src/os/host/machine/root-mount.ts
// @covers src/os/host/network/network-stack/neighbors.ts
import { readFileSync } from 'node:fs';
import { taskHeads, taskOf, TaskSession } from '#lessons';
import { expect, test } from 'vitest';
import { faults } from '../../../../src/lab/faults/index.ts';
import { withSession } from '../../../practice/attempts.ts';
import { sampleOf } from '../../../sample.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { FAULT_ROWS, INCIDENT_ROWS, MISTAKE_ROWS, type Evidence, type Row } from './evidence-rows.ts';

const LIMIT_MS = 300_000;
const SPEC = { controlPlanes: 1, workers: 1 };

async function read(student: Student, place: Evidence[0]): Promise<string> {
  if (typeof place !== 'string') return (await student.settle(student.lab.machines.logs(place[0], place[1], 1_000))).join('\n');
  const output = await student.attempt(place, LIMIT_MS);
  return output ? output.stdout + output.stderr : 'The command hung.';
}

async function expectEvidence(student: Student, evidence: readonly Evidence[]): Promise<void> {
  for (const [place, says] of evidence) expect.soft(await read(student, place), String(place)).toMatch(says);
}

async function play({ fault, at, before, after, waitsMs = 0, spec = SPEC, evidence }: Row): Promise<void> {
  const student = await resumedCluster('evidence', spec);
  if (before) await student.sh(before);
  if (fault) await student.settle(student.lab.faults.begin(fault, at), LIMIT_MS, fault);
  if (after) await student.attempt(after, LIMIT_MS);
  await student.simulation.run(waitsMs);
  await expectEvidence(student, evidence);
}

test('every fault and incident has a row here and in the manual', async () => {
  const names = faults.map(({ name }) => name);
  const incidents = (await taskHeads()).filter(({ isIncident }) => isIncident).map(({ id }) => id);
  const manual = readFileSync('docs/reference/EVIDENCE.md', 'utf8');
  expect(new Set(FAULT_ROWS.map(({ fault }) => fault))).toEqual(new Set(names));
  expect(Object.keys(INCIDENT_ROWS).sort()).toEqual(incidents.sort());
  expect(names.filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});

test('a healthy cluster logs no failures', async () => {
  const student = await resumedCluster('evidence', SPEC);
  await student.simulation.run(30_000);
  for (const component of ['kube-apiserver', 'kubelet', 'kernel'])
    expect(await read(student, ['control-plane', component])).not.toMatch(
      /authenticate|handshake|Unhandled Error|W0105 .*grpc|EXT4|reclaim/,
    );
  expect(await student.sh('kubectl get events --field-selector reason=Rebooted')).toBe('');
});

test("the scheduler shows its metrics to a client with the administrator's certificate", async () => {
  const student = await resumedCluster('evidence', SPEC);
  await student.simulation.run(15_000);
  const metrics = 'ssh control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://127.0.0.1:10259';
  expect(await student.sh(`${metrics} --insecure-skip-tls-verify get --raw /metrics`)).toContain('leader_election_master_status');
});

test.each(MISTAKE_ROWS)('$name', play);

test.each(sampleOf(FAULT_ROWS, 3))('$fault $name', play);

test.each(sampleOf(Object.entries(INCIDENT_ROWS)))('the incident %s', async (id, evidence) => {
  const task = (await taskOf(id, 'en', 0))!;
  const student = await resumedCluster(id, task.cluster);
  await withSession(student, new TaskSession(student.lab, task, 0), () => expectEvidence(student, evidence));
});
