/** What somebody with a root shell on a machine finds there: files of the system, kernel parameters and modules, who has which port. */
import { createPipe } from '#host';
import { beforeEach, describe, expect, it } from 'vitest';
import { containerdCommand, providePrograms } from '#node-tools';
import { CURRENT, releaseNamed } from '#releases';
import type { NodeServices } from '#systemd';
import { provideMachineFiles } from '../../../../src/tools/provisioning/machine-files.ts';
import { nodePrograms } from '../../../../src/cluster/shells/node-shell.ts';
import { rootShell as lateShell, TOOL_NAMES } from '../../../../src/cluster/shells/root-shell.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';

const services: NodeServices = {
  services: {
    units: () => [],
    unit: () => undefined,
    enqueue: () => 'Unit not found.',
    stop: () => Promise.resolve(false),
    restart: () => Promise.resolve(false),
    resetFailed: () => undefined,
    reload: () => undefined,
  },
  shutdown: { machineName: 'worker-1', plan: () => undefined, schedule: () => undefined },
  journal: { entries: () => [] },
};

async function rootShell() {
  const simulation = createTestSimulation('root shell');
  const machine = await simulation.powerOn({ name: 'worker-1', address: '10.0.0.41', zone: 'a' });
  providePrograms(machine.files, releaseNamed(CURRENT), 'worker', TOOL_NAMES);
  provideMachineFiles(machine.files, 'worker', machine.facts);
  const programs = lateShell(services, new Map([['containerd', containerdCommand(() => Promise.resolve(1))]]));
  const run = async (line: string): Promise<string> => {
    let text = '';
    const output = {
      write: (chunk: Uint8Array | string) =>
        Promise.resolve(void (text += typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk))),
      close: () => undefined,
    };
    const stdin = createPipe();
    stdin.writer.close();
    const child = machine.spawn(programs.get('bash')!, {
      name: 'bash',
      argv: ['-c', line],
      stdin: stdin.reader,
      stdout: output,
      stderr: output,
      privileged: true,
    });
    const { code } = await simulation.settle(child.exit, 10_000, line);
    return `${text}${code === 0 ? '' : `[${code}]`}`;
  };
  return { machine, run };
}

describe('a root shell on a node', () => {
  let site: Awaited<ReturnType<typeof rootShell>>;
  beforeEach(async () => {
    site = await rootShell();
  });

  it.each([
    ['. /etc/os-release; echo $ID $VERSION_ID', 'debian 12\n'],
    ['grep -c ^processor /proc/cpuinfo; nproc', '4\n4\n'],
    ['cat /proc/sys/net/ipv4/ip_forward', '1\n'],
    ['sysctl net.bridge.bridge-nf-call-iptables vm/swappiness', 'net.bridge.bridge-nf-call-iptables = 1\nvm.swappiness = 60\n'],
    ['sysctl -w vm.swappiness=10 && cat /proc/sys/vm/swappiness', 'vm.swappiness = 10\n10\n'],
    ['sysctl foo.bar', 'sysctl: cannot stat /proc/sys/foo/bar: No such file or directory\n[1]'],
    ['lsmod | grep ip_vs', '[1]'],
    ['modprobe ip_vs && lsmod | grep ip_vs', 'ip_vs                221184  0\n'],
    ['modprobe nonsense', 'modprobe: FATAL: Module nonsense not found in directory /lib/modules/6.8.0-60-generic\n[1]'],
    ['sudo -u root sh -c "id -u; hostname"', '0\nworker-1\n'],
    ['A=1 sudo B=2 env | grep -c "^[AB]=\\|^SUDO_USER="', '3\n'],
    ['sudo nonsense', 'sudo: nonsense: command not found\n[1]'],
    ['mkdir -p /usr/local/bin; touch /usr/local/bin/own; whereis own nonsense', 'own: /usr/local/bin/own\nnonsense:\n'],
    ['service nonsense status', 'Unit nonsense.service could not be found.\n[4]'],
    [
      'containerd config default | grep Systemd; containerd config dump | grep Systemd',
      '  SystemdCgroup = false\n  SystemdCgroup = true\n',
    ],
    ['hostnamectl hostname', 'worker-1\n'],
    ['ls /opt/cni/bin | head -2; ls /run/containerd', 'bandwidth\nbridge\ncontainerd.sock\n'],
  ])('%s', async (line, answer) => {
    expect(await site.run(line)).toBe(answer);
  });

  it('knows the name of each program before their code is loaded', () => {
    expect(TOOL_NAMES.toSorted()).toEqual([...nodePrograms(services, new Map()).keys()].sort());
  });

  it('names the process that listens on a port', async () => {
    site.machine.spawn(
      async ({ network, clock }) => {
        await network.listen(10_259, { address: '127.0.0.1' }, () => undefined);
        await clock.sleep(60_000);
        return 0;
      },
      { name: 'kube-scheduler' },
    );
    expect(await site.run('sleep 1; ss -tlnp | grep 10259')).toMatch(
      /^LISTEN 0 +4096 +127\.0\.0\.1:10259 .*users:\(\("kube-scheduler",pid=\d+/,
    );
    expect(await site.run('netstat -nplt | grep scheduler')).toMatch(/127\.0\.0\.1:10259 .* LISTEN +\d+\/kube-scheduler\n$/);
    expect(await site.run('lsof -i :10259')).toMatch(/^COMMAND .*\nkube-sche .*TCP 127\.0\.0\.1:10259 \(LISTEN\)\n$/);
  });

  it('turns a prepared file into swap, and again at a boot if /etc/fstab lists it', async () => {
    const { files, facts } = site.machine;
    expect(await site.run('fallocate -l 1M /swap; chmod 600 /swap; swapon /swap')).toBe('swapon: /swap: read swap header failed\n[255]');
    expect(await site.run('mkswap /swap')).toContain('Setting up swapspace version 1, size = 1020 KiB (1044480 bytes)\n');
    expect(await site.run('swapon /swap; swapon --show')).toBe('NAME  TYPE  SIZE USED PRIO\n/swap file 1020K   0B   -2\n');
    expect(await site.run('free')).toMatch(/Swap: +1020 +0 +1020\n/);
    expect(await site.run('echo /swap none swap sw 0 0 >> /etc/fstab; swapoff -a; swapon --show')).toBe('');
    provideMachineFiles(files, 'worker', facts);
    expect(files.readText('/proc/swaps')).toContain('/swap ');
    await site.run('sed -i /swap/s/^/#/ /etc/fstab');
    provideMachineFiles(files, 'worker', facts);
    expect(await site.run('swapoff /swap')).toBe('swapoff: /swap: swapoff failed: Invalid argument\n[4]');
  });

  it('applies the settings of /etc/sysctl.d at a boot, and leaves files that somebody changed', () => {
    const { files, facts } = site.machine;
    files.write('/etc/sysctl.d/zz-own.conf', '# ours\nnet.ipv4.ip_forward = 0\n');
    files.write('/etc/crictl.yaml', 'timeout: 2\n');
    provideMachineFiles(files, 'worker', facts);
    expect(files.readText('/proc/sys/net/ipv4/ip_forward')).toBe('0\n');
    expect(files.readText('/etc/crictl.yaml')).toBe('timeout: 2\n');
  });
});
