/** The programs that report on users, memory, disks and packages, on a node. */
import { expect, test } from 'vitest';
import { rootShell } from '../../../../cluster/shells/root-shell-bench.ts';

test.each([
  ['id; whoami', 'uid=0(root) gid=0(root) groups=0(root)\nroot\n'],
  ['getent passwd root | cut -d: -f1,3,6', 'root:0:/root\n'],
  ["touch /f; chown 5:6 /f; stat -c '%u %g' /f", '5 6\n'],
  ['chown absent /etc', expect.stringMatching(/^chown: invalid user: .absent.\n\[1\]$/)],
  ['free -m', expect.stringMatching(/^ +total +used +free +shared +buff\/cache +available\nMem:( +\d+){6}\nSwap:( +0){3}\n$/)],
  ['uptime', expect.stringMatching(/ up .*load average: 0\.00, 0\.00, 0\.00\n$/)],
  ['df -h /', expect.stringMatching(/^Filesystem +Size +Used +Avail +Use% +Mounted on\n.*% +\/\n$/)],
  ['df --output=avail /', expect.stringMatching(/^ Avail\n\d{6}\n$/)],
  ['df -h --output=file,size --output=ipcent,fstype /etc', 'File  Size IUse% Type\n/etc  128M     - ext4\n'],
  ['df --total -BM --output=size,target /', '1M-blocks Mounted on\n     128M /\n     128M total\n'],
  [
    'df --output / | head -1',
    expect.stringMatching(/^Filesystem {5}Type Inodes IUsed IFree IUse% 1K-blocks +Used +Avail Use% File Mounted on\n$/),
  ],
  ['df --output=foo', "df: option --output: field 'foo' unknown\nTry 'df --help' for more information.\n[1]"],
  ['df --output=size,size', expect.stringContaining("field 'size' used more than once")],
  ['df --output -T', expect.stringContaining('options -T and --output are mutually exclusive')],
  [
    'echo 10.0.0.41 w.lab.test worker-1 w > /etc/hosts; for o in a A d sf; do hostname -$o; done',
    'worker-1 w\nw.lab.test \nlab.test\nw.lab.test\n',
  ],
  ['echo 127.0.1.1 worker-1 > /etc/hosts; for o in a A d y; do hostname -$o; done', '\n\nhostname: Local domain name not set\n[1]'],
  ["printf '# name\\n\\nother\\n' > /tmp/n; hostname -F /tmp/n; hostname -b -F /absent; cat /proc/sys/kernel/hostname", 'other\n'],
  ['hostname -F /absent', 'hostname: No such file or directory\n[1]'],
  ['mountpoint /; mountpoint /etc', '/ is a mountpoint\n/etc is not a mountpoint\n[32]'],
  ['dpkg -s kubelet | grep ^Package; dpkg -S /usr/bin/kubelet', 'Package: kubelet\nkubelet: /usr/bin/kubelet\n'],
])('%s', async (line, answer) => {
  const { run } = await rootShell();
  expect(await run(line)).toEqual(answer);
});
