import { describe, expect, it } from 'vitest';
import type { Job, Pod } from '#api';
import { account, indexFields } from '../../../../../src/control-plane/controllers/job/accounting.ts';
import { namesOf, terminating } from '../workloads/bench.ts';
import { exited, INDEXED, jobOf, jobPod, ofIndex, onExit42 } from './fixtures.ts';

/** Returns the tally's nonempty parts, with pods by name. */
function tally(job: Job, pods: readonly Pod[]): object {
  const accounting = account(job, pods);
  const { succeeded, failed, uncountedSucceeded, uncountedFailed, released, toReplace } = accounting;
  const parts = {
    succeeded,
    failed,
    uncountedSucceeded,
    uncountedFailed,
    released: namesOf(released),
    toReplace: namesOf([...toReplace.values()]),
  };
  return {
    ...Object.fromEntries(Object.entries(parts).filter(([, value]) => !['', '0'].includes(String(value)))),
    ...indexFields(job, accounting),
  };
}
const untracked = { finalizers: [] };

describe('a Job without indexes', () => {
  it.each([
    ['ignores a running pod', {}, jobPod('a', 'Running'), {}],
    ['notes a success', {}, jobPod('a', 'Succeeded'), { uncountedSucceeded: ['a'] }],
    ['notes a failure', {}, jobPod('a', 'Failed'), { uncountedFailed: ['a'] }],
    ['ignores a pod without the finalizer', {}, jobPod('a', 'Failed', untracked), {}],
    ['notes a deleted pod as a failure', {}, jobPod('a', 'Running', terminating), { uncountedFailed: ['a'] }],
    ['notes a deleted success as a success', {}, jobPod('a', 'Succeeded', terminating), { uncountedSucceeded: ['a'] }],
    [
      'waits for a deleted pod under podReplacementPolicy Failed',
      { podReplacementPolicy: 'Failed' },
      jobPod('a', 'Running', terminating),
      {},
    ],
    ['releases an ignored failure', onExit42('Ignore'), jobPod('a', 'Failed', exited(42)), { released: ['a'] }],
    ["notes a failure that the policy doesn't match", onExit42('Ignore'), jobPod('a', 'Failed', exited(1)), { uncountedFailed: ['a'] }],
  ])('%s', (_title, spec, pod, expected) => expect(tally(jobOf(spec), [pod])).toEqual(expected));

  it('counts a noted pod once its finalizer or the pod itself is gone, and never notes it twice', () => {
    const job = jobOf({}, { succeeded: 10, failed: 20, uncountedTerminatedPods: { succeeded: ['a', 'b'], failed: ['c', 'd', 'e'] } });
    const pods = [jobPod('a', 'Succeeded'), jobPod('b', 'Succeeded', untracked), jobPod('c', 'Failed')];
    expect(tally(job, pods)).toEqual({ succeeded: 11, failed: 22, uncountedSucceeded: ['a'], uncountedFailed: ['c'] });
  });
});

it('an Indexed Job counts each valid index of a tracked pod once', () => {
  const pods = [
    jobPod('first', 'Succeeded', ofIndex(1)),
    jobPod('again', 'Succeeded', ofIndex(1)),
    jobPod('too-high', 'Succeeded', ofIndex(3)),
    jobPod('no-index', 'Succeeded'),
    jobPod('untracked', 'Succeeded', { ...ofIndex(2), ...untracked }),
    jobPod('failed', 'Failed', ofIndex(2)),
  ];
  expect(tally(jobOf(INDEXED, { completedIndexes: '0' }), pods)).toEqual({
    succeeded: 2,
    completedIndexes: '0,1',
    uncountedFailed: ['failed'],
    released: ['first', 'again', 'too-high', 'no-index'],
  });
});

describe('with a backoffLimitPerIndex of 2', () => {
  const failed = (failures: number, fields: object = {}) => jobPod(`f${failures}`, 'Failed', { ...ofIndex(0, failures), ...fields });
  const decided = (type: string, status = 'True') => ({ conditions: [{ type, status }] });

  it.each<[string, object, object, Pod[], object]>([
    ['holds a failed pod until it has a replacement', {}, {}, [failed(1)], { toReplace: ['f1'] }],
    ['notes a replaced pod', {}, {}, [failed(0), jobPod('new', 'Running', ofIndex(0, 1))], { uncountedFailed: ['f0'] }],
    ['holds the latest of two failed pods', {}, {}, [failed(1), failed(0)], { toReplace: ['f1'], uncountedFailed: ['f0'] }],
    ['fails an index at the limit', {}, {}, [failed(1), failed(2)], { failedIndexes: '0', uncountedFailed: ['f1', 'f2'] }],
    [
      'fails an index by a FailIndex rule',
      onExit42('FailIndex'),
      {},
      [failed(0, exited(42))],
      { failedIndexes: '0', uncountedFailed: ['f0'] },
    ],
    ['retries an ignored failure at the limit', onExit42('Ignore'), {}, [failed(2, exited(42))], { toReplace: ['f2'] }],
    ['ignores an untracked pod', {}, {}, [failed(2, untracked)], {}],
    ['ignores an index beyond completions', {}, {}, [failed(2, ofIndex(3, 2))], { uncountedFailed: ['f2'] }],
    ['ignores a pod without an index', {}, {}, [failed(0, { annotations: {} })], { uncountedFailed: ['f0'] }],
    ["doesn't retry a failed index", {}, { failedIndexes: '0' }, [failed(0)], { failedIndexes: '0', uncountedFailed: ['f0'] }],
    [
      "doesn't fail a succeeded index",
      {},
      { completedIndexes: '0' },
      [failed(2)],
      { succeeded: 1, completedIndexes: '0', uncountedFailed: ['f2'] },
    ],
    [
      'lets a late success replace a failure',
      {},
      { failedIndexes: '0' },
      [jobPod('late', 'Succeeded', { ...ofIndex(0), ...terminating })],
      { succeeded: 1, completedIndexes: '0', released: ['late'] },
    ],
    ["doesn't retry in a failing Job", {}, decided('FailureTarget'), [failed(0)], { uncountedFailed: ['f0'] }],
    ["doesn't retry in a succeeding Job", {}, decided('SuccessCriteriaMet'), [failed(0)], { uncountedFailed: ['f0'] }],
    ['retries with FailureTarget=False', {}, decided('FailureTarget', 'False'), [failed(0)], { toReplace: ['f0'] }],
  ])('%s', (_title, spec, status, pods, expected) => {
    expect(tally(jobOf({ ...INDEXED, backoffLimitPerIndex: 2, ...spec }, status), pods)).toEqual({ failedIndexes: '', ...expected });
  });
});
