/** The system files that a machine gets when it boots. */
import { expect, it } from 'vitest';
import { migrateDisk } from '../../../../src/tools/provisioning/disk-migrations.ts';
import { linkVarRun, provideMachineFiles } from '../../../../src/tools/provisioning/machine-files.ts';
import { rootShell } from '../../cluster/shells/root-shell-bench.ts';

it.each([
  ['. /etc/os-release; echo $ID $VERSION_ID', 'debian 12\n'],
  ['grep -c ^processor /proc/cpuinfo; nproc', '4\n4\n'],
  ['cat /proc/sys/net/ipv4/ip_forward', '1\n'],
  ['useradd -m -G sudo,users ops && id ops', 'uid=1000(ops) gid=1000(ops) groups=1000(ops),27(sudo),100(users)\n'],
  [
    'useradd -d /srv/o o.ps; echo ~o.ps/.kube ~www-data ~absent/x; a=~bin/x:~sys:~absent; echo $a',
    '/srv/o/.kube /var/www ~absent/x\n/bin/x:/dev:~absent\n',
  ],
])('%s', async (line, answer) => {
  const site = await rootShell();
  expect(await site.run(line)).toBe(answer);
});

it('applies the settings of /etc/sysctl.d at a boot, and leaves files that somebody changed', async () => {
  const site = await rootShell();
  const { files, facts } = site.machine;
  files.write('/etc/sysctl.d/zz-own.conf', '# ours\nnet.ipv4.ip_forward = 0\n');
  files.write('/etc/crictl.yaml', 'timeout: 2\n');
  provideMachineFiles(files, 'worker', facts);
  expect(files.readText('/proc/sys/net/ipv4/ip_forward')).toBe('0\n');
  expect(files.readText('/etc/crictl.yaml')).toBe('timeout: 2\n');
});

it("doesn't bring back a file that was deleted on a blank machine", async () => {
  const { files, facts } = (await rootShell()).machine;
  const paths = ['/etc/apt/sources.list', '/etc/sysctl.conf'];
  provideMachineFiles(files, 'host', facts);
  for (const path of paths) files.remove(path);
  provideMachineFiles(files, 'host', facts);
  expect(paths.filter((path) => files.stat(path))).toEqual([]);
});

it("completes an earlier version's accounts once, keeps the administrator's, and links /var/run", async () => {
  const { machine, run } = await rootShell();
  const { files } = machine;
  const before = 'root:x:0:\nsudo:x:27:ops\nnogroup:x:65534:\nusers:x:1000:\nteam:x:50:\n';
  files.write('/etc/group', before);
  migrateDisk(files, machine.facts);
  linkVarRun(files);
  expect(files.readText('/etc/group').startsWith(`${before}daemon:x:1:\n`)).toBe(true);
  expect(await run("grep -E '^(sudo|users|staff|adm):' /etc/group; readlink /var/run; groupdel adm")).toBe(
    'sudo:x:27:ops\nusers:x:1000:\nadm:x:4:\n/run\n',
  );
  migrateDisk(files, machine.facts);
  expect(files.readText('/etc/group')).not.toContain('adm:');
});
