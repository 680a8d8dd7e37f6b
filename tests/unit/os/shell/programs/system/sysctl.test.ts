import { expect, it } from 'vitest';
import { rootShell } from '../../../../cluster/shells/root-shell-bench.ts';

it.each([
  ['sysctl net.bridge.bridge-nf-call-iptables vm/swappiness', 'net.bridge.bridge-nf-call-iptables = 1\nvm.swappiness = 60\n'],
  ['sysctl -w vm.swappiness=10 && cat /proc/sys/vm/swappiness', 'vm.swappiness = 10\n10\n'],
  ['sysctl foo.bar', 'sysctl: cannot stat /proc/sys/foo/bar: No such file or directory\n[1]'],
])('%s', async (line, answer) => {
  const site = await rootShell();
  expect(await site.run(line)).toBe(answer);
});
