import { expect, it } from 'vitest';
import type { Deployment, ReplicaSet } from '#api';
import { DESIRED, REVISION } from '../../../../../src/control-plane/controllers/deployment/revisions.ts';
import { expiredRevisions, stageOf } from '../../../../../src/control-plane/controllers/deployment/stage.ts';

const deploymentOf = (spec: object) => ({ metadata: { name: 'web' }, spec: { replicas: 3, ...spec } }) as Deployment;
function replicaSetOf(revision: number, replicas = 0): ReplicaSet {
  const annotations: Record<string, string> = { [REVISION]: String(revision), [DESIRED]: '3' };
  return { metadata: { name: `web-${revision}`, annotations }, spec: { replicas } } as ReplicaSet;
}

it.each([
  [{}, 'advancing'],
  [{ paused: true }, 'held'],
  [{ replicas: 4 }, 'held'],
  [{ strategy: { type: 'Recreate' } }, 'draining'],
])('a Deployment with %j and old pods is %s', (spec, stage) => {
  expect(stageOf(deploymentOf(spec), [replicaSetOf(1, 3)], () => true)).toBe(stage);
});

it('expires the lowest revisions, except those that still have replicas', () => {
  const old = [replicaSetOf(10), replicaSetOf(9), replicaSetOf(2, 1), replicaSetOf(1)];
  expect(expiredRevisions(deploymentOf({ revisionHistoryLimit: 1 }), old)).toEqual([replicaSetOf(1), replicaSetOf(9)]);
  expect(expiredRevisions(deploymentOf({}), old)).toEqual([]);
});
