/** How flags override the fields of the configuration. */
import { expect, it } from 'vitest';
import { componentFlagSpecs } from '#client';
import { CURRENT, releaseNamed } from '#releases';
import { parseFlags } from '#stdlib';
import { withFlagValues } from '../../../../src/node/kubelet/flag-fields.ts';
import { KUBELET_FLAGS } from '../../../../src/node/kubelet/flag-types.ts';

const applied = (flag: string, file = {}) =>
  withFlagValues(file, parseFlags([flag], componentFlagSpecs('kubelet', releaseNamed(CURRENT), [KUBELET_FLAGS])));

it.each([
  ['--max-pods=3', { maxPods: 3 }],
  ['--fail-swap-on=false', { failSwapOn: false }],
  ['--cluster-dns=10.0.0.1,10.0.0.2', { clusterDNS: ['10.0.0.1', '10.0.0.2'] }],
  ['--eviction-hard=memory.available < 1Gi', { evictionHard: { 'memory.available': '1Gi' } }],
  ['--kube-reserved=cpu=1,memory=1Gi', { kubeReserved: { cpu: '1', memory: '1Gi' } }],
  [
    '--register-with-taints=a=b:NoSchedule,c:NoExecute',
    {
      registerWithTaints: [
        { key: 'a', value: 'b', effect: 'NoSchedule' },
        { key: 'c', effect: 'NoExecute' },
      ],
    },
  ],
  ['--node-ip=10.0.0.1', {}],
])('%s sets %j', (flag, fields) => {
  expect(applied(flag)).toStrictEqual(fields);
});

it('keeps the siblings of a nested field', () => {
  expect(applied('--anonymous-auth', { authentication: { x509: { clientCAFile: '/ca' } } })).toEqual({
    authentication: { x509: { clientCAFile: '/ca' }, anonymous: { enabled: true } },
  });
});

it.each([
  ['--kube-reserved=cpu', 'invalid argument "cpu" for "--kube-reserved" flag: malformed pair, expect string=string'],
  ['--register-with-taints=a=b', 'invalid taint spec: a=b'],
  ['--register-with-taints=a:Never', 'invalid taint effect: Never, unsupported taint effect'],
])('refuses %s', (flag, message) => {
  expect(() => applied(flag)).toThrow(message);
});
