import { expect, test, vi } from 'vitest';
import type { workstation } from '#contracts';
import { createConnections } from '../../../../src/lab/workstation/connections.ts';
import { flushPromises } from '../flush-promises.ts';

type Management = workstation.WorkstationManagement;

const PATH = '/api/v1/namespaces/default/pods/web/exec';

/** A workstation that accepts every upgrade and keeps the connection open. */
function setUp() {
  const fetch = vi.fn<Management['fetch']>(async (_id, _request, onHead) => {
    await flushPromises();
    void onHead({ status: 101, headers: [['upgrade', 'websocket']] });
    return new Promise(() => undefined);
  });
  const machine = { fetch, sendMessage: vi.fn(), endMessages: vi.fn(), cancelFetch: vi.fn() };
  return { machine, connect: createConnections(() => machine as unknown as Management), handlers: { onHead: vi.fn(), onMessage: vi.fn() } };
}

test('passes on the response head, and the messages in both directions', async () => {
  const { machine, connect, handlers } = setUp();
  const connection = await connect(PATH, handlers);
  const [id, request, , onMessage] = machine.fetch.mock.lastCall!;
  expect(request).toEqual({ method: 'GET', path: PATH, headers: [] });
  expect(handlers.onHead).toHaveBeenCalledExactlyOnceWith(101, [['upgrade', 'websocket']]);
  const message = Uint8Array.of(0, 1);
  await onMessage(message);
  expect(handlers.onMessage).toHaveBeenCalledExactlyOnceWith(message);
  await connection.send(message);
  connection.end();
  expect(machine.sendMessage).toHaveBeenCalledExactlyOnceWith(id, message);
  expect(machine.endMessages).toHaveBeenCalledExactlyOnceWith(id);
});

test('an abort cancels only its own connection, and prevents new ones', async () => {
  const { machine, connect, handlers } = setUp();
  const controller = new AbortController();
  const options = { ...handlers, signal: controller.signal };
  await Promise.all([connect(PATH, options), connect(PATH, handlers)]);
  controller.abort(new Error('canceled'));
  await expect(connect(PATH, options)).rejects.toThrow('canceled');
  const ids = machine.fetch.mock.calls.map(([id]) => id);
  expect(new Set(ids).size).toBe(2);
  expect(machine.cancelFetch).toHaveBeenCalledExactlyOnceWith(ids[0]);
});

test('rejects if the request fails before the response head', async () => {
  const { machine, connect, handlers } = setUp();
  machine.fetch.mockRejectedValue(new Error('connection refused'));
  await expect(connect(PATH, handlers)).rejects.toThrow('connection refused');
});
