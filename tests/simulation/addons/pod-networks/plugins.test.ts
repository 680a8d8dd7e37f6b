/** Calico, Cilium and Weave Net on several nodes. docs/learn/NETWORKS.md, which tests/manual plays, has the cases for one node. */
// @covers src/cluster/images/pod-network-images.ts
// @covers src/tools/calicoctl
// @covers src/tools/cilium
// @covers src/tools/helm/repo/network-repositories.ts
import { expect, onTestFinished, test } from 'vitest';
import { REPOSITORY } from '../../../current-release.ts';
import { step } from '../../step.ts';
import { bootedCluster, resumedCluster } from '../../student.ts';

const LIMIT_MS = 300_000;
const PREPARE = `echo deb [trusted=yes] ${REPOSITORY}/ / > /etc/apt/sources.list.d/k.list
  apt-get update; apt-get install -y containerd kubelet kubeadm; echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k.conf; sysctl --system
  containerd config default | sed s/Cgroup.=.false/Cgroup=true/ > /etc/containerd/config.toml; systemctl restart containerd`;
const DENY = `printf 'apiVersion: networking.k8s.io/v1\\nkind: NetworkPolicy\\nmetadata: {name: deny}\\nspec: {podSelector: {}}' | kubectl apply -f -`;
const runOn = (node: string, pod: string): string => `kubectl run --overrides='{"spec":{"nodeName":"${node}"}}' ${pod}`;

test('a cluster without a pod range or kube-proxy gets its network from Cilium, and then from Calico', async () => {
  const student = await bootedCluster('plugins', { controlPlanes: 0, workers: 0, hosts: ['a', 'b'] });
  const { lab, settle } = student;
  onTestFinished(() => lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, LIMIT_MS);
  const visit = (): Promise<string> => sh('kubectl exec client -- wget -qO- -T 2 web 2>&1 || true');
  const reachesWeb = (): Promise<number> => student.eventually('web answers', 120_000, async () => (await visit()).includes('nginx'));
  await sh(
    `ssh a '${PREPARE}; kubeadm init --skip-phases=addon/kube-proxy'; mkdir -p .kube; scp a:/etc/kubernetes/admin.conf .kube/config`,
  );

  await step('an unsupported plugin names the way out', async () => {
    expect(await sh('kubectl apply -f https://github.com/antrea-io/antrea/releases/download/v2.4.0/antrea.yml 2>&1; true')).toMatch(
      /simulate Antrea. Use Calico/,
    );
    await sh(
      `sleep 10; kubectl run antrea --image=antrea/antrea-agent-ubuntu --overrides='{"spec":{"nodeName":"a","hostNetwork":true}}'; sleep 10`,
    );
    expect(await sh('kubectl events --for pod/antrea; kubectl delete pod antrea --now')).toMatch(
      /LabLimitation.*simulate Antrea.*Use Calico/,
    );
  });

  await step("Cilium's chart serves a node that joins later, and replaces kube-proxy", async () => {
    const values = 'kubeProxyReplacement=true,k8sServiceHost=auto,operator.replicas=1,bgpControlPlane.enabled=true';
    expect(await sh(`helm install cilium oci://quay.io/cilium/charts/cilium --version 1.18.2 -n kube-system --set ${values}`)).toMatch(
      /no effect in this lab: bgpControlPlane.enabled\n/,
    );
    await sh(`ssh b "${PREPARE}; $(ssh a kubeadm token create --print-join-command)"`);
    await sh(`kubectl wait --for=condition=Ready node --all --timeout=2m`);
    await sh(`${runOn('a', 'web --image=nginx --port=80 --expose')}; ${runOn('b', 'client --image=busybox -- sleep infinity')}`);
    await reachesWeb();
    expect(await sh('kubectl get ciliumnodes -o jsonpath={..podCIDRs[0]}')).toBe('10.0.1.0/24 10.0.2.0/24');
  });

  await step("a firewall has to allow Cilium's tunnel", async () => {
    await sh('ssh b iptables -I INPUT -p udp --dport 8472 -j DROP');
    expect(await sh('kubectl exec client -- timeout 3 wget -qO- web 2>&1 || true')).not.toContain('nginx');
    await sh('ssh b iptables -D INPUT 1');
    expect(await visit()).toContain('nginx');
  });

  await step('Services and policies survive a resume and a power loss', async () => {
    await settle(lab.snapshots.restore((await settle(lab.snapshots.take())).id));
    expect(await visit()).toContain('nginx');
    await sh(`${DENY}; sleep 2`);
    expect(await visit()).toContain('timed out');
    await student.powerOff('a');
    await student.powerOn('a');
    await sh('sleep 60; kubectl wait --for=condition=Ready pod/web');
    expect(await visit()).toContain('timed out');
    await sh('kubectl delete networkpolicy deny');
    await reachesWeb();
  });

  await step('an edited calico.yaml replaces it, with its own pool', async () => {
    await sh('helm uninstall cilium -n kube-system; for node in a b; do ssh $node rm /etc/cni/net.d/05-cilium.conflist; done');
    await sh(`ssh a kubeadm init phase addon kube-proxy; curl -sO https://docs.projectcalico.org/manifests/calico.yaml
      sed -i 's/# - name: CALICO_IPV4POOL_CIDR/- name: CALICO_IPV4POOL_CIDR/; s|#   value: "192.168.0.0/16"|  value: "172.20.0.0/24"|' calico.yaml
      sed -i 's/# - {name: IP_AUTO/- {name: IP_AUTO/' calico.yaml; kubectl apply -f calico.yaml
      kubectl rollout status -n kube-system daemonset/calico-node; for node in b a; do ssh $node reboot; done; sleep 60`);
    await reachesWeb();
    expect(await sh('kubectl get pods -o jsonpath={..podIP}')).toMatch(/^172\.20\.0\.3\d 172\.20\.0\.\d$/);
    expect(await sh('kubectl logs -n kube-system daemonset/calico-node')).toContain('IP_AUTODETECTION_METHOD=interface=eth0 has no effect');
    await sh(`${DENY}; sleep 2`);
    expect(await visit()).toContain('timed out');
  });

  await step("calicoctl shows the pool, and Calico's own policies come with a warning", async () => {
    await sh('curl -sLo ctl https://github.com/projectcalico/calico/releases/latest/download/calicoctl-linux-amd64; chmod +x ctl');
    expect(await sh('./ctl get ippools')).toMatch(/default-ipv4-ippool +172\.20\.0\.0\/24/);
    const policy = 'apiVersion: projectcalico.org/v3\\nkind: GlobalNetworkPolicy\\nmetadata: {name: all}';
    expect(await sh(`printf '${policy}' | ./ctl apply -f - 2>&1`)).toContain(
      "Warning: the lab doesn't simulate Calico's GlobalNetworkPolicy",
    );
  });
});

test("a prebuilt cluster keeps its network while Calico's chart is installed and removed", async () => {
  const student = await resumedCluster('plugins', { controlPlanes: 1, workers: 1 });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, LIMIT_MS);
  await sh(`helm repo add projectcalico https://docs.tigera.io/calico/charts
    helm install calico projectcalico/tigera-operator --version v3.28.1 -n tigera-operator --create-namespace; sleep 30`);
  expect(await sh('kubectl get tigerastatus')).toMatch(/apiserver +True.*\ncalico +True/);
  expect(await sh('kubectl logs -n calico-system daemonset/calico-node')).toContain('This node came with a pod network');
  await sh('helm uninstall calico -n tigera-operator; kubectl wait --for=delete namespace/calico-system --timeout=2m');
  await sh('kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web');
});

test("Cilium skips the machines' network in a pod range that contains it", async () => {
  const student = await bootedCluster('wide range', { controlPlanes: 0, workers: 0, hosts: ['a'] });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, LIMIT_MS);
  expect(await sh(`ssh a '${PREPARE}; kubeadm init --pod-network-cidr 10.0.0.0/8' 2>&1`)).toContain('[WARNING PodSubnet]');
  await sh(`mkdir -p .kube; scp a:/etc/kubernetes/admin.conf .kube/config; sleep 20
    helm install cilium cilium --repo https://helm.cilium.io -n kube-system; kubectl wait --for=condition=Ready node/a --timeout=2m`);
  expect(await sh('kubectl get node/a ciliumnode/a -o jsonpath={..podCIDRs[0]}')).toBe('10.0.0.0/24 10.0.1.0/24');
});

test("Weave Net's old URL starts a network with policies, and says that the project has ended", async () => {
  const student = await bootedCluster('weave', { controlPlanes: 0, workers: 0, hosts: ['a'] });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, LIMIT_MS);
  await sh(`ssh a '${PREPARE}; kubeadm init'; mkdir -p .kube; scp a:/etc/kubernetes/admin.conf .kube/config`);
  const url = String.raw`https://cloud.weave.works/k8s/net?k8s-version=$(kubectl version | base64 | tr -d '\n')`;
  expect(await sh(`kubectl apply -f "${url}&env.IPALLOC_RANGE=172.30.0.0/16&env.WEAVE_MTU=1337&password-secret=key" 2>&1`)).toMatch(
    /no longer exists outside the lab.*\n.*password-secret has no effect/,
  );
  await sh(`kubectl wait --for=condition=Ready node/a --timeout=2m; sleep 10
    ${runOn('a', 'web --image=nginx')}; ${runOn('a', 'client --image=busybox -- sleep infinity')}
    kubectl wait --for=condition=Ready pod --all --timeout=2m`);
  const address = await sh('kubectl get pod web -o jsonpath={.status.podIP}');
  expect(address).toMatch(/^172\.30\.0\./);
  const visit = `kubectl exec client -- wget -qO- -T 2 ${address} 2>&1 || true`;
  expect(await sh(visit)).toContain('nginx');
  expect(await sh(`${DENY}; sleep 2; ${visit}`)).toContain('timed out');
  expect(await sh('kubectl logs -n kube-system daemonset/weave-net -c weave')).toMatch(/no longer maintained.*\n.*WEAVE_MTU has no effect/);
  expect((await sh('kubectl events -n kube-system')).match(/Warning +LabLimitation.*no longer maintained/g)).toHaveLength(1);
});
