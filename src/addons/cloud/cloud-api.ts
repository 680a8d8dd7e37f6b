/** The API of the lab's cloud, as both ends know it, and its client: what a provider's SDK is to a real cloud-controller-manager. */
import { createHttpClient, type Process } from '#host';

/** Where the API listens, on the load balancer's machine. */
export const CLOUD_PORT = 8774;
/** The addresses of the cloud's load balancers. */
export const BALANCER_RANGE = '10.0.100.0/24';
/** Where the data centre tells the cloud of its machines. */
export const INSTANCES_FILE = '/var/lib/lab-cloud/instances.json';
const TIMEOUT_MS = 5_000;

/** A machine, as its cloud knows it. */
export interface Instance {
  readonly name: string;
  readonly state: 'running' | 'stopped';
  readonly address: string;
  readonly type: string;
  readonly region: string;
  readonly zone: string;
}

/** Leads a range of pod addresses to a machine. */
export interface CloudRoute {
  readonly name: string;
  readonly cidr: string;
  readonly instance: string;
}

/** Leads an address to ports of machines. It knows nothing of pods. */
export interface Balancer {
  readonly name: string;
  readonly description: string;
  /** Empty in an order: the one it has, or any. */
  readonly address: string;
  readonly listeners: readonly { readonly protocol: 'TCP' | 'UDP'; readonly port: number; readonly instancePort: number }[];
  readonly instances: readonly string[];
  /** Where each machine is asked for /healthz. */
  readonly healthPort: number;
  /** Empty: everybody is served. */
  readonly sourceRanges: readonly string[];
  readonly affinitySeconds: number;
}

interface Collections {
  instances: Instance;
  routes: CloudRoute;
  'load-balancers': Balancer;
}

/** Each call rejects in the cloud's words, or the network's. */
export interface Cloud {
  list<C extends keyof Collections>(collection: C): Promise<Collections[C][]>;
  put<C extends keyof Collections>(collection: C, item: Collections[C]): Promise<Collections[C]>;
  /** What is not there counts as deleted. */
  delete(collection: keyof Collections, name: string): Promise<unknown>;
}

/** The cloud whose API is at `address`. */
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
