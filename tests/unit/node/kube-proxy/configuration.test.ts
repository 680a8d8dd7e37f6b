import { expect, it } from 'vitest';
import { declareFlags, parseFlags } from '#stdlib';
import { configurationOfFlags, parseProxyConfiguration, splitHostPort } from '../../../../src/node/kube-proxy/configuration.ts';
import { PROXY_FLAGS } from '../../../../src/node/kube-proxy/flag-types.ts';

const parse = (text: string) => parseProxyConfiguration(`kind: KubeProxyConfiguration\n${text}`);
const ofFlags = (...argv: string[]) => configurationOfFlags(parseFlags(argv, declareFlags(PROXY_FLAGS)));
const DEFAULTS = {
  kubeconfig: '',
  mode: 'iptables',
  isModeDefaulted: true,
  scheduler: 'rr',
  clusterCidr: '',
  masqueradeAll: false,
  hostnameOverride: '',
  healthzBindAddress: '0.0.0.0:10256',
  metricsBindAddress: '127.0.0.1:10249',
  minSyncPeriodMs: 1_000,
  syncPeriodMs: 30_000,
  featureGates: {},
  ignored: [],
};

it("uses the defaults for missing flags and for kubeadm's zero values", () => {
  expect(ofFlags()).toEqual(DEFAULTS);
  expect(
    parse(
      'mode: ""\nbindAddress: 0.0.0.0\nconntrack: { min: null }\nnodePortAddresses: []\niptables: { syncPeriod: 0s, minSyncPeriod: "0" }',
    ),
  ).toEqual(DEFAULTS);
});

it.each([
  [
    'iptables: { syncPeriod: 5s, minSyncPeriod: 2s, masqueradeAll: true }',
    { syncPeriodMs: 5_000, minSyncPeriodMs: 2_000, masqueradeAll: true },
  ],
  [
    'mode: ipvs\nipvs: { scheduler: sh, syncPeriod: 9s }\niptables: { masqueradeAll: true }',
    { mode: 'ipvs', isModeDefaulted: false, scheduler: 'sh', syncPeriodMs: 9_000, masqueradeAll: true },
  ],
  ['clientConnection: { qps: 2 }', { rateLimit: { qps: 2, burst: 10 } }],
  ['mode: nftables\niptables: { syncPeriod: 5s, masqueradeAll: true }', { mode: 'nftables', isModeDefaulted: false }],
  ['conntrack: { min: 5 }\nnodePortAddresses: [primary]', { ignored: ['conntrack.min', 'nodePortAddresses'] }],
])('reads %j', (text, expected) => expect(parse(text)).toEqual({ ...DEFAULTS, ...expected }));

it('reads flags, and adds the default port to an address', () => {
  expect(
    ofFlags(
      '--proxy-mode=nftables',
      '--masquerade-all',
      '--iptables-sync-period=5s',
      '--healthz-bind-address=10.0.0.2',
      '--metrics-bind-address=:9',
    ),
  ).toMatchObject({
    mode: 'nftables',
    masqueradeAll: true,
    syncPeriodMs: 5_000,
    healthzBindAddress: '10.0.0.2:10256',
    metricsBindAddress: ':9',
  });
});

it('refuses another kind or mode', () => {
  expect(() => parseProxyConfiguration('kind: Pod')).toThrow('no kind "Pod" is registered');
  expect(() => parse('mode: userspace')).toThrow('KubeProxyConfiguration.mode: Invalid value: "userspace"');
});

it('splits a bind address, which needs a port', () => {
  expect(['10.0.0.2:80', ':80'].map(splitHostPort)).toEqual([
    { address: '10.0.0.2', port: 80 },
    { address: '0.0.0.0', port: 80 },
  ]);
  for (const text of ['80', 'host:http']) expect(() => splitHostPort(text)).toThrow(`address ${text}: missing port in address`);
});
