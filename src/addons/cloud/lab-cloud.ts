/**
 * The lab's cloud provider: an API for instances, routes and load balancers that's independent of Kubernetes. Like network load balancers,
 * its balancers preserve the client's IP address. It has no authentication, and doesn't start or stop machines.
 */
import { listenHttp, type Process, type Program } from '#host';
import { CLOUD_PORT, INSTANCES_FILE, type Balancer, type CloudRoute, type Instance } from './cloud-api.ts';
import { healthChecks } from './health-checks.ts';
import { validateBalancer, validateRoute, parseRequestBody } from './validation.ts';

const RESOURCES_FILE = '/var/lib/lab-cloud/orders.json';
const CHECK_INTERVAL_MS = 2_000;

interface CloudResources {
  readonly routes: readonly CloudRoute[];
  readonly 'load-balancers': readonly Balancer[];
}

const refusal = (status: number, text: string) => ({ status, headers: [], body: `${text}\n` });
const json = (value: unknown) => ({
  status: 200,
  headers: [['content-type', 'application/json'] as const],
  body: `${JSON.stringify(value, null, 2)}\n`,
});

/** Stores the requested routes and load balancers on disk, and applies them to the machine's kernel. */
class CloudNetwork {
  resources: CloudResources = { routes: [], 'load-balancers': [] };
  readonly #process: Process;
  readonly #health: ReturnType<typeof healthChecks>;

  constructor(process: Process) {
    this.#process = process;
    this.#health = healthChecks(process, () => this.enforce());
    if (process.files.stat(RESOURCES_FILE)) this.resources = JSON.parse(process.files.readText(RESOURCES_FILE)) as CloudResources;
  }

  instances(names?: readonly string[]): Instance[] {
    const all = JSON.parse(this.#process.files.readText(INSTANCES_FILE)) as Instance[];
    return all.filter(({ name }) => names?.includes(name) ?? true);
  }

  healthy({ instances, healthPort }: Balancer): Instance[] {
    return this.instances(instances).filter(({ address }) => this.#health.isHealthy(`${address}:${healthPort}`));
  }

  check(): Promise<unknown> {
    const targetsOf = ({ instances, healthPort }: Balancer) => this.instances(instances).map(({ address }) => `${address}:${healthPort}`);
    return this.#health.check(new Set(this.resources['load-balancers'].flatMap(targetsOf)));
  }

  enforce(): void {
    const kernel = this.#process.kernel!;
    kernel.setRoutes(
      this.resources.routes.flatMap(({ cidr, instance }) => this.instances([instance]).map(({ address }) => ({ cidr, via: address }))),
    );
    const rules = this.resources['load-balancers'].flatMap((balancer) =>
      balancer.listeners.map(({ protocol, port, instancePort }) => ({
        address: balancer.address,
        port,
        protocol,
        backends: this.healthy(balancer).map(({ address }) => ({ address, port: instancePort })),
        withoutBackends: 'drop' as const,
        affinityMs: balancer.affinitySeconds * 1_000,
        ...(balancer.sourceRanges.length > 0 && { sourceRanges: balancer.sourceRanges }),
        comment: balancer.description,
      })),
    );
    kernel.setServiceRules('lab-cloud', rules);
  }

  /** Saves an item, or deletes it if `item` is missing. Resolves once the change is on disk. */
  async save(collection: keyof CloudResources, name: string, item?: CloudRoute | Balancer): Promise<void> {
    const { files, telemetry } = this.#process;
    const others = this.resources[collection].filter((each) => each.name !== name);
    const resources = { ...this.resources, [collection]: item ? [...others, item] : others };
    files.write(RESOURCES_FILE, JSON.stringify(resources));
    this.resources = resources;
    this.enforce();
    telemetry.log('info', `${collection}/${name} ${item ? 'set up' : 'deleted'}`);
    await Promise.all([files.sync(), this.check()]);
  }
}

async function answer(cloud: CloudNetwork, method: string, path: string, body: string) {
  const [, collection, name] = /^\/([\w-]+)\/?([\w.-]+)?(\?|$)/.exec(path) ?? [];
  if (collection !== 'instances' && collection !== 'routes' && collection !== 'load-balancers')
    return refusal(404, 'the cloud has /instances, /routes and /load-balancers');
  const { routes, 'load-balancers': balancers } = cloud.resources;
  if (method === 'GET') {
    const withHealth = (each: Balancer) => ({ ...each, healthy: cloud.healthy(each).map((instance) => instance.name) });
    const all = collection === 'instances' ? cloud.instances() : collection === 'routes' ? routes : balancers.map(withHealth);
    const found = name ? all.find((each) => each.name === name) : all;
    return found ? json(found) : refusal(404, `${collection}/${name} does not exist`);
  }
  if (collection === 'instances' || !name || (method !== 'PUT' && method !== 'DELETE'))
    return refusal(405, 'only /routes/NAME and /load-balancers/NAME are changed, by PUT and DELETE');
  const validate = () =>
    collection === 'routes'
      ? validateRoute(name, parseRequestBody(body), routes)
      : validateBalancer(name, parseRequestBody(body), balancers);
  const item = method === 'PUT' ? validate() : undefined;
  if (typeof item === 'string') return refusal(400, item);
  await cloud.save(collection, name, item);
  return json(item ?? {});
}

/** The cloud provider's program, which needs a privileged process. After it exits, the load balancers keep their last configuration. */
export const labCloud: Program = async (process) => {
  const cloud = new CloudNetwork(process);
  process.files.watch(INSTANCES_FILE, () => cloud.enforce());
  cloud.enforce();
  await listenHttp(
    process.network,
    CLOUD_PORT,
    {},
    async (request) => answer(cloud, request.method, request.path, await request.text()),
    (error) => process.telemetry.log('error', String(error)),
  );
  for (;;) await Promise.all([cloud.check(), process.clock.sleep(CHECK_INTERVAL_MS)]);
};
