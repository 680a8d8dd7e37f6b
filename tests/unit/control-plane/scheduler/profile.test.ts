import { expect, it } from 'vitest';
import type { Pod } from '#api';
import { podKnownTo } from '#client';
import { releaseNamed } from '#releases';
import type { NodeInfo } from '../../../../src/control-plane/scheduler/node-info.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { labelled, spread, term } from './plugins/fixtures.ts';
import { info, pod, profileOf, requests } from './world.ts';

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

it.each([
  ['1.33', ['node(s) had untolerated taint {team: blue}']],
  ['1.34', ['node(s) had untolerated taint(s)', 'Insufficient cpu']],
])('the scheduler of %s gives its reasons for a pod with a pod-level request', (minor, expected) => {
  const release = releaseNamed(minor);
  const node = (name: string, taints: object[]) =>
    info({ metadata: { name }, spec: { taints }, status: { allocatable: { cpu: '2', pods: '9' } } });
  const nodes = [node('tainted', [{ key: 'team', value: 'blue', effect: 'NoSchedule' }]), node('small', [])];
  const large = podKnownTo(release, pod({ resources: { requests: { cpu: '3' } } }));
  const { rejected } = profileOf(nodes, undefined, {}, release).filter(new Map(), large, nodes);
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
  const [profile, state, waiting] = [profileOf(nodes, undefined, {}, releaseNamed(minor)), new Map(), pod(specs[name])];
  const { rejected } = profile.filter(state, waiting, nodes);
  expect((await profile.postFilter(state, waiting, rejected)).message).toMatch(expected);
});
