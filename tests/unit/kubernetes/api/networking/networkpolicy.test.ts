// @covers src/kubernetes/api/address-rules.ts
import { describe, expect, test } from 'vitest';
import { isStrictSubnet } from '#stdlib';
import { errorsOf } from '../errors-of.ts';
import { cells, create } from '../kind-steps.ts';
import { write } from '../submit.ts';

const net = 'networking.k8s.io/v1';

describe('NetworkPolicy', () => {
  test.each([
    [
      'NetworkPolicy',
      { spec: { podSelector: {}, policyTypes: ['In'] } },
      ['spec.policyTypes[0]: Unsupported value: "In": supported values: "Ingress", "Egress"'],
    ],
    [
      'NetworkPolicy',
      {
        spec: {
          podSelector: {},
          ingress: [{ ports: [{ endPort: 3 }], from: [{ ipBlock: { cidr: '10.0.0.0/8', except: ['11.0.0.0/9'] } }] }],
        },
      },
      [
        'spec.ingress[0].ports[0].endPort: Invalid value: 3: may not be specified when `port` is not specified',
        'spec.ingress[0].from[0].ipBlock.except[0]: Invalid value: "11.0.0.0/9": must be a strict subset of `cidr`',
      ],
    ],
  ])('%s %j', (kind, object, errors) => {
    expect(errorsOf(net, kind, object)).toEqual(errors);
  });
  test.each([
    ['10.1.0.0/16', '10.0.0.0/8', true],
    ['10.0.0.0/8', '10.0.0.0/8', false],
    ['2001:db8::/48', '2001:db8::/32', true],
    ['2001:db9::/48', '2001:db8::/32', false],
    ['::ffff:10.0.0.1/128', '::ffff:0:0/96', true],
  ])('%s within %s: %s', (range, of, isWithin) => {
    expect(isStrictSubnet(range, of)).toBe(isWithin);
  });
});

test.each([
  [{}, { policyTypes: ['Ingress'] }],
  [{ egress: [{ ports: [{ port: 53 }] }] }, { policyTypes: ['Ingress', 'Egress'], egress: [{ ports: [{ port: 53, protocol: 'TCP' }] }] }],
  [{ policyTypes: ['Egress'] }, { policyTypes: ['Egress'] }],
])('a new policy with %j gets %j', (rules, spec) => {
  expect(create(net, 'NetworkPolicy', { metadata: { name: 'p' }, spec: { podSelector: {}, ...rules } })).toMatchObject({
    errors: [],
    object: { spec },
  });
});

test.each([
  [{}, '<none>'],
  [{ matchLabels: { app: 'web' } }, 'app=web'],
])('the table shows the pod selector %j as %s', (podSelector, text) => {
  expect(cells(net, 'NetworkPolicy', { metadata: { name: 'p' }, spec: { podSelector } })).toEqual(['p', text, '<unknown>']);
});

test('a CIDR with host bits gets a warning, and is refused from 1.36', () => {
  const spec = { ingress: [{ from: [{ ipBlock: { cidr: '192.0.2.5/24' } }] }] };
  expect(write('NetworkPolicy', { spec })).toMatchObject({
    errors: [expect.stringContaining('must not have bits set beyond the prefix length')],
    warnings: [expect.stringContaining('is ambiguous in this context (should be "192.0.2.0/24" or "192.0.2.5/32"?)')],
  });
  const body = { metadata: { name: 'x', namespace: 'default' }, spec };
  expect(errorsOf('networking.k8s.io/v1', 'NetworkPolicy', body, undefined, '1.35')).toEqual([]);
});
