import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { podKnownTo } from '#client';
import { releaseNamed } from '#releases';
import { unresolvable, type Plugin, type PluginStatus } from '../../../../src/control-plane/scheduler/framework.ts';
import type { NodeInfo } from '../../../../src/control-plane/scheduler/node-info.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { inZone, labeled, spread, term } from './plugins/fixtures.ts';
import { info, pod, profileOf, requests } from './world.ts';

it('a nominated pod takes up room, except for pods of higher priority', () => {
  const node = info(nodeOf('a'));
  const waiting = pod({ ...requests('1500m'), priority: 10 }, { name: 'waiting', uid: 'waiting' });
  const fits = (given: Pod): boolean =>
    profileOf([node], { nominated: () => [waiting] }).filter(new Map(), given, [node]).feasible.length === 1;
  expect(fits(pod({ ...requests('1'), priority: 0 }, { uid: 'other' }))).toBe(false);
  expect(fits(pod({ ...requests('1'), priority: 20 }, { uid: 'other' }))).toBe(true);
  expect(fits(waiting)).toBe(true);
});

it('scores count pods on nodes that are not feasible, too', () => {
  const zone = (name: string, value: string, ...pods: Pod[]): NodeInfo =>
    info({ ...nodeOf(name), metadata: { name, labels: { zone: value } } }, ...pods);
  const [full, beside, away] = [zone('full', 'east', labeled), zone('beside', 'east'), zone('away', 'west')];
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

it.each([
  ['1.33', ['node(s) had untolerated taint {team: blue}']],
  ['1.34', ['node(s) had untolerated taint(s)', 'Insufficient cpu']],
])('the scheduler of %s gives its reasons for a pod with a pod-level request', (minor, expected) => {
  const release = releaseNamed(minor);
  const node = (name: string, taints: object[]) =>
    info({ metadata: { name }, spec: { taints }, status: { allocatable: { cpu: '2', pods: '9' } } });
  const nodes = [node('tainted', [{ key: 'team', value: 'blue', effect: 'NoSchedule' }]), node('small', [])];
  const large = podKnownTo(release, pod({ resources: { requests: { cpu: '3' } } }));
  const { rejected } = profileOf(nodes, { release }).filter(new Map(), large, nodes);
  expect([...rejected.values()].flatMap(({ reasons }) => reasons)).toEqual(expected);
});

it.each([
  ['1.33', 'large', /^preemption: .* No preemption victims/],
  ['1.34', 'large', /^no new claims to deallocate, preemption: .* Preemption is not helpful/],
  ['1.34', 'unclaimed', /^not found$/],
] as const)('the scheduler of %s ends its message about the pod %s with %s', async (minor, name, expected) => {
  const specs = {
    large: { containers: [{ name: 'app', resources: { requests: { cpu: '3' } } }] },
    unclaimed: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'absent' } }] },
  };
  const nodes = [info({ metadata: { name: 'small' }, status: { allocatable: { cpu: '2', pods: '9' } } })];
  const [profile, state, waiting] = [profileOf(nodes, { release: releaseNamed(minor) }), new Map(), pod(specs[name])];
  const { rejected } = profile.filter(state, waiting, nodes);
  expect((await profile.postFilter(state, waiting, rejected)).message).toMatch(expected);
});

describe('extension points', () => {
  const nodes = ['a', 'b', 'c'].map((name) => info(nodeOf(name)));
  const sorter = { name: 'Sort', compare: () => 0 };
  const binder = { name: 'Bind', bind: async () => undefined };
  const only = (...list: Plugin[]) =>
    profileOf(
      nodes,
      {},
      list.map((plugin) => ({ name: plugin.name, build: () => plugin })),
    );

  it('need one queue sort plugin and a bind plugin', () => {
    expect(() => only(binder)).toThrow('only one queue sort plugin required');
    expect(() => only(sorter, sorter, binder)).toThrow('but got 2');
    expect(() => only(sorter)).toThrow('at least one bind plugin is needed');
  });

  it('filter only the nodes that every preFilter names', () => {
    const naming = (name: string, ...names: string[]) => ({ name, preFilter: () => ({ nodeNames: new Set(names) }) });
    const outcome = only(sorter, binder, naming('X', 'a', 'b'), naming('Y', 'b', 'c')).filter(new Map(), pod(), nodes);
    expect([outcome.feasible, outcome.rejectedBy]).toEqual([[nodes[1]], new Set(['X'])]);
    expect(outcome.rejected.get('c')?.reasons).toEqual(["node(s) didn't satisfy plugin(s) [X Y]"]);
  });

  it('reject every node if a preFilter rejects the pod', () => {
    const outcome = only(sorter, binder, { name: 'X', preFilter: () => ({ status: unresolvable('no') }) }).filter(new Map(), pod(), nodes);
    expect([outcome.preFilterMessage, [...outcome.rejected.keys()], [...outcome.rejectedBy]]).toEqual(['no', ['a', 'b', 'c'], ['X']]);
  });

  it('add up scores from 0 to 100, and refuse others', () => {
    const totalOf = (...scores: number[]) =>
      only(sorter, binder, ...scores.map((score) => ({ name: `S${score}`, score: () => score }))).score(new Map(), pod(), nodes, nodes)[0]!
        .total;
    expect(totalOf(0, 7, 100)).toBe(107);
    for (const score of [-1, 101]) expect(() => totalOf(score)).toThrow(`returns an invalid score ${score}`);
  });

  it.each<[string, string | undefined, string]>([
    ['', undefined, 'preBind skip bind postBind'],
    ['preBind', 'preBind', 'preBind'],
    ['bind', 'bind', 'preBind skip bind'],
  ])('bind with the first willing plugin, and stop if "%s" fails', async (failing, blamed, expected) => {
    const calls: string[] = [];
    const step = (name: string) => async (): Promise<PluginStatus | undefined> => {
      calls.push(name);
      if (name === 'skip') return { code: 'Skip', reasons: [] };
      return name === failing ? { code: 'Error', reasons: [] } : undefined;
    };
    const binders = ['skip', 'bind', 'unused'].map((name) => ({ name, bind: step(name) }));
    const profile = only(sorter, ...binders, { name: 'preBind', preBind: step('preBind'), postBind: () => void calls.push('postBind') });
    expect([(await profile.bind(new Map(), pod(), 'a'))?.plugin, calls.join(' ')]).toEqual([blamed, expected]);
  });
});

it("respects the anti-affinity of a nominated pod of equal priority, only on that pod's node", () => {
  const nodes = [inZone('a', '1'), inZone('b', '2')];
  const waiting = pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }, { name: 'waiting' });
  const outcome = profileOf(nodes, { nominated: (name: string) => (name === 'a' ? [waiting] : []) }).filter(
    new Map(),
    pod({}, { labels: { app: 'a' } }),
    nodes,
  );
  expect([outcome.feasible, outcome.rejectedBy]).toEqual([[nodes[1]], new Set(['InterPodAffinity'])]);
});
