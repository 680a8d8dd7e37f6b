/**
 * Serves healthCheckNodePort, where a load balancer asks whether this node has a ready pod for a Service with `externalTrafficPolicy:
 * Local`.
 */
import type { EndpointSlice, Service } from '#api';
import { listenHttp, type HttpAnswer, type Listener, type Network, type Telemetry } from '#host';

/** The response data for one health check port. */
interface ServiceHealth {
  readonly service: { readonly namespace: string; readonly name: string };
  readonly localEndpoints: number;
}

/** Returns each Service's health by port. Pure. */
export function planHealthChecks(
  services: readonly Service[],
  slicesOf: (key: string) => readonly EndpointSlice[],
  nodeName: string,
): Map<number, ServiceHealth> {
  const checks = new Map<number, ServiceHealth>();
  for (const { metadata, spec } of services) {
    if (!spec?.healthCheckNodePort) continue;
    const { namespace = '', name } = metadata;
    const ready = slicesOf(`${namespace}/${name}`)
      .flatMap(({ endpoints }) => endpoints ?? [])
      .filter((endpoint) => endpoint.nodeName === nodeName && endpoint.conditions?.ready !== false);
    checks.set(spec.healthCheckNodePort, {
      service: { namespace, name },
      localEndpoints: new Set(ready.map(({ addresses }) => addresses[0])).size,
    });
  }
  return checks;
}

const answerOf = (health: ServiceHealth | undefined, serviceProxyHealthy: boolean): HttpAnswer => ({
  status: health?.localEndpoints && serviceProxyHealthy ? 200 : 503,
  headers: [
    ['content-type', 'application/json'],
    ['x-content-type-options', 'nosniff'],
    ['x-load-balancing-endpoint-weight', String(health?.localEndpoints ?? 0)],
  ],
  body: JSON.stringify({ ...health, serviceProxyHealthy }, undefined, '\t'),
});

/**
 * Returns a function that updates the health checks, opening and closing ports to match. A port that's in use is retried on the next
 * update.
 */
export function serveHealthChecks(
  network: Network,
  telemetry: Telemetry,
  isHealthy: () => boolean,
): (next: ReadonlyMap<number, ServiceHealth>) => void {
  let checks: ReadonlyMap<number, ServiceHealth> = new Map();
  const listeners = new Map<number, Listener>();
  const open = (port: number): void => {
    const complain = (error: unknown): void => telemetry.log('error', `"Failed to start healthcheck" err="${String(error)}" port=${port}`);
    listenHttp(network, port, {}, () => Promise.resolve(answerOf(checks.get(port), isHealthy())), complain).then(
      (listener) => listeners.set(port, listener),
      complain,
    );
  };
  return (next) => {
    checks = next;
    for (const [port, listener] of listeners) if (!next.has(port) && listeners.delete(port)) listener.close();
    for (const port of next.keys()) if (!listeners.has(port)) open(port);
  };
}
