import { expect, it } from 'vitest';
import { KERNEL_PARAMETERS } from '#host';
import { bridgeNetwork } from '../../../../src/node/cni/bridge.ts';
import { LAB_NETWORK } from '../../../../src/node/cni/configuration.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';
import { filesWith } from '../containerd/files-with.ts';

const bridge = (subnet = '10.1.0.0/24', more: object = {}) => ({ name: 'net', type: 'bridge', ipam: { subnet }, ...more });
const FLANNEL = { name: 'net', type: 'flannel' };

async function nodeWith(plugin?: object) {
  const kernel = (await clientCluster('bridge')).process.kernel!;
  const binaries = ['loopback', 'bridge', 'host-local', 'flannel'].map((name) => [`/bin/${name}`, '']);
  const files = filesWith({ ...Object.fromEntries(binaries), '/net.d/notes': '', '/run/flannel/subnet.env': 'FLANNEL_SUBNET=10.2.0.1/24' });
  const configure = (given: object) => files.write('/net.d/10.conf', JSON.stringify(given));
  if (plugin) configure(plugin);
  const environment = { files, kernel, binaryDirectories: ['/bin'], configurationDirectory: '/net.d' };
  return {
    kernel,
    configure,
    problem: () => bridgeNetwork.configurationProblem(environment),
    add: (id: string, more: object = {}) => bridgeNetwork.add(environment, { containerId: id, namespace: id, ...more }).address,
    remove: (id: string, more: object = {}) => bridgeNetwork.remove(environment, { containerId: id, namespace: id, ...more }),
    reserved: () => files.list('/var/lib/cni/networks/net').filter((name) => !name.startsWith('last')),
  };
}

it('attaches pods to a bridge that is removed with the last of them', async () => {
  const { kernel, add, remove, reserved, problem } = await nodeWith(bridge());
  expect([problem(), add('a'), add('b')]).toEqual([undefined, '10.1.0.2', '10.1.0.3']);
  remove('a');
  remove('a');
  expect([reserved(), kernel.namespaces.list().map(({ name }) => name)]).toEqual([['10.1.0.3'], ['host', 'b']]);
  expect(kernel.podLinks.bridge()).toEqual({ cidr: '10.1.0.1/24', isUp: true, outlivesPods: false, masquerades: false });
  remove('b');
  expect(kernel.podLinks.bridge()).toBeUndefined();
});

it("keeps flannel's bridge, which then conflicts with another range", async () => {
  const { add, remove, configure } = await nodeWith(FLANNEL);
  add('a');
  remove('a');
  configure(bridge());
  expect(() => add('b')).toThrow('(add): failed to set bridge addr: "cni0" already has an IP address different from 10.1.0.1/24');
});

it.each([{ isUp: false }, { outlivesPods: true }, { masquerades: false }])('repairs a bridge with %j', async (change) => {
  const { kernel, add } = await nodeWith(bridge(undefined, { ipMasq: true }));
  const wanted = { cidr: '10.1.0.1/24', isUp: true, outlivesPods: false, masquerades: true };
  kernel.podLinks.setBridge({ ...wanted, ...change });
  add('a');
  expect(kernel.podLinks.bridge()).toEqual(wanted);
});

it.each([
  [{ isGateway: true }, true],
  [{ isDefaultGateway: true }, true],
  [{}, false],
  [{ isGateway: true, name: LAB_NETWORK }, false],
])('with %j turns on IP forwarding: %s', async (more, isOn) => {
  const { kernel, add } = await nodeWith(bridge(undefined, more));
  kernel.root.makeDirectory('/proc/sys/net/ipv4', { recursive: true });
  kernel.root.write(KERNEL_PARAMETERS.ipForward, '0\n');
  add('a');
  expect(kernel.root.readText(KERNEL_PARAMETERS.ipForward)).toBe(isOn ? '1\n' : '0\n');
});

it("forwards a pod's host ports until it's removed", async () => {
  const { kernel, add, remove } = await nodeWith(bridge());
  const portMappings = ['', '0.0.0.0', '10.0.0.2'].map((hostIp, at) => ({
    protocol: 'TCP',
    hostIp,
    hostPort: 8080 + at,
    containerPort: 80,
  }));
  add('a', { portMappings });
  const backends = [{ address: '10.1.0.2', port: 80 }];
  expect(kernel.serviceRules()).toMatchObject(['node', 'node', '10.0.0.2'].map((address, at) => ({ address, port: 8080 + at, backends })));
  remove('a', { portMappings });
  expect(kernel.serviceRules()).toEqual([]);
});

it('fails without a configuration or a free address', async () => {
  const { add, configure, problem } = await nodeWith();
  expect(problem()).toBe('no network config found in /net.d');
  expect(() => add('a')).toThrow('no IP ranges specified');
  configure(bridge('10.1.0.0/30'));
  add('a');
  expect(() => add('b')).toThrow('failed to allocate for range 0: no IP addresses available');
});

it("frees the address if the namespace can't be created", async () => {
  const { add, reserved } = await nodeWith(bridge());
  add('a');
  expect(() => add('b', { namespace: 'a' })).toThrow('plugin type="bridge" failed (add): ');
  expect(reserved()).toEqual(['10.1.0.2']);
});
