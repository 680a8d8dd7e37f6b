// @covers src/node/containerd/cni.ts
import { describe, expect, it } from 'vitest';
import { readConfigurationList } from '../../../../src/node/cni/configuration.ts';
import { podSubnetOf } from '../../../../src/node/cni/plugins.ts';
import { filesWith } from '../containerd/files-with.ts';

describe('a network configuration', () => {
  const subnetOf = (plugin: object, binaries: string, more = {}): string => {
    const files = filesWith({
      '/net.d/10.conf': JSON.stringify({ name: 'net', ...plugin }),
      ...Object.fromEntries(binaries.split(' ').map((name) => [`/bin/${name}`, ''])),
      ...more,
    });
    return podSubnetOf(files, readConfigurationList(files, '/net.d')!, ['/bin']);
  };
  const bridge = { type: 'bridge', ipam: { type: 'host-local', subnet: '10.1.0.0/24' } };

  it('needs the binaries of its plugins', () => {
    expect(subnetOf(bridge, 'loopback bridge host-local')).toBe('10.1.0.0/24');
    expect(() => subnetOf(bridge, 'loopback bridge')).toThrow(
      'type="bridge" failed (add): failed to find plugin "host-local" in path [/bin]',
    );
  });

  it('takes the range of the flannel plugin from the file that flanneld writes', () => {
    const binaries = 'loopback bridge host-local flannel';
    expect(() => subnetOf({ type: 'flannel' }, binaries)).toThrow('open /run/flannel/subnet.env: no such file or directory');
    expect(subnetOf({ type: 'flannel' }, binaries, { '/run/flannel/subnet.env': 'FLANNEL_SUBNET=10.2.0.1/24\n' })).toBe('10.2.0.1/24');
  });
});

describe('podSubnetOf', () => {
  const binaries = () => filesWith({ '/bin/loopback': '', '/bin/bridge': '' });
  const subnetOf = (subnet?: string, cniVersion = '1.0.0', files = binaries()) =>
    podSubnetOf(files, { name: 'net', cniVersion, plugins: [{ type: 'bridge', ipam: { subnet } }] }, ['/none', '/bin']);

  it('accepts the smallest range with a free address', () => expect(subnetOf('10.1.0.0/30')).toBe('10.1.0.0/30'));

  it.each([
    [undefined, '1.0.0', 'no IP ranges specified'],
    ['10.1.0.0', '1.0.0', 'invalid CIDR address: 10.1.0.0'],
    ['10.1.0.0/31', '1.0.0', 'Network 10.1.0.0/31 too small to allocate from'],
    ['10.1.0.0/24', '2.0.0', 'incompatible CNI versions; config is "2.0.0"'],
  ])('refuses the range %s with version %s', (subnet, version, message) => expect(() => subnetOf(subnet, version)).toThrow(message));

  it("refuses a binary that isn't executable", () => {
    const files = binaries();
    files.changeMode('/bin/bridge', 0o644);
    expect(() => subnetOf('10.1.0.0/24', '1.0.0', files)).toThrow('fork/exec /bin/bridge: permission denied');
  });
});
