import { expect, test } from 'vitest';
import { seededRandom, type ServiceRule } from '#host';
import { createTimerHeap } from '../../../../../../src/os/host/machine/timers.ts';
import { createServiceRules } from '../../../../../../src/os/host/network/network-stack/service-rules.ts';
import { HOST, NEIGHBOR, POD, REMOTE_POD, SECOND_POD, twoPods } from './fixtures.ts';

const SERVICE = { address: '10.96.0.5', port: 80 };
const [NEAR, FAR] = [
  { address: SECOND_POD, port: 8080 },
  { address: REMOTE_POD, port: 8080 },
];

function withRule(change: Partial<ServiceRule>) {
  const timers = createTimerHeap();
  const rules = createServiceRules(HOST, twoPods(), timers, seededRandom('rules'), () => undefined);
  rules.set('kube-proxy', [
    { ...SERVICE, protocol: 'TCP', backends: [NEAR, FAR], withoutBackends: 'reject', affinityMs: 0, comment: 'web', ...change },
  ]);
  return { timers, rules, connect: (client = POD) => rules.rewrite(SERVICE, 'TCP', client) };
}

test.each<[string, Partial<ServiceRule>, string, unknown]>([
  ['a Service without backends rejects', { backends: [] }, POD, 'reject'],
  ['a rule for another protocol changes nothing', { protocol: 'UDP' }, POD, SERVICE],
  ['a client outside the source ranges is dropped', { sourceRanges: ['10.0.0.0/24'] }, POD, 'drop'],
  ['a pod that reaches itself is masqueraded', { backends: [NEAR] }, SECOND_POD, { ...NEAR, mask: HOST }],
  ['a pod gets the inside backends', { backends: [], insideBackends: [FAR], podCidr: '10.244.0.0/16' }, POD, FAR],
  ["an outside client doesn't", { backends: [], insideBackends: [FAR], withoutBackends: 'drop' }, NEIGHBOR, 'drop'],
])('%s', (_, change, client, verdict) => {
  expect(withRule(change).connect(client)).toEqual(verdict);
});

test("a node port matches only the machine's own address", () => {
  const { rules } = withRule({ address: 'node', backends: [FAR] });
  expect([HOST, NEIGHBOR].map((address) => rules.rewrite({ address, port: 80 }, 'TCP', POD))).toEqual([
    FAR,
    { address: NEIGHBOR, port: 80 },
  ]);
});

test.each([
  [0, 2],
  [1_000, 1],
])('with an affinity of %i ms, a client reaches %i of two backends', (affinityMs, count) => {
  const { connect } = withRule({ affinityMs });
  expect(new Set(Array.from({ length: 20 }, () => connect())).size).toBe(count);
});

test('IPVS takes turns, and counts connections for two minutes', () => {
  const { rules, timers, connect } = withRule({ mode: 'ipvs', scheduler: 'rr' });
  const counts = () => rules.list()[0]!.backends.map(({ connections }) => connections);
  expect([connect(), connect(), connect()]).toEqual([NEAR, FAR, NEAR]);
  expect(counts()).toEqual([2, 1]);
  timers.moveTo(120_000);
  expect(counts()).toEqual([0, 0]);
});
