/**
 * The standard files of a Debian machine that administrators inspect: OS details, /proc and /sys entries, and the container runtime's
 * settings.
 */
import type { management } from '#contracts';
import { FileError, KERNEL_PARAMETERS, systemUuidOf, type Files, type MachineFacts } from '#host';
import { writeFiles, type GeneratedFile } from '#kubeadm';
import {
  containerdConfiguration,
  enableSwap,
  fstabSwap,
  loadBootModules,
  loadBootProfiles,
  OPENSSL_CONFIG,
  OPENSSL_CONFIG_TEXT,
  SSHD_CONFIG,
  SSHD_CONFIG_TEXT,
  staticHostname,
  swapsText,
} from '#node-tools';
import { applySysctlFiles, DEBIAN_GROUPS, DEBIAN_USERS } from '#shell';
import { tuningParameters } from './tuning-parameters.ts';

const KIB = 1024;
/** kube-proxy sets nf_conntrack_max to this times the number of CPUs. */
const CONNTRACK_PER_CPU = 32_768;
/** Marks that the node's packages and settings have been installed. From then on, a file that an administrator deletes stays deleted. */
const INSTALLED = '/var/lib/cloud/instance/node-installed';
/** The same marker for a blank machine. */
const HOST_INSTALLED = '/var/lib/cloud/instance/host-installed';

const OS_RELEASE = `PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
VERSION_CODENAME=bookworm
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;

const CRICTL_CONFIG = `runtime-endpoint: unix:///run/containerd/containerd.sock
image-endpoint: unix:///run/containerd/containerd.sock
timeout: 10
debug: false
`;

const cpuText = (cpus: number): string =>
  Array.from(
    { length: cpus },
    (_, at) =>
      `processor\t: ${at}\nvendor_id\t: GenuineIntel\nmodel name\t: Virtual CPU\ncpu MHz\t\t: 2600.000\ncache size\t: 16384 KB\nphysical id\t: 0\nsiblings\t: ${cpus}\ncore id\t\t: ${at}\ncpu cores\t: ${cpus}\n\n`,
  ).join('');

function memoryText(bytes: number): string {
  const total = Math.floor(bytes / KIB);
  const rows = {
    MemTotal: total,
    MemFree: Math.floor(total * 0.6),
    MemAvailable: Math.floor(total * 0.8),
    Buffers: 40_960,
    Cached: Math.floor(total * 0.2),
    SwapCached: 0,
    SwapTotal: 0,
    SwapFree: 0,
  };
  return Object.entries(rows)
    .map(([name, value]) => `${`${name}:`.padEnd(16)}${String(value).padStart(8)} kB\n`)
    .join('');
}

/** The contents of /proc and /sys before modules are loaded and the sysctl files are applied. */
export const kernelFiles = ({ hostname, cpus, memoryBytes }: MachineFacts): Readonly<Record<string, string>> => ({
  '/proc/cpuinfo': cpuText(cpus),
  '/proc/meminfo': memoryText(memoryBytes),
  '/proc/swaps': swapsText([]),
  '/proc/version': 'Linux version 6.8.0-60-generic (buildd@lcy02) (gcc 12.2.0) #63 SMP PREEMPT_DYNAMIC\n',
  '/proc/sys/net/ipv4/ip_forward': '0\n',
  '/proc/sys/net/ipv4/ip_nonlocal_bind': '0\n',
  '/proc/sys/vm/swappiness': '60\n',
  '/proc/sys/vm/overcommit_memory': '1\n',
  '/proc/sys/vm/max_map_count': '1048576\n',
  '/proc/sys/vm/panic_on_oom': '0\n',
  '/proc/sys/kernel/panic': '10\n',
  '/proc/sys/kernel/panic_on_oops': '1\n',
  '/proc/sys/kernel/ostype': 'Linux\n',
  '/proc/sys/kernel/osrelease': '6.8.0-60-generic\n',
  '/proc/sys/kernel/hostname': `${hostname}\n`,
  '/proc/sys/kernel/pid_max': '4194304\n',
  '/proc/sys/fs/file-max': '9223372036854775807\n',
  '/proc/sys/fs/inotify/max_user_instances': '8192\n',
  '/proc/sys/fs/inotify/max_user_watches': '524288\n',
  '/proc/sys/net/core/somaxconn': '4096\n',
  '/proc/sys/net/ipv4/conf/all/forwarding': '0\n',
  '/proc/sys/net/ipv4/conf/all/rp_filter': '2\n',
  '/proc/sys/net/ipv4/ip_local_port_range': '32768\t60999\n',
  '/proc/sys/net/ipv6/conf/all/disable_ipv6': '0\n',
  '/proc/sys/net/ipv6/conf/all/forwarding': '0\n',
  '/proc/sys/net/netfilter/nf_conntrack_max': `${CONNTRACK_PER_CPU * cpus}\n`,
  '/sys/fs/cgroup/cgroup.controllers': 'cpuset cpu io memory hugetlb pids rdma misc\n',
  '/sys/module/apparmor/parameters/enabled': 'Y\n',
});

/** The shell completes by itself, so this only loads the user's scripts and defines the function that guides test for. */
const BASH_COMPLETION = `_init_completion() {
    words=("\${COMP_WORDS[@]}")
    cword=$COMP_CWORD
    cur=\${COMP_WORDS[COMP_CWORD]}
    prev=\${COMP_WORDS[COMP_CWORD - 1]}
}
for _script in /etc/bash_completion.d/*; do [ ! -f "$_script" ] || . "$_script"; done
unset _script
`;
const LOAD_BASH_COMPLETION = '. /usr/share/bash-completion/bash_completion\n';

const everywhere: Readonly<Record<string, string>> = {
  '/etc/os-release': OS_RELEASE,
  '/etc/debian_version': '12.11\n',
  '/etc/issue': 'Debian GNU/Linux 12 \\n \\l\n\n',
  '/etc/issue.net': 'Debian GNU/Linux 12\n',
  '/etc/bash_completion': LOAD_BASH_COMPLETION,
  '/etc/profile.d/bash_completion.sh': `[ -z "\${BASH_VERSION-}" ] || ${LOAD_BASH_COMPLETION}`,
  '/usr/share/bash-completion/bash_completion': BASH_COMPLETION,
  '/etc/resolv.conf': '# The data centre has no name server; names of machines are in /etc/hosts.\n',
  '/etc/passwd': DEBIAN_USERS,
  '/etc/group': DEBIAN_GROUPS,
  '/etc/fstab': '/dev/vda1 / ext4 defaults 0 1\n',
};

/** The files that setup guides edit or source. */
const onHosts: Readonly<Record<string, string>> = {
  '/etc/apt/sources.list': 'deb http://deb.debian.org/debian bookworm main\n',
  '/etc/default/grub': '# Boot options have no effect in the lab.\nGRUB_CMDLINE_LINUX_DEFAULT="quiet"\nGRUB_CMDLINE_LINUX=""\n',
  '/etc/profile': '# Settings for all login shells.\n',
  '/etc/security/limits.conf': '# Resource limits have no effect in the lab.\n',
  '/etc/sysctl.conf': '# Uncomment the next line to forward IPv4 packets.\n#net.ipv4.ip_forward=1\n',
  '/root/.bashrc': "# Settings for root's interactive shells.\nalias ll='ls -alF'\n",
};

/** The directories that setup guides add files to. Nothing reads them. */
const HOST_DIRECTORIES = ['/etc/logrotate.d', '/etc/rsyslog.d', '/etc/security/limits.d'];

const MODULES_FILE = '/etc/modules-load.d/k8s.conf';
const SYSCTL_FILE = '/etc/sysctl.d/k8s.conf';

const onNodes: Readonly<Record<string, string>> = {
  '/etc/containerd/config.toml': containerdConfiguration(true),
  '/etc/crictl.yaml': CRICTL_CONFIG,
  [MODULES_FILE]: 'overlay\nbr_netfilter\n',
  [SYSCTL_FILE]:
    'net.bridge.bridge-nf-call-iptables  = 1\nnet.bridge.bridge-nf-call-ip6tables = 1\nnet.ipv4.ip_forward                 = 1\n',
};

const generated = (texts: Readonly<Record<string, string>>): GeneratedFile[] =>
  Object.entries(texts).map(([path, content]) => ({ path, content, mode: 0o644 }));

export const writeMissing = (files: Files, texts: Readonly<Record<string, string>>): void =>
  writeFiles(
    files,
    generated(texts).filter(({ path }) => !files.stat(path, { follow: false })),
  );

/**
 * Writes a node's standard files, once per node. It also enables IP forwarding and br_netfilter in existing files, because nodes saved by
 * older lab versions had both on without such settings.
 */
function installNode(files: Files): void {
  writeMissing(files, onNodes);
  if (!files.readText(MODULES_FILE).includes('br_netfilter')) files.append(MODULES_FILE, '\nbr_netfilter\n');
  if (!files.readText(SYSCTL_FILE).includes('ip_forward')) files.append(SYSCTL_FILE, '\nnet.ipv4.ip_forward = 1\n');
  writeMissing(files, { [INSTALLED]: 'done\n' });
}

const PRODUCT_UUID = '/sys/class/dmi/id/product_uuid';

/** Writes the machine's files that its tools read. It also runs on a resume, because machines saved by earlier lab versions lack them. */
export function provideToolFiles(files: Files, role: management.BootMessage['role'], facts: MachineFacts): void {
  if (files.stat(PRODUCT_UUID)) return;
  try {
    writeMissing(files, {
      [PRODUCT_UUID]: `${systemUuidOf(facts)}\n`,
      [SSHD_CONFIG]: SSHD_CONFIG_TEXT,
      [OPENSSL_CONFIG]: OPENSSL_CONFIG_TEXT,
    });
    files.makeDirectory(`${SSHD_CONFIG}.d`, { recursive: true });
    if (role === 'workstation') files.makeDirectory('/home/student/.ssh', { recursive: true });
    files.makeDirectory('/root/.ssh', { recursive: true, mode: 0o700 });
  } catch (error) {
    // Ignore a file error, such as an administrator's file being in the way. The tools have defaults, so the machine can still start.
    if (!(error instanceof FileError)) throw error;
  }
}

/** Links /var/run to /run. It also runs on a resume. */
export function linkVarRun(files: Files): void {
  try {
    for (const directory of ['/run', '/var']) files.makeDirectory(directory, { recursive: true });
    if (!files.stat('/var/run', { follow: false })) files.symlink('/run', '/var/run');
  } catch (error) {
    // Ignore a file error, such as a full disk. The machine can start without the link, and tries again at its next start.
    if (!(error instanceof FileError)) throw error;
  }
}

/** Sets up /proc, kernel modules, sysctls and swap, as a boot does before services start. It keeps an administrator's changes to files. */
export function provideMachineFiles(files: Files, role: management.BootMessage['role'], facts: MachineFacts): void {
  const isNode = role === 'control-plane' || role === 'worker' || role === 'etcd';
  writeFiles(files, generated(kernelFiles({ ...facts, hostname: staticHostname(files) ?? facts.hostname })));
  if (role === 'host') writeFiles(files, generated(tuningParameters()));
  if (role === 'host' && !files.stat(HOST_INSTALLED)) {
    for (const path of HOST_DIRECTORIES) files.makeDirectory(path, { recursive: true });
    writeMissing(files, { ...onHosts, [HOST_INSTALLED]: 'done\n' });
  }
  // Calico's manifest requires this mount point.
  files.makeDirectory('/sys/fs/bpf', { recursive: true });
  writeMissing(files, {
    ...everywhere,
    '/etc/machine-id': `${facts.machineId}\n`,
    ...(isNode && { '/run/containerd/containerd.sock': '' }),
  });
  if (isNode && !files.stat(INSTALLED)) installNode(files);
  // The load balancer needs IP forwarding, but has no sysctl file that enables it.
  if (!isNode && role !== 'host') files.write(KERNEL_PARAMETERS.ipForward, '1\n');
  loadBootModules(files);
  if (isNode || role === 'host') loadBootProfiles(files);
  applySysctlFiles(files);
  // As on Linux, an entry that can't be enabled doesn't stop the boot. `swapon -a` shows what is wrong with it.
  for (const { path, priority } of fstabSwap(files)) enableSwap(files, path, priority);
  if (role !== 'host') provideRootKubeconfig(files);
}

/** Copies admin.conf for root, as an administrator does after `kubeadm init` or `kubeadm join`. */
export function provideRootKubeconfig(files: Files): void {
  const [admin, own] = ['/etc/kubernetes/admin.conf', '/root/.kube/config'];
  const original = files.stat(admin);
  if (!original || files.stat(own)) return;
  writeFiles(files, [{ path: own, content: files.readText(admin), mode: 0o600 }]);
  // Give the copy the original's modification time, because a newer file would be mistaken for one that the learner wrote.
  files.changeTime(own, original.modifiedMs);
}
