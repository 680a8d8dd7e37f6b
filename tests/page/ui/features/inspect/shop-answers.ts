/** What the API server, Prometheus and the log store answer for a small shop that is having a bad day. */

/** A time on the fake lab's day. */
export const timeAt = (clock: string): string => `2026-01-05T${clock}Z`;

function named(path: string, more: object = {}) {
  const [name, namespace] = path.split('/').reverse();
  return { name, namespace, uid: name, resourceVersion: '1', creationTimestamp: timeAt('10:31:07'), ...more };
}

const ready = (status: string) => [{ type: 'Ready', status }];
const labels = { app: 'cart' };
const app = { name: 'app', image: 'nginx', resources: { requests: { cpu: '250m', memory: '64Mi' } } };
const running = (name: string) => ({ name, ready: true, restartCount: 0, state: { running: { startedAt: timeAt('10:31:07') } } });

const node = (name: string, status: string, spec = {}) => ({
  metadata: named(name),
  spec,
  status: { conditions: ready(status), allocatable: { cpu: '2', memory: '1Gi' } },
});

const workload = (path: string, replicas: number, available: number, all = replicas) => ({
  metadata: named(path),
  spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers: [app] } } },
  status: { replicas: all, updatedReplicas: replicas, readyReplicas: available, availableReplicas: available },
});

const job = (name: string, owner: string, clock: string, status: object) => ({
  metadata: named(`shop/${name}`, { creationTimestamp: timeAt(clock), ownerReferences: [{ kind: 'CronJob', name: owner }] }),
  status,
});

const event = (kind: string, name: string, message: string, clock: string, count: number) => ({
  metadata: named(`shop/${name}.1`),
  type: 'Normal',
  reason: 'Noted',
  involvedObject: { kind, name, namespace: 'shop' },
  message,
  lastTimestamp: timeAt(clock),
  count,
});

const cart = workload('shop/cart', 3, 1);
const unavailable = {
  type: 'Available',
  status: 'False',
  reason: 'MinimumReplicasUnavailable',
  message: 'Too few pods.',
  lastTransitionTime: timeAt('10:36:07'),
};

const OBJECTS: Record<string, { metadata: ReturnType<typeof named>; [field: string]: unknown }[]> = {
  nodes: [node('worker-1', 'True'), node('worker-2', 'True', { unschedulable: true }), node('worker-3', 'Unknown')],
  pods: [
    {
      metadata: named('shop/cart-a', { labels }),
      spec: { nodeName: 'worker-2', containers: [app, { name: 'proxy', image: 'envoy' }] },
      status: { phase: 'Running', podIP: '10.244.2.7', conditions: ready('True'), containerStatuses: [running('app'), running('proxy')] },
    },
    {
      metadata: named('shop/cart-b', { labels }),
      spec: { nodeName: 'worker-1', containers: [app] },
      status: {
        phase: 'Running',
        podIP: '10.244.1.4',
        conditions: ready('False'),
        containerStatuses: [{ name: 'app', ready: false, restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } } }],
      },
    },
    { metadata: named('shop/cart-c', { labels }), spec: { containers: [app] }, status: { phase: 'Pending' } },
    {
      metadata: named('shop/report-1-x'),
      spec: { nodeName: 'worker-1', containers: [app] },
      status: {
        phase: 'Succeeded',
        containerStatuses: [{ name: 'app', ready: false, restartCount: 0, state: { terminated: { reason: 'Completed', exitCode: 0 } } }],
      },
    },
  ],
  deployments: [
    { ...cart, status: { ...cart.status, conditions: [unavailable] } },
    workload('kube-system/metrics-server', 1, 1),
    workload('monitoring/prometheus', 1, 1),
    workload('logging/log-store', 1, 1),
    workload('ingress-nginx/ingress-nginx-controller', 0, 0),
  ],
  statefulsets: [workload('shop/db', 2, 2, 3)],
  services: [
    { metadata: named('shop/cart'), spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }, { port: 443 }] } },
    { metadata: named('shop/search'), spec: { selector: { app: 'search' }, ports: [{ port: 80 }] } },
  ],
  serviceaccounts: [{ metadata: named('dashboard/viewer') }],
  cronjobs: [{ metadata: named('shop/report'), spec: { schedule: '*/10 * * * *' } }],
  jobs: [
    job('backup-1', 'backup', '10:11:07', {}),
    job('report-1', 'report', '10:11:07', { succeeded: 1, failed: 1 }),
    job('report-2', 'report', '10:21:07', { failed: 1 }),
    job('report-3', 'report', '10:31:07', { active: 1 }),
  ],
  events: [
    event('Deployment', 'cart', 'Scaled up', '10:31:07', 1),
    event('Pod', 'cart-b', 'Back-off', '10:40:07', 4),
    event('Pod', 'report-1-x', 'Started', '10:11:07', 1),
  ],
};

const EVENTS_TABLE = {
  metadata: { resourceVersion: '1' },
  columnDefinitions: ['Last Seen', 'Object'].map((name) => ({ name, type: 'string', priority: 0 })),
  rows: [
    { cells: ['10m', 'deployment/cart'], object: { metadata: named('shop/first') } },
    { cells: ['60s', 'pod/cart-b'], object: { metadata: named('shop/second') } },
  ],
};

const target = (job: string, instance: string, health: string, lastError = '') => ({ labels: { job, instance }, health, lastError });
const TARGETS = [
  target('node-exporter', 'worker-2', 'down', 'refused'),
  target('node-exporter', 'worker-1', 'up'),
  target('kubelet', 'worker-2', 'down', 'timed out'),
  target('kubelet', 'worker-3', 'unknown'),
];

const down = (instance: string, state: string, clock: string) => ({
  labels: { alertname: 'TargetDown', instance },
  annotations: { summary: 'It is down.' },
  state,
  activeAt: timeAt(clock),
});
const ALERTS = [
  down('worker-1', 'pending', '10:39:00'),
  down('worker-2', 'firing', '10:31:00'),
  {
    labels: { alertname: 'CrashLooping', pod: 'cart-b', instance: 'kube-state-metrics' },
    annotations: { summary: 'A pod crashes.', description: 'It restarts.' },
    state: 'pending',
    activeAt: timeAt('10:40:00'),
  },
  down('worker-3', 'firing', '10:32:00'),
];

/** Each series has a word of its query, its labels, and its values before and after 10:40. */
const SERIES = [
  ['is_leader', { instance: 'etcd-2' }, 0, 1],
  ['is_leader', { instance: 'etcd-1' }, 1, 0],
  ['node_cpu', { instance: 'worker-1' }, 0.3, 0.25],
  ['node_memory', { instance: 'worker-1' }, 0.9, 0.2],
  ['pod_status', { phase: 'Pending' }, 2, 2],
  ['pod_status', { phase: 'Running' }, 7, 7],
] as const;

function seriesOf(query: URLSearchParams) {
  const start = Number(query.get('start'));
  const step = Number(query.get('step'));
  const times = Array.from({ length: (Number(query.get('end')) - start) / step + 1 }, (_, at) => start + at * step);
  return SERIES.filter(([word]) => query.get('query')!.includes(word)).map(([, metric, before, after]) => ({
    metric,
    values: times.map((seconds) => [seconds, String(seconds * 1_000 < Date.parse(timeAt('10:40:00')) ? before : after)]),
  }));
}

const living = { namespace: 'shop', pod: 'cart-a', container: 'app', node: 'worker-2', uid: 'cart-a' };
const replaced = { ...living, pod: 'cart-b', node: 'worker-1', uid: 'earlier' };
const line = (id: number, source: object, level: string, text: string) => ({
  id,
  timeMs: Date.parse(timeAt(`10:40:0${id}.250`)),
  source,
  level,
  text,
});
const STORED_LOGS = {
  lines: [
    line(1, replaced, 'info', 'an earlier pod of that name'),
    line(2, living, 'info', 'GET /cart'),
    line(3, living, 'error', 'no such item'),
  ],
  matched: 1_200,
  gaps: [
    { node: 'worker-1', fromMs: Date.parse(timeAt('10:20:00')), toMs: Date.parse(timeAt('10:25:00')), text: 'was off' },
    { node: 'worker-3', fromMs: Date.parse(timeAt('10:30:00')), toMs: null, text: 'is off' },
  ],
  store: { lines: 5_000, bytes: 2_048, maxBytes: 65_536, dropped: 7 },
  sources: [replaced, living, { ...living, namespace: 'kube-system', pod: 'coredns' }],
};

const POD_LOG = ['starting', ...Array.from({ length: 100 }, (_, at) => `line ${at}`)];
const USAGE = [{ usage: { cpu: '300m', memory: '200Mi' } }, { usage: { cpu: '450000000n', memory: '102400Ki' } }];

function dataAt({ pathname, searchParams }: URL, isTable: boolean): object {
  const last = pathname.split('/').at(-1)!;
  if (last === 'targets') return { data: { activeTargets: TARGETS } };
  if (last === 'alerts') return { data: { alerts: ALERTS } };
  if (last === 'query_range') return { data: { result: seriesOf(searchParams) } };
  if (last === 'search') return STORED_LOGS;
  if (pathname.startsWith('/apis/metrics.k8s.io/')) return { items: USAGE };
  if (isTable) return last === 'events' ? EVENTS_TABLE : { ...EVENTS_TABLE, rows: [] };
  const namespace = /\/namespaces\/([^/]+)\//.exec(pathname)?.[1];
  const name = /^metadata\.name=(.*)$/.exec(searchParams.get('fieldSelector') ?? '')?.[1];
  const items = (OBJECTS[last] ?? []).filter(
    ({ metadata }) => (name ?? metadata.name) === metadata.name && (namespace ?? metadata.namespace) === metadata.namespace,
  );
  return { metadata: { resourceVersion: '1' }, items };
}

/** The body of the response to a GET. Only the table of events has rows, and a path that the shop doesn't have is an empty list. */
export function answerTo(url: URL, isTable: boolean): string {
  if (url.pathname.endsWith('/log')) return POD_LOG.map((text) => `${timeAt('10:40:00')} ${text}\n`).join('');
  return `${JSON.stringify(dataAt(url, isTable))}\n`;
}
