/** The types and the client for the lab's cloud API. A real cloud-controller-manager uses its provider's SDK instead. */
import { createHttpClient, type Process } from '#host';

/** The port of the cloud API, which runs on the load balancer's machine. */
export const CLOUD_PORT = 8774;
/** The IP range from which the cloud's load balancers get their addresses. */
export const BALANCER_RANGE = '10.0.100.0/24';
/** The file in which the lab lists the cloud's machines. */
export const INSTANCES_FILE = '/var/lib/lab-cloud/instances.json';
const TIMEOUT_MS = 5_000;

export interface Instance {
  readonly name: string;
  readonly state: 'running' | 'stopped';
  readonly address: string;
  readonly type: string;
  readonly region: string;
  readonly zone: string;
}

/** Routes a pod CIDR to an instance. */
export interface CloudRoute {
  readonly name: string;
  readonly cidr: string;
  readonly instance: string;
}

/** Forwards traffic from an IP address to ports on instances, not directly to pods. */
export interface Balancer {
  readonly name: string;
  readonly description: string;
  /** If empty in a request, the balancer keeps its address or gets a free one. */
  readonly address: string;
  readonly listeners: readonly { readonly protocol: 'TCP' | 'UDP'; readonly port: number; readonly instancePort: number }[];
  readonly instances: readonly string[];
  /** The port for each instance's /healthz check. */
  readonly healthPort: number;
  /** If empty, all clients are allowed. */
  readonly sourceRanges: readonly string[];
  readonly affinitySeconds: number;
}

interface Collections {
  instances: Instance;
  routes: CloudRoute;
  'load-balancers': Balancer;
}

/** The cloud API client. Each call rejects with the cloud's error message or a network error. */
export interface Cloud {
  list<C extends keyof Collections>(collection: C): Promise<Collections[C][]>;
  put<C extends keyof Collections>(collection: C, item: Collections[C]): Promise<Collections[C]>;
  /** Succeeds even if the item doesn't exist. */
  delete(collection: keyof Collections, name: string): Promise<unknown>;
}

export function cloudAt({ network, clock }: Process, address: string): Cloud {
  const client = createHttpClient(network, clock, { address, port: CLOUD_PORT });
  const call = async <T>(method: string, path: string, body = ''): Promise<T> => {
    const response = await client.request({ method, path, headers: [], body }, { timeoutMs: TIMEOUT_MS }).catch((error: unknown) => {
      client.close();
      throw error;
    });
    const text = await response.text();
    if (response.status !== 200) throw new Error(text.trim());
    return JSON.parse(text) as T;
  };
  return {
    list: (collection) => call('GET', `/${collection}`),
    put: (collection, item) => call('PUT', `/${collection}/${item.name}`, JSON.stringify(item)),
    delete: (collection, name) => call('DELETE', `/${collection}/${name}`),
  };
}
