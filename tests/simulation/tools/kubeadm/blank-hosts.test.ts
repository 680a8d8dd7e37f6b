/** kubeadm builds a cluster on blank machines, with names, ports, ranges and paths that the lab's own clusters never have. */
// @covers src/cluster/images/flannel-images.ts
// @covers src/tools/kubeadm/commands/init.ts
import { beforeAll, expect, test } from 'vitest';
import { REPOSITORY } from '../../../current-release.ts';
import { bootedCluster, hereDocument, type Student } from '../../student.ts';
import { step } from '../../step.ts';

const HOSTS = ['oak', 'elm'];
const KEY = 'ab'.repeat(32);
const TOKEN = 'forest.0123456789abcdef';
const INIT = `
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens: [{ token: ${TOKEN} }]
certificateKey: ${KEY}
localAPIEndpoint: { bindPort: 7443 }
nodeRegistration: { taints: [], kubeletExtraArgs: [{ name: node-labels, value: bark=rough }] }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: oak
dns: { imageTag: v1.11.1 }
etcd: { local: { dataDir: /srv/store } }
networking: { podSubnet: 10.244.0.0/16, serviceSubnet: 172.20.0.0/20, dnsDomain: forest.test }`;
const JOIN = `
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: { file: { kubeConfigPath: cluster.conf }, tlsBootstrapToken: ${TOKEN} }
nodeRegistration: { taints: [{ key: young, effect: PreferNoSchedule }] }`;

let student: Student;
const on = (host: string, line: string): Promise<string> => student.sh(`ssh ${host} '${line}'`, 300_000);
const kubectl = (line: string): Promise<string> => student.sh(`kubectl --kubeconfig admin.conf ${line}`, 150_000);

beforeAll(async () => {
  student = await bootedCluster('forest', { controlPlanes: 0, workers: 0, hosts: HOSTS });
  for (const host of HOSTS) {
    await on(host, `apt-get update && apt-get install -y curl gpg && curl -s ${REPOSITORY}/Release.key | gpg --dearmor -o /etc/k.gpg`);
    await on(host, `echo "deb [signed-by=/etc/k.gpg] ${REPOSITORY}/ /" > /etc/apt/sources.list.d/k.list`);
    await on(host, 'apt-get update && apt-get install -y kubeadm');
  }
});

test('kubeadm builds a cluster on two blank machines', async () => {
  await step('the preflight checks name what a blank machine lacks', async () => {
    const output = await on('oak', 'kubeadm init 2>&1 || true');
    expect(output.match(/(?<=ERROR )[^\]]+/g)).toEqual(['CRI', 'FileContent--proc-sys-net-ipv4-ip_forward', 'KubeletVersion']);
    expect(output).toContain('kubelet service does not exist');
  });

  await step('init follows its configuration file', async () => {
    for (const host of HOSTS)
      await on(host, 'apt-get install -y containerd kubelet && sysctl -w net.ipv4.ip_forward=1 && modprobe br_netfilter');
    for (const host of HOSTS) await on(host, 'rm -f /etc/containerd/config.toml && systemctl restart containerd');
    await student.sh(hereDocument('init.yaml', INIT));
    await student.sh('scp init.yaml oak:');
    expect(await on('oak', 'kubeadm init --config init.yaml --upload-certs')).toContain('kubeadm join oak:7443');
    await student.sh('scp oak:/etc/kubernetes/admin.conf .');
    await kubectl('apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml');
    await kubectl('-n kube-system rollout status deployment coredns');
    expect(await kubectl('get nodes -l bark=rough -o name')).toBe('node/oak\n');
    expect(await kubectl('run -i lookup --restart=Never --image=busybox -- nslookup kubernetes.default.svc.forest.test')).toMatch(
      /172.20.0.1\n/,
    );
  });

  await step('visitors need a kubeconfig on the workstation', async () => {
    const start = (): Promise<void> => student.settle(student.lab.visitors.start({ name: 'kubernetes' }));
    await expect(start()).rejects.toThrow(/until kubectl works on the workstation .*\.kube\/config/);
    await student.sh('mkdir -p .kube && cp admin.conf .kube/config');
    await start();
    await student.simulation.run(3_000);
    expect(student.lab.visitors.record()).toMatchObject({ visits: [{ periods: [{ state: 'ok' }] }], changes: [{ state: 'ok' }] });
    await student.settle(student.lab.visitors.stop());
    await student.sh('rm .kube/config');
  });

  await step('reset removes the etcd member and the data of a node with another name', async () => {
    await on(
      'elm',
      `kubeadm join oak:7443 --token ${TOKEN} --discovery-token-unsafe-skip-ca-verification --control-plane --certificate-key ${KEY} --node-name spare --apiserver-bind-port 7443`,
    );
    expect(await on('elm', 'ls /srv/store')).toBe('member\n');
    await on('elm', 'kubeadm reset -f');
    expect(await on('elm', 'ls /srv/store')).toBe('');
    await student.simulation.run(5_000);
    expect(await kubectl('delete node spare')).toContain('deleted');
  });

  await step('a worker node joins with a discovery file and its own taints', async () => {
    await kubectl('-n kube-public get configmap cluster-info -o jsonpath={.data.kubeconfig} > cluster.conf');
    await student.sh(hereDocument('join.yaml', JOIN));
    await student.sh('scp cluster.conf join.yaml elm:');
    await on('elm', 'kubeadm join --config join.yaml');
    expect(await kubectl('get node elm -o jsonpath={..taints[*].key}')).toContain('young');
  });
});
