import { describe, expect, it } from 'vitest';
import type { Deployment } from '#api';
import { findCondition } from '#apimachinery';
import { CURRENT, releaseNamed, type Minor } from '#releases';
import type { Rollout } from '../../../../../src/control-plane/controllers/deployment/stage.ts';
import { isComplete, pauseCondition, statusOf } from '../../../../../src/control-plane/controllers/deployment/status.ts';
import { ago, NOW } from '../workloads/bench.ts';
import { deploymentOf, progressing, replicaSetOf } from './fixtures.ts';

/** A rollout whose two new pods aren't ready, and the counts of its status. */
const STUCK: Rollout = { stage: 'advancing', current: replicaSetOf(2, 2, 0), old: [replicaSetOf(1, 3)] };
const COUNTS = { replicas: 5, updatedReplicas: 2, readyReplicas: 3, availableReplicas: 3 };
const statusFor = (deployment: Deployment, rollout: Partial<Rollout> = {}, minor: Minor = CURRENT) =>
  statusOf(deployment, { ...STUCK, ...rollout }, releaseNamed(minor), NOW);

describe('the counts', () => {
  it('add up the ReplicaSets, and leave out zeros', () => {
    expect({ ...statusFor(deploymentOf()), conditions: undefined }).toEqual({ observedGeneration: 1, ...COUNTS, unavailableReplicas: 2 });
  });

  it.each<[Minor, object, number | undefined]>([
    [CURRENT, { terminatingReplicas: 1 }, 3],
    [CURRENT, { observedGeneration: 0 }, 2],
    [CURRENT, {}, undefined],
    ['1.34', { terminatingReplicas: 1 }, undefined],
  ])('in %s, with 2 terminating pods and a ReplicaSet that reports %j, have %s terminating', (minor, status, expected) => {
    const rollout = { current: replicaSetOf(2, 0, 0, { status }), old: [replicaSetOf(1, 0, 0, { status: { terminatingReplicas: 2 } })] };
    expect(statusFor(deploymentOf(), rollout, minor).terminatingReplicas).toBe(expected);
  });

  it.each([
    [{}, true],
    [{ observedGeneration: 0 }, false],
    [{ replicas: 5 }, false],
    [{ availableReplicas: 3 }, false],
  ])('with %j mean that the rollout is complete: %s', (counts, expected) => {
    expect(isComplete(deploymentOf(), { observedGeneration: 1, replicas: 4, updatedReplicas: 4, availableReplicas: 4, ...counts })).toBe(
      expected,
    );
  });
});

it.each([
  [3, 'True', 'MinimumReplicasAvailable'],
  [2, 'False', 'MinimumReplicasUnavailable'],
])('with %i of 4 pods available, Available is %s', (available, status, reason) => {
  const { conditions } = statusFor(deploymentOf(), { old: [replicaSetOf(1, 3, available)] });
  expect(findCondition(conditions, 'Available')).toMatchObject({ status, reason });
});

describe('Progressing', () => {
  const UPDATED = 'ReplicaSetUpdated';
  const FINISHED = 'NewReplicaSetAvailable';
  const LATE = progressing(UPDATED, 601);
  const is = (status: string, reason: string, message: string) => ({ status, reason, message, lastUpdateTime: ago(0) });
  const PROGRESS = is('True', UPDATED, 'ReplicaSet "web-2" is progressing.');
  const progressOf = (spec: object, status: object, rollout: Partial<Rollout>) =>
    findCondition(statusFor(deploymentOf(spec, { ...COUNTS, ...status }), rollout).conditions, 'Progressing');

  it.each<[string, object, Partial<Rollout>, object]>([
    ['more pods are updated', { ...LATE, updatedReplicas: 1, replicas: 4 }, {}, PROGRESS],
    ['more pods are ready', { ...LATE, readyReplicas: 2 }, {}, PROGRESS],
    ['more pods are available', { ...LATE, availableReplicas: 2 }, {}, PROGRESS],
    ['fewer old pods remain', { ...LATE, replicas: 6 }, {}, PROGRESS],
    ['another rollout starts', { ...progressing(FINISHED), updatedReplicas: 1 }, {}, PROGRESS],
    [
      'old pods stop before there is a new ReplicaSet',
      { replicas: 6 },
      { current: undefined },
      is('True', UPDATED, 'Deployment "web" is progressing.'),
    ],
    [
      'all pods are replaced',
      LATE,
      { current: replicaSetOf(2, 4), old: [] },
      is('True', FINISHED, 'ReplicaSet "web-2" has successfully progressed.'),
    ],
    ['the deadline has passed', LATE, {}, is('False', 'ProgressDeadlineExceeded', 'ReplicaSet "web-2" has timed out progressing.')],
  ])('is updated when %s', (_title, status, rollout, expected) => expect(progressOf({}, status, rollout)).toMatchObject(expected));

  it.each<[string, object, typeof LATE, Partial<Rollout>]>([
    ['up to the deadline', {}, progressing(UPDATED, 600), {}],
    ['without a deadline', { progressDeadlineSeconds: undefined }, LATE, { current: replicaSetOf(2, 2) }],
    ['with the largest deadline', { progressDeadlineSeconds: 2 ** 31 - 1 }, progressing(UPDATED, 2 ** 31), {}],
    ['while the rollout is held', {}, LATE, { stage: 'held' }],
    ['while the Deployment is terminating', {}, LATE, { stage: 'deleting' }],
    ['when pods recover after a finished rollout', {}, progressing(FINISHED, 601), { current: replicaSetOf(2, 4, 3), old: [] }],
    ['when old pods linger after a finished rollout', {}, progressing(FINISHED, 601), {}],
    ['once it has timed out', {}, progressing('ProgressDeadlineExceeded', 601, 'False'), {}],
  ])('stays as it is %s', (_title, spec, status, rollout) => expect(progressOf(spec, status, rollout)).toEqual(status.conditions[0]));

  it.each([
    [2, ['Available', 'Progressing']],
    [3, ['Progressing', 'Available']],
  ])('moves to the end only on progress (%i ready before)', (readyReplicas, types) => {
    const { conditions } = statusFor(deploymentOf({}, { ...COUNTS, ...LATE, readyReplicas }));
    expect(conditions?.map(({ type }) => type)).toEqual(types);
  });

  it.each([
    [true, UPDATED, 'DeploymentPaused'],
    [true, 'ProgressDeadlineExceeded', undefined],
    [false, 'DeploymentPaused', 'DeploymentResumed'],
    [false, UPDATED, undefined],
  ])('with paused: %s, changes from %s to %s', (paused, before, after) => {
    expect(pauseCondition(deploymentOf({ paused }, progressing(before)))?.reason).toBe(after);
  });
});

it("copies a ReplicaSet's ReplicaFailure for as long as it lasts", () => {
  const failure = { type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message: 'denied' };
  const failing = { current: replicaSetOf(2, 2, 0, { status: { conditions: [failure] } }) };
  const known = { ...failure, lastUpdateTime: ago(60) };
  const failureOf = (conditions: object[], rollout: Partial<Rollout>) =>
    findCondition(statusFor(deploymentOf({}, { conditions }), rollout).conditions, 'ReplicaFailure');
  expect(failureOf([], failing)).toMatchObject(failure);
  expect([failureOf([known], failing), failureOf([known], {})]).toEqual([known, undefined]);
});
