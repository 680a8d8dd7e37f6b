/** An administrator switches feature gates, and reuses the names of pods. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('administration', { controlPlanes: 1, workers: 1 });
});
afterAll(() => student.lab.close());

test('the pod of an interactive session is deleted before its shell restarts', async () => {
  await student.sh('(sleep 10; echo exit) | kubectl run brief --rm -i --image=busybox -- sh; sleep 3');
  expect(await student.sh('kubectl get pods -o name')).not.toContain('brief');
});

test('a taken name says when its object is terminating', async () => {
  await student.sh(`kubectl create cm held; kubectl patch cm held -p '{"metadata":{"finalizers":["lab.test/hold"]}}'`);
  const again = 'kubectl create cm held 2>&1 || true';
  expect(await student.sh(again)).not.toContain('being deleted');
  await student.sh('kubectl delete cm held --wait=false');
  expect(await student.sh(again)).toContain('object is being deleted: configmaps "held" already exists');
});

test('selecting the master role gives a warning', async () => {
  const overrides = '{"spec":{"nodeSelector":{"node-role.kubernetes.io/master":""}}}';
  expect(await student.sh(`kubectl run old --image=nginx --dry-run=server --overrides='${overrides}' 2>&1`)).toContain(
    'spec.nodeSelector[node-role.kubernetes.io/master]: use "node-role.kubernetes.io/control-plane" instead',
  );
});

test('a gate changes only the component that switches it', async () => {
  // Both gates are on by default from 1.36.
  const student = await resumedCluster('gates', { controlPlanes: 1, workers: 1, kubernetesVersion: '1.35' });
  onTestFinished(() => student.lab.close());
  const create = 'kubectl create service clusterip 7up --tcp=80';
  await expect(student.sh(create)).rejects.toThrow('DNS-1035');
  await expect(student.sh('kubectl get --raw /flagz')).rejects.toThrow('NotFound');
  const flag = 'feature-gates=RelaxedServiceNameValidation=true,ComponentFlagz=true';
  await student.sh(`ssh control-plane "sed -i 's/- kube-apiserver$/&\\n    - --${flag}/' /etc/kubernetes/manifests/kube-apiserver.yaml"`);
  expect(await student.sh('until kubectl get --raw /flagz; do sleep 5; done', 120_000)).toContain(flag);
  await student.sh(create);
  const sample = 'kubernetes_feature_enabled{name="RelaxedServiceNameValidation",stage="ALPHA"}';
  expect(await student.sh('kubectl get --raw /metrics')).toContain(`${sample} 1`);
  expect(await student.sh('ssh worker-1 curl -s localhost:10249/metrics')).toContain(`${sample} 0`);
});

test("a node that joins gets the gates of kubeadm's KubeletConfiguration", async () => {
  const documents = [
    'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration',
    'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nfeatureGates: {EnvFiles: false}',
  ];
  await student.sh(`echo '${documents.join('\n---\n')}' | ssh control-plane 'cat > gates.yaml'`);
  await student.sh('ssh control-plane kubeadm init phase upload-config kubelet --config gates.yaml');
  await student.sh('ssh worker-1 kubeadm reset -f; kubectl delete node worker-1');
  await student.sh('ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command)', 240_000);
  expect(await student.sh('kubectl get --raw /api/v1/nodes/worker-1/proxy/metrics')).toContain('{name="EnvFiles",stage="BETA"} 0');
});
