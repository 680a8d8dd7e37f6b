/** Recognizes the requests that an idle cluster makes all the time, so that their telemetry can be delayed. */
import type { RecordedSpan } from '#host';

/** Whether a span is a health check, a component's Lease request, or a kubelet reading its Node. */
export function isRoutineSpan({ attributes }: RecordedSpan): boolean {
  if (!/^(kube-|kubelet|load-balancer)/.test(String(attributes['user_agent.original']))) return false;
  const resource = attributes['k8s.resource'];
  if (resource === 'leases' || (resource === 'nodes' && attributes['k8s.verb'] === 'get')) return true;
  return /^\/(readyz|livez|healthz)/.test(String(attributes['url.path']));
}
