/** What a request costs on the wire, and who gets a connection. */
import { describe, expect, it } from 'vitest';
import { createHttpClient, createRpcClient, listenHttp, serveRpc, type Identity, type Process } from '#host';
import { createSimulation } from '#host/simulated';
import { createAuthority, issue } from '#kubeadm';

const SERVER = '10.0.0.1';

async function twoMachines() {
  const simulation = createSimulation({ seed: 'wire', turn: (callback) => void setImmediate(callback) });
  const settle = <T>(promise: Promise<T>): Promise<T> => simulation.settle(promise, 60_000, 'the test');
  const processAt = async (address: string): Promise<Process> => {
    const machine = await simulation.powerOn({ name: address, address, zone: 'zone-a' });
    return new Promise((resolve) => machine.spawn((process) => new Promise(() => resolve(process)), { name: 'test', privileged: true }));
  };
  /** Of the second time, when there is a connection. */
  const framesOf = async (ask: () => Promise<unknown>): Promise<readonly [unknown, number]> => {
    await settle(ask());
    const { frames } = simulation.counts;
    return [await settle(ask()), simulation.counts.frames - frames];
  };
  return { simulation, settle, framesOf, server: await processAt(SERVER), client: await processAt('10.0.0.2') };
}

describe('a question and its answer are one frame each', () => {
  it('in HTTP', async () => {
    const { server, client, framesOf } = await twoMachines();
    await listenHttp(
      server.network,
      80,
      {},
      async ({ text }) => ({ status: 200, headers: [], body: await text() }),
      (error) => expect.fail(String(error)),
    );
    const http = createHttpClient(client.network, client.clock, { address: SERVER, port: 80 });
    expect(await framesOf(async () => (await http.request({ method: 'POST', path: '/', headers: [], body: 'hi' })).text())).toEqual([
      'hi',
      2,
    ]);
  });

  it('in a call', async () => {
    const { server, client, framesOf } = await twoMachines();
    await server.network.listen(80, {}, (connection) => serveRpc(connection, { unary: { echo: (said) => Promise.resolve(said) } }));
    const rpc = createRpcClient(client.network, client.clock, SERVER, 80);
    expect(await framesOf(() => rpc.call('echo', 'hi'))).toEqual(['hi', 2]);
  });
});

describe('a dial', () => {
  it('to a Service comes through when its rule is written', async () => {
    const { simulation, server, client, settle } = await twoMachines();
    await server.network.listen(80, {}, () => undefined);
    const dialled = client.network.dial('10.96.0.1', 443);
    await simulation.run(1_000);
    const backends = [{ address: SERVER, port: 80 }];
    client.kernel!.setServiceRules('test', [
      { protocol: 'TCP', address: '10.96.0.1', port: 443, backends, affinityMs: 0, withoutBackends: 'reject', comment: '' },
    ]);
    expect((await settle(dialled)).peer).toMatchObject({ address: '10.96.0.1', port: 443 });
  });

  it.each([
    ['server', 'tls: invalid signature by the server certificate'],
    ['client', 'tls: error decrypting message'],
  ])('fails where the %s shows a certificate without its key', async (thief, words) => {
    const { server, client, settle } = await twoMachines();
    const { crypto, clock } = server;
    const ca = createAuthority(crypto, clock.wallMs(), 'ca');
    const identityOf = (commonName: string): Identity => {
      const { chain, key } = issue(crypto, clock.wallMs(), ca, { commonName, usages: [], ipAddresses: [SERVER] });
      return { chain, key: crypto.keyFromPem(crypto.keyToPem(commonName === thief ? crypto.generateKey() : key)) };
    };
    await server.network.listen(443, { identity: identityOf('server'), clientCas: [ca.certificate] }, () => undefined);
    await expect(settle(client.network.dial(SERVER, 443, { identity: identityOf('client'), rootCas: [ca.certificate] }))).rejects.toThrow(
      words,
    );
  });
});
