/** The packages that a machine needs to know when it boots. Every start downloads this file, so others belong in full-catalog.ts. */
import { RESOLVED_FILES } from '#host';
import { PROGRAMS_BY_PACKAGE } from '#program-index';
import { CONTAINERD_VERSION, etcdVersionOf, type Release } from '#releases';
import { VENDOR_UNITS } from '#systemd';
import { APPARMOR_FILES, BASE_SERVICES } from './base-services.ts';
import { HAPROXY_FILES, KEEPALIVED_FILES } from './load-balancers.ts';
import type { Package } from './package.ts';
import { CONTAINERD_UNIT, KUBEADM_DROP_IN, KUBELET_UNIT } from './unit-texts.ts';

export const RUNC_VERSION = '1.3.0';
export const KUBERNETES_REVISION = '-1.1';
export const CONTAINERD_PROGRAMS: readonly string[] = ['containerd', 'containerd-shim-runc-v2', 'ctr'];
export const CNI_PLUGINS: readonly string[] =
  'bandwidth bridge dhcp dummy firewall host-device host-local ipvlan loopback macvlan portmap ptp sbr static tap tuning vlan vrf'
    .split(' ')
    .map((name) => `cni/${name}`);

const programsIn = (name: string): readonly string[] => PROGRAMS_BY_PACKAGE[name] ?? [];

/** Parses a table of packages. Each row has the name with its aliases, the version, the description, and a placeholder's program. */
const parseRows = (rows: string): Package[] =>
  rows
    .trim()
    .split('\n')
    .map((row) => {
      const [names = '', version = '', about = '', placeholder] = row.split('; ');
      const [name = '', ...aliases] = names.split(' ');
      return { name, aliases, version, programs: placeholder ? [placeholder] : programsIn(name), about };
    });

const ESSENTIAL = `
apt; 2.6.1; Installs, upgrades and removes software
bash; 5.2.15-2+b8; The standard shell
coreutils; 9.1-1; Basic commands for files and text
diffutils; 1:3.8-4; Compares files
dpkg; 1.21.22; Keeps the list of installed packages
findutils; 4.9.0-4; Finds files and runs commands on them
grep; 3.8-5; Searches text
gzip; 1.12-1; Compresses files
mawk gawk; 1.3.4.20200120-3.1; Processes text by fields
sed; 4.9-1; Edits a stream of text
tar; 1.34+dfsg-1.2+deb12u1; Packs and unpacks archives
util-linux mount; 2.38.1-5+deb12u3; Basic commands for the system`;

const STANDARD = `
apt-transport-https; 2.6.1; Empty, because apt handles HTTPS itself
bash-completion; 1:2.11-6; Completes arguments when you press Tab
bc; 1.07.1-3; Calculates with any precision
binutils; 2.40-2; Examines binary files
bsdextrautils bsdmainutils; 2.38.1-5+deb12u3; Formats columns and bytes
ca-certificates; 20230311+deb12u1; Root certificates that TLS clients trust
curl; 7.88.1-10+deb12u12; Sends HTTP requests and downloads files
dnsutils bind9-dnsutils bind9-host bind-tools; 1:9.18.33-1~deb12u2; Queries name servers
gettext-base gettext gettext-envsubst; 0.21-12; Fills variables into text
gnupg gnupg1 gnupg2 gnupg-agent gpg-agent dirmngr; 2.2.40-1.1; The full set of OpenPGP programs
gpg; 2.2.40-1.1; Checks signatures and converts keys
iproute2; 6.1.0-3; ip and ss, for addresses, routes and sockets
iputils-ping inetutils-ping iputils; 3:20221126-1; Tests whether a host responds
jq; 1.6-2.1+deb12u1; Queries and reshapes JSON
less; 590-2.1~deb12u2; Shows text one screen at a time
libseccomp2; 2.5.4-1+deb12u1; Library that filters system calls
lsb-release; 12.0-1; Prints the distribution's name and version
man-db; 2.11.2-2; Provides the man command
nano; 7.2-1+deb12u1; Simple text editor
net-tools; 2.10-0.1+deb12u2; The older network commands
netcat-openbsd netcat netcat-traditional ncat nmap-ncat; 1.219-1; Opens and accepts TCP connections
openssh-client; 1:9.2p1-2+deb12u6; Logs in to other machines
openssl; 3.0.16-1~deb12u1; Creates and inspects keys and certificates
procps; 2:4.0.2-3; Shows and signals processes
psmisc; 23.6-1; Signals processes by name
sudo; 1.9.13p3-1+deb12u2; Runs a command as another user
tcpdump; 4.99.3-1; Captures and prints packets
telnet inetutils-telnet busybox-extras; 0.17+2.4-2; Connects a terminal to a port
traceroute; 1:2.1.2-1; Shows the path to a host
tzdata; 2025b-0+deb12u1; Time zones
vim vim-tiny vim-nox; 2:9.0.1378-2+deb12u2; Modal text editor
wget; 1.21.3-1+deb12u1; Downloads files
xxd; 2:9.0.1378-2+deb12u2; Converts to and from hexadecimal
yq; 4.53.2-1; Queries and edits YAML files`;

const ESSENTIAL_ON_SERVERS = `
openssh-server ssh; 1:9.2p1-2+deb12u6; Accepts SSH logins
systemd; 252.38-1~deb12u1; Boots the machine and supervises its services`;

const OPTIONAL = `
apache2-utils; 2.4.62-1~deb12u2; htpasswd, for the users of a web server
conntrack conntrack-tools; 1:1.4.7-1+b2; Lists and deletes tracked connections
file; 1:5.44-3; Guesses the types of files
golang-cfssl cfssl; 1.2.0+git20160825.89.7fb22c8-3.1+b7; Creates keys and certificates from JSON files
git git-core; 1:2.39.5-0+deb12u2; Clones repositories
iptables; 1.8.9-2; Edits firewall and address translation rules
ipvsadm; 1:1.31-1+b1; Shows and edits IPVS load balancing rules
kmod; 30+20221128-1; Loads and lists kernel modules
lsof; 4.95.0-1; Lists open sockets
nfs-common; 1:2.6.2-4+deb12u1; Empty, because the lab mounts NFS volumes without it
nftables; 1.0.6-2+deb12u2; nft, the successor to iptables
socat; 1.7.4.4-2; Relays data between two connections
sshpass; 1.09-1+b1; Runs ssh or scp, which need no password in the lab
sysstat; 12.6.1-1; Reports disk activity
tree; 2.1.0-1; Draws a directory tree
unzip; 6.0-28; Unpacks ZIP archives
software-properties-common; 0.99.30-4.1~deb12u1; Adds sources for apt`;

/**
 * Placeholder packages that guides commonly install, so that apt doesn't fail on them. Their programs only print that they aren't
 * simulated.
 */
export const UNSIMULATED: readonly Package[] = parseRows(`
arptables; 0.0.5-4; Filters ARP packets; arptables
bridge-utils; 1.7.1-1; Configures bridges; brctl
ebtables; 2.0.11-5; Filters Ethernet frames; ebtables
ethtool; 1:6.1-1; Configures network cards; ethtool
htop; 3.2.2-2; Shows processes; htop
ipset; 7.17-1; Keeps sets of addresses for the firewall; ipset
rsync; 3.2.7-1+deb12u2; Copies files between machines; rsync
tmux; 3.3a-3; Runs several terminals in one; tmux`).map((each) => ({ ...each, note: `The lab doesn't simulate ${each.programs![0]!}.` }));

const essential = (rows: string): Package[] => parseRows(rows).map((each) => ({ ...each, isEssential: true }));

/** The packages that are preinstalled on every machine. */
export const BASE_PACKAGES: readonly Package[] = [...essential(ESSENTIAL), ...parseRows(STANDARD)];

const ETCD_UNIT = `[Unit]
Description=etcd key-value store
After=network.target

[Service]
Type=notify
Environment=ETCD_NAME=%H
Environment=ETCD_DATA_DIR=/var/lib/etcd/default
EnvironmentFile=-/etc/default/etcd
ExecStart=/usr/bin/etcd $DAEMON_ARGS
Restart=on-abnormal

[Install]
WantedBy=multi-user.target
`;

const RESOLVED_UNIT = `[Unit]
Description=Network Name Resolution

[Service]
ExecStart=/usr/lib/systemd/systemd-resolved
Restart=always

[Install]
WantedBy=sysinit.target
`;

const APPARMOR: Package = {
  ...parseRows('apparmor apparmor-utils; 3.0.8-3; Loads and lists AppArmor profiles')[0]!,
  files: APPARMOR_FILES,
};

const RESOLVED: Package = {
  name: 'systemd-resolved',
  version: '252.38-1~deb12u1',
  about: 'Local name server, which Ubuntu runs by default',
  programs: ['systemd-resolved'],
  directory: '/usr/lib/systemd',
  files: { [`${VENDOR_UNITS}/systemd-resolved.service`]: RESOLVED_UNIT },
  links: { '/etc/resolv.conf': RESOLVED_FILES.stub },
  depends: ['systemd'],
  unit: { name: 'systemd-resolved', starts: true },
  note: "The lab's systemd-resolved answers only from /etc/hosts. It has no resolved.conf or resolvectl.",
};

/** Debian's containerd looks for CNI plugins only in /usr/lib/cni, and Ubuntu's in /opt/cni/bin. Guides for either work with this one. */
const DEBIAN_CONTAINERD_CONFIG = `version = 2

[plugins."io.containerd.grpc.v1.cri".cni]
  # The lab added /opt/cni/bin, where pod networks install their plugins. On a real Debian machine, you have to add it.
  bin_dirs = ["/opt/cni/bin", "/usr/lib/cni"]
  conf_dir = "/etc/cni/net.d"
`;

const newerThanDebian = (name: string, debian: string, version: string): Pick<Package, 'version' | 'note'> => ({
  version: `${version}-1`,
  note: `Debian 12 has ${name} ${debian}. The lab installs ${version} instead.`,
});

function etcdPackages(release: Release): Package[] {
  const shared = { ...newerThanDebian('etcd', '3.4.23', etcdVersionOf(release).version), versionPrefix: '' };
  return [
    { ...shared, name: 'etcd-client', about: 'etcdctl, for reading and managing etcd', programs: programsIn('etcd-client') },
    {
      ...shared,
      name: 'etcd-server',
      aliases: ['etcd'],
      about: 'Replicated key-value store',
      programs: ['etcd'],
      files: {
        [`${VENDOR_UNITS}/etcd.service`]: ETCD_UNIT,
        '/etc/default/etcd': "# Set etcd's flags here as variables, such as ETCD_LISTEN_CLIENT_URLS.\n",
      },
      depends: ['etcd-client', 'systemd'],
      unit: { name: 'etcd', starts: true },
    },
  ];
}

function runtimePackages({ cniPlugins }: Release): Package[] {
  const containerd = (configuration: string) => ({
    about: 'Pulls images and runs containers',
    files: { [`${VENDOR_UNITS}/containerd.service`]: CONTAINERD_UNIT, '/etc/containerd/config.toml': configuration },
    unit: { name: 'containerd', starts: true },
  });
  return [
    {
      name: 'containerd',
      ...newerThanDebian('containerd', '1.6.20', CONTAINERD_VERSION),
      ...containerd(DEBIAN_CONTAINERD_CONFIG),
      programs: CONTAINERD_PROGRAMS,
      depends: ['runc', 'kmod', 'systemd'],
    },
    {
      name: 'containerd.io',
      origin: 'docker',
      version: `${CONTAINERD_VERSION}-1`,
      ...containerd('disabled_plugins = ["cri"]\n'),
      programs: [...CONTAINERD_PROGRAMS, 'runc'],
      depends: ['kmod', 'systemd'],
      conflicts: ['containerd', 'runc'],
    },
    { name: 'runc', ...newerThanDebian('runc', '1.1.5', RUNC_VERSION), about: 'Starts containers for containerd', programs: ['runc'] },
    {
      name: 'containernetworking-plugins',
      ...newerThanDebian('the CNI plugins', '1.1.1', cniPlugins),
      about: 'CNI plugins that connect containers to the network',
      programs: CNI_PLUGINS,
      directory: '/usr/lib/cni',
    },
  ];
}

const loadBalancerPackages = (): Package[] =>
  [
    {
      name: 'haproxy',
      version: '2.6.12-1+deb12u2',
      about: 'Balances TCP and HTTP traffic',
      files: HAPROXY_FILES,
      setUp: 'getent passwd haproxy > /dev/null || useradd -r -d /var/lib/haproxy -s /usr/sbin/nologin haproxy',
      note: 'Debian starts haproxy at once. After you edit haproxy.cfg, run: systemctl restart haproxy',
    },
    { name: 'keepalived', version: '1:2.2.7-1+b2', about: 'Moves a virtual IP between machines', files: KEEPALIVED_FILES },
  ].map((each) => ({ ...each, programs: [each.name], depends: ['systemd'], unit: { name: each.name, starts: true } }));

export function kubernetesPackages({ version, minor, cniPlugins }: Release): Package[] {
  const at = (number: string) => ({ origin: 'kubernetes', version: number + KUBERNETES_REVISION }) as const;
  const released = { ...at(version.slice(1)), versionPrefix: 'v' };
  return [
    {
      ...released,
      ...at(`${minor}.0`),
      name: 'cri-tools',
      about: 'crictl, for inspecting the containers on a node',
      programs: programsIn('cri-tools'),
    },
    {
      ...released,
      name: 'kubeadm',
      about: 'Sets up, joins and upgrades cluster nodes',
      programs: programsIn('kubeadm'),
      files: { [`${VENDOR_UNITS}/kubelet.service.d/10-kubeadm.conf`]: KUBEADM_DROP_IN },
      depends: ['cri-tools'],
    },
    { ...released, name: 'kubectl', about: 'Sends your commands to the Kubernetes API', programs: programsIn('kubectl') },
    {
      ...released,
      name: 'kubelet',
      about: 'Runs the pods that are assigned to a node',
      programs: ['kubelet'],
      files: {
        [`${VENDOR_UNITS}/kubelet.service`]: KUBELET_UNIT,
        '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=\n',
        '/etc/kubernetes/manifests/.kubelet-keep': '',
      },
      depends: ['iptables', 'kubernetes-cni', 'systemd'],
      unit: { name: 'kubelet', starts: false },
    },
    {
      ...at(cniPlugins),
      name: 'kubernetes-cni',
      about: 'CNI plugins that connect pods to the network',
      programs: CNI_PLUGINS,
      directory: '/opt/cni/bin',
    },
  ];
}

/** Returns these packages by name, in the version that goes with this release of Kubernetes. */
export const bootCatalog = (release: Release): ReadonlyMap<string, Package> =>
  new Map(
    [
      ...BASE_PACKAGES,
      ...essential(ESSENTIAL_ON_SERVERS),
      ...parseRows(OPTIONAL),
      ...UNSIMULATED,
      RESOLVED,
      APPARMOR,
      ...BASE_SERVICES,
      ...etcdPackages(release),
      ...runtimePackages(release),
      ...loadBalancerPackages(),
      ...kubernetesPackages(release),
    ].map((each) => [each.name, each]),
  );
