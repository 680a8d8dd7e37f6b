/** dig, host and nslookup, against a server that knows one name. */
import { expect, test } from 'vitest';
import type { DnsQuery, Program } from '#host';
import { createWorkbench } from '../../workbench.ts';

const WEB = { name: 'web.lab.test', type: 'A', ttl: 30, data: '10.96.0.5' };

const server: Program = async ({ network }) => {
  const socket = await network.datagram(53);
  for (;;) {
    const { from, payload } = await socket.receive();
    const { id, name, type } = payload as unknown as DnsQuery;
    const answers = name === WEB.name && type === 'A' ? [WEB] : [];
    socket.send(from.address, from.port, { id, rcode: name === WEB.name ? 'NOERROR' : 'NXDOMAIN', authoritative: true, answers });
  }
};

test.each([
  ['dig web.lab.test', /ANSWER SECTION:\nweb\.lab\.test\.\s+30\s+IN\s+A\s+10\.96\.0\.5\n/, 0],
  ['dig web', /status: NXDOMAIN/, 0],
  ['dig +search +short web', /^10\.96\.0\.5\n$/, 0],
  ['host web', /^web\.lab\.test has address 10\.96\.0\.5\n$/, 0],
  ['nslookup web', /Name:\tweb\.lab\.test\nAddress: 10\.96\.0\.5\n/, 0],
  ['nslookup absent', /server can't find absent.*: NXDOMAIN/, 1],
])('%s', async (line, output, code) => {
  const bench = await createWorkbench();
  bench.machine.files.makeDirectory('/etc', { recursive: true });
  bench.machine.files.write('/etc/resolv.conf', 'nameserver 127.0.0.1\nsearch lab.test\n');
  bench.machine.spawn(server, { name: 'dns' });
  expect(await bench.run(line)).toMatchObject({ stdout: expect.stringMatching(output), code });
});
