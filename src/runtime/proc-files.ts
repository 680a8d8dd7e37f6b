/** /proc of a container, as far as people read it: what is mounted, the kernel parameters of its pod, the first process. */
import type { Credentials, Kernel, Mount } from '#host';
import { capabilityMask } from './capabilities.ts';
import { textMount } from './root-filesystem.ts';
import type { CreateTaskRequest } from './task.ts';

/** Parameters at their defaults in a fresh namespace. */
const DEFAULT_SYSCTLS: Readonly<Record<string, string>> = {
  'kernel.hostname': '',
  'kernel.msgmax': '8192',
  'kernel.shm_rmid_forced': '0',
  'net.core.somaxconn': '4096',
  'net.ipv4.ip_forward': '1',
  'net.ipv4.ip_local_port_range': '32768\t60999',
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0\t2147483647',
  'net.ipv4.tcp_fin_timeout': '60',
  'net.ipv4.tcp_keepalive_intvl': '75',
  'net.ipv4.tcp_keepalive_probes': '9',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv4.tcp_syncookies': '1',
  'vm.max_map_count': '1048576',
  'vm.overcommit_memory': '1',
};

const mountLine = (device: string, path: string, type: string, access: string): string =>
  `${device} ${path} ${type} ${access},relatime 0 0\n`;

function mountsText({ mounts, security }: CreateTaskRequest): string {
  return [
    mountLine('overlay', '/', 'overlay', security?.readOnlyRootFilesystem ? 'ro' : 'rw'),
    mountLine('proc', '/proc', 'proc', 'rw,nosuid,nodev,noexec'),
    mountLine('tmpfs', '/dev', 'tmpfs', 'rw,nosuid,size=65536k,mode=755'),
    mountLine('sysfs', '/sys', 'sysfs', 'ro,nosuid,nodev,noexec'),
    ...mounts.map(({ containerPath, readOnly, isInMemory }) =>
      mountLine(isInMemory ? 'tmpfs' : '/dev/vda1', containerPath, isInMemory ? 'tmpfs' : 'ext4', readOnly ? 'ro' : 'rw'),
    ),
  ].join('');
}

type Texts = Record<string, string>;

function sysctlTexts({ hostname, sysctls }: CreateTaskRequest): Texts {
  const all = Object.entries({ ...DEFAULT_SYSCTLS, 'kernel.hostname': hostname, ...sysctls });
  return Object.fromEntries(all.map(([name, value]) => [`/${name.replaceAll('.', '/')}`, `${value}\n`]));
}

const machineTexts = (kernel: Kernel, request: CreateTaskRequest): Texts => ({
  '/mounts': mountsText(request),
  '/cpuinfo': Array.from({ length: kernel.facts.cpus }, (_, at) => `processor\t: ${at}\nmodel name\t: Virtual CPU\n\n`).join(''),
  '/meminfo': `MemTotal:       ${String(Math.floor(kernel.facts.memoryBytes / 1024)).padStart(8)} kB\n`,
  '/version': 'Linux version 6.8.0-60-generic (buildd@lcy02) (gcc 13.3.0) #63-Ubuntu SMP PREEMPT_DYNAMIC\n',
  '/loadavg': '0.00 0.00 0.00 1/64 1\n',
});

function firstProcessTexts(request: CreateTaskRequest, { uid, gid, groups }: Credentials, held: readonly string[]): Texts {
  const mask = capabilityMask(held);
  const own = uid === 0 ? mask : capabilityMask([]);
  return {
    '/cmdline': request.argv.map((word) => `${word}\0`).join(''),
    '/comm': `${(request.argv[0] ?? '').split('/').at(-1)!.slice(0, 15)}\n`,
    '/environ': Object.entries(request.env)
      .map(([name, value]) => `${name}=${value}\0`)
      .join(''),
    '/status': `Name:\t${request.name}\nState:\tS (sleeping)\nPid:\t1\nPPid:\t0\nUid:\t${uid}\t${uid}\t${uid}\t${uid}\nGid:\t${gid}\t${gid}\t${gid}\t${gid}\nGroups:\t${groups.join(' ')} \nCapInh:\t0000000000000000\nCapPrm:\t${own}\nCapEff:\t${own}\nCapBnd:\t${mask}\nCapAmb:\t0000000000000000\nNoNewPrivs:\t0\nSeccomp:\t0\n`,
  };
}

/** The mounts that make up /proc; `held` are the capabilities that the container may have. */
export const procMounts = (kernel: Kernel, request: CreateTaskRequest, credentials: Credentials, held: readonly string[]): Mount[] => [
  textMount(kernel, '/proc', '/', 0o444, () => machineTexts(kernel, request)),
  textMount(kernel, '/proc/sys', '/', 0o444, () => sysctlTexts(request)),
  textMount(kernel, '/proc/1', '/', 0o444, () => firstProcessTexts(request, credentials, held)),
];
