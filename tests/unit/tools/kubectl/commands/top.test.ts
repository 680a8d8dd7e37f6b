import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

const METRICS = 'GET /apis/metrics.k8s.io/v1beta1';

const podUsage = (namespace: string, name: string, ...containers: readonly (readonly [string, string, string])[]) => ({
  metadata: { namespace, name },
  containers: containers.map(([container, cpu, memory]) => ({ name: container, usage: { cpu, memory } })),
});

// Name, CPU and memory each give another order.
const PODS = [
  podUsage('shop', 'web', ['app', '5m', '40Mi'], ['dns', '95000000n', '10240Ki']),
  podUsage('shop', 'api', ['app', '20m', '9Mi']),
  podUsage('shop', 'db', ['app', '3m', '1Gi']),
];
const NODES = [
  { metadata: { name: 'b' }, usage: { cpu: '500m', memory: '512Mi' } },
  { metadata: { name: 'c' }, usage: { cpu: '20m', memory: '1Gi' } },
  { metadata: { name: 'a' }, usage: { cpu: '100m', memory: '256Mi' } },
];

it.each([
  ['pods', ['NAME CPU(cores) MEMORY(bytes)', 'api 20m 9Mi', 'db 3m 1024Mi', 'web 100m 50Mi']],
  ['pods --no-headers --sort-by=cpu', ['web 100m 50Mi', 'api 20m 9Mi', 'db 3m 1024Mi']],
  ['pods --no-headers --sort-by=memory --sum', ['db 3m 1024Mi', 'web 100m 50Mi', 'api 20m 9Mi', '________ ________', '123m 1083Mi']],
  ['pod web --containers', ['POD NAME CPU(cores) MEMORY(bytes)', 'web app 5m 40Mi', 'web dns 95m 10Mi']],
  ['pods -A', ['NAMESPACE NAME CPU(cores) MEMORY(bytes)', 'blog web 1m 2Mi', 'shop api 20m 9Mi']],
  ['nodes', ['NAME CPU(cores) CPU(%) MEMORY(bytes) MEMORY(%)', 'a 100m 10% 256Mi 12%', 'b 500m 50% 512Mi 25%', 'c 20m 2% 1024Mi 50%']],
  ['nodes --no-headers --sort-by=cpu', ['b 500m 50% 512Mi 25%', 'a 100m 10% 256Mi 12%', 'c 20m 2% 1024Mi 50%']],
  ['nodes --no-headers --sort-by=memory', ['c 20m 2% 1024Mi 50%', 'b 500m 50% 512Mi 25%', 'a 100m 10% 256Mi 12%']],
  ['node b --no-headers --show-capacity', ['b 500m 25% 512Mi 12%']],
])('top %s prints %j', async (args, rows) => {
  const { kubectl, serve, answer } = await createShopBench();
  serve('metrics.k8s.io/v1beta1', 'pods', 'PodMetrics');
  answer(`${METRICS}/namespaces/shop/pods`, { items: PODS });
  answer(`${METRICS}/namespaces/shop/pods/web`, PODS[0]!);
  answer(`${METRICS}/pods`, { items: [PODS[1], podUsage('blog', 'web', ['app', '1m', '2Mi'])] });
  answer(`${METRICS}/nodes`, { items: NODES });
  answer(`${METRICS}/nodes/b`, NODES[0]!);
  const status = { allocatable: { cpu: '1', memory: '2Gi' }, capacity: { cpu: '2', memory: '4Gi' } };
  answer('GET /api/v1/nodes', { items: NODES.map(({ metadata }) => ({ metadata, status })) });
  const lines = (await kubectl(`top ${args}`)).trimEnd().split('\n');
  expect(lines.map((line) => line.trim().replace(/ +/g, ' '))).toEqual(rows);
});
