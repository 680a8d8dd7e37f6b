import { expect, test } from 'vitest';
import { inspectCommand, podCounts, stateSentence } from '../../../../../../src/ui/features/inspect/dashboard/state-sentence.ts';
import { shownOf } from './shown.ts';

const deployment = (status: object, spec: object = {}) =>
  shownOf('deployments', { spec: { replicas: 3, ...spec }, status }, { annotations: { 'deployment.kubernetes.io/revision': '4' } });
const pod = (status: object) => shownOf('pods', { spec: { containers: [{ name: 'app' }] }, status });
const node = (status: string, spec = {}) => shownOf('nodes', { spec, status: { conditions: [{ type: 'Ready', status }] } });
const READY = deployment({ replicas: 3, updatedReplicas: 3, readyReplicas: 3 });
const ROLLING = deployment({ replicas: 4, updatedReplicas: 2, readyReplicas: 3 });
const DAEMONS = shownOf('daemonsets', {
  status: { desiredNumberScheduled: 4, currentNumberScheduled: 3, updatedNumberScheduled: 4, numberReady: 2, numberAvailable: 1 },
});

test.each([
  ['3 of 3 pods ready', 'plain', READY],
  ['2 of 3 pods ready', 'waiting', deployment({ replicas: 3, updatedReplicas: 3, readyReplicas: 2 })],
  ['0 of 0 pods ready', 'plain', deployment({}, { replicas: 0 })],
  ['2 of 4 pods ready', 'waiting', DAEMONS],
  ['**Rolling out revision 4:** 2 of 3 pods are new', 'plain', ROLLING],
  ['**Rolling out revision 4:** 3 of 3 pods are new', 'plain', deployment({ replicas: 4, updatedReplicas: 3, readyReplicas: 3 })],
  ['**Paused:** 1 of 3 pods is new', 'waiting', deployment({ replicas: 3, updatedReplicas: 1 }, { paused: true })],
  [
    '**Stuck:** ProgressDeadlineExceeded',
    'bad',
    deployment({ conditions: [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }] }),
  ],
  ['Running', 'plain', pod({ phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] })],
  ['Pending', 'waiting', pod({ phase: 'Pending' })],
  ['ErrImagePull', 'bad', pod({ phase: 'Pending', containerStatuses: [{ name: 'app', state: { waiting: { reason: 'ErrImagePull' } } }] })],
  ['Ready', 'plain', node('True')],
  ['SchedulingDisabled', 'waiting', node('True', { unschedulable: true })],
  ['NotReady, SchedulingDisabled', 'bad', node('Unknown', { unschedulable: true })],
  ['Pending', 'waiting', shownOf('persistentvolumeclaims', { status: { phase: 'Pending' } })],
  ['Bound', 'plain', shownOf('persistentvolumeclaims', { status: { phase: 'Bound' } })],
  ['Terminating', 'waiting', shownOf('secrets', {}, { deletionTimestamp: '2026-01-05T09:00:00Z' })],
])('an object is headed "%s" in the tone %s', (text, tone, shown) => {
  expect(stateSentence(shown)).toMatchObject({ text, tone });
});

test('the old pods of a rollout don’t count as new ones that serve', () => {
  expect(stateSentence(ROLLING)?.rollout).toEqual({ wanted: 3, updated: 2, served: 1 });
});

test('a DaemonSet counts its pods in fields of its own', () => {
  expect(podCounts(DAEMONS.object)).toEqual({ wanted: 4, available: 1, all: 3 });
  expect(podCounts(deployment({ replicas: 4, readyReplicas: 2, availableReplicas: 1 }).object)).toEqual({
    wanted: 3,
    available: 1,
    all: 4,
  });
});

test('the suggested command follows a rollout while there is one', () => {
  expect([ROLLING, READY].map(inspectCommand)).toEqual([
    'kubectl rollout status deployment/web -n shop',
    'kubectl describe deployment/web -n shop',
  ]);
});
