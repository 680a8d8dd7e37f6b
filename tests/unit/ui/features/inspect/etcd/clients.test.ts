import { expect, test } from 'vitest';
import { clientsOf } from '../../../../../../src/ui/features/inspect/etcd/clients.ts';

test('a client is named after its machine, and is connected only with a connection and power', () => {
  const member = (...clients: [address: string, connections: number][]) => ({
    clients: clients.map(([address, connections]) => ({ address, connections, commonName: 'api' })),
  });
  const members = new Map([
    ['b', member(['127.0.0.1', 1], ['10.0.0.1', 2], ['10.0.0.3', 1])],
    ['a', member(['127.0.0.1', 1], ['10.0.0.1', 1], ['10.0.0.2', 0], ['10.0.0.9', 1])],
  ]);
  const machines = ['a', 'b', 'c'].map((name, at) => ({ name, address: `10.0.0.${at + 1}`, power: name === 'c' ? 'off' : 'on' }));
  expect(clientsOf(members as never, machines as never).map(({ from, members: reached }) => `${from}: ${reached.join()}`)).toEqual([
    '10.0.0.9: a',
    'a: b,a',
    'b: b',
    'c: ',
  ]);
});
