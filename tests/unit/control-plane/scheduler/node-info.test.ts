import { describe, expect, it } from 'vitest';
import type { Node } from '#api';
import { nodeInfoOf, podRequests, podSums, withPod } from '../../../../src/control-plane/scheduler/node-info.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { info, pod, requests } from './world.ts';

describe("a pod's requests", () => {
  it('are the larger of its containers plus sidecars and any init container', () => {
    const container = (cpu: string, extra: object = {}) => ({ name: 'c', image: 'x', resources: { requests: { cpu } }, ...extra });
    const given = pod({
      containers: [container('100m'), container('200m')],
      initContainers: [container('50m', { restartPolicy: 'Always' }), container('400m'), container('10m')],
      overhead: { cpu: '5m' },
    });
    expect(podRequests(given)).toEqual({ cpu: 455 });
    expect(podRequests(pod(), true)).toEqual({ cpu: 100, memory: 200 * 1024 * 1024 });
  });
});

it('adds sidecars to the containers, and lets a pod-level request replace the sum', () => {
  const initContainers = [{ ...requests('1').containers[0], restartPolicy: 'Always' }];
  expect(podRequests(pod({ ...requests('2', '1Ki'), initContainers }))).toEqual({ cpu: 3000, memory: 1024 });
  expect(podRequests(pod({ ...requests('2', '1Ki'), resources: { requests: { cpu: '5' } } }))).toEqual({ cpu: 5000, memory: 1024 });
});

it('tolerates a pod without containers, which can be written straight to etcd', () => {
  expect(podRequests(pod({ containers: undefined }), true)).toEqual({});
});

it("counts default requests only in a node's totals for scoring", () => {
  const { requested, nonZeroRequested } = info(nodeOf('a'), pod(), pod(requests('1')));
  expect([requested['cpu'], nonZeroRequested['cpu']]).toEqual([1000, 1100]);
});

it('adds a pod to a NodeInfo with the same result as building it anew', () => {
  const node = { metadata: { name: 'worker-1' } } as Node;
  const first = pod(requests('1', '1Ki'));
  const second = pod({ ...requests('2', '3Ki'), affinity: { podAffinity: {} } });
  const before = nodeInfoOf(node, [first]);
  expect(withPod(before, second, podSums(second))).toEqual(nodeInfoOf(node, [first, second]));
  expect(before).toEqual(nodeInfoOf(node, [first]));
});
