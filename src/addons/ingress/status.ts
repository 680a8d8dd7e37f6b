/**
 * Reports each Ingress's address in its status, emits Sync events, and logs ignored settings. All replicas compute the same status, so they
 * don't elect a leader.
 */
import type { Ingress, Pod, Service } from '#api';
import { isNotFound, objectKey } from '#apimachinery';
import { eventRecorder, klogTelemetry, resources, type InformerFactory, type RestClient } from '#client';
import type { Process } from '#host';
import { isPodReady } from '#rules';
import type { Flags } from '#stdlib';
import { logError } from '../base/server.ts';
import { ignoredAnnotations } from './routes.ts';
import type { Store } from './store.ts';

const DEBOUNCE_MS = 500;
const RETRY_MS = 10_000;

const shownIn = ({ status }: Ingress | Service): string[] =>
  status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip ?? hostname ?? '') ?? [];
const hasHostPort = ({ spec }: Pod): boolean =>
  Boolean(spec?.hostNetwork || spec?.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort)));

/**
 * Returns the published Service's addresses. It falls back to the controller pods' node IPs if there's no Service, or if it's pending and
 * the pods use host ports.
 */
function addressesOf(service: Service | undefined, pods: readonly Pod[]): string[] {
  // The lab's Browser view needs an IP address to reach an Ingress by host name, so prefer node addresses to localhost.
  const isUsable = (address: string): boolean => address !== 'localhost' || !pods.some(hasHostPort);
  const ofService = service ? [...shownIn(service).filter(isUsable), ...(service.spec?.externalIPs ?? [])] : [];
  if (ofService.length > 0) return ofService;
  if (service?.spec?.clusterIP && service.spec.type !== 'LoadBalancer') return [service.spec.clusterIP];
  const serving = pods.filter((pod) => (!service || hasHostPort(pod)) && isPodReady(pod));
  return [...new Set(serving.flatMap(({ status }) => status?.hostIP ?? []))].sort();
}

/** Returns why the controller ignores an Ingress. */
function classError({ metadata, spec }: Ingress): string {
  if (spec?.ingressClassName) return `no object matching key "${spec.ingressClassName}" in local store`;
  return metadata.annotations?.['kubernetes.io/ingress.class']
    ? 'ingress class annotation is not equal to the expected by Ingress Controller'
    : 'ingress does not contain a valid IngressClass';
}

/** Starts updating the Ingresses' status, and continues until the process exits. */
export function reportStatus(process: Process, flags: Flags, client: RestClient, informers: InformerFactory, store: Store): void {
  const { clock, env } = process;
  const telemetry = klogTelemetry(process);
  const events = eventRecorder({ client, clock, telemetry, checkpoint: process.checkpoint, component: 'nginx-ingress-controller' });
  const namespace = env['POD_NAMESPACE']!;
  const pods = informers.informer(resources.pods, { namespace });
  const services = informers.informer(resources.services, { namespace });
  const logged = new WeakMap<Ingress, boolean>();
  let served = new Set<string>();
  const addresses = (): readonly string[] => {
    if (flags.get('publish-status-address')) return flags.list('publish-status-address');
    const labels = Object.entries(pods.lister.get(`${namespace}/${env['POD_NAME']}`)?.metadata.labels ?? {}).filter(
      ([key]) => !/(hash|generation|version)$/.test(key),
    );
    const replicas = pods.lister.list().filter(({ metadata }) => labels.every(([key, value]) => metadata.labels?.[key] === value));
    return addressesOf(services.lister.get(flags.get('publish-service') ?? ''), replicas);
  };
  const logOwnership = (ingress: Ingress, isOurs: boolean): void => {
    const which = `ingress="${objectKey(ingress)}"`;
    logged.set(ingress, isOurs);
    if (!isOurs)
      return telemetry.log(
        'info',
        `"Ignoring ingress because of error while validating ingress class" ${which} error=${JSON.stringify(classError(ingress))}`,
      );
    events.event(ingress, 'Normal', 'Sync', 'Scheduled for sync');
    for (const warning of ignoredAnnotations(ingress).map((name) => `${name} has no effect here`)) {
      telemetry.log('warning', `${warning} ${which}`);
      events.event(ingress, 'Warning', 'LabLimitation', warning);
    }
    for (const { text, isConflict } of store.routes().problems.filter((each) => each.ingress === ingress)) {
      telemetry.log('warning', `${text} ${which}`);
      if (!isConflict) events.event(ingress, 'Warning', 'LabLimitation', text);
    }
  };
  const sync = (): void => {
    const reached = addresses();
    for (const ingress of store.ingresses.lister.list()) {
      const isOurs = store.isOurs(ingress);
      if (logged.get(ingress) !== isOurs) logOwnership(ingress, isOurs);
      const wanted = isOurs ? reached : [];
      if ((!isOurs && !served.has(objectKey(ingress))) || shownIn(ingress).join() === wanted.join()) continue;
      const loadBalancer = { ingress: wanted.map((ip) => (/^[\d.]+$/.test(ip) ? { ip } : { hostname: ip })) };
      client.updateStatus(resources.ingresses, { ...ingress, status: { loadBalancer } }).catch((error: unknown) => {
        if (isNotFound(error)) return;
        logError(process, error, 'error updating ingress rule: ');
        clock.after(RETRY_MS, wake);
      });
    }
    served = new Set(store.ours().map(objectKey));
  };
  let isDue = false;
  function wake(): void {
    if (isDue) return;
    isDue = true;
    clock.after(DEBOUNCE_MS, () => {
      isDue = false;
      sync();
    });
  }
  void informers.synced().then(() => {
    for (const informer of [store.ingresses, store.classes, pods, services])
      informer.addHandler({ added: wake, updated: wake, deleted: wake });
  });
}
