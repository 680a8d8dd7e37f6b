/** Two blank machines get their programs, one from apt and one from release URLs, and form a cluster. */
// @covers src/cluster/lazy/software-pages.ts
// @covers src/cluster/shells
// @covers src/os/shell/programs/system/dpkg.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bootedCluster, type Student } from '../../../student.ts';
import { step } from '../../../step.ts';

let student: Student;
beforeAll(async () => {
  student = await bootedCluster('programs', { controlPlanes: 0, workers: 0, hosts: ['a', 'b'] });
});
afterAll(() => student.lab.close());

const on = (machine: string, script: string): Promise<string> =>
  student.sh(`${machine === 'workstation' ? 'bash -c' : `ssh ${machine}`} '${script}' 2>&1; true`, 300_000);

const github = (repository: string, asset: string): string => `https://github.com/${repository}/releases/download/${asset}`;
const RAW = 'https://raw.githubusercontent.com';
const KUBECTL = 'https://dl.k8s.io/release/v1.34.2/bin/linux/amd64/kubectl';
const CONTAINERD = github('containerd/containerd', 'v2.0.4/containerd-2.0.4-linux-amd64.tar.gz');
const addKubernetes = (minor: string): string => `url=https://pkgs.k8s.io/core:/stable:/v${minor}/deb
  curl -s $url/Release.key | apt-key add -; echo deb $url/ / > /etc/apt/sources.list.d/k.list; apt-get update`;

const INSTALLATION: readonly [string, string, string | RegExp][] = [
  ['a', 'which kubectl kubeadm kubelet etcd etcdctl containerd crictl curl', /^\/usr\/bin\/curl\n$/],
  ['a', `curl -sO ${KUBECTL}; echo "$(curl -s ${KUBECTL}.sha256)  kubectl" | sha256sum --check`, /^kubectl: OK\n$/],
  ['a', 'mv kubectl /usr/local/bin/kc; kc', 'Permission denied'],
  ['a', 'install /usr/local/bin/kc kc; tar czf k.tgz kc; scp k.tgz b:; ssh b "tar xf k.tgz; ./kc version --client"', 'v1.34.2'],
  ['a', 'PATH=/nowhere; ls', 'ls: command not found'],
  ['a', `curl -fsS ${KUBECTL.replace('amd64', 's390x')}`, /only these files[^]*404/],
  [
    'a',
    `wget -q ${github('etcd-io/etcd', 'v3.6.6/{etcd-v3.6.6-linux-arm64.tar.gz,SHA256SUMS}')}; grep arm64 SHA256SUMS | sha256sum -c
    tar xf etcd-*.gz; etcd-v3.6.6-linux-arm64/etcdctl version`,
    /those for amd64[^]*: OK\netcdctl version: 3.6.6/,
  ],
  [
    'a',
    'curl -s https://dl.k8s.io/v1.30.1/kubernetes-server-linux-amd64.tar.gz | tar xz; kubernetes/server/bin/kube-apiserver --version',
    /have Kubernetes 1.30.1[^]*Kubernetes v1.33.13/,
  ],
  ['a', 'apt-get install -y git kubeadm; which git', /Unable to locate package kubeadm\nN: Add the repository.*\n.*install -y git\n$/],
  [
    'a',
    `${addKubernetes('1.31')}; apt-get -s install kubeadm=1.31.2-1.1`,
    /nearest release, 1.33[^]*Inst cri-tools[^]*Inst kubeadm \(1.33.13/,
  ],
  ['a', 'apt-get -s install kubeadm=1.35.2-1.1', 'was not found'],
  ['a', 'apt-get remove -y apt', 'apt is essential'],
  ['a', 'apt-cache search ^etcd', /^etcd-client - .*\netcd-server - .*\n$/],
  ['workstation', 'sudo apt-get -qq install etcd-server; etcdctl put a b', /OK\n$/],
  [
    'workstation',
    'sudo apt-get -qq remove etcd-server; pgrep etcd; which etcd; dpkg -l | grep ^rc; ls /etc/default/etcd',
    /^rc {2}etcd-server.*\n\/etc\/default\/etcd\n$/,
  ],
  ['workstation', 'sudo apt-get -qq purge etcd-server; dpkg -l | grep ^rc; ls /etc/default/etcd', /^ls: .*No such file/],
  [
    'workstation',
    `curl -s ${github('etcd-io/etcd', 'v3.5.9/etcd-v3.5.9-linux-amd64.tar.gz')} | tar xz; etcd-v3.5.9-*/etcd 2>log & sleep 3; etcdctl endpoint status || cat log; kill $!`,
    /2379, \w+, 3.5.21/,
  ],
  [
    'b',
    `which helm cilium; curl -s ${RAW}/helm/helm/main/scripts/get-helm-4 | bash; helm version --short`,
    /^Downloading[^]*: OK\n.*\nv4.2.0/,
  ],
  ['b', `curl -s ${RAW}/helm/helm/main/scripts/get-helm-3 | bash; helm version --short`, /nearest[^]*v4.2.0/],
  ['a', 'curl -s https://get.helm.sh/helm-v3.14.2-linux-amd64.tar.gz | tar xz; linux-amd64/helm version --short', /nearest[^]*v4.2.0/],
  [
    'a',
    `url=https://packages.buildkite.com/helm-linux/helm-debian; curl -s $url/gpgkey | gpg --dearmor > /etc/helm.gpg
    echo deb [signed-by=/etc/helm.gpg] $url/any/ any main > /etc/apt/sources.list.d/helm.list; apt-get update; apt-get -qq install helm; which helm`,
    /\/usr\/bin\/helm\n$/,
  ],
  ['a', 'apt-get -qq install containerd software-properties-common; apt-get -s autoremove containerd', /Remv containerd .*\nRemv runc /],
  ['a', 'add-apt-repository "deb https://download.docker.com/linux/debian $(lsb_release -cs) stable"', 'NO_PUBKEY 7EA0A9C3F273FCD8'],
  [
    'a',
    'curl -s https://download.docker.com/linux/debian/gpg | apt-key add -; apt update; apt install -y containerd.io; dpkg -S /usr/bin/runc',
    /REMOVED:\n {2}containerd runc\n[^]*containerd.io: /,
  ],
  [
    'a',
    `${addKubernetes('1.35')}; apt-get -qq install kubelet kubeadm kubectl; apt-mark hold kubelet; apt-get purge -y "kube*"`,
    'E: Held packages',
  ],
  ['a', 'apt-get purge -y containerd; ls /etc/containerd', /containerd\*\n[^]*config.toml\n$/],
  [
    'a',
    'dpkg -r cri-tools bash nope; echo $?; which crictl',
    /remove nope[^]*essential[^]*kubeadm depends on cri-tools[^]*\n1\n.*crictl\n$/,
  ],
  ['a', 'dpkg --purge kubelet --dry-run; which kubelet', /unrecognized option[^]*bin\/kubelet\n$/],
  ['a', 'dpkg -P cri-tools kubeadm; which crictl kubeadm; apt-get -qq install kubeadm', /^Removing kubeadm .*\nRemoving cri-tools .*\n$/],
  ['b', `wget -q ${CONTAINERD}; curl -s ${CONTAINERD}.sha256sum | sha256sum -c; tar Cxzf /usr/local containerd-2*`, /tar.gz: OK\n$/],
];

test('blank machines get their programs and form a cluster', async () => {
  for (const [machine, script, expected] of INSTALLATION)
    await step(`${machine}: ${script}`, async () => expect(await on(machine, script)).toMatch(expected));

  await step('kubeadm builds a cluster from packages and downloads', async () => {
    const prepare = 'set -e; modprobe br_netfilter; sysctl -w net.ipv4.ip_forward=1';
    const init = `${prepare}; containerd config default > /etc/containerd/config.toml; systemctl restart containerd
    kubeadm init --pod-network-cidr 10.244.0.0/16; install -D /etc/kubernetes/admin.conf .kube/config
    kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml`;
    expect(await on('a', init)).toContain('kube-flannel-ds created');
    const templates = `${RAW}/kubernetes/release/v0.16.2/cmd/krel/templates/latest`;
    const join = `${prepare}; mkdir -p /opt/cni/bin /etc/systemd/system/kubelet.service.d; cd /usr/bin
    curl -s ${github('containernetworking/plugins', 'v1.3.0/cni-plugins-linux-amd64-v1.3.0.tgz')} | tar -C /opt/cni/bin -xz
    curl -s ${github('kubernetes-sigs/cri-tools', 'v1.35.0/crictl-v1.35.0-linux-amd64.tar.gz')} | tar xz
    curl -so runc ${github('opencontainers/runc', 'v1.3.0/runc.amd64')}
    curl -s --remote-name-all https://dl.k8s.io/$(curl -s https://dl.k8s.io/release/stable-1.34.txt)/bin/linux/amd64/kubelet https://dl.k8s.io/v1.35.7/bin/linux/amd64/kubeadm
    chmod +x runc kubelet kubeadm; cd /etc/systemd/system
    curl -s --remote-name-all ${RAW}/containerd/containerd/main/containerd.service ${templates}/kubelet/kubelet.service
    curl -so kubelet.service.d/10-kubeadm.conf ${templates}/kubeadm/10-kubeadm.conf
    systemctl enable --now containerd kubelet; $(ssh a kubeadm token create --print-join-command)`;
    expect(await on('b', join)).toContain('This node has joined');
    expect(await on('a', 'kubectl wait node a b --for condition=Ready --timeout 90s; kubectl get nodes')).toMatch(
      /a +Ready .*v1.35.7\nb +Ready .*v1.34.10/,
    );
  });

  await step('a static pod runs a program from a hostPath volume as its component', async () => {
    const pod = `{apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {hostNetwork: true, volumes: [{name: v, hostPath: {path: /opt}}],
    containers: [{name: c, image: busybox, command: [/opt/etcd], volumeMounts: [{name: v, mountPath: /opt}]}]}}`;
    await student.sh('scp etcd-v3.5.9-*/etcd{,ctl} b:/opt/');
    const script = `mkdir -p /etc/kubernetes/manifests; echo "${pod}" > /etc/kubernetes/manifests/own.yaml; sleep 25; /opt/etcdctl put a b`;
    expect(await on('b', script)).toBe('OK\n');
    const machines = await student.settle(student.lab.machines.list());
    expect(machines.find(({ name }) => name === 'b')!.components.map(({ name }) => name)).toContain('etcd');
  });

  await step('a restore keeps containers running, and a reboot keeps the changes to /usr/bin', async () => {
    const { lab, settle } = student;
    await on('b', 'rm /usr/bin/rev; apt-get -qq remove jq');
    const containers = await on('b', 'crictl ps -q 2>/dev/null');
    expect(containers).toMatch(/^\w+\n/);
    await settle(lab.snapshots.restore((await settle(lab.snapshots.take())).id), 60_000);
    expect(await on('b', 'sleep 5; crictl ps -q 2>/dev/null')).toBe(containers);
    await student.powerOff('b');
    await student.powerOn('b');
    expect(await on('b', 'which rev jq; kubelet --version')).toBe('Kubernetes v1.34.10\n');
  });
});
