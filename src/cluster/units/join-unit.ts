/** The unit that joins a newly added machine to a running cluster. It runs `kubeadm join`, or adds an etcd host as a member. */
import type { management } from '#contracts';
import type { Process, Program } from '#host';
import { installedVersion, switchPackages, withVersion } from '#node-tools';
import { provideRootKubeconfig, type PlannedCluster, type Provisioning } from '#provisioning';
import { releaseNamed } from '#releases';
import { errorMessage } from '#stdlib';
import type { ServiceManager } from '#systemd';
import { lazyTool } from '../lazy/programs.ts';
import { setupService, type LabUnit } from './lab-unit.ts';

const MARKER = '/var/lib/kubeadm/join-finished';

async function finish({ files }: Process): Promise<number> {
  provideRootKubeconfig(files);
  files.makeDirectory('/var/lib/kubeadm', { recursive: true });
  files.write(MARKER, 'done\n');
  await files.sync();
  return 0;
}

const unlessJoined =
  (join: Program): Program =>
  (process) =>
    process.files.stat(MARKER) ? Promise.resolve(0) : join(process);

/**
 * Installs the cluster's current packages if they differ from the machine's, and then throws so that the unit retries. A new machine comes
 * with the cluster's original version, which is outdated after an upgrade.
 */
function matchCluster({ files }: Process, version: string): void {
  const release = releaseNamed(version);
  if (installedVersion(files, 'kubeadm') === release.version) return;
  switchPackages(files, release);
  throw new Error(`the cluster runs ${version}, so this machine has installed those packages and will join with them`);
}

const joinCommand =
  (argv: readonly string[], units: ServiceManager): Program =>
  async (process) => {
    const output = { write: (chunk: Uint8Array | string) => process.stderr.write(chunk), close: () => undefined };
    const child = process.spawn(
      lazyTool(({ kubeadmWith }) =>
        withVersion(
          installedVersion(process.files, 'kubeadm'),
          kubeadmWith(units, { onDiscovery: (version) => matchCluster(process, version), needsEveryMember: true }),
        ),
      ),
      { name: 'kubeadm', argv, stdout: output, stderr: output, privileged: true },
    );
    const { code } = await child.exit;
    return code === 0 ? finish(process) : code;
  };

const joinMembers = (boot: management.BootMessage, { configuration, etcdHosts }: PlannedCluster): Program =>
  lazyTool(({ joinEtcd }) => async (process) => {
    const endpoints = etcdHosts.map(({ address }) => `https://${address}:2379`);
    try {
      await joinEtcd(process, configuration, { name: boot.machine, address: boot.address }, endpoints);
    } catch (error) {
      await process.stderr.write(`error execution phase etcd-join: ${errorMessage(error)}\n`);
      return 1;
    }
    return finish(process);
  });

/** Builds the join unit. Returns undefined for a machine that was created with the cluster. */
export function joinUnit(boot: management.BootMessage, cluster: PlannedCluster, systemd: ServiceManager): LabUnit | undefined {
  const own = (boot.provisioning as unknown as Provisioning).machines.find(({ name }) => name === boot.machine);
  if (!own?.joins) return undefined;
  const description = 'Join this machine to its cluster';
  const unitFor = (join: Program): LabUnit =>
    setupService('kubeadm-join', unlessJoined(join), { description, service: ['Type=oneshot', 'RestartSec=5'] });
  if (boot.role === 'etcd') return unitFor(joinMembers(boot, cluster));
  // Ignore preflight errors, so that a join can resume after a power cut.
  const argv = [
    ...(own.joinCommand ?? '').trim().split(/\s+/).slice(1),
    ...(boot.role === 'control-plane' ? ['--control-plane'] : []),
    '--ignore-preflight-errors=all',
  ];
  return unitFor(joinCommand(argv, systemd));
}
