import { expect, it } from 'vitest';
import { listenHttp } from '#host';
import { createAuthority, issue } from '#kubeadm';
import { createKubeletConnector, probeComponent } from '../../../../src/control-plane/apiserver/kubelet-connector.ts';
import { startProcess } from './lab/process.ts';

/** Starts a server on port 10250 that responds with the client's name and port. */
async function startKubelet() {
  const { simulation, process } = await startProcess([]);
  const { crypto, clock, network } = process;
  const ca = createAuthority(crypto, clock.wallMs(), 'ca');
  const identity = issue(crypto, clock.wallMs(), ca, { commonName: 'apiserver', usages: [], ipAddresses: ['10.0.0.11'] });
  await listenHttp(
    network,
    10250,
    { identity, clientCas: [ca.certificate] },
    async ({ peer }) => ({ status: 200, headers: [], body: `${peer.certificate?.subject.commonName} ${peer.port}` }),
    (error) => expect.fail(String(error)),
  );
  const settle = <T>(promise: Promise<T>): Promise<T> => simulation.settle(promise, 60_000, 'the request');
  const connect = (rootCas = [ca.certificate]) => {
    const connector = createKubeletConnector(process, identity, rootCas);
    return (port = 10250) =>
      settle(
        connector
          .request('10.0.0.11', port, { method: 'GET', path: '/', headers: [] }, new AbortController().signal)
          .then((answer) => answer.text()),
      );
  };
  return { process, settle, connect };
}

it('authenticates, and verifies the kubelet only if it has a CA', async () => {
  const { process, connect } = await startKubelet();
  expect([await connect()(), await connect([])()]).toEqual([expect.stringMatching(/^apiserver /), expect.stringMatching(/^apiserver /)]);
  await expect(connect([createAuthority(process.crypto, process.clock.wallMs(), 'other').certificate])()).rejects.toThrow(
    'unknown authority',
  );
});

it('reuses a connection until it has more than 64 targets', async () => {
  const request = (await startKubelet()).connect();
  const first = await request();
  for (let port = 1; port < 64; port++) await expect(request(port)).rejects.toThrow('refused');
  expect(await request()).toBe(first);
  await expect(request(64)).rejects.toThrow('refused');
  expect(await request()).not.toBe(first);
});

it('probes a local component without verifying its certificate', async () => {
  const { process, settle } = await startKubelet();
  expect(await settle(probeComponent(process, 10250, '/healthz'))).toMatchObject({ status: 200 });
});
