import { expect, test } from 'vitest';
import type { Program, SocketInfo } from '#host';
import { conntrack } from '../../../../../src/tools/node-tools/system/conntrack.ts';
import { runProgram } from '../../run-program.ts';

const SERVER = { address: '10.0.0.1', port: 6443 };
const CLIENT = { address: '10.0.0.2', port: 40000 };
const LISTENING = { protocol: 'tcp', state: 'LISTEN', local: { address: '0.0.0.0', port: 6443 } } as const;
const ACCEPTED = { protocol: 'tcp', state: 'ESTABLISHED', local: SERVER, remote: CLIENT } as const;
const DIALED = { ...ACCEPTED, local: CLIENT, remote: SERVER };

function run(line: string, sockets: Omit<SocketInfo, 'owner'>[] = []) {
  const program: Program = (process) => conntrack({ ...process, network: { ...process.network, sockets: () => sockets as SocketInfo[] } });
  return runProgram(program, line);
}

test.each([
  ['the client', [DIALED]],
  ['the server', [LISTENING, ACCEPTED]],
  ['both ends', [LISTENING, ACCEPTED, DIALED]],
])("a machine with %s lists the connection once, with the client's direction first", async (_, sockets) => {
  expect(await run('conntrack -L', sockets)).toEqual({
    stdout:
      'tcp      6 431999 ESTABLISHED src=10.0.0.2 dst=10.0.0.1 sport=40000 dport=6443 ' +
      'src=10.0.0.1 dst=10.0.0.2 sport=6443 dport=40000 [ASSURED] mark=0 use=1\n',
    stderr: 'conntrack v1.4.7 (conntrack-tools): 1 flow entries have been shown.\n',
    code: 0,
  });
});

test.each([
  ['conntrack -L -p udp', 'warning: the lab ignores -p udp', 0],
  ['conntrack -F', 'the lab supports only -L', 2],
])('%s says what the lab lacks', async (line, message, code) => {
  expect(await run(line)).toMatchObject({ stderr: expect.stringContaining(message), code });
});
