/** The relay between an exec's WebSocket channels and the runtime. */
import { expect, it } from 'vitest';
import { RpcError } from '#host';
import { joinExec } from '../../../../../src/node/kubelet/server/exec-channel.ts';
import { bytes, onChannel, scriptedStream } from './scripted-stream.ts';

async function relay(fromClient: unknown[], fromRuntime: unknown[]) {
  const [client, runtime] = [scriptedStream(fromClient), scriptedStream(fromRuntime, true)];
  await joinExec(client, async () => runtime, 'cannot exec');
  const status = JSON.parse(new TextDecoder().decode(client.calls.at(-2).subarray(1)));
  return { toClient: client.calls, toRuntime: runtime.calls, status };
}

it('sends output on its channels, and ends with a Status', async () => {
  const { toClient } = await relay([], [{ stdout: bytes('out') }, { stderr: bytes('err') }, { exitCode: 0 }, { stdout: bytes('late') }]);
  expect(toClient).toEqual([onChannel(1, 'out'), onChannel(2, 'err'), onChannel(3, '{"metadata":{},"status":"Success"}'), 'end']);
});

it('forwards input, resizes and the end of stdin, and ignores anything else', async () => {
  const ignored = ['text', new Uint8Array(), onChannel(0, ''), Uint8Array.of(1, 0), Uint8Array.of(255, 1)];
  const { toRuntime } = await relay([...ignored, onChannel(0, 'in'), onChannel(4, '{"Width":80,"Height":24}'), Uint8Array.of(255, 0)], []);
  expect(toRuntime).toEqual([{ stdin: bytes('in') }, { resize: { columns: 80, rows: 24 } }, { stdinEnd: true }, 'end']);
});

it.each([
  [{ exitCode: 3 }, { status: 'Failure', reason: 'NonZeroExitCode', details: { causes: [{ reason: 'ExitCode', message: '3' }] } }],
  [new RpcError('Unknown', 'no such file'), { code: 500, message: 'Internal error occurred: cannot exec: no such file' }],
])('reports %o as a failure', async (message, expected) => {
  expect((await relay([], [message])).status).toMatchObject(expected);
});

it('cancels the command if the client disconnects', async () => {
  expect((await relay([new Error('reset')], [])).toRuntime[0]).toBe('cancel');
});

it("rejects on an error that isn't the runtime's", async () => {
  await expect(relay([], [new Error('bug')])).rejects.toThrow('bug');
});
