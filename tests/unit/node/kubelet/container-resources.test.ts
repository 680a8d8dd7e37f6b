/** The OOM killer's order among the containers of a Burstable pod, on a machine with 1,000 MiB. */
import { expect, it } from 'vitest';
import type { Container, Pod, PodSpec } from '#api';
import { oomScoreAdjOf } from '../../../../src/node/kubelet/container-resources.ts';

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
