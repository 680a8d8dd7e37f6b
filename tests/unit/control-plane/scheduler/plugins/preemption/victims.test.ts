import { describe, expect, it } from 'vitest';
import type { Pod, PodDisruptionBudget } from '#api';
import type { PluginStatus } from '../../../../../../src/control-plane/scheduler/framework.ts';
import type { NodeInfo } from '../../../../../../src/control-plane/scheduler/node-info.ts';
import { bestCandidate, selectVictims, type Candidate } from '../../../../../../src/control-plane/scheduler/plugins/preemption/victims.ts';
import { nodeOf } from '../../../../kubernetes/client/fake-api.ts';
import { info, pod, profileOf, requests } from '../../world.ts';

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
