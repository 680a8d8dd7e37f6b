/** Computes a replica count for each metric from the resource metrics API. Custom and external metrics aren't simulated. */
import type { HorizontalPodAutoscaler, Pod } from '#api';
import { StatusError } from '#apimachinery';
import type { RestClient } from '#client';
import { errorMessage } from '#stdlib';
import { proposeReplicas, type Behavior, type PodMetrics, type ResourceTarget } from './replicas.ts';

type MetricSpec = NonNullable<NonNullable<HorizontalPodAutoscaler['spec']>['metrics']>[number];

/** A metric's proposed replica count, or the reason that it failed. */
export type MetricResult =
  | { readonly replicas: number; readonly subject: string; readonly status: object }
  | { readonly reason: string; readonly failure: string; readonly message: string };

export interface MetricContext {
  readonly client: RestClient;
  readonly namespace: string;
  /** The pod selector from the target's scale subresource. */
  readonly selector: string;
  readonly pods: readonly Pod[];
  readonly replicas: number;
  readonly behavior: Behavior;
  readonly nowMs: number;
}

async function podMetrics({ client, namespace, selector }: MetricContext): Promise<readonly PodMetrics[]> {
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods?labelSelector=${encodeURIComponent(selector)}`;
  const failed = (cause: string): Error => new Error(`unable to fetch metrics from resource metrics API: ${cause}`);
  let items: readonly PodMetrics[];
  try {
    items = (await client.json<{ items?: readonly PodMetrics[] }>({ method: 'GET', path })).items ?? [];
  } catch (error) {
    const code = error instanceof StatusError ? error.status.code : undefined;
    if (code === 404) throw failed('the server could not find the requested resource (get pods.metrics.k8s.io)');
    if (code === 503) throw failed('the server is currently unable to handle the request (get pods.metrics.k8s.io)');
    throw failed(errorMessage(error));
  }
  if (items.length === 0) throw new Error('no metrics returned from resource metrics API');
  return items;
}

export async function evaluateMetric(metric: MetricSpec, metricContext: MetricContext): Promise<MetricResult> {
  const { type } = metric;
  const source = type === 'Resource' ? metric.resource : type === 'ContainerResource' ? metric.containerResource : undefined;
  if (!source) {
    const api = type === 'External' ? 'external' : 'custom';
    const message = `unable to fetch metrics from ${api} metrics API: no ${api} metrics API (${api}.metrics.k8s.io) registered`;
    return { reason: `FailedGet${type}Metric`, failure: `failed to get ${type.toLowerCase()} metric value`, message };
  }
  const { name, target: wanted } = source;
  const container = 'container' in source ? (source.container as string) : undefined;
  const target: ResourceTarget = {
    name,
    behavior: metricContext.behavior,
    ...(container && { container }),
    ...(wanted.averageUtilization === undefined
      ? { averageValue: String(wanted.averageValue ?? '') }
      : { averageUtilization: wanted.averageUtilization }),
  };
  const isUtilization = target.averageUtilization !== undefined;
  const kind = container ? 'container resource' : 'resource';
  const measure = isUtilization ? 'utilization' : container ? 'value' : 'usage';
  try {
    const metrics = await podMetrics(metricContext).catch((error: unknown) => {
      throw new Error(`unable to get metrics for resource ${name}: ${errorMessage(error)}`, { cause: error });
    });
    const { replicas, current } = proposeReplicas(metricContext.pods, metrics, target, metricContext.replicas, metricContext.nowMs);
    const field = container ? 'containerResource' : 'resource';
    return {
      replicas,
      subject: isUtilization ? `${name} ${kind} utilization (percentage of request)` : `${name} ${kind}`,
      status: { type, [field]: { name, ...(container && { container }), current } },
    };
  } catch (error) {
    const message = `failed to get ${name} ${measure}: ${errorMessage(error)}`;
    const reason = container ? 'FailedGetContainerResourceMetric' : 'FailedGetResourceMetric';
    return { reason, failure: `failed to get ${name} ${kind} metric value`, message };
  }
}
