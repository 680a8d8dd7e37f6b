/**
 * Decides when a Gateway's Service carries traffic. kube-proxy writes its rules at most once a second and doesn't report them,
 * so a Service counts as ready only after it has looked ready for longer than that.
 */
import type { EndpointSlice, Service } from '#api';
import { findCondition } from '#apimachinery';
import type { Lister } from '#client';
import type { Clock } from '#host';
import { readyEndpoints } from '../proxy/backends.ts';
import { addressesIn, type ServicePlan } from './services.ts';
import type { Exposure } from './status.ts';

export const KUBE_PROXY_DELAY_MS = 1_200;

/** Checks whether a Gateway's Service carries traffic. `isSettling` means that only kube-proxy's delay is left, so check again later. */
export type ExposureCheck = (plan: ServicePlan, service: Service | undefined) => Exposure & { readonly isSettling?: boolean };

export function exposureCheck(clock: Clock, slices: Lister<EndpointSlice>): ExposureCheck {
  /** When each Service first looked ready. An updated Service is a new object, so any change restarts the delay. */
  const readySinceMs = new WeakMap<Service, number>();
  return ({ gateway, name, ports, addresses: planned, problem }, service) => {
    const addresses = addressesIn(service).filter((address) => planned.includes(address));
    const pending = { addresses, problem: problem ?? { reason: 'Pending', message: `The Service ${name} isn't ready yet.` } };
    if (problem || !service) return pending;
    const isServed = ports.every((port) => readyEndpoints(slices, service, port).some((each) => each.port === port.targetPort));
    if (!isServed || addresses.length < planned.length) {
      readySinceMs.delete(service);
      return pending;
    }
    const reported = findCondition(gateway.status?.conditions, 'Programmed');
    // A Gateway that's already Programmed skips the delay, so a controller restart doesn't reset its status.
    if (reported?.status === 'True' && reported.observedGeneration === gateway.metadata.generation) readySinceMs.set(service, -Infinity);
    if (!readySinceMs.has(service)) readySinceMs.set(service, clock.monotonicMs());
    const isSettling = clock.monotonicMs() - readySinceMs.get(service)! < KUBE_PROXY_DELAY_MS;
    return isSettling ? { ...pending, isSettling } : { addresses, problem: undefined };
  };
}
