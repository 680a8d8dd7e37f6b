/** A scheduler leads only if it can read everything that a pod may make it wait for. */
// @covers src/control-plane/scheduler/scheduler.ts
import { expect, onTestFinished, test } from 'vitest';
import { resumedCluster } from '../../student.ts';

test.each(['statefulsets', 'replicationcontrollers'])("one that can't list %s doesn't take the Lease until it can", async (resource) => {
  const student = await resumedCluster('scheduler permissions', { controlPlanes: 1, workers: 0 });
  onTestFinished(() => student.lab.close());
  const holder = () => student.sh('kubectl -n kube-system get lease kube-scheduler -o jsonpath={.spec.holderIdentity}');
  const rename = (from: string, to: string) =>
    student.sh(`kubectl get clusterrole system:kube-scheduler -o yaml | sed 's/- ${from}$/- ${to}/' | kubectl replace -f -`);
  const first = await holder();
  await rename(resource, 'others');
  await student.sh('ssh control-plane pkill -9 kube-scheduler');
  await student.simulation.run(60_000);
  expect(await holder()).toBe(first);
  await rename('others', resource);
  await student.simulation.run(30_000);
  expect(await holder()).toMatch(/^control-plane_/);
  expect(await holder()).not.toBe(first);
});
