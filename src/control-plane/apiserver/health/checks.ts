/** Serves /healthz, /livez and /readyz. Individual checks are shown with ?verbose, or at /livez/<check>. */
import type { HttpAnswer } from '#host';
import { errorMessage } from '#stdlib';

/** Rejects with the reason if the check fails. */
export type Check = () => Promise<void>;

/** The post-start hooks in the order a kubeadm cluster's API server prints them. */
export const postStartHooks: readonly string[] = Object.freeze([
  'start-apiserver-admission-initializer',
  'generic-apiserver-start-informers',
  'priority-and-fairness-config-consumer',
  'priority-and-fairness-filter',
  'storage-object-count-tracker-hook',
  'start-apiextensions-informers',
  'start-apiextensions-controllers',
  'crd-informer-synced',
  'start-system-namespaces-controller',
  'start-cluster-authentication-info-controller',
  'start-kube-apiserver-identity-lease-controller',
  'start-kube-apiserver-identity-lease-garbage-collector',
  'start-legacy-token-tracking-controller',
  'start-service-ip-repair-controllers',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
  'start-kubernetes-service-cidr-controller',
  'start-kube-aggregator-informers',
  'apiservice-status-local-available-controller',
  'apiservice-status-remote-available-controller',
  'apiservice-registration-controller',
  'apiservice-wait-for-first-sync',
  'apiservice-discovery-controller',
  'kube-apiserver-autoregistration',
  'apiservice-openapi-controller',
  'apiservice-openapiv3-controller',
]);

/** The post-start hook whose result is also reported as the autoregister-completion check. */
const AUTOREGISTRATION = 'kube-apiserver-autoregistration';

export interface HealthChecks {
  hookDone(name: string): void;
  /** Makes /readyz fail from now on. */
  shutDown(): void;
  /** Returns the body of /metrics/slis. */
  metricsText(): string;
  /** Returns undefined if the path isn't a health endpoint. */
  serve(path: string, query: URLSearchParams): Promise<HttpAnswer | undefined>;
  readonly paths: readonly string[];
}

export interface HealthSources {
  etcd: Check;
  etcdReadiness: Check;
  informersUnsynced(): readonly string[];
  log(message: string): void;
  /** Called with the result of each /readyz request. */
  onReadiness(isReady: boolean): void;
}

const plainText: [string, string][] = [
  ['content-type', 'text/plain; charset=utf-8'],
  ['x-content-type-options', 'nosniff'],
];

/** Returns the reason for a failure, or undefined if healthy. Only the etcd probes are asynchronous. */
type Probe = () => string | undefined | Promise<string | undefined>;

interface CountedCheck {
  readonly name: string;
  readonly group: string;
  readonly probe: Probe;
  isHealthy: boolean;
  success: number;
  error: number;
}

const toProbe =
  (check: Check): Probe =>
  () =>
    check().then(
      () => undefined,
      (error: unknown) => errorMessage(error),
    );

/** Formats the results as Prometheus metrics. */
function outcomesText(checks: readonly CountedCheck[]): string {
  const all = checks
    .filter(({ success, error }) => success + error > 0)
    .map((check) => [`name="${check.name}",type="${check.group}"`, check] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const totals = all.flatMap(([labels, { success, error }]) =>
    [
      { status: 'error', count: error },
      { status: 'success', count: success },
    ]
      .filter(({ count }) => count > 0)
      .map(({ status, count }) => `kubernetes_healthchecks_total{${labels.replace(',type', `,status="${status}",type`)}} ${count}\n`),
  );
  return [
    '# HELP kubernetes_healthcheck [STABLE] 1 if the check passed the last time.\n',
    '# TYPE kubernetes_healthcheck gauge\n',
    ...all.map(([labels, { isHealthy }]) => `kubernetes_healthcheck{${labels}} ${isHealthy ? 1 : 0}\n`),
    '# HELP kubernetes_healthchecks_total [STABLE] How many times each check has passed or failed.\n',
    '# TYPE kubernetes_healthchecks_total counter\n',
    ...totals,
  ].join('');
}

async function runAll({ log }: HealthSources, name: string, checks: readonly CountedCheck[], query: URLSearchParams): Promise<HttpAnswer> {
  const excluded = query.getAll('exclude');
  const failed: CountedCheck[] = [];
  const count = (check: CountedCheck, problem: string | undefined): void => {
    check.isHealthy = problem === undefined;
    if (problem === undefined) check.success++;
    else {
      check.error++;
      failed.push(check);
      log(`${check.name} check failed: ${name}\n${problem}`);
    }
  };
  // As in the real server, the checks run one after the other. So /readyz can wait for etcd twice.
  for (const check of checks) {
    if (excluded.includes(check.name)) continue;
    const found = check.probe();
    count(check, typeof found === 'object' ? await found : found);
  }
  if (failed.length === 0 && !query.has('verbose')) return { status: 200, headers: plainText, body: 'ok' };
  const unknown = [...new Set(excluded)].filter((each) => !checks.some((check) => check.name === each)).sort();
  const warning =
    unknown.length > 0
      ? `warn: some health checks cannot be excluded: no matches for ${unknown.map((check) => JSON.stringify(check)).join(',')}\n`
      : '';
  const lineOf = (check: CountedCheck): string =>
    failed.includes(check)
      ? `[-]${check.name} failed: reason withheld\n`
      : `[+]${check.name} ${excluded.includes(check.name) ? 'excluded: ' : ''}ok\n`;
  const lines = `${checks.map(lineOf).join('')}${warning}`;
  if (failed.length > 0) return { status: 500, headers: plainText, body: `${lines}${name} check failed\n` };
  return { status: 200, headers: plainText, body: `${lines}${name} check passed\n` };
}

async function runOne({ probe }: CountedCheck): Promise<HttpAnswer> {
  const problem = await probe();
  if (problem === undefined) return { status: 200, headers: plainText, body: 'ok' };
  return { status: 500, headers: plainText, body: `internal server error: ${problem}\n` };
}

export function createHealthChecks(sources: HealthSources): HealthChecks {
  const done = new Set<string>();
  let isShuttingDown = false;
  const ok: Probe = () => undefined;
  const hooks = postStartHooks.flatMap((name): [string, Probe][] => {
    const probe: Probe = () => (done.has(name) ? undefined : 'not finished');
    const hook: [string, Probe] = [`poststarthook/${name}`, probe];
    return name === AUTOREGISTRATION ? [hook, ['autoregister-completion', probe]] : [hook];
  });
  const informers: Probe = () => {
    const waiting = sources.informersUnsynced();
    return waiting.length > 0 ? `${waiting.length} informers not started yet: ${waiting.join(', ')}` : undefined;
  };
  const first: readonly [string, Probe][] = [
    ['ping', ok],
    ['log', ok],
    ['etcd', toProbe(sources.etcd)],
  ];
  const live = [...first, ...hooks];
  const ready: readonly [string, Probe][] = [
    ...first,
    ['etcd-readiness', toProbe(sources.etcdReadiness)],
    ['informer-sync', informers],
    ...hooks,
    ['shutdown', () => (isShuttingDown ? 'process is shutting down' : undefined)],
  ];
  const groups = new Map<string, CountedCheck[]>();
  for (const [group, probes] of Object.entries({ healthz: live, livez: live, readyz: ready })) {
    const checks = probes.map(([name, probe]) => ({ name, group, probe, isHealthy: true, success: 0, error: 0 }));
    groups.set(group, checks);
  }
  return {
    metricsText: () => outcomesText([...groups.values()].flat()),
    hookDone: (name) => void done.add(name),
    shutDown() {
      isShuttingDown = true;
    },
    paths: [...groups].flatMap(([group, checks]) => [`/${group}`, ...checks.map(({ name }) => `/${group}/${name}`)]),
    async serve(path, query) {
      const [, group = '', ...rest] = path.split('/');
      const checks = groups.get(group);
      if (!checks) return undefined;
      const name = rest.join('/');
      if (name === '') {
        const answer = await runAll(sources, group, checks, query);
        if (group === 'readyz') sources.onReadiness(answer.status === 200);
        return answer;
      }
      const check = checks.find((each) => each.name === name);
      return check && runOne(check);
    },
  };
}
