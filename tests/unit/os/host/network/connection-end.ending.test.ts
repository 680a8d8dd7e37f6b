/** How a connection delivers its messages, and how it ends. */
import { expect, test } from 'vitest';
import type { Connection, Message } from '#host';
import { oneMachine } from '../machines.ts';

async function connect() {
  const bench = await oneMachine();
  const { network } = (await bench.start()).process;
  const accepted: Connection[] = [];
  await bench.settle(network.listen(80, {}, (connection) => void accepted.push(connection)));
  const client = await bench.settle(network.dial('10.0.0.1', 80));
  return { ...bench, client, server: accepted[0]! };
}

test('a close arrives after the messages that were sent before it', async () => {
  const { client, server, settle } = await connect();
  await settle(client.send('last'));
  client.close();
  expect([await settle(server.receive()), await settle(server.receive())]).toEqual(['last', undefined]);
});

test("a reset fails the peer's reads and writes", async () => {
  const { client, server, settle } = await connect();
  const ended = new Promise((resolve) => server.onEnd(resolve));
  client.reset();
  expect(await settle(ended)).toMatchObject({ code: 'ECONNRESET' });
  await expect(settle(server.receive())).rejects.toMatchObject({ code: 'ECONNRESET' });
  await expect(settle(server.send('late'))).rejects.toMatchObject({ name: 'NetworkError' });
});

test('a consumer gets posted messages in order', async () => {
  const { simulation, client, server } = await connect();
  const received: Message[] = [];
  server.consume((message) => void received.push(message));
  for (const message of ['a', 'b']) client.post(message);
  await simulation.run(1);
  expect(received).toEqual(['a', 'b']);
});
