import { expect, it } from 'vitest';
import { resources } from '#client';
import { header, listenHttp, type Identity, type IncomingRequest } from '#host';
import { nodeNetworkClient } from '../../../../src/node/cni/credentials.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';
import { issue } from './fixtures.ts';

const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';

/** Starts a server that trusts an old and a new CA, and a client whose own kubeconfig knows only the old one. */
async function setUp(serverCa: 'old' | 'new') {
  const { process, server, settled, simulation } = await clientCluster('credentials');
  const { crypto, files } = process;
  const cas = { old: issue(process, 'old'), new: issue(process, 'new') };
  const options = {
    identity: issue(process, 'api', cas[serverCa]),
    clientCas: [...cas.old.chain, ...cas.new.chain],
    clientAuth: 'require',
  } as const;
  const whoami = async ({ peer, headers }: IncomingRequest) => {
    const name = `${peer.certificate?.subject.commonName} as ${header(headers, 'impersonate-user') ?? 'itself'}`;
    return { status: 200, headers: [], body: JSON.stringify({ metadata: { name } }) };
  };
  server.spawn(
    ({ network }) =>
      listenHttp(network, 6443, options, whoami, (error) => expect.unreachable(String(error))).then(() => new Promise(() => undefined)),
    { name: 'tls' },
  );
  const writeKubeconfig = (path: string, name: string, signer: Identity, ...trusted: Identity[]): void => {
    const { chain, key } = issue(process, name, signer);
    const cluster = {
      server: 'https://10.0.0.1:6443',
      'certificate-authority-data': btoa(crypto.certificatesToPem(trusted.flatMap((ca) => ca.chain))),
    };
    const user = { 'client-certificate-data': btoa(crypto.certificatesToPem(chain)), 'client-key-data': btoa(crypto.keyToPem(key)) };
    files.write(
      path,
      JSON.stringify({
        'current-context': 'c',
        contexts: [{ name: 'c', context: { cluster: 'k', user: 'u' } }],
        clusters: [{ name: 'k', cluster }],
        users: [{ name: 'u', user }],
      }),
    );
  };
  files.makeDirectory('/etc/kubernetes', { recursive: true });
  writeKubeconfig('/own.conf', 'network', cas.old, cas.old);
  return {
    cas,
    files,
    connect() {
      const client = nodeNetworkClient(process, '/own.conf', 'test');
      return async () => {
        await simulation.run(10);
        return (await settled(client.get(resources.nodes, 'whoami', undefined))).metadata.name;
      };
    },
    configureKubelet: (signer: Identity, ...trusted: Identity[]) => writeKubeconfig(KUBELET_CONF, 'kubelet', signer, ...trusted),
  };
}

it("uses the kubelet's certificate only while a new CA has signed it", async () => {
  const { cas, connect, configureKubelet, files } = await setUp('old');
  const whoami = connect();
  expect(await whoami()).toBe('network as itself');
  configureKubelet(cas.new, cas.old, cas.new);
  expect(await whoami()).toBe('kubelet as network');
  files.write(KUBELET_CONF, 'half: [written');
  expect(await whoami()).toBe('kubelet as network');
  configureKubelet(cas.old, cas.old);
  expect(await whoami()).toBe('network as itself');
});

it('trusts a CA that the kubelet already trusts when it starts', async () => {
  const { cas, connect, configureKubelet } = await setUp('new');
  configureKubelet(cas.old, cas.old, cas.new);
  expect(await connect()()).toBe('network as itself');
});
