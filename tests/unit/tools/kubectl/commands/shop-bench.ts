import { createKubectlBench } from '../kubectl-bench.ts';

const CONTAINERS = {
  initContainers: [{ name: 'setup', image: 'busybox' }],
  containers: [
    {
      name: 'app',
      image: 'nginx:1',
      env: [
        { name: 'A', value: '1' },
        { name: 'B', value: '2' },
      ],
      ports: [{ name: 'http', containerPort: 8080 }],
      resources: { limits: { cpu: '1' } },
    },
    { name: 'dns', image: 'coredns', ports: [{ containerPort: 53, protocol: 'UDP' }] },
  ],
};

/**
 * Has the namespace `shop`, with the Deployment `web`, its pods `web-1` (pending) and `web-2` (running), and the pod `db`. Each pod has the
 * init container `setup` and the containers `app` and `dns`.
 */
export async function createShopBench() {
  const { bench, api } = await createKubectlBench();

  function put(
    plural: string,
    kind: string,
    metadata: { name: string; namespace?: string; [field: string]: unknown },
    fields: object = {},
  ): void {
    const { name, namespace = 'shop' } = metadata;
    const apiVersion = kind === 'Deployment' ? 'apps/v1' : 'v1';
    api.objects.set(`${plural}/${namespace}/${name}`, {
      apiVersion,
      kind,
      metadata: { namespace, uid: name, resourceVersion: '1', ...metadata },
      ...fields,
    });
  }

  /** `request` is a method and a path without its query. */
  function answer(request: string, body: object): void {
    api.answers.set(request, () => ({ status: 200, headers: [['content-type', 'application/json']], body: JSON.stringify(body) }));
  }

  /** Makes discovery list this resource instead of Deployments. */
  function serve(apiVersion: string, resource: string, kind: string, scope = 'Namespaced'): void {
    const [name, version] = apiVersion.split('/');
    const resources = [{ resource, responseKind: { kind }, scope, singularResource: kind.toLowerCase(), verbs: ['get', 'list'] }];
    const items = [{ metadata: { name }, versions: [{ version, resources }] }];
    answer('GET /apis', { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', items });
  }

  /** Runs kubectl in `shop`, and returns what it prints on both streams. */
  async function kubectl(args: string): Promise<string> {
    return (await bench.run(`kubectl -n shop ${args} 2>&1`)).stdout;
  }

  /** The requests that the server has seen, with their queries and bodies parsed. */
  function requests(method: string) {
    return api.seen
      .filter((seen) => seen.method === method)
      .map(({ path, body }) => {
        const { pathname, searchParams } = new URL(path, 'http://localhost');
        return { path: pathname, query: Object.fromEntries(searchParams), body: body === '' ? undefined : JSON.parse(body) };
      });
  }

  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: CONTAINERS };
  put('deployments', 'Deployment', { name: 'web', labels: { team: 'a' } }, { spec: { selector: { matchLabels: labels }, template } });
  const running = { spec: { ...CONTAINERS, nodeName: 'one' }, status: { phase: 'Running' } };
  put('pods', 'Pod', { name: 'web-1', labels }, { spec: CONTAINERS, status: { phase: 'Pending' } });
  put('pods', 'Pod', { name: 'web-2', labels }, running);
  put('pods', 'Pod', { name: 'db', labels: { app: 'db' } }, running);
  return { bench, api, put, answer, serve, kubectl, requests };
}
