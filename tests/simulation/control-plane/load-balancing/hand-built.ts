/** Builds a highly available cluster on blank machines, with the commands that an administrator would type. */
import { REPOSITORY } from '../../../current-release.ts';
import { bootedCluster, hereDocument, type Student } from '../../student.ts';

export const FRONTS = ['services', 'static pods', 'kube-vip'] as const;
export type Front = (typeof FRONTS)[number];

export const NODES = ['cp-1', 'cp-2', 'cp-3'];
export const VIRTUAL_IP = '10.0.0.200';
const MANIFESTS = '/etc/kubernetes/manifests';

const INSTALL = `echo net.ipv4.ip_forward=1 > /etc/sysctl.d/forward.conf
sysctl --system
curl -fsSL ${REPOSITORY}/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg
echo 'deb [signed-by=/etc/apt/keyrings/k8s.gpg] ${REPOSITORY}/ /' > /etc/apt/sources.list.d/k8s.list
apt-get update
apt-get install -y containerd kubelet kubeadm kubectl
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > /etc/containerd/config.toml
systemctl restart containerd`;

const HAPROXY = `listen api
  bind :8443
  option redispatch
  option httpchk GET /readyz
  timeout connect 2s
  timeout client 1m
  timeout server 1m
  default-server check check-ssl verify none on-marked-down shutdown-sessions
${NODES.map((name) => `  server ${name} ${name}:6443`).join('\n')}`;

const KEEPALIVED = `vrrp_script api {
  script "curl -fk https://localhost:8443/livez"
  interval 5
  weight -20
  fall 3
}
vrrp_instance api {
  interface eth0
  virtual_router_id 9
  virtual_ipaddress {
    ${VIRTUAL_IP}
  }
  track_script {
    api
  }
}`;

const CONFIGURE = `mkdir -p /etc/haproxy /etc/keepalived
${hereDocument('/etc/haproxy/haproxy.cfg', HAPROXY)}
${hereDocument('/etc/keepalived/keepalived.conf', KEEPALIVED)}`;

function staticPod(name: string, image: string): string {
  const volumeMounts = [{ name, mountPath: `/usr/local/etc/${name}` }];
  const containers = [{ name, image, volumeMounts, securityContext: { capabilities: { add: ['NET_ADMIN'] } } }];
  const spec = { hostNetwork: true, containers, volumes: [{ name, hostPath: { path: `/etc/${name}` } }] };
  return hereDocument(
    `${MANIFESTS}/${name}.yaml`,
    JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'kube-system' }, spec }),
  );
}

const SETUP: Readonly<Record<Front, string>> = {
  services: `apt-get update\napt-get install -y haproxy keepalived\n${CONFIGURE}\nsystemctl reload haproxy\nsystemctl start keepalived`,
  'static pods': [CONFIGURE, staticPod('haproxy', 'haproxy:3.0-alpine'), staticPod('keepalived', 'osixia/keepalived:2.0.20')].join('\n'),
  'kube-vip': `image=ghcr.io/kube-vip/kube-vip:$(curl -s https://api.github.com/repos/kube-vip/kube-vip/releases/latest | jq -r .tag_name)
ctr image pull $image
ctr run --rm --net-host $image once /kube-vip manifest pod --arp --controlplane --leaderElection --address ${VIRTUAL_IP} > ${MANIFESTS}/kube-vip.yaml`,
};

export async function handBuiltCluster(seed: string, front: Front): Promise<{ student: Student; hosts: string[] }> {
  const balancers = front === 'services' ? ['lb-1', 'lb-2'] : NODES;
  const hosts = [...new Set([...NODES, ...balancers])];
  const student = await bootedCluster(seed, { controlPlanes: 0, workers: 0, hosts });
  const on = (host: string, script: string): Promise<string> =>
    student.sh(`ssh ${host} 'cat > step.sh; bash -e step.sh' <<'SCRIPT'\n${script}\nSCRIPT`, 300_000);
  for (const host of NODES) await on(host, INSTALL);
  for (const host of balancers) await on(host, SETUP[front]);
  if (front === 'kube-vip') await on('cp-1', `sed -i '/ path:/s/admin/super-admin/' ${MANIFESTS}/kube-vip.yaml`);
  const output = await on(
    'cp-1',
    `kubeadm init --upload-certs --control-plane-endpoint ${VIRTUAL_IP}:${front === 'kube-vip' ? 6443 : 8443}`,
  );
  const [join] = /kubeadm join[^]*?--certificate-key \w+/.exec(output)!;
  for (const host of NODES.slice(1)) await on(host, join);
  await student.sh('mkdir -p ~/.kube && scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config');
  return { student, hosts };
}
