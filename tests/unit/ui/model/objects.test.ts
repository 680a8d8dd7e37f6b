import { describe, expect, test } from 'vitest';
import {
  nodeStatusLabels,
  podStatusLabel,
  readyText,
  workloadNameOf,
  type ContainerStatus,
  type PodObject,
} from '../../../../src/ui/model/objects.ts';

describe('the STATUS of a pod', () => {
  const container = (state: ContainerStatus['state'], ready = false): ContainerStatus => ({ name: 'a', ready, restartCount: 0, state });
  const pod = (phase: string, ...containerStatuses: ContainerStatus[]): PodObject => ({
    metadata: { name: 'web-7f9c6d5b8-2mxkq', namespace: 'default', ownerReferences: [{ kind: 'ReplicaSet', name: 'web-7f9c6d5b8' }] },
    spec: { containers: [{ name: 'a' }, { name: 'b' }] },
    status: { phase, containerStatuses },
  });

  test.each([
    ['Pending', pod('Pending')],
    ['ContainerCreating', pod('Pending', container({ waiting: { reason: 'ContainerCreating' } }))],
    ['CrashLoopBackOff', pod('Running', container({ running: {} }, true), container({ waiting: { reason: 'CrashLoopBackOff' } }))],
    ['Completed', pod('Succeeded', container({ terminated: { exitCode: 0, reason: 'Completed' } }))],
    ['ExitCode:3', pod('Failed', container({ terminated: { exitCode: 3 } }))],
    ['NotReady', pod('Running', container({ terminated: { exitCode: 0, reason: 'Completed' } }), container({ running: {} }, true))],
    ['Running', pod('Running', container({ running: {} }, true))],
    ['Terminating', { ...pod('Running'), metadata: { name: 'a', deletionTimestamp: '2026-01-01T00:00:00Z' } }],
  ])('is %s', (word, object) => {
    expect(podStatusLabel(object)).toBe(word);
  });

  test('comes with the ready containers, and a small name by its maker', () => {
    expect(readyText(pod('Running', container({ running: {} }, true)))).toBe('1/2');
    expect(workloadNameOf(pod('Running'))).toBe('web');
    expect(workloadNameOf({ ...pod('Running'), metadata: { name: 'bare' } })).toBe('bare');
  });
});

describe('what is told of a node on the map', () => {
  const condition = (type: string, status: 'True' | 'False' | 'Unknown') => ({ type, status });
  const node = (spec: object, ...conditions: ReturnType<typeof condition>[]) => ({ metadata: { name: 'n' }, spec, status: { conditions } });

  test.each([
    ['nothing of a node as it should be', node({}, condition('Ready', 'True'), condition('DiskPressure', 'False')), []],
    [
      'nothing of a control plane’s own taint',
      node({ taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] }),
      [],
    ],
    [
      'a drained one',
      node(
        { unschedulable: true, taints: [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }] },
        condition('Ready', 'True'),
      ),
      ['SchedulingDisabled'],
    ],
    ['a silent one', node({}, condition('Ready', 'Unknown')), ['NotReady']],
    ['one under pressure', node({}, condition('Ready', 'True'), condition('MemoryPressure', 'True')), ['MemoryPressure']],
    ['somebody’s taint', node({ taints: [{ key: 'gpu', effect: 'NoSchedule' }] }), ['gpu:NoSchedule']],
  ])('%s', (_, object, words) => expect(nodeStatusLabels(object)).toEqual(words));
});

test("a standalone ReplicaSet's name keeps its last word", () => {
  const metadata = { name: 'web-frontend-2mxkq', ownerReferences: [{ kind: 'ReplicaSet', name: 'web-frontend' }] };
  expect(workloadNameOf({ metadata, spec: { containers: [] } })).toBe('web-frontend');
});
