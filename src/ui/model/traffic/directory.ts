/** Who stands behind an address or a name: the parts of applications, found among pods, Services and machines. Pure. */
import { keyOf, tileName, type KubeObject, type PodObject } from '../objects.ts';

/** A Service as far as it leads to pods. */
export interface ServiceObject extends KubeObject {
  readonly spec?: { readonly clusterIP?: string; readonly selector?: Readonly<Record<string, string>> };
}

/** One end of a call. */
export interface End {
  /** `namespace/name` of a workload, or of a Service without pods; a machine, and what the cluster does not know, has no namespace. */
  readonly part: string;
  /** `namespace/name`, where it is known which pod it was. */
  readonly pod?: string;
  readonly node?: string;
}

/** The name in `namespace/name`. */
export const nameOf = (key: string): string => key.slice(key.indexOf('/') + 1);
/** The namespace in it; empty where there is none. */
export const namespaceOf = (key: string): string => key.slice(0, Math.max(0, key.indexOf('/')));
/** The part that a pod belongs to. */
export const partOf = (pod: PodObject): string => `${pod.metadata.namespace}/${tileName(pod)}`;
const endOf = (pod: PodObject): End => ({ part: partOf(pod), pod: keyOf(pod), node: pod.spec.nodeName });

/** The cluster at one moment. */
export class Directory {
  readonly #addresses = new Map<string, End>();
  readonly #pods = new Map<string, PodObject>();
  readonly #parts = new Map<string, PodObject[]>();
  /** By key and by cluster IP. */
  readonly #services = new Map<string, ServiceObject>();
  readonly #selected = new Map<ServiceObject, readonly End[]>();

  constructor(pods: readonly PodObject[], services: readonly ServiceObject[], machines: Iterable<{ name: string; address: string }>) {
    for (const pod of pods) {
      // The address of a pod that has ended is given out again.
      if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') continue;
      const end = endOf(pod);
      this.#pods.set(keyOf(pod), pod);
      if (!this.#parts.has(end.part)) this.#parts.set(end.part, []);
      this.#parts.get(end.part)!.push(pod);
      if (pod.status?.podIP) this.#addresses.set(pod.status.podIP, end);
    }
    // Pods of the host's network cannot be told apart.
    for (const { name, address } of machines) this.#addresses.set(address, { part: name });
    for (const service of services) this.#services.set(keyOf(service), service).set(service.spec?.clusterIP ?? 'None', service);
  }

  at(address: string): End | undefined {
    return this.#addresses.get(address);
  }

  isGone({ pod }: End): boolean {
    return pod !== undefined && !this.#pods.has(pod);
  }

  podsOf(part: string): readonly PodObject[] {
    return this.#parts.get(part) ?? [];
  }

  /** Whom `caller` may reach under a name or an address; nobody where the cluster has no such thing. */
  behind(host: string, caller: End): readonly End[] {
    const direct = this.at(host);
    if (direct) return [direct];
    const home = namespaceOf(caller.part);
    const [first, second, third] = host.replace(/\.svc(\..*)?$/, '').split('.');
    const service = this.#services.get(host) ?? this.#services.get(`${second ?? home}/${first}`);
    if (service) return this.#selectedBy(service);
    // `db-0.db`: one pod of a headless Service.
    const headless = this.#services.get(`${third ?? home}/${second}`);
    if (!headless) return [];
    const pod = this.#pods.get(`${third ?? home}/${first}`);
    return pod ? [endOf(pod)] : this.#selectedBy(headless).map(({ part }) => ({ part }));
  }

  #selectedBy(service: ServiceObject): readonly End[] {
    const known = this.#selected.get(service);
    if (known) return known;
    const wanted = Object.entries(service.spec?.selector ?? {});
    const isSelected = ({ metadata }: PodObject): boolean =>
      metadata.namespace === service.metadata.namespace && wanted.every(([label, value]) => metadata.labels?.[label] === value);
    const parts = wanted.length === 0 ? [] : [...this.#parts].filter(([, pods]) => pods.some(isSelected));
    const ends = parts.length === 0 ? [{ part: keyOf(service) }] : parts.map(([part]) => ({ part }));
    this.#selected.set(service, ends);
    return ends;
  }
}
