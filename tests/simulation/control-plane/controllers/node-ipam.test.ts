/** A node that joins again gets another pod range, on the lab's own network. */
// @covers src/node/cni
import { expect, onTestFinished, test } from 'vitest';
import { step } from '../../step.ts';
import { resumedCluster } from '../../student.ts';

const RANGE = 'kubectl get node worker-1 -o jsonpath={.spec.podCIDR}';
const REGISTER = 'kubectl delete node worker-1; sleep 3; ssh worker-1 systemctl restart kubelet; sleep 15';

test('the allocator continues after its last range, until the controller manager restarts', async () => {
  const student = await resumedCluster('ranges', { controlPlanes: 1, workers: 1 });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, 300_000);
  const expectWebIn = async (prefix: string): Promise<void> => {
    await sh('sleep 5; kubectl rollout status deployment/web --timeout=2m; kubectl wait --for=condition=Ready pod -l app=web');
    const address = await sh('kubectl get pod -l app=web -o jsonpath={..podIP}');
    expect(address).toContain(prefix);
    expect(await sh(`ssh control-plane curl -sS -m 3 ${address}`)).toContain('nginx');
  };
  expect(await sh(RANGE)).toBe('10.244.1.0/24');
  await sh('kubectl create deployment web --image=nginx; kubectl rollout status deployment/web');

  await step('a node that was drained and reset gets the next range, and its pods work', async () => {
    await sh(`kubectl drain worker-1 --ignore-daemonsets; ssh worker-1 kubeadm reset -f; kubectl delete node worker-1
      ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)`);
    await expectWebIn('10.244.2.');
  });

  await step('pods that kept running have to be replaced', async () => {
    await sh(REGISTER);
    expect(await sh(RANGE)).toMatch(/^10\.244\.3\.0\/24$/);
    await sh('kubectl delete pods -A --field-selector spec.nodeName=worker-1');
    await expectWebIn('10.244.3.');
  });

  await step('a restarted manager begins with the first free range', async () => {
    await student.settle(student.lab.machines.kill('control-plane', 'kube-controller-manager'));
    await sh(`sleep 60; ${REGISTER}`);
    expect(await sh(RANGE)).toBe('10.244.1.0/24');
  });
});

test('a control plane node that joins again as a worker node uses its new range', async () => {
  const student = await resumedCluster('ranges', { controlPlanes: 3, workers: 1 });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, 300_000);
  const range = 'kubectl get node control-plane-3 -o jsonpath={.spec.podCIDR}';
  const before = await sh(range);
  await sh(`ssh control-plane-3 kubeadm reset -f; kubectl delete node control-plane-3; kubectl cordon worker-1; sleep 30
    kubectl run web --image=nginx; ssh control-plane-3 $(ssh control-plane-1 kubeadm token create --print-join-command)`);
  await sh('kubectl wait --for=condition=Ready pod/web --timeout=2m');
  expect(await sh(range)).not.toBe(before);
  expect(await sh('ssh worker-1 curl -sS -m 3 $(kubectl get pod web -o jsonpath={.status.podIP})')).toContain('nginx');
});
