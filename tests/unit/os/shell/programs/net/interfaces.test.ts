/** What arp lists, and who may change an interface with ifconfig. */
import { expect, test } from 'vitest';
import { ifconfig } from '../../../../../../src/os/shell/programs/net/interfaces.ts';
import { createWorkbench } from '../../workbench.ts';

const TABLE = `Address                  HWtype  HWaddress           Flags Mask            Iface
10.0.0.1                 ether   02:42:0a:00:00:01   C                     eth0
`;

test.each([
  ['-n', { stdout: TABLE }],
  ['-n gateway', { stdout: TABLE }],
  ['-an 10.0.0.1', { stdout: '? (10.0.0.1) at 02:42:0a:00:00:01 [ether] on eth0\n' }],
  ['-n 10.0.0.9', { stdout: '10.0.0.9 (10.0.0.9) -- no entry\n' }],
  ['-anv 10.0.0.9', { stdout: 'Entries: 1\tSkipped: 1\tFound: 0\narp: in 1 entries no match found.\n' }],
  ['-n nope', { stderr: 'nope: Host name lookup failure\n', code: 255 }],
])('arp %s', async (args, expected) => {
  const bench = await createWorkbench();
  await bench.run('mkdir -p /etc; echo 10.0.0.1 gateway >/etc/hosts');
  expect(await bench.run(`arp ${args}`)).toEqual({ stdout: '', stderr: '', code: 0, ...expected });
});

test('only root brings the bridge down with ifconfig', async () => {
  const bench = await createWorkbench({
    unprivileged: (process) => ifconfig({ ...process, credentials: { ...process.credentials, uid: 1000 } }),
  });
  const { podLinks } = bench.machine.kernel;
  podLinks.setBridge({ cidr: '10.244.0.1/24', isUp: true, outlivesPods: true });
  expect((await bench.run('unprivileged cni0 down')).stderr).toContain('Operation not permitted');
  expect(podLinks.bridge()?.isUp).toBe(true);
  await bench.run('ifconfig cni0 down');
  expect(podLinks.bridge()?.isUp).toBe(false);
});
