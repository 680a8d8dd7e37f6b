/** The cluster of the profile `killercoda`: a root shell on a small control plane node, without a workstation or a load balancer. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readWork } from '#lab/share';
import { hereDocument, resumedCluster, type Student } from '../student.ts';

const CLAIM = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`;
const ETCD_FILES = '--cacert ca.crt --cert server.crt --key server.key';
const NODES = `k get nodes --no-headers -o custom-columns=:.metadata.name,:.status.addresses[0].address,:.spec.taints[*].effect`;
const withCpu = (name: string, cpu: string): string =>
  `k run ${name} --image nginx --overrides '{"spec":{"containers":[{"name":"c","image":"nginx","resources":{"requests":{"cpu":"${cpu}"}}}]}}'`;

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('profile', { profile: 'killercoda', workers: 1 });
});
afterAll(() => student.lab.close());

test.each([
  ['echo $(whoami) $(hostname) $PWD ~; ssh node01 hostname', /^root controlplane \/root \/root\nnode01\n$/],
  [NODES, /^controlplane +172.30.1.2 +NoSchedule\nnode01 +172.30.2.2 +<none>\n$/],
  ['ssh node01 ip -br address show enp1s0; ip route show default', /172.30.2.2\/24 *\ndefault via 172.30.1.1 dev enp1s0/],
  ['k get nodes -l topology.kubernetes.io/zone -o name; apt-mark showhold', /^$/],
  ['grep server: ~/.kube/config', /https:\/\/172.30.1.2:6443/],
  ['systemctl is-active kubelet; crictl ps --name etcd -q | wc -l; pgrep -c kube-scheduler; helm list -q', /^active\n1\n1\n$/],
  [`(cd /etc/kubernetes/pki/etcd; etcdctl --endpoints 172.30.1.2:2379 ${ETCD_FILES} snapshot save /opt/etcd.db)`, /Snapshot saved/],
  [`${hereDocument('claim.yaml', CLAIM)}\nk create -f claim.yaml -o jsonpath={.spec.storageClassName}`, /^local-path$/],
  ['grep storageClassName /usr/share/addons/storage.yaml', /: local-path/],
  ['ls /root', /^claim.yaml\n$/],
  ['minikube addons disable metrics-server', /-f \/usr\/share\/addons\/metrics-server.yaml .*\n.* is disabled/],
  ["ssh controlplane 'kustomize version; minikube ip'", /^v5\S+\n172.30.1.2\n$/],
  [
    "ssh node01 'systemctl restart kubelet; sleep 3; systemctl restart rsyslog; sleep 3; grep Stopped.kubelet /var/log/syslog'",
    /^\w{3} [\d :]+ node01 systemd\[1\]: Stopped kubelet.*\n$/,
  ],
  [
    `(cd $(mktemp -d); printf 'FROM nginx\\nRUN echo built > /note' > Dockerfile; podman build -q -t ada/app .; ssh controlplane docker push ada/app)
    k run app --image ada/app; k wait pod app --for condition=Ready; k exec app -- cat /note; k delete pod app --now`,
    /^built$/m,
  ],
  [`${withCpu('web', '800m')}; ${withCpu('late', '800m')}; sleep 10; k get pods`, /late .*Pending.*\nweb .*Running/],
  ['k port-forward web 8080:80 >/dev/null & sleep 2; curl -s localhost:8080; kill %1', /Welcome to nginx/],
  // The first forward outlives its login. The second one ends when it writes to the closed session.
  [
    `ssh controlplane 'bash -c "k port-forward web 81:80 & sleep 2" > /tmp/log; k port-forward web 82:80 & sleep 2' > /dev/null
    for port in 81 82; do curl -so /dev/null -m 5 -w '%{http_code} ' localhost:$port; done; pgrep -fc 'port-forward web 8[12]'; pkill -f 'web 8[1]'`,
    /^200 000 1\n$/,
  ],
])('%s', async (line, output) => {
  expect(await student.sh(line)).toMatch(output);
});

test("the lab's files, shared links, snapshots and saved clusters use /root", async () => {
  const { lab, settle } = student;
  await settle(lab.files.write('note', 'first'));
  const work = await settle(readWork(lab));
  expect(work.shape).toMatchObject({ profile: 'killercoda', controlPlanes: '1', workers: '1' });
  expect(work.files.map(({ path }) => path).sort()).toEqual(['claim.yaml', 'note']);
  const [snapshot, file] = [await settle(lab.snapshots.take('before')), await settle(lab.save())];
  await student.sh('echo second > note');
  await settle(lab.snapshots.restore(snapshot.id));
  expect(await student.sh('cat /root/note; rm note')).toBe('first');
  await lab.time.setRate(0);
  await lab.load(file);
  await settle(lab.ready);
  expect(await student.sh('cat /root/note; k get pod web -o name')).toBe('firstpod/web\n');
});

test('a drill spares the node that sends the visits', async () => {
  const { trials } = await student.lab.drill({ actions: ['power-off'], limitSeconds: 30 });
  expect(trials.map(({ machine }) => machine)).toEqual(['node01']);
});

test('one large node has no taint, and only worker nodes can join it', async () => {
  const { lab, settle } = student;
  await settle(lab.reset({ profile: 'killercoda-4gb', workers: 0 }));
  await expect(lab.machines.add({ role: 'control-plane' })).rejects.toThrow('only worker nodes');
  await expect(lab.machines.remove('controlplane')).rejects.toThrow("runs the lab's terminals");
  await settle(lab.machines.add({ role: 'worker' }));
  expect(await student.sh(NODES)).toMatch(/^controlplane +172.30.1.2 +<none>\nnode01 +172.30.2.2 +<none>\n$/);
  expect(await student.sh('k get node node01 -o jsonpath={.status.capacity.memory}')).toBe('4000000Ki');
});

test("the terminal's kubeadm stops and starts the node's kubelet", async () => {
  expect(await student.sh('kubeadm reset -f > /dev/null; systemctl is-active kubelet || true')).toBe('inactive\n');
  const init = 'kubeadm init --ignore-preflight-errors NumCPU > /dev/null; cp /etc/kubernetes/admin.conf ~/.kube/config';
  expect(await student.sh(`${init}; k get nodes -o name`)).toMatch(/^node\/controlplane$/m);
});
