/** An administrator reaches databases through forwarded ports, debugs with crictl, and patches a running control plane. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('access', { controlPlanes: 1, workers: 1 });
});
afterAll(() => student.lab.close());

test.each([
  ['mongo', 27017, "mongosh --port 7000 --eval 'db.runCommand({ping: 1})'", '{ ok: 1 }'],
  ['mysql', 3306, "mysql -h 127.0.0.1 -P 7000 -u root -ppw -Ne 'select 42'", '42'],
  ['postgres', 5432, `PGPASSWORD=pw psql -h 127.0.0.1 -p 7000 -U postgres -Atc "select '$(printf %099999d 1)'" | wc -c`, '100000'],
  ['redis', 6379, 'redis-cli -p 7000 ping', 'PONG'],
])('the workstation reaches %s through a forwarded port', async (name, port, client, expected) => {
  await student.sh(`kubectl run ${name} --image=${name} --env MYSQL_ROOT_PASSWORD=pw --env POSTGRES_PASSWORD=pw; sleep 15`);
  const output = await student.sh(`timeout 3 kubectl port-forward ${name} 7000:${port} >/dev/null & sleep 1; ${client} && sleep 3`);
  expect(output.trim()).toBe(expected);
});

test("pkill reaches a named session's commands only from that session", async () => {
  const inLesson = (line: string) => student.attempt(line, 5_000, 'lesson');
  await inLesson('timeout 99 kubectl get pods --watch &>/dev/null & sleep 1');
  expect(await student.sh('pkill -c kubectl; sleep 1')).toBe('0\n');
  expect(await inLesson('pkill -c kubectl')).toMatchObject({ stdout: '1\n' });
});

test('crictl logs its calls if a flag or its file says so, and has help for each command', async () => {
  const crictl = (args: string) => student.sh(`ssh worker-1 'echo debug: true >loud; crictl ${args}' 2>&1`);
  for (const flags of ['-D', '-c loud']) expect(await crictl(`${flags} pods`)).toMatch(/ListPodSandboxResponse: .*kube-proxy/);
  expect(await crictl('-c loud --debug=false pods')).not.toContain('level=debug');
  for (const args of ['pods help', 'help pods']) expect(await crictl(args)).toContain('--label');
});

test("Konnectivity's image says that it's a stand-in", async () => {
  await student.sh('kubectl run tunnel --image=registry.k8s.io/kas-network-proxy/proxy-server:v0.30.0; sleep 5');
  expect(await student.sh('kubectl logs tunnel')).toContain('SIMULATED');
});

test('an upgrade applies patches, and waits for the patched pods', async () => {
  await student.sh(`ssh control-plane 'mkdir p; echo maxPods: 33 >p/kubeletconfiguration.yaml
    echo "metadata: {labels: {tuned: twice}}" | tee p/{etcd,kube-scheduler,corednsdeployment}.yaml
    kubeadm upgrade node --patches p && grep "maxPods: 33" /var/lib/kubelet/config.yaml'`);
  expect(await student.sh('kubectl -n kube-system get pods,deploy -l tuned -o name')).toBe(
    'pod/etcd-control-plane\npod/kube-scheduler-control-plane\ndeployment.apps/coredns\n',
  );
});

test('a node joins with a patched kubelet', async () => {
  await student.sh(`ssh worker-1 'kubeadm reset -f; mkdir p; echo maxPods: 21 >p/kubeletconfiguration.yaml'; kubectl delete node worker-1`);
  await student.sh('ssh worker-1 $(ssh control-plane kubeadm token create --print-join-command) --patches p');
  expect(await student.sh('kubectl get node worker-1 -o jsonpath={.status.capacity.pods}')).toBe('21');
});
