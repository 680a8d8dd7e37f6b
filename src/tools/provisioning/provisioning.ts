/**
 * Prepares a machine at its first boot, like cloud-init, by writing the files that kubeadm would write. Keys are derived from the cluster's
 * seed, so every machine gets the same CAs without contacting the others. Worker nodes never get the CAs' keys on disk.
 */
import type { management } from '#contracts';
import type { Files, Machine } from '#host';
import { writeFiles } from '#kubeadm';
import { HOST_KEY, providePrograms } from '#node-tools';
import { isKillercoda, releaseNamed, type InstalledSettings } from '#releases';
import { rewriteCertificates } from './certificates/on-machines.ts';
import { provideToolFiles } from './machine-files.ts';
import { ROOT_BASHRC } from './profile.ts';
import { derivedFrom, plannedCluster, type PlannedCluster, type ProvisionedMachine, type Provisioning } from './planned-cluster.ts';

export const loadFirstBoot = () => import('./first-boot.ts');

const MARKER = '/var/lib/cloud/instance/boot-finished';

/** The marker lines around the part of /etc/hosts that the lab manages. The rest of the file belongs to the learner. */
const HOSTS_BEGIN = '# machines of this data centre';
const HOSTS_END = '# end of machines';

function hostsText(before: string, machines: readonly ProvisionedMachine[]): string {
  const own = [HOSTS_BEGIN, ...machines.map(({ name, address }) => `${address} ${name}`), HOSTS_END].join('\n');
  const [begin, end] = [before.indexOf(HOSTS_BEGIN), before.indexOf(HOSTS_END)];
  if (begin >= 0 && end > begin) return before.slice(0, begin) + own + before.slice(end + HOSTS_END.length);
  return `${before === '' ? '127.0.0.1 localhost\n' : before}${own}\n`;
}

/** The load balancer reads the API server addresses from this file. */
export const BACKENDS_FILE = '/etc/haproxy/backends';

/** Updates /etc/hosts and the load balancer's backends. It's safe to call whenever the list of machines changes. */
export function writeHostsAndBackends(files: Files, role: ProvisionedMachine['role'], machines: readonly ProvisionedMachine[]): void {
  const update = (path: string, content: string): void => {
    if (files.stat(path) && files.readText(path) === content) return;
    writeFiles(files, [{ path, content, mode: 0o644 }]);
  };
  // Older lab versions wrote these entries without marker lines. Remove such entries, so that they aren't listed twice.
  const before = files.stat('/etc/hosts') ? files.readText('/etc/hosts') : '';
  const kept = before.includes(HOSTS_BEGIN)
    ? before
    : before
        .split('\n')
        .filter((line) => !machines.some(({ name, address }) => line === `${address} ${name}`))
        .join('\n');
  update('/etc/hosts', hostsText(kept, machines));
  if (role !== 'load-balancer') return;
  const backends = machines.filter((machine) => machine.role === 'control-plane').map(({ address }) => `${address}:6443\n`);
  update(BACKENDS_FILE, backends.join(''));
}

/** Writes a machine's missing files, and applies the boot message's certificate action. Resolves once the changes are on disk. */
export async function provision(machine: Machine, boot: management.BootMessage, tools: readonly string[]): Promise<PlannedCluster> {
  const { files } = machine;
  const provisioning = boot.provisioning as unknown as Provisioning;
  const { kubernetesVersion } = provisioning.spec;
  machine.facts.installation.settings = { kubernetesVersion } satisfies InstalledSettings;
  const cryptoOf = derivedFrom(boot.seed);
  const cluster = plannedCluster(boot.seed, provisioning, cryptoOf);
  const renew = (): void =>
    void (
      boot.certificates &&
      rewriteCertificates(machine, cluster.signersWith(boot.certificates.authorities), boot.certificates.action, boot.wallMs)
    );
  providePrograms(files, releaseNamed(kubernetesVersion), boot.role, tools, {
    isWorkstation: boot.isWorkstation === true,
    holdsPackages: !isKillercoda(provisioning.spec),
  });
  provideToolFiles(files, boot.role, machine.facts);
  // On a resume, renew the certificates and skip the rest. A resume isn't a boot, so files that a user has deleted aren't restored.
  if (machine.origin.isResumed) {
    renew();
    // Sync now: the lab records that it has checked the certificates, so the new ones have to survive a power cut.
    if (boot.certificates) await files.sync();
    return cluster;
  }
  const own = provisioning.machines.find(({ name }) => name === boot.machine);
  if (!files.stat(MARKER)) {
    const { roleFiles } = await machine.loadModule(loadFirstBoot);
    writeFiles(files, [
      ...roleFiles(boot.role, own?.joins ?? false, cluster, { name: boot.machine, address: boot.address }, cryptoOf(`pki/${boot.machine}`)),
      { path: '/etc/hostname', content: `${boot.machine}\n`, mode: 0o644 },
      ...(isKillercoda(provisioning.spec) ? [ROOT_BASHRC] : []),
      // Debian's installer writes the 127.0.1.1 line, and setup guides edit it to set the machine's domain name.
      ...(boot.role === 'host' ? [{ path: '/etc/hosts', content: `127.0.0.1\tlocalhost\n127.0.1.1\t${boot.machine}\n`, mode: 0o644 }] : []),
    ]);
  }
  if (!files.stat(HOST_KEY)) {
    const { sshFiles, etcdClientFiles } = await machine.loadModule(loadFirstBoot);
    writeFiles(files, sshFiles(boot, cluster.createdWallMs, cryptoOf));
    if (boot.role === 'workstation' && cluster.etcdHosts.length > 0) writeFiles(files, etcdClientFiles(cluster, cryptoOf('etcd-client')));
  }
  renew();
  writeHostsAndBackends(files, boot.role, provisioning.machines);
  if (!files.stat(MARKER)) writeFiles(files, [{ path: MARKER, content: 'done\n', mode: 0o644 }]);
  await files.sync();
  return cluster;
}
