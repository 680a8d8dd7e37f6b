/** What a resume keeps of the control plane: its leaders, its caches during an outage, and whatever an administrator has done to it. */
// @covers src/os/host/snapshot
import { afterEach, expect, test } from 'vitest';
import { NEWEST_PATCH } from '../../../current-release.ts';
import { etcdLeaders, everyApiServerReady, holderOf } from '../../control-plane.ts';
import { etcdctlOn } from '../../control-plane/etcd/members.ts';
import { busybox, preparedCluster, twins, versionsOf, type Traveler } from './resumed.ts';

let student: Traveler;
afterEach(() => {
  expect(student.errors).toEqual([]);
  student.lab.close();
});

const on = (machine: string, line: string, limitMs?: number): Promise<string> => student.sh(`ssh root@${machine} '${line}'`, limitMs);
const holders = (): Promise<string> =>
  student.sh('kubectl get leases -A -o custom-columns=N:.metadata.name,H:.spec.holderIdentity,T:.spec.leaseTransitions');
const runsPod = (name: string): Promise<string> =>
  student.sh(`kubectl create deployment ${name} --image=nginx:1.27 && kubectl rollout status deployment ${name} --timeout=50s`);

test.each([
  ['stacked', { controlPlanes: 3 }],
  ['external', { topology: 'external', controlPlanes: 2 }],
] as const)('every Lease keeps its holder and %s etcd keeps its leader, with at most one more term', async (_, spec) => {
  student = await preparedCluster('leaders', spec);
  for (let round = 0; round < 2; round++) {
    await student.simulation.run(1_234);
    const [[leader], before, versions] = [await etcdLeaders(student), await holders(), await versionsOf(student, 'pods', 'events')];
    await student.resume();
    await student.simulation.run(round === 0 ? 20_000 : 0);
    const [after, ...others] = await etcdLeaders(student);
    expect([after?.machine, others, await holders()]).toEqual([leader!.machine, [], before]);
    expect(after!.term - leader!.term).toBeLessThanOrEqual(1);
    expect(await versionsOf(student, 'pods', 'events')).toEqual(versions);
  }
});

test('a leader that was frozen past its Lease gives up one renew deadline after it is thawed', async () => {
  student = await preparedCluster('frozen leader', { controlPlanes: 3 });
  const old = await holderOf(student, 'kube-scheduler');
  await student.settle(student.lab.machines.freeze(old, 'kube-scheduler'));
  await student.simulation.run(10_000);
  await student.resume();
  await student.simulation.run(14_000);
  const successor = await holderOf(student, 'kube-scheduler');
  expect(successor).not.toBe(old);
  await student.settle(student.lab.machines.thaw(old, 'kube-scheduler'));
  await student.simulation.run(9_000);
  expect(await student.sh(`kubectl -n kube-system logs kube-scheduler-${old}`)).not.toMatch(/lost/i);
  await student.simulation.run(4_000);
  expect(await holderOf(student, 'kube-scheduler')).toBe(successor);
  expect(await student.sh(`kubectl -n kube-system logs kube-scheduler-${old} --previous`)).toMatch(/lost/i);
});

test('the cloud keeps its controller manager and its load balancer', async () => {
  student = await preparedCluster('cloud', { cloudProvider: 'lab' });
  await runsPod('web');
  await student.sh('kubectl expose deployment web --port=80 --type=LoadBalancer; sleep 10');
  const [before, versions] = [await holders(), await versionsOf(student, 'services', 'events')];
  await student.resume();
  expect(await student.sh('curl -sSm1 $(kubectl get service web -o jsonpath={..ingress[0].ip})')).toContain('Welcome');
  await student.simulation.run(20_000);
  expect(before).toContain('cloud-controller-manager');
  expect([await holders(), await versionsOf(student, 'services', 'events')]).toEqual([before, versions]);
});

test.each([0, 20_000])(
  '%i ms after the quorum was lost, clients see the same as without the resume, and the cluster recovers',
  async (waitMs) => {
    student = await preparedCluster('no quorum', { controlPlanes: 3 });
    // Lookups would fail at random if a CoreDNS pod lost its power too.
    await student.sh('kubectl cordon control-plane-2 control-plane-3 && kubectl -n kube-system delete pods -l k8s-app=kube-dns');
    await student.apply(busybox('client', 'sleep 9999'));
    await runsPod('web');
    await student.sh('kubectl expose deployment web --port=80; sleep 2; kubectl create configmap last; sleep 0.2');
    await student.powerOff('control-plane-2', 'control-plane-3');
    await student.simulation.run(waitMs);
    const kubectl = 'kubectl -s https://10.0.0.11:6443 --request-timeout=3s';
    const { original, resumed } = await twins(student, async () => [
      await student.out(`sleep 4; ${kubectl} get pods`),
      await student.out(`${kubectl} auth can-i get pods`),
      await student.out(`${kubectl} get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0' | jq -r .items[].metadata.name`),
      // Each of its two etcd checks may take 2 s, unless another client's probe has just run.
      await student.out(`${kubectl} --request-timeout=5s get --raw /readyz 2>&1 | grep -F '[-]'`),
      await student.out(etcdctlOn('control-plane-1', 'get /registry/configmaps/default/last --keys-only --consistency=s')),
      await student.out(`ssh root@worker-1 'crictl exec $(crictl ps -q --name main) wget -T1 -qO- web' | grep title`),
      await on('control-plane-1', 'crictl ps -a | grep -E "etcd|apiserver" | cut -c1-13'),
    ]);
    expect(original.join('')).toMatch(/deadline exceeded\nyes\n[^]*last\nError from server .*\\n\[-\]etcd[^]*default\/last[^]*Welcome/);
    expect(resumed).toEqual(original);
    await student.powerOn('control-plane-2');
    await everyApiServerReady(student);
    await runsPod('later');
  },
);

test('an API server whose only etcd member has stopped still serves from its cache', async () => {
  student = await preparedCluster('no etcd');
  await student.resume();
  await on('control-plane', 'mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 10');
  await student.resume();
  await student.resume();
  expect(await student.out('kubectl auth can-i get pods')).toBe('yes\n');
  await on('control-plane', 'mv /root/etcd.yaml /etc/kubernetes/manifests');
  await everyApiServerReady(student);
  await runsPod('later');
  expect(await student.sh('kubectl get events -n kube-system')).toContain('coredns');
});

test('a kubeadm reset is undone, and so is the undo', async () => {
  student = await preparedCluster('reset');
  await runsPod('web');
  const [whole, versions] = [await student.take(), await versionsOf(student, 'pods')];
  for (const machine of ['worker-1', 'control-plane']) await on(machine, 'kubeadm reset -f');
  const look = (): Promise<string> =>
    student.out('sleep 3; ssh root@control-plane "ls /etc/kubernetes/manifests /var/lib/etcd; crictl ps -q; systemctl is-active kubelet"');
  const { original, resumed } = await twins(student, look);
  expect(resumed).toBe(original);
  await student.restore(whole);
  expect(await versionsOf(student, 'pods')).toEqual(versions);
  await runsPod('later');
});

test('an upgrade and a restore of etcd survive a resume, and can be undone', async () => {
  student = await preparedCluster('administration');
  await student.sh(
    `kubectl create configmap saved; ${etcdctlOn('control-plane', 'snapshot save /root/backup.db')}; kubectl delete configmap saved`,
  );
  const start = await student.take();
  const look = (): Promise<string> =>
    student.out('kubectl version | tail -1; ssh control-plane kubeadm version -o short; kubectl get configmap saved -o name');
  const before = await look();
  await on('control-plane', 'etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored');
  await on('control-plane', 'sed -i "s|path: /var/lib/etcd$|path: /var/lib/etcd-restored|" /etc/kubernetes/manifests/etcd.yaml');
  await student.resume();
  await student.eventually('the old data are served', 400_000, async () => (await look()).includes('configmap/saved'));
  await everyApiServerReady(student);
  await on('control-plane', `apt-mark unhold kubeadm && apt-get update && apt-get install -y kubeadm=${NEWEST_PATCH.slice(1)}-1.1`);
  await student.resume();
  // An upgrade of etcd would put the old data directory back into its manifest.
  await on('control-plane', `kubeadm upgrade apply -y ${NEWEST_PATCH} --etcd-upgrade=false`, 600_000);
  await student.resume();
  expect(await look()).toBe(`Server Version: ${NEWEST_PATCH}\n${NEWEST_PATCH}\nconfigmap/saved\n`);
  await student.restore(start);
  expect(await look()).toBe(before);
});
