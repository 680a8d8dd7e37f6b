/** The scheduler's plugins by tables: what each rejects in which words, and how it scores. */
import { describe, expect, it } from 'vitest';
import type { Node, Pod, PodDisruptionBudget } from '#api';
import { seededRandom } from '#host';
import { schedulerCache } from '../../../../src/control-plane/scheduler/cache.ts';
import type { CycleState, PluginStatus } from '../../../../src/control-plane/scheduler/framework.ts';
import { fitMessage } from '../../../../src/control-plane/scheduler/fit-message.ts';
import { podRequests, type NodeInfo } from '../../../../src/control-plane/scheduler/node-info.ts';
import { bestCandidate, selectVictims, type Candidate } from '../../../../src/control-plane/scheduler/plugins/preemption/victims.ts';
import { balancedScore } from '../../../../src/control-plane/scheduler/plugins/node-resources-balanced-allocation.ts';
import { pickBestNode } from '../../../../src/control-plane/scheduler/scheduling-cycle.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { info, pod, profileOf, requests } from './world.ts';

const rejection = (given: Pod, ...nodes: NodeInfo[]) => {
  const outcome = profileOf(nodes).filter(new Map(), given, nodes);
  return outcome.feasible.length ? undefined : fitMessage(nodes.length, outcome.rejected, outcome.preFilterMessage);
};
const scoresOf = (given: Pod, plugin: string, ...nodes: NodeInfo[]) => {
  const profile = profileOf(nodes);
  const state: CycleState = new Map();
  profile.filter(state, given, nodes);
  return profile.score(state, given, nodes, nodes).map(({ byPlugin }) => byPlugin[plugin]);
};
const spread = (whenUnsatisfiable: string) => ({
  topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable, labelSelector: { matchLabels: { app: 'a' } } }],
});
const term = { labelSelector: { matchLabels: { app: 'a' } }, topologyKey: 'zone' };
const labelled = pod({ nodeName: 'a' }, { name: 'other', labels: { app: 'a' } });

describe('filters', () => {
  it.each([
    ['fit', pod(), [info(nodeOf('a'))], undefined],
    ['NodeName', pod({ nodeName: 'b' }), [info(nodeOf('a'))], "0/1 nodes are available: 1 node(s) didn't match the requested node name."],
    ['NodeUnschedulable', pod(), [info(nodeOf('a', { unschedulable: true }))], '0/1 nodes are available: 1 node(s) were unschedulable.'],
    [
      'TaintToleration',
      pod(),
      [info(nodeOf('a', { taints: [{ key: 'k', value: 'v', effect: 'NoExecute' }] }))],
      '0/1 nodes are available: 1 node(s) had untolerated taint {k: v}.',
    ],
    ['a soft taint', pod(), [info(nodeOf('a', { taints: [{ key: 'k', effect: 'PreferNoSchedule' }] }))], undefined],
    [
      'NodeAffinity',
      pod({ nodeSelector: { disk: 'ssd' } }),
      [info(nodeOf('a')), info(nodeOf('b'))],
      "0/2 nodes are available: 2 node(s) didn't match Pod's node affinity/selector.",
    ],
    [
      'NodeResourcesFit',
      pod(requests('3', '8Gi')),
      [info(nodeOf('a'))],
      '0/1 nodes are available: 1 Insufficient cpu, 1 Insufficient memory.',
    ],
    [
      'an unknown resource',
      pod({ containers: [{ name: 'c', image: 'x', resources: { requests: { 'nvidia.com/gpu': '1' } } }] }),
      [info(nodeOf('a'))],
      '0/1 nodes are available: 1 Insufficient nvidia.com/gpu.',
    ],
    [
      'NodePorts',
      pod({ containers: [{ name: 'c', image: 'x', ports: [{ containerPort: 80, hostPort: 80 }] }] }),
      [
        info(
          nodeOf('a'),
          pod({ containers: [{ name: 'c', image: 'x', ports: [{ containerPort: 80, hostPort: 80, hostIP: '10.0.0.1' }] }] }),
        ),
      ],
      "0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports.",
    ],
    [
      'PodTopologySpread',
      pod(spread('DoNotSchedule'), { labels: { app: 'a' } }),
      [info(nodeOf('a', {}, { zone: '1' }), labelled), info(nodeOf('b', { unschedulable: true }, { zone: '2' }))],
      "0/2 nodes are available: 1 node(s) didn't match pod topology spread constraints, 1 node(s) were unschedulable.",
    ],
    [
      'PodTopologySpread without label',
      pod(spread('DoNotSchedule')),
      [info(nodeOf('a'))],
      "0/1 nodes are available: 1 node(s) didn't match pod topology spread constraints (missing required label).",
    ],
    [
      'pod affinity',
      pod({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
      [info(nodeOf('a', {}, { zone: '1' }))],
      "0/1 nodes are available: 1 node(s) didn't match pod affinity rules.",
    ],
    [
      'pod affinity to itself',
      pod({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }, { labels: { app: 'a' } }),
      [info(nodeOf('a', {}, { zone: '1' }))],
      undefined,
    ],
    [
      'pod anti-affinity',
      pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
      [info(nodeOf('a', {}, { zone: '1' }), labelled)],
      "0/1 nodes are available: 1 node(s) didn't match pod anti-affinity rules.",
    ],
    [
      'anti-affinity of others',
      pod({}, { labels: { app: 'a' } }),
      [
        info(
          nodeOf('a', {}, { zone: '1' }),
          pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
        ),
      ],
      "0/1 nodes are available: 1 node(s) didn't satisfy existing pods anti-affinity rules.",
    ],
  ])('%s', (_name, given, nodes, expected) => expect(rejection(given, ...nodes)).toBe(expected));

  it('look only at the node a DaemonSet pod is meant for', () => {
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['b'] }];
    const given = pod({
      ...requests('9'),
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] } } },
    });
    expect(rejection(given, info(nodeOf('a')), info(nodeOf('b')))).toBe(
      "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) didn't satisfy plugin(s) [NodeAffinity].",
    );
  });
});

describe('scores', () => {
  const half = pod(requests('1', '2Gi'), { name: 'half' });
  it.each([
    ['NodeResourcesFit', pod(requests('500m', '1Gi')), [info(nodeOf('a')), info(nodeOf('b'), half)], [75, 25]],
    ['NodeResourcesBalancedAllocation', pod(requests('1')), [info(nodeOf('a')), info(nodeOf('b'), pod(requests('0', '2Gi')))], [75, 100]],
    ['TaintToleration', pod(), [info(nodeOf('a')), info(nodeOf('b', { taints: [{ key: 'k', effect: 'PreferNoSchedule' }] }))], [300, 0]],
    [
      'NodeAffinity',
      pod({
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              { weight: 5, preference: { matchExpressions: [{ key: 'disk', operator: 'Exists' }] } },
            ],
          },
        },
      }),
      [info(nodeOf('a', {}, { disk: 'x' })), info(nodeOf('b'))],
      [200, 0],
    ],
    [
      'PodTopologySpread',
      pod(spread('ScheduleAnyway'), { labels: { app: 'a' } }),
      [info(nodeOf('a', {}, { zone: '1' }), labelled), info(nodeOf('b', {}, { zone: '2' }))],
      [0, 200],
    ],
    [
      'InterPodAffinity',
      pod({ affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term }] } } }),
      [info(nodeOf('a', {}, { zone: '1' }), labelled), info(nodeOf('b', {}, { zone: '2' }))],
      [0, 200],
    ],
  ])('of %s', (plugin, given, nodes, expected) => expect(scoresOf(given, plugin, ...nodes)).toEqual(expected));

  it('of images count size and how many nodes hold them', () => {
    const image = { names: ['docker.io/library/nginx:latest'], sizeBytes: 500 * 1024 * 1024 };
    const holding = { ...nodeOf('a'), status: { ...nodeOf('a').status, images: [image] } };
    const [held, bare] = scoresOf(pod(), 'ImageLocality', info(holding), info(nodeOf('b')));
    expect(bare).toBe(0);
    expect(held).toBe(23);
  });

  it('of balance are highest for equal shares', () => {
    expect([balancedScore([0.5, 0.5]), balancedScore([1, 0]), balancedScore([0.2, 0.6]), balancedScore([])]).toEqual([100, 50, 80, 100]);
  });

  it('choose among equals with the same chance each', () => {
    const random = seededRandom('host');
    const counts: Record<string, number> = { a: 0, b: 0, c: 0, d: 0 };
    const scores = ['a', 'b', 'c', 'd'].map((name) => ({ name, total: name === 'd' ? 1 : 5, byPlugin: {} }));
    for (let at = 0; at < 3000; at++) counts[pickBestNode(scores, random)]!++;
    expect(counts['d']).toBe(0);
    for (const name of ['a', 'b', 'c']) expect(counts[name]).toBeGreaterThan(900);
  });
});

describe('sums', () => {
  it('of a pod take the larger of its containers with sidecars and of any init container', () => {
    const container = (cpu: string, extra: object = {}) => ({ name: 'c', image: 'x', resources: { requests: { cpu } }, ...extra });
    const given = pod({
      containers: [container('100m'), container('200m')],
      initContainers: [container('50m', { restartPolicy: 'Always' }), container('400m'), container('10m')],
      overhead: { cpu: '5m' },
    });
    expect(podRequests(given)).toEqual({ cpu: 455 });
    expect(podRequests(pod(), true)).toEqual({ cpu: 100, memory: 200 * 1024 * 1024 });
  });

  it('of the cache follow assumptions, their end and the end of pods', () => {
    const cache = schedulerCache();
    cache.setNode(nodeOf('a') as unknown as Node);
    const cpu = (): number => cache.nodes()[0]?.requested['cpu'] ?? 0;
    const given = pod({ ...requests('500m'), nodeName: 'a' });
    cache.assume(given, 'a');
    expect([cpu(), cache.isAssumed(given)]).toEqual([500, true]);
    expect(() => cache.assume(given, 'a')).toThrow("is in the cache, so can't be assumed");
    cache.forget(given);
    expect(cpu()).toBe(0);
    cache.assume(given, 'a');
    cache.setPod(given);
    expect([cpu(), cache.isAssumed(given)]).toEqual([500, false]);
    cache.setPod({ ...given, status: { phase: 'Succeeded' } } as Pod);
    expect(cpu()).toBe(0);
  });
});

it('a node that is kept for a pod is full for others, but not for those more important', () => {
  const node = info(nodeOf('a'));
  const waiting = pod({ ...requests('1500m'), priority: 10 }, { name: 'waiting', uid: 'waiting' });
  const fits = (given: Pod): boolean =>
    profileOf([node], undefined, { a: [waiting] }).filter(new Map(), given, [node]).feasible.length === 1;
  expect(fits(pod({ ...requests('1'), priority: 0 }, { uid: 'other' }))).toBe(false);
  expect(fits(pod({ ...requests('1'), priority: 20 }, { uid: 'other' }))).toBe(true);
  expect(fits(waiting)).toBe(true);
});

it('scores count pods on nodes that are not feasible, too', () => {
  const zone = (name: string, value: string, ...pods: Pod[]): NodeInfo =>
    info({ ...nodeOf(name), metadata: { name, labels: { zone: value } } }, ...pods);
  const [full, beside, away] = [zone('full', 'east', labelled), zone('beside', 'east'), zone('away', 'west')];
  const scores = (plugin: string, spec: object): (number | undefined)[] => {
    const nodes = [full, beside, away];
    return profileOf(nodes)
      .score(new Map(), pod(spec, { labels: { app: 'a' } }), [beside, away], nodes)
      .map(({ byPlugin }) => byPlugin[plugin]);
  };
  const preferred = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term }] };
  expect(scores('InterPodAffinity', { affinity: { podAffinity: preferred } })).toEqual([200, 0]);
  const [near, far] = scores('PodTopologySpread', spread('ScheduleAnyway'));
  expect(far).toBeGreaterThan(near!);
});

it('affinity looks into the namespaces its selector chooses', () => {
  const node = info({ ...nodeOf('a'), metadata: { name: 'a', labels: { zone: 'east' } } }, labelled);
  const away = (namespaceSelector: object): boolean => {
    const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [{ ...term, namespaceSelector }] };
    return rejection(pod({ affinity: { podAntiAffinity } }, { namespace: 'other', uid: 'other' }), node) !== undefined;
  };
  expect(away({ matchLabels: { team: 'blue' } })).toBe(true);
  expect(away({ matchLabels: { team: 'red' } })).toBe(false);
  expect(away({})).toBe(true);
});

describe('preemption', () => {
  it('hurts the least important pods', () => {
    const victims = (...priorities: number[]) => ({
      node: info(nodeOf(priorities.join('-'))),
      victims: priorities.map((priority) => pod({ priority })),
      violations: 0,
    });
    expect(bestCandidate([victims(5), victims(1, 1), victims(1)])?.node.name).toBe('1');
    expect(bestCandidate([victims(3, 2), victims(3, 1)])?.node.name).toBe('3-1');
    expect(bestCandidate([{ ...victims(1), violations: 1 }, victims(5)])?.node.name).toBe('5');
    expect(bestCandidate([])).toBeUndefined();
  });

  it('spares pods that a disruption budget protects, as far as others will do', () => {
    const named = (name: string, cpu: string, spec: object = {}): Pod =>
      pod({ ...requests(cpu), priority: 0, nodeName: 'a', ...spec }, { name, uid: name, labels: { app: name } });
    const budget = (allowed: number) =>
      ({
        metadata: { name: 'b', namespace: 'default' },
        spec: { selector: { matchLabels: { app: 'guarded' } } },
        status: { disruptionsAllowed: allowed },
      }) as unknown as PodDisruptionBudget;
    const node = info(nodeOf('a'), named('guarded', '1'), named('free', '1'));
    const high = pod({ ...requests('1'), priority: 10 }, { uid: 'high' });
    const profile = profileOf([node]);
    const check = (changed: NodeInfo) => profile.filter(new Map(), high, [changed]).rejected.get('a');
    const chosen = selectVictims(high, node, [budget(0)], check) as Candidate;
    expect([chosen.victims.map(({ metadata }) => metadata.name), chosen.violations]).toEqual([['free'], 0]);
    const both = selectVictims(pod({ ...requests('2'), priority: 10 }, { uid: 'high' }), node, [budget(0)], (changed) =>
      profile.filter(new Map(), pod({ ...requests('2') }, { uid: 'high' }), [changed]).rejected.get('a'),
    ) as Candidate;
    expect([both.victims.length, both.violations]).toEqual([2, 1]);
  });

  it('says why it helps nowhere: nobody there may go, or the rest is in the way too', () => {
    const low = pod({ ...requests('1'), nodeName: 'a' }, { name: 'low', uid: 'low' });
    const mighty = pod({ ...requests('1500m'), nodeName: 'a', priority: 100 }, { name: 'mighty', uid: 'mighty' });
    const high = pod({ ...requests('1500m'), priority: 10 }, { uid: 'high' });
    const reason = (...pods: Pod[]): unknown => {
      const node = info(nodeOf('a'), ...pods);
      const check = (changed: NodeInfo) => profileOf([changed]).filter(new Map(), high, [changed]).rejected.get('a');
      return (selectVictims(high, node, [], check) as PluginStatus).reasons;
    };
    expect(reason(mighty)).toEqual(['No preemption victims found for incoming pod']);
    expect(reason(mighty, low)).toEqual(['Insufficient cpu']);
  });
});
