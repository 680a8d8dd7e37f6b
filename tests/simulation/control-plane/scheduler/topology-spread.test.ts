/** Topology spread constraints on two worker nodes. */
import { afterAll, beforeAll, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { apply, fieldBecomes, pod } from '../../workload.ts';

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('spread', { controlPlanes: 1, workers: 2 });
});
afterAll(() => student.lab.close());

it("terminating pods don't count", async () => {
  const labels = { app: 'spread' };
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'DoNotSchedule', nodeAffinityPolicy: 'Ignore' };
  const spec = {
    nodeSelector: { 'kubernetes.io/hostname': 'worker-1' },
    topologySpreadConstraints: [{ ...spread, labelSelector: { matchLabels: labels } }],
  };
  const slow = { lifecycle: { preStop: { sleep: { seconds: 500 } } } };
  await apply(student, pod('old', slow, { ...spec, terminationGracePeriodSeconds: 600 }, { labels }));
  await student.sh('kubectl wait --for=condition=Ready pod old');
  await apply(student, pod('early', {}, spec, { labels }));
  await fieldBecomes(student, 'pod early', '.status.conditions[0].reason', 'Unschedulable');
  await student.sh('kubectl delete pod early old --wait=false');
  await apply(student, pod('new', {}, spec, { labels }));
  await fieldBecomes(student, 'pod new', '.spec.nodeName', 'worker-1');
});
