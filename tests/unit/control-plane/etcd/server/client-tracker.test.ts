import { expect, it } from 'vitest';
import type { Connection } from '#host';
import { ClientTracker } from '../../../../../src/control-plane/etcd/server/client-tracker.ts';

it('counts connections by client, and forgets the oldest disconnected clients beyond 32', () => {
  const tracker = new ClientTracker();
  function connect(commonName: string): () => void {
    const ends: (() => void)[] = [];
    const peer = { address: '10.0.0.9', certificate: { subject: { commonName } } };
    tracker.track({ peer, onEnd: (end: () => void) => ends.push(end) } as unknown as Connection);
    return ends[0]!;
  }
  connect('apiserver');
  connect('apiserver');
  for (let at = 0; at < 33; at++) connect(`etcdctl-${at}`)();
  expect(tracker.list()).toHaveLength(32);
  expect(tracker.list().slice(0, 2)).toEqual([
    { address: '10.0.0.9', commonName: 'apiserver', connections: 2 },
    { address: '10.0.0.9', commonName: 'etcdctl-2', connections: 0 },
  ]);
});
