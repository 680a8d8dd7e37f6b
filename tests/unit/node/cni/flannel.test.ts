import { describe, expect, it } from 'vitest';
import { createHttpClient, createPipe, readAll } from '#host';
import { CNI_CONFIGURATION_PATH, configurationListOf } from '../../../../src/node/cni/configuration.ts';
import { flanneld, leaseProblem } from '../../../../src/node/cni/flannel.ts';
import { FLANNEL_SUBNET_FILE } from '../../../../src/node/cni/plugins.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';
import { filesWith } from '../containerd/files-with.ts';
import { issue, nodeAt } from './fixtures.ts';

it.each([
  ['10.244.1.0/24', undefined],
  ['10.244.0.0/15', expect.stringContaining("doesn't contain")],
  ['192.168.0.0/24', expect.stringContaining("doesn't contain")],
  [undefined, 'node "a" pod cidr not assigned'],
])('flannel checks the range %s against its network', (podCidr, problem: unknown) => {
  expect(leaseProblem('10.244.0.0/16', 'a', podCidr)).toEqual(problem);
});

const SERVICE_ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const NET_CONF = '/etc/kube-flannel/net-conf.json';
const netConf = (more: object = {}) => ({ [NET_CONF]: JSON.stringify({ Network: '10.244.0.0/16', EnableNFTables: true, ...more }) });

it('accepts a pod CIDR that is the whole network', () => expect(leaseProblem('10.244.0.0/16', 'a', '10.244.0.0/16')).toBeUndefined());

/** Runs flanneld in a container with these files, against an API that serves TLS. */
async function runFlannel(texts: Record<string, string>, argv: string[] = [], privileged = true) {
  const { simulation, api, server, machine, process, settled } = await clientCluster('flannel');
  const ca = issue(process, 'ca');
  const identity = issue(process, 'api', ca);
  server.spawn(
    (own) =>
      api.program({
        ...own,
        network: { ...own.network, listen: (_port, _options, accept) => own.network.listen(6443, { identity }, accept) },
      }),
    { name: 'tls' },
  );
  const files = filesWith({
    ...texts,
    [`${SERVICE_ACCOUNT}/token`]: 't',
    [`${SERVICE_ACCOUNT}/ca.crt`]: process.crypto.certificatesToPem(ca.chain),
  });
  const env = { KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '6443', NODE_NAME: 'own' };
  const { reader, writer } = createPipe();
  const child = machine.spawn(flanneld, { name: 'flanneld', argv, env, files, privileged, stderr: writer, pidNamespace: 'container' });
  await simulation.run(100);
  const health = createHttpClient(process.network, process.clock, { address: '127.0.0.1', port: 8081 });
  return {
    files,
    simulation,
    kernel: machine.kernel,
    put: (node: object) => (api.put(node), simulation.run(100)),
    statusOf: async (path: string) => (await settled(health.request({ method: 'GET', path, headers: [] }))).status,
    async end() {
      child.kill('TERM');
      const { code } = await settled(child.exit);
      writer.close();
      return {
        code,
        log: (await readAll(reader))
          .trimEnd()
          .split('\n')
          .map((line) => line.replace(/^.*?\] /, '')),
      };
    },
  };
}

describe('flanneld', () => {
  const OWN = nodeAt('own', 9, '10.244.2.0/24');

  it('becomes ready once it has written subnet.env for its node', async () => {
    const { files, kernel, put, statusOf, end } = await runFlannel(netConf({ Backend: { Type: 'vxlan' } }), [
      '--ip-masq',
      '--healthz-port=8081',
      '--iface=eth0',
      '--v=2',
    ]);
    expect([await statusOf('/healthz'), await statusOf('/readyz'), await statusOf('/')]).toEqual([200, 503, 404]);
    await put(OWN);
    await put(nodeAt('other', 3, '10.244.3.0/24'));
    expect(files.readText(FLANNEL_SUBNET_FILE)).toBe(
      'FLANNEL_NETWORK=10.244.0.0/16\nFLANNEL_SUBNET=10.244.2.1/24\nFLANNEL_MTU=1450\nFLANNEL_IPMASQ=true\n',
    );
    expect([await statusOf('/readyz'), kernel.routes().length, files.stat(CNI_CONFIGURATION_PATH), files.stat('/var/lib/cni')]).toEqual([
      200,
      1,
      undefined,
      undefined,
    ]);
    expect(await end()).toEqual({ code: 0, log: ['Flag --v has no effect in this lab', 'Wrote subnet file to /run/flannel/subnet.env'] });
  });

  it.each([
    [[], 3],
    [['--iptables-forward-rules=false'], 0],
  ])('with %j keeps %i forwarding rules', async (argv, count) => {
    const { kernel, put, simulation } = await runFlannel(netConf(), argv);
    await put(OWN);
    expect(kernel.firewall.table().rules).toHaveLength(count);
    kernel.firewall.set({ ...kernel.firewall.table(), rules: [] });
    await simulation.run(5_000);
    expect(kernel.firewall.table().rules).toHaveLength(count);
  });

  it('installs the CNI configuration itself if the directory is mounted', async () => {
    const { files, put } = await runFlannel({ ...netConf({ Backend: { Type: 'host-gw' } }), '/etc/cni/net.d/notes': '' }, [
      '--subnet-file=/subnet.env',
    ]);
    await put(OWN);
    expect([files.readText(CNI_CONFIGURATION_PATH), files.readText('/subnet.env')]).toEqual([
      configurationListOf('10.244.2.0/24'),
      expect.stringContaining('MTU=1500'),
    ]);
  });

  it.each<[string, Record<string, string>, string[], boolean]>([
    [`open ${NET_CONF}: no such file or directory`, {}, [], true],
    ['please define a correct Network parameter', { [NET_CONF]: '{}' }, [], true],
    ['invalid CIDR address: x', netConf({ Network: 'x' }), [], true],
    ['Failed to check br_netfilter', { '/etc/cni/net.d/notes': '' }, [], true],
    ['matches the interfaces and/or regexes provided: eth1', netConf(), ['--iface=eth1'], true],
    ['unknown backend type: pigeon', netConf({ Backend: { Type: 'pigeon' } }), [], true],
    ['operation not permitted', netConf(), [], false],
    ['failed to acquire lease: subnet "10.0.0.0/16"', netConf({ Network: '10.0.0.0/16' }), [], true],
  ])('exits with 1 and logs: %s', async (message, texts, argv, privileged) => {
    const { put, end } = await runFlannel(texts, argv, privileged);
    await put(OWN);
    expect(await end()).toEqual({ code: 1, log: [expect.stringContaining(message)] });
  });
});
