/** A node's tools for kernel modules, swap and the machine itself. */
// @covers src/tools/node-tools/system/loaded-modules.ts
// @covers src/tools/node-tools/system/machine.ts
// @covers src/tools/node-tools/system/modules.ts
// @covers src/tools/node-tools/system/sudo.ts
// @covers src/tools/node-tools/system/swap-areas.ts
// @covers src/tools/node-tools/system/swap.ts
import { expect, it } from 'vitest';
import { provideMachineFiles } from '../../../../src/tools/provisioning/machine-files.ts';
import { rootShell } from '../../cluster/shells/root-shell-bench.ts';

it.each([
  ['lsmod | grep ip_vs', '[1]'],
  ['modprobe ip_vs && lsmod | grep ip_vs', 'ip_vs                221184  0\n'],
  ['modprobe nonsense', 'modprobe: FATAL: Module nonsense not found in directory /lib/modules/6.8.0-60-generic\n[1]'],
  ['sudo -u root sh -c "id -u; hostname"', '0\nworker-1\n'],
  ['A=1 sudo B=2 env | grep -c "^[AB]=\\|^SUDO_USER="', '3\n'],
  ['sudo nonsense', 'sudo: nonsense: command not found\n[1]'],
  ['mkdir -p /usr/local/bin; touch /usr/local/bin/own; whereis own nonsense', 'own: /usr/local/bin/own\nnonsense:\n'],
  ['hostnamectl hostname', 'worker-1\n'],
])('%s', async (line, answer) => {
  const site = await rootShell();
  expect(await site.run(line)).toBe(answer);
});

it('turns a prepared file into swap, and again at a boot if /etc/fstab lists it', async () => {
  const site = await rootShell();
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
