import { expect, it } from 'vitest';
import { serviceUnavailable } from '#apimachinery';
import type { RestClient } from '#client';
import { evaluateMetric } from '../../../../../src/control-plane/controllers/horizontal-pod-autoscaler/metrics.ts';
import { DENIED, GONE, NOW } from '../workloads/bench.ts';
import { CPU, pod, usageOf } from './fixtures.ts';

function evaluate(metric: object, response: object = usageOf('300m')) {
  const client = { json: async () => (response instanceof Error ? Promise.reject(response) : response) } as unknown as RestClient;
  const context = { client, namespace: 'default', selector: 'app=web', pods: [pod], replicas: 1, behavior: undefined, nowMs: NOW };
  return evaluateMetric(metric as Parameters<typeof evaluateMetric>[0], context);
}
const MEMORY = { type: 'Resource', resource: { name: 'memory', target: { averageValue: '2' } } };
const ofContainer = (container: string, target: object) => ({
  type: 'ContainerResource',
  containerResource: { name: 'cpu', container, target },
});

it.each([
  [
    CPU,
    3,
    'cpu resource utilization (percentage of request)',
    { resource: { name: 'cpu', current: { averageUtilization: 150, averageValue: '300m' } } },
  ],
  [MEMORY, 2, 'memory resource', { resource: { name: 'memory', current: { averageValue: '3' } } }],
  [
    ofContainer('c', { averageValue: '50m' }),
    6,
    'cpu container resource',
    { containerResource: { name: 'cpu', container: 'c', current: { averageValue: '300m' } } },
  ],
])('%j proposes %i replicas', async (metric, replicas, subject, status) => {
  expect(await evaluate(metric)).toEqual({ replicas, subject, status: { type: metric.type, ...status } });
});

const UNABLE = 'unable to fetch metrics from resource metrics API';

it.each([
  [GONE, `${UNABLE}: the server could not find the requested resource (get pods.metrics.k8s.io)`],
  [serviceUnavailable('down'), `${UNABLE}: the server is currently unable to handle the request (get pods.metrics.k8s.io)`],
  [DENIED, `${UNABLE}: denied`],
  [{}, 'no metrics returned from resource metrics API'],
])('explains why the metrics API gave no usage (case %#)', async (response, cause) => {
  expect(await evaluate(CPU, response)).toEqual({
    reason: 'FailedGetResourceMetric',
    failure: 'failed to get cpu resource metric value',
    message: `failed to get cpu utilization: unable to get metrics for resource cpu: ${cause}`,
  });
});

it.each([
  [{ type: 'External' }, 'FailedGetExternalMetric', 'no external metrics API (external.metrics.k8s.io) registered'],
  [{ type: 'Pods' }, 'FailedGetPodsMetric', 'no custom metrics API (custom.metrics.k8s.io) registered'],
  [ofContainer('other', { averageUtilization: 50 }), 'FailedGetContainerResourceMetric', 'did not receive metrics for targeted pods'],
])('%j fails with %s', async (metric, reason, text) => {
  expect(await evaluate(metric)).toMatchObject({ reason, message: expect.stringContaining(text) });
});
