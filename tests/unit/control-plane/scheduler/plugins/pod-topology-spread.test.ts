import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import type { InformerFactory } from '#client';
import { ownerSelectorOf } from '../../../../../src/control-plane/scheduler/owners.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { feasible, inZone, rejection, requeues, scoresOf, spread, term } from './fixtures.ts';
import { info, pod, profileOf, storeOf } from '../world.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const member = (spec: object = {}, metadata: object = {}) => pod(spec, { labels: { app: 'a' }, ...metadata });
const members = (count: number) => Array.from({ length: count }, () => member());
const hard = (more: object = {}) => spread('DoNotSchedule', more);

describe('a hard constraint', () => {
  it('gives different reasons for a skew and for a missing label', () => {
    const reason = "1 node(s) didn't match pod topology spread constraints";
    expect(rejection(member(hard({ minDomains: 2 })), inZone('a', '1', member()), info(nodeOf('b')))).toBe(
      `0/2 nodes are available: ${reason}, ${reason} (missing required label).`,
    );
  });

  it.each([
    ['rejects the fuller zone', member(hard()), member(), 'b'],
    ['allows a skew up to maxSkew', member(hard({ maxSkew: 2 })), member(), 'a b'],
    ["doesn't count the new pod if it doesn't select it", pod(hard()), member(), 'a b'],
    ["doesn't count terminating pods", member(hard()), member({}, { deletionTimestamp: '2026-01-01T00:00:00Z' }), 'a b'],
    ["doesn't count other namespaces", member(hard()), member({}, { namespace: 'other' }), 'a b'],
    [
      'only counts pods with the same values of matchLabelKeys',
      member(hard({ matchLabelKeys: ['hash'] }), { labels: { app: 'a', hash: '1' } }),
      member(),
      'a b',
    ],
    ['ignores matchLabelKeys that the pod lacks', member(hard({ matchLabelKeys: ['hash'] })), member(), 'b'],
  ])('%s', (_title, given, other, expected) => expect(feasible(given, inZone('a', '1', other), inZone('b', '2'))).toBe(expected));

  it.each([
    [2, 'a b'],
    [3, ''],
  ])('with minDomains %i fits "%s" of two equal zones', (minDomains, expected) => {
    expect(feasible(member(hard({ minDomains })), inZone('a', '1', member()), inZone('b', '2', member()))).toBe(expected);
  });

  it.each([
    [{}, { nodeSelector: { zone: '1' } }, 'a'],
    [{ nodeAffinityPolicy: 'Ignore' }, { nodeSelector: { zone: '1' } }, ''],
    [{}, {}, ''],
    [{ nodeTaintsPolicy: 'Honor' }, {}, 'a'],
  ])('with %j, for a pod with %j, fits "%s" next to an empty tainted zone', (policy, spec, expected) => {
    const tainted = info(nodeOf('b', { taints: [{ key: 'k', effect: 'NoSchedule' }] }, { zone: '2' }));
    expect(feasible(member({ ...hard(policy), ...spec }), inZone('a', '1', member()), tainted)).toBe(expected);
  });

  it("doesn't count a node that lacks the label of another constraint", () => {
    const topologySpreadConstraints = [hard(), hard({ topologyKey: HOSTNAME })].flatMap((spec) => spec.topologySpreadConstraints);
    expect(feasible(member({ topologySpreadConstraints }), inZone('a', '1', member()), info(nodeOf('b')))).toBe('a');
  });

  it('applies together with a second one', () => {
    const topologySpreadConstraints = [hard(), hard({ topologyKey: HOSTNAME })].flatMap((spec) => spec.topologySpreadConstraints);
    const nodes = [inZone('a', '1', ...members(2)), inZone('b', '1'), inZone('c', '2', member()), inZone('d', '2')];
    expect(feasible(member({ topologySpreadConstraints }), ...nodes)).toBe('d');
  });

  it("recounts for another pod's selector", () => {
    const nodes = [inZone('a', '1', member()), inZone('b', '2')];
    const profile = profileOf(nodes);
    const pods = [member(hard()), member(hard()), member(hard(), { namespace: 'other' })];
    expect(pods.map((given) => profile.filter(new Map(), given, nodes).feasible.length)).toEqual([1, 1, 2]);
  });

  it('requeues its pod only for pods that it counts or counted', () => {
    const after = (object: Pod, old?: Pod) => requeues('PodTopologySpread', pod(hard()), 'AssignedPod/Update', object, old);
    expect([after(member()), after(pod(), member()), after(pod()), after(member({}, { namespace: 'other' }))]).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });
});

describe('a soft constraint', () => {
  const nodes = [inZone('a', '1', ...members(4)), inZone('b', '1'), inZone('c', '2', member()), info(nodeOf('d'), member())];

  // A domain's raw score is round(pods * ln(domains + 2) + maxSkew - 1).
  it.each([
    [{}, [32, 32, 200, 0]],
    [{ maxSkew: 5 }, [100, 100, 200, 0]],
    [{ topologyKey: HOSTNAME }, [0, 200, 142, 142]],
    [{ labelSelector: { matchLabels: { app: 'b' } } }, [200, 200, 200, 0]],
  ])('with %j scores %j', (more, expected) =>
    expect(scoresOf(member(spread('ScheduleAnyway', more)), 'PodTopologySpread', ...nodes)).toEqual(expected),
  );
});

describe('the default constraints', () => {
  const metadata = { name: 'web', namespace: 'default' };
  const service = (selector?: object) => ({ services: storeOf({ metadata, spec: { selector } }) });
  const selectorFor = (kind: string) => (kind === 'ReplicationController' ? { app: 'a' } : term.labelSelector);
  const informer = ({ kind }: { kind: string }) => ({ lister: storeOf({ metadata, spec: { selector: selectorFor(kind) } }) });
  const owners = { ownerSelectorOf: (owned: Pod) => ownerSelectorOf({ informer } as unknown as InformerFactory, owned) };
  const ownedBy = (kind: string) => member({}, { ownerReferences: [{ kind, name: 'web', controller: true }] });
  const skipped = [undefined, undefined];

  it.each([
    ["spread a Service's pods", member(), service({ app: 'a' }), [66, 200]],
    ["spread a ReplicaSet's pods", ownedBy('ReplicaSet'), owners, [66, 200]],
    ["spread a StatefulSet's pods", ownedBy('StatefulSet'), owners, [66, 200]],
    ["spread a ReplicationController's pods", ownedBy('ReplicationController'), owners, [66, 200]],
    ['skip the pod of another kind of owner', ownedBy('Job'), owners, skipped],
    ["skip a pod that a Service doesn't select", member(), service({ app: 'b' }), skipped],
    ['skip a pod if the Service has no selector', member(), service(), skipped],
    ['skip a pod with its own constraints', member(hard()), service({ app: 'a' }), skipped],
  ])('%s', (_title, given, handle, expected) => {
    const nodes = [info(nodeOf('a'), ...members(3), pod()), info(nodeOf('b'))];
    const [first, second] = profileOf(nodes, handle).score(new Map(), given, nodes, nodes);
    expect([first, second].map((each) => each!.byPlugin['PodTopologySpread'])).toEqual(expected);
  });
});
