/** Port forwarding: the query's ports and the relay. */
import { expect, it } from 'vitest';
import { RpcError } from '#host';
import { forwardedPorts, joinPortForward } from '../../../../../src/node/kubelet/server/port-forward.ts';
import { bytes, onChannel, scriptedStream } from './scripted-stream.ts';

it('reads ports from both parameters', () => {
  expect(forwardedPorts(new URLSearchParams('port=1&ports=80,65535'))).toEqual([1, 80, 65_535]);
});

it.each([
  ['', 'query parameter "port" is required'],
  ['port=', 'query parameter "port" cannot be empty'],
  ['port=80,http', 'unable to parse "80,http" as a port: strconv.ParseUint: parsing "http": invalid syntax'],
  ['port=65536', 'parsing "65536": value out of range'],
  ['port=0', 'port "0" must be > 0'],
])('refuses the query %j', (query, message) => {
  expect(() => forwardedPorts(new URLSearchParams(query))).toThrow(message);
});

async function relay(fromClient: unknown[], ...fromPorts: unknown[][]) {
  const client = scriptedStream(fromClient);
  const streams = fromPorts.map((incoming) => scriptedStream(incoming, true));
  const unopened = [...streams];
  await joinPortForward(client, { sandboxId: 'box', ports: [80, 258, 443].slice(0, streams.length), open: async () => unopened.shift()! });
  return { toClient: client.calls, toPorts: streams.map(({ calls }) => calls) };
}

it('gives each port a data and an error channel, which start with the port number', async () => {
  const { toClient, toPorts } = await relay(['text', onChannel(0, ''), onChannel(2, 'ping')], [], [{ data: bytes('pong') }]);
  const openings = [
    [0, 80, 0],
    [2, 2, 1],
    [1, 80, 0],
    [3, 2, 1],
  ].map((each) => Uint8Array.from(each));
  expect(toClient).toEqual([...openings, onChannel(2, 'pong'), 'end']);
  expect(toPorts).toEqual([
    [{ podSandboxId: 'box', port: 80 }, 'end'],
    [{ podSandboxId: 'box', port: 258 }, { data: bytes('ping') }, 'end'],
  ]);
});

it("reports the runtime's error on the port's error channel", async () => {
  const { toClient } = await relay([], [], [], [new RpcError('Unknown', 'connection refused')]);
  expect(toClient.at(-2)).toEqual(onChannel(5, 'error forwarding port 443 to pod box, uid : connection refused'));
  await expect(relay([], [new Error('bug')])).rejects.toThrow('bug');
});

it('cancels the connections if the client disconnects', async () => {
  expect((await relay([new Error('reset')], [])).toPorts[0]).toContain('cancel');
});
