import { expect, it } from 'vitest';
import type { ReplicaSet } from '#api';
import { expiredRevisions, nextSizes, stageOf, type Stage } from '../../../../../src/control-plane/controllers/deployment/stage.ts';
import { namesOf, terminating } from '../workloads/bench.ts';
import { deploymentOf, RECREATE, replicaSetOf } from './fixtures.ts';

it.each([
  [{}, true, 'advancing'],
  [{ paused: true }, true, 'held'],
  [{ replicas: 5 }, true, 'held'],
  [RECREATE, true, 'draining'],
  [RECREATE, false, 'advancing'],
])('a Deployment with %j (old pods: %s) is %s', (spec, hasOldPods, stage) => {
  expect(stageOf(deploymentOf(spec), [replicaSetOf(1, 4)], () => hasOldPods)).toBe(stage);
});

it("an empty ReplicaSet that was sized for other replicas doesn't hold the rollout", () => {
  expect(stageOf(deploymentOf({ replicas: 5 }), [replicaSetOf(1)], () => false)).toBe('advancing');
});

it.each<[string, Stage, object, ReplicaSet | undefined, ReplicaSet[], object]>([
  ['scales nothing while deleting', 'deleting', {}, replicaSetOf(2), [replicaSetOf(1, 4)], {}],
  ['empties old ReplicaSets while draining', 'draining', RECREATE, undefined, [replicaSetOf(0), replicaSetOf(1, 4)], { 'web-1': 0 }],
  ['surges first', 'advancing', {}, replicaSetOf(2), [replicaSetOf(1, 4)], { 'web-2': 1 }],
  ['shrinks old ReplicaSets once the surge is used up', 'advancing', {}, replicaSetOf(2, 1, 0), [replicaSetOf(1, 4)], { 'web-1': 3 }],
  ['starts all replicas after draining', 'advancing', RECREATE, replicaSetOf(2), [replicaSetOf(1)], { 'web-2': 4 }],
  ['scales the only ReplicaSet in use', 'held', { replicas: 6 }, replicaSetOf(2), [replicaSetOf(1, 4)], { 'web-1': 6 }],
  ['scales the current ReplicaSet up from zero', 'held', {}, replicaSetOf(2), [replicaSetOf(3)], { 'web-2': 4 }],
  ['scales the newest ReplicaSet if none is current', 'held', {}, undefined, [replicaSetOf(3), replicaSetOf(1)], { 'web-3': 4 }],
  ['has nothing to scale without a ReplicaSet', 'held', {}, undefined, [], {}],
  [
    'empties old ReplicaSets if the current one suffices',
    'held',
    { replicas: 2 },
    replicaSetOf(2, 2),
    [replicaSetOf(1, 3)],
    { 'web-1': 0 },
  ],
  ['scales in proportion otherwise', 'held', { replicas: 2 }, replicaSetOf(2, 2, 1), [replicaSetOf(1, 3)], { 'web-1': 2, 'web-2': 1 }],
  ["doesn't share replicas under Recreate", 'held', RECREATE, undefined, [replicaSetOf(1, 1), replicaSetOf(3, 1)], {}],
])('%s', (_title, stage, spec, current, old, expected) => {
  const sizes = nextSizes(deploymentOf(spec), { stage, current, old });
  expect(Object.fromEntries(sizes.map(({ replicaset, replicas }) => [replicaset.metadata.name, replicas]))).toEqual(expected);
});

it('expires the lowest revisions, except those that are terminating or may still have pods', () => {
  const old = [
    replicaSetOf(11, 0, 0, terminating),
    replicaSetOf(10),
    replicaSetOf(9),
    replicaSetOf(4, 0, 0, { generation: 2 }),
    replicaSetOf(3, 0, 0, { status: { replicas: 1 } }),
    replicaSetOf(2, 1, 0, { status: { replicas: 0 } }),
    replicaSetOf(1),
  ];
  expect(namesOf(expiredRevisions(deploymentOf({ revisionHistoryLimit: 1 }), old))).toEqual(['web-1', 'web-9']);
  expect(expiredRevisions(deploymentOf(), old)).toEqual([]);
});
