/** Applies each usual cure to a design that gets it. designs.test.ts does so for the cures that need another cluster. */
// @covers src/lab/drill/webhooks.ts
import { expect, test } from 'vitest';
import type { DrillCause, DrillTrial } from '#lab';
import { english } from '../../../../src/texts/en/drill-findings.ts';
import { sampleOf } from '../../../sample.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { apply, pod, workload } from '../../workload.ts';
import { CURE_CASES, isHealed, type CureCase, type Step } from './cure-cases.ts';
import { deploy } from './deploy.ts';
import { CONTROL_PLANE_DESIGNS } from './designs/control-plane-designs.ts';
import { MOVE_COREDNS } from './designs/worker-designs.ts';

const ONE_IN = 9;
const IN_DESIGNS: readonly DrillCause[] = ['quorumLost', 'onlyApiServer', 'onlyLoadBalancer'];
const CURED_BY_RETRIES: readonly DrillCause[] = ['untilNotReady', 'someLookupsFail', 'leaderElection', 'failover', 'addressMoves'];

async function follow(student: Student, steps: readonly Step[]): Promise<void> {
  for (const step of steps) await (typeof step === 'string' ? student.sh(step, 180_000) : apply(student, step));
  await student.simulation.run(15_000);
}

/** The cause of a trial, and that of each workload in it. */
const causesOf = ({ finding, workloads }: DrillTrial): DrillCause[] => [finding.what, ...workloads.map((row) => row.finding.what)];

test('every cure has a test', () => {
  const withCure = Object.entries(english).flatMap(([cause, texts]) => ('cure' in texts ? cause : []));
  expect([...Object.keys(CURE_CASES), ...IN_DESIGNS, ...CURED_BY_RETRIES].sort()).toEqual(withCure.sort());
});

test.each(sampleOf(Object.entries<CureCase>(CURE_CASES), ONE_IN))('the cure for %s works', async (cause, given) => {
  const { cluster, design, isSpread, action, machine = 'worker-1', limitSeconds, cure, isCured = isHealed } = given;
  const student = await resumedCluster('cures', { controlPlanes: 1, workers: 2, ...cluster });
  const isOfWorkers = machine === 'worker-1';
  if (isOfWorkers) await follow(student, [...MOVE_COREDNS, 'kubectl create service clusterip web --tcp 80']);
  const others = isOfWorkers && !isSpread ? 'control-plane worker-2' : undefined;
  await follow(student, others ? [`kubectl cordon ${others}`, ...design, 'sleep 15', `kubectl uncordon ${others}`] : design);
  const machines = action === 'rolling-drain' ? undefined : [machine];
  const runTrial = async (): Promise<DrillTrial> => (await student.lab.drill({ actions: [action], machines, limitSeconds })).trials[0]!;
  const before = await runTrial();
  expect(causesOf(before), before.cause ?? before.summary).toContain(cause);
  expect(isCured(before, before), 'the design is cured from the start').toBe(false);
  await follow(student, cure);
  const after = await runTrial();
  expect(isCured(after, before), `${after.summary}: ${after.cause}`).toBe(true);
});

const RETRIES: readonly [string, () => Promise<{ student: Student; machine: string; line: string }>][] = [
  [
    'untilNotReady and someLookupsFail',
    async () => {
      const student = await resumedCluster('cures', { controlPlanes: 1, workers: 2 });
      const client = pod('client', { image: 'busybox', command: ['sleep', '9999'] }, { nodeName: 'control-plane' });
      await follow(student, [
        workload('DaemonSet', 'web'),
        client,
        'kubectl create service clusterip web --tcp 80',
        'kubectl -n kube-system scale deployment coredns --replicas 3',
      ]);
      return { student, machine: 'worker-1', line: 'kubectl exec client -- wget -T 1 -qO- web' };
    },
  ],
  [
    'leaderElection and failover',
    async () => {
      const student = await resumedCluster('cures', { controlPlanes: 3, workers: 1 });
      return { student, machine: 'control-plane-1', line: 'kubectl create configmap a-$RANDOM --request-timeout 2s' };
    },
  ],
  [
    'addressMoves',
    async () => {
      const { student } = await deploy(CONTROL_PLANE_DESIGNS.find(({ name }) => name === 'one load balancer')!.cured);
      return { student, machine: 'lb-1', line: 'kubectl create configmap a-$RANDOM --request-timeout 2s' };
    },
  ],
];

test.each(sampleOf(RETRIES))('retries cure %s', async (_, prepare) => {
  const { student, machine, line } = await prepare();
  await student.powerOff(machine);
  const failures = await student.sh(
    `for request in 1 2 3 4 5 6; do until ${line} > /dev/null; do echo failed; sleep 0.5; done; done`,
    120_000,
  );
  expect(failures).toContain('failed');
});
