/** The hints that a terminal adds to "command not found", for tools that courses use but that are missing from this machine. */

type Hints = readonly (readonly [names: string, hint: (name: string) => string])[];

const INSTALL_HELM = 'curl -fsSL https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-4 | bash';

const ON_WORKSTATION: Hints = [
  [
    'systemctl journalctl crictl ctr kubelet containerd iptables iptables-restore iptables-save ipvsadm nft service reboot poweroff shutdown halt',
    (name) => `${name} is on the nodes. Log in to one with "ssh NODE"; "kubectl get nodes" lists them.`,
  ],
  [
    'docker-compose podman-compose',
    () => `The lab doesn't simulate Compose. Write a Deployment and a Service for each of its services, and use "kubectl apply".`,
  ],
  ['buildah nerdctl', (name) => `The lab doesn't simulate ${name}. Build and push images with docker. The nodes have crictl.`],
  [
    'kind k3d',
    (name) =>
      `The lab doesn't simulate ${name}. It already has a cluster, so use kubectl without --context, and "minikube image load" for your images.`,
  ],
  [
    'k3s microk8s eksctl gcloud aws az',
    (name) => `The lab doesn't simulate ${name}. It already has a cluster, so use kubectl without --context.`,
  ],
  ['kubectx kubens', () => 'Use "kubectl config use-context NAME" and "kubectl config set-context --current --namespace=NAME".'],
];

const ON_NODE: Hints = [
  ['docker podman buildah nerdctl', () => `The nodes run containerd, so try "crictl ps". Build images with docker on the workstation.`],
  ['helm', () => `helm is on the workstation. To install it here, run "${INSTALL_HELM}".`],
  ['minikube kustomize benchmark', (name) => `${name} is on the workstation. Type "exit" to return there.`],
];

const lacks = (advice: string) => (name: string) => `The lab doesn't simulate ${name}. ${advice}`.trim();

const installs = (packageName?: string) => (name: string) => `Install it with "sudo apt-get install ${packageName ?? name}".`;

const EVERYWHERE: Hints = [
  ['etcd', installs('etcd-server')],
  ['etcdctl etcdutl', installs('etcd-client')],
  ['add-apt-repository', installs('software-properties-common')],
  ['containerd runc conntrack ipvsadm haproxy keepalived nginx ufw sshpass git socat unzip tree file', installs()],
  ['htpasswd', installs('apache2-utils')],
  ['kubeadm kubelet kubectl crictl', () => 'Install it from the apt repository at pkgs.k8s.io, or download its official release.'],
  [
    'kube-apiserver kube-controller-manager kube-scheduler kube-proxy',
    (name) => `Download it from https://dl.k8s.io/VERSION/bin/linux/amd64/${name}`,
  ],
  [
    'cilium',
    () =>
      'Install it with "curl -L https://github.com/cilium/cilium-cli/releases/latest/download/cilium-linux-amd64.tar.gz | sudo tar xz -C /usr/local/bin".',
  ],
  ['calicoctl', () => 'Use kubectl, or download https://github.com/projectcalico/calico/releases/latest/download/calicoctl-linux-amd64'],
  ['hubble', lacks('It records no network flows.')],
  ['firewall-cmd', lacks('Its machines start with every port open. To filter packets, use ufw or iptables.')],
  ['setenforce getenforce sestatus semanage setsebool', () => "The lab's machines run Debian, which has no SELinux. Skip this step."],
  ['netplan nmcli ifup ifdown', lacks('Each machine already has a fixed address on eth0, which "ip address" shows. Skip this step.')],
  ['update-alternatives', lacks('Each program exists in only one variant. Skip this step.')],
  ['update-grub grub-mkconfig update-initramfs', lacks('Its machines have no boot loader, and already use cgroup v2. Skip this step.')],
  ['dpkg-reconfigure locale-gen localectl', lacks('Its machines always use UTC and UTF-8. Skip this step.')],
  ['newgrp', lacks('Log in again to use a new group.')],
  ['visudo', lacks('Its sudo asks for no password. Skip this step.')],
  ['lsblk blkid fdisk', lacks('Each machine has one disk, which "df -h" shows.')],
  ['crontab', lacks('To run a command at boot, enable a systemd unit.')],
  ['ntpdate ntpq hwclock', lacks("It keeps the machines' clocks synchronized. Skip this step.")],
  ['crm crm_mon pcs corosync corosync-keygen ucarp', lacks('For a virtual IP, use keepalived or kube-vip.')],
  ['logrotate rsyslogd', lacks('Services log to the journal, which "journalctl -u UNIT" shows. Skip this step.')],
  ['mkpasswd', lacks('No login needs a password hash. Skip this step.')],
  ['ll', () => 'On Ubuntu, ll is an alias for "ls -alF".'],
  ['addgroup', lacks('Use groupadd.')],
  ['modinfo', lacks('Use modprobe and lsmod.')],
  ['cfssl cfssljson', installs('golang-cfssl')],
  ['exportfs showmount', lacks('The storage add-on has an NFS server, which pods can mount.')],
  ['code gedit emacs notepad', () => 'Use "edit FILE", nano or vi.'],
  ['gh svn', lacks('Download the files yourself, and drop them on this page.')],
  ['python python2 python3 pip pip3 pipx perl ruby gem php node npm npx yarn', lacks('Scripts can use bash, awk, sed, jq and yq.')],
  ['go gcc cc g++ make cargo rustc java javac mvn gradle dotnet', lacks("It can't build programs or run compiled ones.")],
  ['easyrsa keytool certbot mkcert', lacks('Use openssl for keys and certificates.')],
  ['update-ca-certificates', lacks('It has no system trust store, so give the CA to each client, as in "curl --cacert FILE".')],
  ['snap', lacks(`Its machines use apt-get. For Helm, run "${INSTALL_HELM}".`)],
  ['brew yum dnf zypper', lacks('Its machines use apt-get.')],
  ['ab hey wrk siege', lacks('To generate load, run curl or wget in a loop.')],
  ['k9s stern kompose skaffold tilt telepresence istioctl linkerd argocd flux velero terraform ansible', lacks('')],
  ['cosign trivy falco kube-bench kubesec strace gdb nmap mtr tshark tmux screen', lacks('')],
];

const hintIn =
  (hints: Hints) =>
  (name: string): string | undefined =>
    [...hints, ...EVERYWHERE].find(([names]) => names.split(' ').includes(name))?.[1](name);

export const workstationHint = hintIn(ON_WORKSTATION);
export const nodeHint = hintIn(ON_NODE);
