/** A container's limits, and the OOM killer's order on a machine with 1,000 MiB. */
import { expect, it } from 'vitest';
import type { Container, Pod, PodSpec } from '#api';
import { limitsOf, oomScoreAdjOf } from '../../../../src/node/kubelet/container-resources.ts';
import { podWith } from './pod-fixtures.ts';

const container = (name: string, memory: string): Container => ({ name, resources: { requests: { memory } } });
const containers = [container('web', '200Mi'), container('cache', '100Mi')];
const initContainers: Container[] = [container('setup', '10Mi'), { ...container('proxy', '20Mi'), restartPolicy: 'Always' }];
const scores = (more: Partial<PodSpec>): number[] =>
  [...containers, ...initContainers].map((each) =>
    oomScoreAdjOf({ spec: { containers, initContainers, ...more } } as Pod, each, 1_000 * 1024 ** 2),
  );

it('protects a sidecar like the smallest regular container', () => {
  expect(scores({})).toEqual([800, 900, 990, 900]);
});

it('divides what only the pod requests among all containers', () => {
  expect(scores({ resources: { requests: { memory: '520Mi' } } })).toEqual([750, 850, 940, 850]);
});

it.each<[string, object, object, number]>([
  ['a Guaranteed pod', { limits: { cpu: '1', memory: '1Mi' }, requests: { cpu: '1', memory: '1Mi' } }, {}, -997],
  ['a node-critical pod', {}, { priorityClassName: 'system-node-critical' }, -997],
  ['a BestEffort pod', {}, {}, 1_000],
  ['a Burstable pod without a memory request', { requests: { cpu: '1' } }, {}, 999],
  ['a Burstable pod that requests all memory', { requests: { memory: '1000Mi' } }, {}, 3],
])('scores %s', (_what, resources, spec, score) => {
  const pod = podWith({ resources }, spec);
  expect(oomScoreAdjOf(pod, pod.spec!.containers[0]!, 1_000 * 1024 ** 2)).toBe(score);
});

it("takes the limits that a container doesn't set from its pod", () => {
  const pod = podWith({ resources: { limits: { cpu: '1' } } }, { resources: { limits: { cpu: '2', memory: '1Ki' } } });
  expect(limitsOf(pod, pod.spec!.containers[0])).toEqual({ cpuLimitMillis: 1_000, memoryLimitBytes: 1_024 });
});
