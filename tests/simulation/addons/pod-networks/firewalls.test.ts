/** What a node's firewall has to allow for each pod network. */
// @covers src/node/cni
import { expect, onTestFinished, test } from 'vitest';
import { REPOSITORY } from '../../../current-release.ts';
import { step } from '../../step.ts';
import { bootedCluster } from '../../student.ts';

const PREPARE = `echo deb [trusted=yes] ${REPOSITORY}/ / > /etc/apt/sources.list.d/k.list
  apt-get update; apt-get install -y containerd kubelet kubeadm; modprobe br_netfilter; sysctl -w net.ipv4.ip_forward=1
  ufw allow 22,6443,10250,30080/tcp; ufw --force enable`;
const runOn = (node: string, pod: string): string => `kubectl run --overrides='{"spec":{"nodeName":"${node}"}}' ${pod}`;

/** Builds two nodes that allow only Kubernetes' own ports, with a web server on `b` and a client on `a`. */
async function firewalledCluster(manifest: string) {
  const student = await bootedCluster('firewalls', { controlPlanes: 0, workers: 0, hosts: ['a', 'b'] });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, 300_000);
  await sh(`ssh a '${PREPARE}; kubeadm init --pod-network-cidr 10.244.0.0/16'; mkdir -p .kube; scp a:/etc/kubernetes/admin.conf .kube/config
    ssh b "${PREPARE}; $(ssh a kubeadm token create --print-join-command)"`);
  await sh(`kubectl apply -f ${manifest}; kubectl wait --for=condition=Ready node --all --timeout=2m; sleep 10
    ${runOn('b', 'web --image=nginx -l app=web')}; ${runOn('a', 'client --image=busybox -- sleep infinity')}
    kubectl create service nodeport web --tcp=80 --node-port=30080; kubectl wait --for=condition=Ready pod --all --timeout=2m`);
  const address = await sh('kubectl get pod web -o jsonpath={.status.podIP}');
  const answers = async (line: string): Promise<boolean> => (await sh(`${line} 2>&1 || true`)).includes('Welcome to nginx');
  return { student, sh, address, answers, reachesWeb: () => answers(`kubectl exec client -- wget -qO- -T 2 ${address}`) };
}

test("flannel's traffic between nodes needs UDP port 8472 on both", async () => {
  const { student, sh, address, answers, reachesWeb } = await firewalledCluster(
    'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml',
  );
  /** From a pod, from the other node, and through each node's node port. */
  const paths = async (): Promise<boolean[]> => [
    await reachesWeb(),
    await answers(`ssh a curl -m 2 ${address}`),
    await answers('curl -m 2 a:30080'),
    await answers('ssh a curl -m 2 b:30080'),
  ];

  await step('only what uses no tunnel works', async () => {
    expect(await paths()).toEqual([false, false, false, true]);
    expect(await sh('kubectl exec web -- curl -sk -m 2 https://10.96.0.1/livez')).toBe('ok');
  });

  await step("one node's rule isn't enough, also after a resume", async () => {
    await sh('ssh b ufw allow 8472/udp');
    await student.settle(student.lab.snapshots.restore((await student.settle(student.lab.snapshots.take())).id));
    expect(await paths()).toEqual([false, false, false, true]);
  });

  await step('both rules are', async () => {
    await sh('ssh a ufw allow from 10.0.0.0/24 to any port 8472 proto udp');
    expect(await paths()).toEqual([true, true, true, true]);
  });

  await step('DNS uses the tunnel too', async () => {
    const dnsNode = await sh('kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={.items[0].spec.nodeName}');
    const dnsAddress = await sh('kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={.items[0].status.podIP}');
    await sh(
      `${runOn(dnsNode === 'a' ? 'b' : 'a', 'asker --image=busybox -- sleep infinity')}; kubectl wait --for=condition=Ready pod/asker`,
    );
    const lookUp = `kubectl exec asker -- nslookup web.default.svc.cluster.local ${dnsAddress} 2>&1 || true`;
    expect(await sh(lookUp)).toContain('Name:');
    expect(await sh(`ssh ${dnsNode} ufw insert 1 deny proto udp from 10.0.0.0/16 to any port 8472; ${lookUp}`)).toContain('timed out');
  });
});

test("Calico's nodes need BGP's port on one side, and no rule for their tunnel", async () => {
  const { sh, reachesWeb } = await firewalledCluster('https://docs.projectcalico.org/manifests/calico.yaml');
  expect(await reachesWeb()).toBe(false);
  expect(await sh('kubectl logs -n kube-system daemonset/calico-node')).toMatch(
    /BGP session with \S+ not established: .*:179: i\/o timeout/,
  );
  await sh('ssh b ufw allow 179/tcp; sleep 11');
  expect(await reachesWeb()).toBe(true);
});

test('Weave Net needs its TCP port and a UDP port', async () => {
  const { sh, reachesWeb } = await firewalledCluster(
    'https://github.com/weaveworks/weave/releases/download/v2.8.1/weave-daemonset-k8s.yaml',
  );
  const onBoth = (line: string): Promise<string> => sh(`for node in a b; do ssh $node ${line}; done; sleep 11`);
  await onBoth('ufw allow 6784/udp');
  expect(await reachesWeb()).toBe(false);
  await onBoth('ufw allow 6783/tcp');
  expect(await reachesWeb()).toBe(true);
  await onBoth('ufw delete allow 6784/udp');
  expect(await reachesWeb()).toBe(false);
});
