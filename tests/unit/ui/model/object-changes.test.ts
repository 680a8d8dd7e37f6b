import { describe, expect, test } from 'vitest';
import { factLabel } from '../../../../src/ui/model/happenings.ts';
import { followNodes, followRollouts, type WorkloadObject, followPods } from '../../../../src/ui/model/object-changes.ts';
import { PENDING, podOf } from '../features/cluster/fixtures.ts';

describe('changes of objects', () => {
  const done = { observedGeneration: 2, replicas: 2, updatedReplicas: 2, availableReplicas: 2 };
  const web = (template: string, status: WorkloadObject['status'] = {}, spec: WorkloadObject['spec'] = {}): WorkloadObject => ({
    metadata: { name: 'web', generation: 2 },
    spec: { template, replicas: 2, ...spec },
    status: { ...done, ...status },
  });
  const daemons = (updatedNumberScheduled: number): WorkloadObject => ({
    metadata: { name: 'web' },
    spec: { template: 'b' },
    status: { desiredNumberScheduled: 3, numberAvailable: 3, updatedNumberScheduled },
  });
  const begun = web('b', { observedGeneration: 1 });
  const stuck = web('b', { replicas: 3, conditions: [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }] });

  test.each([
    ['a rollout ends when no old pod is left', [begun, web('b', { replicas: 3 }), web('b')], ['web is rolling out', '', 'web rolled out']],
    ['scaling is no rollout', [web('a', {}, { replicas: 5 }), web('a')], ['', '']],
    ['a paused Deployment begins when it is resumed', [web('b', {}, { paused: true }), begun], ['', 'web is rolling out']],
    ['a missed deadline is told', [begun, stuck], ['web is rolling out', 'rollout of web is stuck']],
    ['a DaemonSet counts nodes', [daemons(1), daemons(3)], ['web is rolling out', 'web rolled out']],
  ])('%s', (_, looks, told) => {
    const follow = followRollouts();
    const look = (object: WorkloadObject) => follow(new Map([['web', object]])).map(factLabel);
    expect([web('a'), ...looks].map((object) => look(object).join())).toEqual(['', ...told]);
  });

  test('a node tells of its cordon and its readiness', () => {
    const follow = followNodes();
    const look = (unschedulable: boolean, status: 'True' | 'Unknown') =>
      follow(new Map([['a', { metadata: { name: 'a' }, spec: { unschedulable }, status: { conditions: [{ type: 'Ready', status }] } }]]));
    expect([look(false, 'True'), look(true, 'True'), look(true, 'Unknown')].flat().map(factLabel)).toEqual([
      'a cordoned',
      'a became NotReady',
    ]);
  });
});

test('a node tells when it is back and uncordoned, and only a return to Ready ends a fault', () => {
  const follow = followNodes();
  const look = (unschedulable: boolean, status: 'True' | 'Unknown') =>
    follow(new Map([['a', { metadata: { name: 'a' }, spec: { unschedulable }, status: { conditions: [{ type: 'Ready', status }] } }]]));
  look(true, 'Unknown');
  expect([...look(false, 'True'), ...look(false, 'Unknown')].map((fact) => [factLabel(fact), fact.isOver])).toEqual([
    ['a became Ready', true],
    ['a uncordoned', undefined],
    ['a became NotReady', false],
  ]);
});

test('pods that change alike are told together, and those of the first look aren’t news', () => {
  const follow = followPods();
  const look = (statuses: Record<string, object>) =>
    follow(new Map(Object.entries(statuses).map(([name, status]) => [name, podOf(`shop/${name}`, { status })]))).map(factLabel);
  expect(look({ old: {}, a: PENDING })).toEqual([]);
  expect(look({ old: {}, a: {}, b: {}, c: {}, d: PENDING })).toEqual(['pod a and 2 more: Ready']);
  expect(look({ a: { phase: 'Failed', conditions: [] }, b: {}, c: {} })).toEqual(['pod a: Failed', 'pod old and 1 more: deleted']);
});
