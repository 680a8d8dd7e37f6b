/** A machine's datagrams, ports and sockets. */
import { expect, test } from 'vitest';
import { boot, newSimulation, startProcess } from '../../machines.ts';

async function twoMachines() {
  const simulation = newSimulation();
  const networkOf = async (name: string, last: number) => (await startProcess(simulation, await boot(simulation, name, last))).network;
  return {
    a: await networkOf('a', 1),
    b: await networkOf('b', 2),
    settle: <T>(promise: Promise<T>) => simulation.settle(promise, 1_000, 'the network'),
  };
}

test.each(['10.0.0.2', '224.0.0.18'])('a datagram to %s arrives with its sender', async (address) => {
  const { a, b, settle } = await twoMachines();
  const [sender, receiver] = await settle(Promise.all([a.datagram(5_000), b.datagram(53)]));
  sender.send(address, 53, 'hello');
  expect(await settle(receiver.receive())).toEqual({ from: { address: '10.0.0.1', port: 5_000 }, payload: 'hello' });
});

test('a port is bound once, until its listener closes', async () => {
  const { a, settle } = await twoMachines();
  const listen = () => settle(a.listen(80, {}, () => undefined));
  const first = await listen();
  await expect(listen()).rejects.toThrow(/in use/);
  first.close();
  await expect(listen()).resolves.toBeDefined();
});

test('the sockets include listeners, connections and UDP ports', async () => {
  const { a, b, settle } = await twoMachines();
  await settle(Promise.all([b.listen(80, {}, () => undefined), b.datagram(53)]));
  await settle(a.dial('10.0.0.2', 80));
  expect(
    b
      .sockets()
      .map(({ protocol, state, local }) => `${protocol} ${state} ${local.port}`)
      .sort(),
  ).toEqual(['tcp ESTABLISHED 80', 'tcp LISTEN 80', 'udp UNCONN 53']);
});
