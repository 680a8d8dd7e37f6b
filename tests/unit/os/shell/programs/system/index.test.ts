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
  ['mountpoint /; mountpoint /etc', '/ is a mountpoint\n/etc is not a mountpoint\n[32]'],
  ['dpkg -s kubelet | grep ^Package; dpkg -S /usr/bin/kubelet', 'Package: kubelet\nkubelet: /usr/bin/kubelet\n'],
])('%s', async (line, answer) => {
  const { run } = await rootShell();
  expect(await run(line)).toEqual(answer);
});
