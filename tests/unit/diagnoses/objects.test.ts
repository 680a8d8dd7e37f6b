import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { kindByGroupKind, tableOf, usageOf, type ContainerStatus, type PodStatus } from '#api';
import { milliValue, quantityValue } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';
import { readyText, restartsOf } from '#rules';
import { podRequests } from '../../../src/control-plane/scheduler/node-info.ts';
import { requestedBy } from '../../../src/diagnoses/failures/node-fit.ts';
import { nodeStatusLabels, podStatusLabel, workloadNameOf, type PodObject, podTone } from '../../../src/diagnoses/objects.ts';
import { generatedPod } from '../ui/model/generated-pods.ts';
import { podOf } from '../ui/features/cluster/fixtures.ts';

describe('the page and the cluster agree on', () => {
  const RUNS = { seed: 20261230, numRuns: 500 };

  test("a pod's READY, STATUS and RESTARTS", async () => {
    await fc.assert(
      fc.property(generatedPod, (pod) => {
        const [row] = tableOf(kindByGroupKind('', 'Pod')!, [pod], {}, 0, 'None', releaseNamed(CURRENT)).rows;
        expect([readyText(pod), podStatusLabel(pod), String(restartsOf(pod).count)]).toEqual(row!.cells.slice(1, 4));
      }),
      RUNS,
    );
  });

  test("a pod's requests", async () => {
    await fc.assert(
      fc.property(generatedPod, (pod) => {
        const shown = [requestedBy([pod], 'cpu'), requestedBy([pod], 'memory')];
        const charged = usageOf('', 'pods', pod);
        expect(shown).toEqual([milliValue(charged['cpu'] ?? 0), quantityValue(charged['memory'] ?? 0)]);
        const { cpu = 0, memory = 0 } = podRequests(pod);
        if (charged['pods']) expect(shown).toEqual([cpu, memory]);
      }),
      RUNS,
    );
  });
});

describe('the STATUS of a pod', () => {
  const container = (state: ContainerStatus['state'], ready = false): ContainerStatus => ({
    name: 'a',
    image: 'nginx',
    imageID: '',
    ready,
    restartCount: 0,
    state,
  });
  const pod = (phase: PodStatus['phase'], ...containerStatuses: ContainerStatus[]): PodObject => ({
    metadata: {
      name: 'web-7f9c6d5b8-2mxkq',
      namespace: 'default',
      ownerReferences: [{ apiVersion: 'apps/v1', uid: 'owner', kind: 'ReplicaSet', name: 'web-7f9c6d5b8' }],
    },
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
    [
      'Terminating',
      {
        ...pod('Failed', container({ terminated: { exitCode: 137 } })),
        metadata: { name: 'a', deletionTimestamp: '2026-01-01T00:00:00Z' },
      },
    ],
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
    ['somebody’s taint', node({ taints: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] }), ['gpu=yes:NoSchedule']],
  ])('%s', (_, object, words) => expect(nodeStatusLabels(object)).toEqual(words));
});

test("a standalone ReplicaSet's name keeps its last word", () => {
  const metadata = {
    name: 'web-frontend-2mxkq',
    ownerReferences: [{ apiVersion: 'apps/v1', uid: 'owner', kind: 'ReplicaSet', name: 'web-frontend' }],
  };
  expect(workloadNameOf({ metadata, spec: { containers: [] } })).toBe('web-frontend');
});

test.each([
  ['Pending', { waiting: { reason: 'ContainerCreating' } }, 'waiting'],
  ['Running', { running: {} }, 'waiting'],
  ['Pending', { waiting: { reason: 'ErrImagePull' } }, 'bad'],
  ['Pending', { waiting: { reason: 'ImagePullBackOff' } }, 'bad'],
  ['Pending', { waiting: { reason: 'CreateContainerConfigError' } }, 'bad'],
  ['Failed', { terminated: { exitCode: 137, reason: 'OOMKilled' } }, 'bad'],
  ['Succeeded', { terminated: { exitCode: 0, reason: 'Completed' } }, 'done'],
])('a %s pod that isn’t ready, with a container in %j, is drawn as %s', (phase, state, tone) => {
  const status = { phase, conditions: [], containerStatuses: [{ name: 'app', ready: false, restartCount: 0, state }] };
  expect(podTone(podOf('shop/web', { spec: { containers: [{ name: 'app' }], restartPolicy: 'Never' }, status }))).toBe(tone);
});
