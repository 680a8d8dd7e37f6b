/** Which thresholds are met, which pod is evicted first, and which pods are admitted under pressure. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import {
  admissionRefusal,
  evictionMessage,
  metThresholds,
  rankForEviction,
  type Threshold,
} from '../../../../../src/node/kubelet/eviction/thresholds.ts';
import { podNamed } from '../node-bench.ts';

const MI = 2 ** 20;
const fromSource = (source: string): Pod => podNamed(source, {}, { annotations: { 'kubernetes.io/config.source': source } });
const requesting = (memory: string, name = 'main') => ({ name, resources: { requests: { memory } } });
const using = (pod: Pod, mebibytes: number) => ({ pod, usage: [{ name: 'main', memoryBytes: mebibytes * MI, diskBytes: 0 }] });
const ranked = (...pods: ReturnType<typeof using>[]): string[] => rankForEviction(pods, 'memory').map(({ pod }) => pod.metadata.name);

describe('a threshold', () => {
  const disk: Threshold = { signal: 'nodefs.available', shortage: 'ephemeral-storage', bytes: 200 };
  const memory: Threshold = { signal: 'memory.available', shortage: 'memory', bytes: 100 };

  it.each([
    [100, 200, []],
    [99, 200, [memory]],
    [100, 199, [disk]],
    [99, 199, [memory, disk]],
  ])('is met only below its value, with memory first (%i bytes of memory, %i of disk)', (memoryBytes, diskBytes, met) => {
    expect(metThresholds([disk, memory], { memoryBytes, diskBytes })).toEqual(met);
    expect(metThresholds([memory, disk], { memoryBytes, diskBytes })).toEqual(met);
  });
});

describe('the eviction order', () => {
  it('leaves out static pods from any source, and pods with a critical priority', () => {
    const pods = [
      ...['file', 'http', 'api'].map(fromSource),
      podNamed('critical', { priority: 2e9 }),
      podNamed('high', { priority: 2e9 - 1 }),
    ];
    expect(ranked(...pods.map((pod) => using(pod, 1)))).toEqual(['api', 'high']);
  });

  it('starts with pods above their requests, then goes by priority, excess and name', () => {
    const pods = [
      using(podNamed('large-excess', { containers: [requesting('10Mi')] }), 50),
      using(podNamed('a-small-excess', { containers: [requesting('90Mi')] }), 100),
      using(podNamed('b-small-excess'), 10),
      using(podNamed('important', { priority: 5 }), 900),
      using(podNamed('at-request', { priority: -1, containers: [requesting('1Gi')] }), 1024),
    ];
    const names = pods.map(({ pod }) => pod.metadata.name);
    expect([ranked(...pods), ranked(...pods.toReversed())]).toEqual([names, names]);
  });

  it.each([
    ['a pod-level request', { resources: { requests: { memory: '100Mi' } } }],
    ['the requests of all containers', { containers: [requesting('50Mi'), requesting('50Mi', 'side')] }],
    ["an init container's request", { initContainers: [requesting('100Mi', 'init')] }],
    ['the overhead', { containers: [requesting('50Mi')], overhead: { memory: '50Mi' } }],
  ])('counts %s', (_, spec) => {
    expect(ranked(using(podNamed('a', spec), 100), using(podNamed('b'), 1))).toEqual(['b', 'a']);
  });

  it('ignores the overhead of a pod without a request', () => {
    expect(ranked(using(podNamed('a', { overhead: { memory: '100Mi' } }), 100), using(podNamed('b'), 1))).toEqual(['a', 'b']);
  });
});

it('the eviction message names the containers that exceed their own requests', () => {
  const containers = [requesting('1Mi'), { name: 'free' }];
  const initContainers = [{ ...requesting('2Mi', 'side'), restartPolicy: 'Always' }];
  const pod = podNamed('web', { containers, initContainers, resources: { requests: { memory: '1Gi' } } });
  const usage = Object.entries({ main: 2 * MI + 5, side: 2 * MI, free: 3072 }).map(([name, memoryBytes]) => ({
    name,
    memoryBytes,
    diskBytes: 0,
  }));
  expect(evictionMessage(pod, usage, 'memory', 1024 * MI, 5 * 1024 + 1)).toBe(
    'The node was low on resource: memory. Threshold quantity: 1Gi, available: 5Ki. ' +
      'Container main was using 2Mi, request is 1Mi, has larger consumption of memory. ' +
      'Container free was using 3Ki, request is 0, has larger consumption of memory. ',
  );
});

describe('admission under pressure', () => {
  const burstable = podNamed('web', { containers: [requesting('1Mi')] });

  it.each([
    ['a BestEffort pod', [], podNamed('web'), true],
    ['a BestEffort pod', ['MemoryPressure'], podNamed('web'), false],
    ['a Burstable pod', ['MemoryPressure'], burstable, true],
    ['a Burstable pod', ['DiskPressure'], burstable, false],
    ['a Burstable pod', ['MemoryPressure', 'DiskPressure'], burstable, false],
    ['a static pod from a file', ['DiskPressure'], fromSource('file'), true],
    ['a static pod from a URL', ['DiskPressure'], fromSource('http'), true],
  ])('decides on %s under %j', (_, conditions, pod, isAdmitted) => {
    const refusal = { reason: 'Evicted', message: `The node had condition: [${conditions.join(' ')}]. ` };
    expect(admissionRefusal(pod, conditions)).toEqual(isAdmitted ? undefined : refusal);
  });
});

it.each([
  [{ key: 'node.kubernetes.io/memory-pressure', operator: 'Exists', effect: 'NoSchedule' }, true],
  [{ operator: 'Exists' }, true],
  [{ operator: 'Exists', effect: 'NoExecute' }, false],
  [{ key: 'node.kubernetes.io/memory-pressure', value: 'other' }, false],
  [{ key: 'node.kubernetes.io/disk-pressure', operator: 'Exists' }, false],
])('a BestEffort pod with the toleration %j is admitted under memory pressure: %s', (toleration, isAdmitted) => {
  expect(admissionRefusal(podNamed('web', { tolerations: [toleration] }), ['MemoryPressure']) === undefined).toBe(isAdmitted);
});
