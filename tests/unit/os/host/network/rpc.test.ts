import { expect, test } from 'vitest';
import { createRpcClient, RpcError, serveRpc, type RpcService, type RpcStream } from '#host';
import { oneMachine } from '../machines.ts';

async function startServer() {
  const bench = await oneMachine();
  const signals: AbortSignal[] = [];
  const service: RpcService = {
    unary: {
      Echo: (request, { metadata }) => Promise.resolve([request, metadata]),
      Missing: () => Promise.reject(new RpcError('NotFound', 'no such key')),
      Broken: () => Promise.reject(new Error('a bug')),
      Hang: (_, { signal }) => new Promise(() => signals.push(signal)),
    },
    streaming: {
      async Double(untyped) {
        const stream = untyped as RpcStream<number, number>;
        for (let number = await stream.receive(); number !== undefined; number = await stream.receive()) await stream.send(2 * number);
      },
    },
  };
  const serve = async () => {
    const { child, process } = await bench.start();
    await bench.settle(process.network.listen(80, {}, (connection) => serveRpc(connection, service)));
    return child;
  };
  const { network, clock } = (await bench.start()).process;
  return { ...bench, signals, serve, server: await serve(), client: createRpcClient(network, clock, '10.0.0.1', 80) };
}

test('a call carries its request and metadata, over a connection that stays open until it is closed', async () => {
  const { client, settle } = await startServer();
  expect(await settle(client.call('Echo', 'hi', { metadata: { token: 'a' } }))).toEqual(['hi', { token: 'a' }]);
  expect(client.isConnected).toBe(true);
  client.close();
  expect(client.isConnected).toBe(false);
});

test.each([
  ['Missing', 'NotFound', 'no such key'],
  ['Broken', 'Unknown', 'a bug'],
  ['toString', 'Unimplemented', 'unknown method toString'],
  ['Hang', 'DeadlineExceeded', 'context deadline exceeded'],
])('a call to %s fails with %s', async (method, code, message) => {
  const { client, settle } = await startServer();
  await expect(settle(client.call(method, {}))).rejects.toMatchObject({ code, message });
});

test("canceling a call aborts the handler's signal", async () => {
  const { simulation, client, settle, signals } = await startServer();
  const aborter = new AbortController();
  const call = client.call('Hang', {}, { signal: aborter.signal });
  await simulation.run(10);
  aborter.abort();
  await expect(settle(call)).rejects.toMatchObject({ code: 'Canceled' });
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});

test('a stream carries messages both ways until it ends', async () => {
  const { client, settle } = await startServer();
  const stream = await settle(client.stream<number, number>('Double'));
  await settle(stream.send(21));
  stream.end();
  expect([await settle(stream.receive()), await settle(stream.receive())]).toEqual([42, undefined]);
});

test('the client is unavailable while its server is down, and then reconnects', async () => {
  const { client, server, serve, settle } = await startServer();
  const stream = await settle(client.stream('Double'));
  server.kill('KILL');
  await expect(settle(stream.receive())).rejects.toMatchObject({ code: 'Unavailable' });
  await expect(settle(client.connect())).rejects.toMatchObject({ code: 'Unavailable' });
  await serve();
  expect(await settle(client.call('Echo', 'hi'))).toEqual(['hi', {}]);
});
