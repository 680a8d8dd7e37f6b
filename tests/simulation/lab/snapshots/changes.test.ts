/** The page keeps an undo step only if the `change` event says that the learner changed something. */
// @covers src/os/host/snapshot
import { afterAll, beforeAll, expect, test } from 'vitest';
import { etcdctlOn } from '../../control-plane/etcd/members.ts';
import { busybox, openTerminal, preparedCluster, type Traveler } from './resumed.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

let student: Traveler;
let changes = 0;

beforeAll(async () => {
  student = await preparedCluster('changes');
  await student.apply(
    busybox('box', 'sleep 9999 & sleep 9999', 'livenessProbe: {exec: {command: [touch, /tmp/probed]}, periodSeconds: 1}'),
  );
  await student.sh(
    'kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80 --type=NodePort; kubectl run redis --image=redis:7',
  );
  await student.sh(
    'kubectl run sql --image=postgres:17 --env=POSTGRES_PASSWORD=pw; kubectl create configmap old --dry-run=client -o yaml | grep -v creationTimestamp > old.yaml; kubectl apply -f old.yaml; sleep 5',
  );
  student.lab.on('change', () => changes++);
});
afterAll(() => student.lab.close());

/** The events for everything before a snapshot come before it resolves. */
async function isChange(act: () => Promise<unknown>): Promise<boolean> {
  await student.take();
  const before = changes;
  await act();
  await student.take();
  return changes > before;
}

const etcdctl = (line: string): string => etcdctlOn('control-plane', line);
const node = (line: string): string => `ssh root@worker-1 '${line}'`;
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

test.each([
  'sleep 15',
  'kubectl get pods -A -o wide',
  'kubectl describe pod box',
  'kubectl logs deploy/web',
  'kubectl top nodes || true',
  'kubectl explain pod.spec',
  'kubectl api-resources',
  'kubectl diff -f old.yaml',
  'kubectl apply -f old.yaml',
  'kubectl auth can-i delete pods',
  'kubectl auth whoami',
  'kubectl create token default',
  'kubectl create configmap dry --dry-run=server',
  'kubectl delete pod box --dry-run=server',
  'kubectl drain worker-1 --dry-run=server --force --ignore-daemonsets',
  'kubectl delete pod absent || true',
  'kubectl config view',
  'kubectl rollout status deployment web',
  'kubectl wait pod box --for=condition=Ready',
  'kubectl exec box -- cat /etc/hostname',
  'kubectl exec box -- wget -qO- web',
  'kubectl exec box -- nslookup web.default.svc.cluster.local',
  'kubectl exec redis -- redis-cli get color',
  'kubectl exec sql -- psql -U postgres -c "select 1"',
  etcdctl('get /registry/pods --prefix --keys-only'),
  etcdctl('endpoint status'),
  etcdctl('endpoint health'),
  etcdctl('member list'),
  etcdctl('alarm list'),
  etcdctl('lease list'),
  node('crictl ps; crictl pods; crictl images; crictl info; crictl stats; crictl inspect $(crictl ps -q --name main)'),
  node('crictl logs $(crictl ps -q --name nginx)'),
  node('crictl exec $(crictl ps -q --name main) ls'),
  node('systemctl status kubelet; systemctl is-active containerd; systemctl cat kubelet'),
  node('journalctl -u kubelet | tail'),
  node('iptables -t nat -L; iptables-save; ip route; sysctl net.ipv4.ip_forward; ps aux; df; ss -tln'),
  node('kill -0 1'),
  'ssh worker-1 sudo ls /etc/kubernetes',
  'ssh control-plane sudo kubeadm certs check-expiration',
  'ssh control-plane sudo kubeadm token list',
  'curl -sk https://10.0.0.10:6443/version',
  'cd /tmp; A=1; ls > /dev/null; cat <<< hi; diff <(echo a) <(echo a); cd',
  'mkdir -p /tmp; rm -f /tmp/absent',
])('%s changes nothing', async (line) => {
  expect(await isChange(() => student.sh(line))).toBe(false);
});

const CHANGES = [
  'kubectl create configmap new',
  'kubectl label pod box a=b',
  'kubectl scale deployment web --replicas=2',
  'kubectl delete configmap new',
  'kubectl config set-context --current --namespace=default',
  'kubectl exec box -- touch /tmp/a',
  'kubectl exec box -- pkill -n sleep',
  'kubectl exec redis -- redis-cli set color red',
  'kubectl exec sql -- psql -U postgres -c "create table t (n int)"',
  'kubectl exec redis -- redis-cli config set maxmemory 1mb',
  'kubectl cp old.yaml redis:/tmp/old.yaml',
  etcdctl('put a b'),
  etcdctl('del a'),
  etcdctl('lease grant 60'),
  etcdctl('defrag'),
  etcdctl('snapshot save /root/backup.db'),
  node('crictl pull alpine'),
  node('crictl stop $(crictl ps -q --name nginx | head -1)'),
  node('systemctl restart kubelet'),
  node('systemctl disable kubelet'),
  node('systemctl daemon-reload'),
  node('pkill -STOP kubelet'),
  node('kill -CONT $(pgrep kubelet)'),
  node('iptables -P FORWARD ACCEPT'),
  node('sysctl -w net.ipv4.ip_forward=1'),
  node('sed -i s/a/a/ /etc/hosts'),
  'ssh worker-1 sudo touch /etc/note',
  'ssh worker-1 "echo a | sudo tee /etc/note"',
  'ssh control-plane sudo kubeadm token create',
  'echo a > note',
  'mv note memo',
  'chmod 600 memo',
  'rm memo',
  `curl -sk -X POST -H content-type:application/json -d '{}' https://10.0.0.10:6443${CONFIG_MAPS}`,
];

test('each of these commands is a change', async () => {
  await undoAfterTest(student);

  for (const line of CHANGES)
    await step(line, async () => {
      expect(await isChange(() => student.sh(line))).toBe(true);
    });
});

test('a request of lab.fetch is a change only if it writes', async () => {
  const send = (path: string, init?: RequestInit) => () =>
    student.settle(student.lab.fetch(path, init).then((response) => response.text()));
  const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"metadata":{"name":"fetched"}}' };
  const found = [];
  for (const request of [send(CONFIG_MAPS), send(`${CONFIG_MAPS}?dryRun=All`, post), send(CONFIG_MAPS, post), send(CONFIG_MAPS, post)])
    found.push(await isChange(request));
  expect(found).toEqual([false, false, true, false]);
});

test('in a terminal, completion, a login and the history are no change', async () => {
  const terminal = await openTerminal(student);
  const browse = async (): Promise<void> => {
    expect(await terminal.press('kubectl get pod bo\t')).toContain('box');
    for (const line of ['', 'ssh worker-1', 'sudo -i', 'ls', 'exit', 'exit', 'kubectl exec -it redis -- sh', 'ls', 'exit'])
      await terminal.type(line);
  };
  expect([await isChange(browse), await isChange(() => terminal.type('touch typed'))]).toEqual([false, true]);
});

test('a restore is no change, and changes count again after it', async () => {
  expect([await isChange(() => student.resume()), await isChange(() => student.sh('touch again'))]).toEqual([false, true]);
});
