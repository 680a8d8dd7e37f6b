import { expect, it } from 'vitest';
import { podSums } from '../../../../src/control-plane/scheduler/node-info.ts';
import { seenNodes } from '../../../../src/control-plane/scheduler/seen-nodes.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { spread } from './plugins/fixtures.ts';
import { info, pod, requests } from './world.ts';

it("records a node's resources, and only the labels that the pod refers to", () => {
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'gpu', operator: 'Exists' }] }] },
  };
  const given = pod({ ...requests('1', '1Ki'), ...spread('DoNotSchedule'), nodeSelector: { disk: 'ssd' }, affinity: { nodeAffinity } });
  const node = info(nodeOf('a', {}, { disk: 'hdd', gpu: 'yes', zone: '1', rack: '7' }), pod(requests('500m', '2Ki')));
  expect(seenNodes(given, podSums(given), [node])).toStrictEqual({
    wanted: [1000, 1024],
    nodes: {
      a: {
        taints: undefined,
        labels: { disk: 'hdd', gpu: 'yes', zone: '1' },
        allocatable: [2000, 4 * 1024 ** 3],
        requested: [500, 2048],
        scored: [1500, 3072],
      },
    },
  });
});
