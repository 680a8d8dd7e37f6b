/** An autoscaler for a Deployment with one pod, which requests 200m of CPU. */
import type { HorizontalPodAutoscaler } from '#api';
import { CURRENT, type Minor } from '#releases';
import { horizontalPodAutoscalerController } from '../../../../../src/control-plane/controllers/horizontal-pod-autoscaler.ts';
import { ago, Bench, objectOf, podOf, type Fields } from '../workloads/bench.ts';

export const SCALE = '/apis/apps/v1/namespaces/default/deployments/web/scale';
export const METRICS = '/apis/metrics.k8s.io/v1beta1/namespaces/default/pods?labelSelector=app%3Dweb';
export const CPU = { type: 'Resource', resource: { name: 'cpu', target: { averageUtilization: 50 } } };

export const autoscalerOf = (spec: object = {}, fields: Fields = {}) =>
  objectOf<HorizontalPodAutoscaler>('horizontalpodautoscalers', 'web', {
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, maxReplicas: 10, metrics: [CPU], ...spec },
    ...fields,
  });

export const pod = podOf('a', 'Ready', {
  spec: { containers: [{ name: 'c', resources: { requests: { cpu: '200m' } } }] },
  status: { startTime: ago(600) },
});
export const scaleOf = (replicas: number) => ({ spec: { replicas }, status: { selector: 'app=web' } });
export const usageOf = (cpu: string) => ({
  items: [{ metadata: { name: 'a' }, containers: [{ name: 'c', usage: { cpu, memory: '3' } }] }],
});

export function start(spec: object, replicas: number, cpu: string, minor: Minor = CURRENT): Bench {
  const bench = new Bench(horizontalPodAutoscalerController, [autoscalerOf(spec), pod, podOf('other', 'Ready', { labels: {} })], minor);
  bench.responses.set(SCALE, scaleOf(replicas)).set(METRICS, usageOf(cpu));
  return bench;
}
