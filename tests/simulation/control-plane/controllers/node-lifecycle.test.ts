import { expect, test } from 'vitest';
import { resumedCluster } from '../../student.ts';

test('nothing is evicted while every node is down, and evictions resume when one is back', async () => {
  const student = await resumedCluster('full-disruption', { controlPlanes: 1, workers: 1 });
  const taints = (): Promise<string> => student.sh("kubectl get nodes -o jsonpath='{..taints}'");
  const isEvicting = async (): Promise<boolean> => (await taints()).includes('NoExecute');
  await student.sh('ssh worker-1 systemctl stop kubelet');
  await student.eventually('the worker is tainted', 80_000, isEvicting);
  await student.sh('ssh control-plane systemctl stop kubelet');
  await student.eventually('the taint is removed', 80_000, async () => !(await isEvicting()));
  expect((await taints()).match(/unreachable/g)).toHaveLength(2);
  await student.sh('ssh control-plane systemctl start kubelet');
  expect(await student.eventually('the worker is tainted again', 40_000, isEvicting)).toBeGreaterThanOrEqual(10_000);
});
