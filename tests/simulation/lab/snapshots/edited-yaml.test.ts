/** Edited files leave the plain style that the YAML reader's fast path handles. */
// @covers src/os/host/snapshot
import { expect, onTestFinished, test } from 'vitest';
import { preparedCluster } from './resumed.ts';

const POD = '{apiVersion: v1, kind: Pod, metadata: {name: &name web}, spec: {containers: [{name: *name, image: nginx}]}}';

test('hand-edited YAML is read by running, restarted and resumed components', async () => {
  const student = await preparedCluster('edited-yaml', { controlPlanes: 1, workers: 1 });
  onTestFinished(() => student.lab.close());
  const onWorker = (line: string): Promise<string> => student.out(`ssh root@worker-1 '${line}'`);
  await onWorker(`cd /etc/kubernetes/manifests; echo "${POD}" > web.yaml; echo "a: [" > broken.yaml`);
  await student.sh('echo "# edited" >> ~/.kube/config; sleep 20');
  expect(await student.sh('kubectl get pod web-worker-1')).toContain('Running');
  expect(await onWorker('journalctl -u kubelet')).toContain("broken.yaml: couldn't parse as pod(yaml: line");

  await student.sh(`ssh root@control-plane 'echo "# edited" >> /etc/kubernetes/scheduler.conf'`);
  await student.settle(student.lab.machines.restart('control-plane'));
  await onWorker('echo "maxPods: 42 # edited" >> /var/lib/kubelet/config.yaml; echo "# edited" >> /etc/kubernetes/kubelet.conf');
  await onWorker('systemctl restart kubelet; sleep 60; echo "{ broken" > /etc/kubernetes/kubelet.conf');
  await student.resume();
  await student.sh('kubectl run other --image nginx; sleep 30');
  expect(await student.sh('kubectl get pods')).toMatch(/other +1\/1 +Running.*\nweb-worker-1 +1\/1 +Running +0 /);
  expect(await student.sh('kubectl get node worker-1 -o jsonpath={.status.capacity.pods}')).toBe('42');

  expect(await onWorker('systemctl restart kubelet; sleep 2; journalctl -u kubelet')).toMatch(/invalid kubeconfig: error loading .*yaml: /);
  expect(await student.out('echo "a: [" > bad; kubectl get nodes --kubeconfig bad')).toMatch(/error loading config file .*yaml: line/);
  expect(student.errors).toEqual([]);
});
