import { expect, it } from 'vitest';
import { configurationListOf, loadConfigurationList, readConfigurationList } from '../../../../src/node/cni/configuration.ts';
import { filesWith } from '../containerd/files-with.ts';

const load = (name: string, text: string) =>
  loadConfigurationList(filesWith({ '/net.d/00-notes.txt': '', [`/net.d/${name}`]: text, '/net.d/99.conf': '{}' }), '/net.d');

it('loads the first file by name, as a list or as a single plugin', () => {
  expect(load('10.conf', '{"name":"net","type":"ptp"}')).toMatchObject({ name: 'net', plugins: [{ type: 'ptp' }] });
  expect(load('10.conflist', configurationListOf('10.1.0.0/24'))).toMatchObject({
    plugins: [
      { type: 'bridge', isGateway: true, ipMasq: false, hairpinMode: true, ipam: { ranges: [[{ subnet: '10.1.0.0/24' }]] } },
      { type: 'portmap', capabilities: { portMappings: true } },
    ],
  });
});

it.each([
  ['{', 'error parsing configuration list: '],
  ['{"plugins":[{"type":"a"}]}', 'error parsing configuration list: no name'],
  ['{"name":"n"}', 'error parsing configuration list: no plugins in list'],
  ['{"name":"n","plugins":[]}', 'error parsing configuration list: no plugins in list'],
  ['{"name":"n","plugins":[{}]}', "error parsing configuration: missing 'type'"],
])('refuses the list %s', (text, reason) =>
  expect(load('10.conflist', text)).toContain(`failed to load CNI config list file /net.d/10.conflist: ${reason}`),
);

it('finds nothing without the directory', () => {
  expect([loadConfigurationList(filesWith({}), '/net.d'), readConfigurationList(filesWith({}), '/net.d')]).toEqual([
    'no network config found in /net.d',
    undefined,
  ]);
});
