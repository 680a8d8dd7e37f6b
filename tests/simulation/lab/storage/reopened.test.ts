/** A stored cluster boots as after a power cut. When it is called ready, it works. */
import { expect, test } from 'vitest';
import { bootedCluster, type Student } from '../../student.ts';

/** Answers the lab time until it is ready. */
async function reopen({ lab, settle }: Student): Promise<number> {
  const file = await lab.save();
  await lab.time.setRate(0);
  await lab.load(file);
  const beganMs = lab.time.now;
  await settle(lab.ready);
  return lab.time.now - beganMs;
}

test.each([1, 3])(
  'with %i control plane nodes, names resolve, Services answer and a Deployment rolls out at once',
  async (controlPlanes) => {
    const student = await bootedCluster('reopened', { controlPlanes, workers: 1 });
    await student.sh('kubectl run web --image=nginx:1.27 --port=80 --expose && kubectl run client --image=busybox:1.36 -- sleep 9999');
    await student.sh('kubectl wait --for=condition=Ready pod/web pod/client && sleep 6');
    expect(await reopen(student)).toBeLessThan(25_000);
    const readyMs = student.lab.time.now;
    expect(await student.sh('kubectl exec client -- wget -qO- web')).toContain('Welcome to nginx');
    await student.sh('kubectl create deployment next --image=nginx:1.27 && kubectl rollout status deployment/next');
    expect(student.lab.time.now - readyMs).toBeLessThan(2_000);
  },
);

test('without its controller manager it becomes ready all the same', async () => {
  const student = await bootedCluster('reopened', { controlPlanes: 1, workers: 1 });
  await student.sh('ssh control-plane rm /etc/kubernetes/manifests/kube-controller-manager.yaml && sleep 30');
  expect(await reopen(student)).toBeLessThan(35_000);
});
