/** Opens and closes the pod's ports as Gateways come and go. */
import { listenHttp, type Listener, type Process } from '#host';
import { logError } from '../base/server.ts';
import { readyEndpoints } from '../proxy/backends.ts';
import { proxyHandler } from '../proxy/request-context.ts';
import type { ListenerPlan } from './listeners.ts';
import { identityFor, respond, type GatewayPort } from './respond.ts';
import type { ServicePlan } from './services.ts';
import type { Store } from './store.ts';

/** Makes the pod listen on the target ports of these Services, and on no others. Calls must not overlap. */
export type OpenPorts = (services: ReadonlyMap<string, ServicePlan>) => Promise<void>;

export function portOpener(process: Process, store: Store): OpenPorts {
  const open = new Map<string, Listener>();
  const turns = new WeakMap<object, number>();
  const listenersAt = (key: string, port: number): ListenerPlan[] =>
    (store.plan().gateways.get(key)?.listeners ?? []).filter(({ spec, refusal }) => spec.port === port && !refusal);
  const listen = (key: string, port: number, targetPort: number, protocol: string | undefined): Promise<Listener> => {
    const gatewayPort: GatewayPort = {
      port,
      turns,
      // Filter by protocol, because a connection can outlive a change of protocol, and plain HTTP must never reach an HTTPS listener's
      // routes.
      listeners: () => listenersAt(key, port).filter(({ spec }) => spec.protocol === protocol),
      endpoints: (target) => readyEndpoints(store.slices.lister, target.service, target.port),
    };
    const isTls = protocol === 'HTTPS';
    const handler = proxyHandler(process, isTls ? 'https' : 'http', (context) => respond(context, gatewayPort));
    const options = isTls ? { identityFor: (name: string) => identityFor(gatewayPort, name) } : {};
    return listenHttp(process.network, targetPort, options, handler, (error) => logError(process, error));
  };
  return async (services) => {
    const wanted = new Map<string, Parameters<typeof listen>>();
    for (const [key, { ports }] of services)
      for (const { port, targetPort } of ports) {
        const protocol = listenersAt(key, port)[0]?.spec.protocol;
        wanted.set(`${key} ${port} ${targetPort} ${protocol}`, [key, port, targetPort, protocol]);
      }
    for (const [id, listener] of open) {
      if (wanted.has(id)) continue;
      listener.close();
      open.delete(id);
    }
    for (const [id, args] of wanted) if (!open.has(id)) open.set(id, await listen(...args));
  };
}
