/** Builds the objects of a documentation example from its rows in facts.txt. Undefined fields don't appear in the manifest. */
import { listOf, mapOf, numberOf, pairsOf, portsOf, rareFields, unlessEmpty, type Fields, type Row } from './facts.ts';
import { podSpec } from './pod-spec.ts';

type SpecBuilder = (row: Row, otherContainers: readonly Row[]) => Fields;

const podLabels = (row: Row): Fields | undefined => mapOf(row.pods ?? row.labels);

const claim = (storage: string | undefined): Fields => ({ accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } });

const workload: SpecBuilder = (row, others) => ({
  replicas: numberOf(row.replicas),
  serviceName: row.service,
  selector: row.kind === 'ReplicationController' ? podLabels(row) : { matchLabels: podLabels(row) },
  template: { metadata: { labels: podLabels(row) }, spec: podSpec(row, others) },
  volumeClaimTemplates: pairsOf(row.claims)?.map(([name, size]) => ({ metadata: { name }, spec: claim(size) })),
});

const job: SpecBuilder = (row, others) => ({ template: { spec: podSpec(row, others) } });

const service: SpecBuilder = (row) => ({
  ...(row.type === 'headless' ? { clusterIP: 'None' } : { type: row.type }),
  selector: podLabels(row),
  ports: portsOf(row)?.map((port) => ({ ...port, protocol: row.protocol })),
});

/** Builds an Ingress spec. Each route is written as [HOST]/PATH=SERVICE:PORT. */
const ingress: SpecBuilder = (row) => {
  const hosts = new Map<string | undefined, Fields[]>();
  for (const route of listOf(row.routes)!) {
    const [, host, path, name, port] = /^([^/]+)?(.+)=(.+):(\d+)$/.exec(route)!;
    const backend = { service: { name, port: { number: Number(port) } } };
    hosts.set(host, [...(hosts.get(host) ?? []), { path, pathType: 'Prefix', backend }]);
  }
  return { rules: [...hosts].map(([host, paths]) => ({ host, http: { paths } })) };
};

/**
 * Builds a NetworkPolicy rule from a cell that is `all`, or a list of pod:LABEL, namespace:LABEL, range:CIDR[:EXCEPTION] and port:NUMBER.
 */
function policyRule(direction: 'from' | 'to', cell: string): Fields {
  if (cell === 'all') return {};
  const peers: Fields[] = [];
  const ports: Fields[] = [];
  for (const [type, value, ...except] of listOf(cell)!.map((word) => word.split(':'))) {
    if (type === 'port') ports.push({ protocol: 'TCP', port: Number(value) });
    else if (type === 'range') peers.push({ ipBlock: { cidr: value, except: unlessEmpty(except) } });
    else peers.push({ [`${type}Selector`]: { matchLabels: mapOf(value) } });
  }
  return { [direction]: peers, ports: unlessEmpty(ports) };
}

const networkPolicy: SpecBuilder = (row) => ({
  podSelector: { matchLabels: podLabels(row) },
  policyTypes: listOf(row.isolates),
  ingress: row.from && [policyRule('from', row.from)],
  egress: row.to && [policyRule('to', row.to)],
});

const autoscaler: SpecBuilder = (row) => {
  const [kind, name] = listOf(row.scales)!;
  const percent = numberOf(row.cpuPercent);
  return {
    scaleTargetRef: { apiVersion: 'apps/v1', kind, name },
    minReplicas: numberOf(row.min),
    maxReplicas: numberOf(row.max),
    ...(row.apiVersion === 'autoscaling/v1'
      ? { targetCPUUtilizationPercentage: percent }
      : { metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: percent } } }] }),
  };
};

const limitRange: SpecBuilder = ({ min, max, requests, limits }) => ({
  limits: [{ type: 'Container', min: mapOf(min), max: mapOf(max), defaultRequest: mapOf(requests), default: mapOf(limits) }],
});

const KINDS: Readonly<Record<string, readonly [apiVersion: string, spec?: SpecBuilder]>> = {
  Pod: ['v1', podSpec],
  Deployment: ['apps/v1', workload],
  ReplicaSet: ['apps/v1', workload],
  ReplicationController: ['v1', workload],
  StatefulSet: ['apps/v1', workload],
  DaemonSet: ['apps/v1', workload],
  Job: ['batch/v1', job],
  CronJob: ['batch/v1', (row, others) => ({ schedule: row.schedule, jobTemplate: { spec: job(row, others) } })],
  HorizontalPodAutoscaler: ['autoscaling/v2', autoscaler],
  PodDisruptionBudget: ['policy/v1', (row) => ({ selector: { matchLabels: podLabels(row) } })],
  Service: ['v1', service],
  Ingress: ['networking.k8s.io/v1', ingress],
  NetworkPolicy: ['networking.k8s.io/v1', networkPolicy],
  ConfigMap: ['v1'],
  Secret: ['v1'],
  PersistentVolume: ['v1', ({ size }) => ({ accessModes: ['ReadWriteOnce'], capacity: { storage: size } })],
  PersistentVolumeClaim: ['v1', ({ size }) => claim(size)],
  Namespace: ['v1'],
  LimitRange: ['v1', limitRange],
  ResourceQuota: ['v1', ({ max }) => ({ hard: mapOf(max) })],
};

function objectOf(row: Row, otherContainers: readonly Row[]): Fields {
  const { kind = '', name, namespace } = row;
  const [apiVersion, spec] = KINDS[kind] ?? [];
  if (!apiVersion) throw new Error(`unknown kind "${kind}"`);
  return {
    apiVersion: row.apiVersion ?? apiVersion,
    kind,
    metadata: { name, namespace, labels: mapOf(row.labels), annotations: mapOf(row.annotations) },
    data: mapOf(row.data),
    spec: spec && { ...rareFields(row, 'spec'), ...spec(row, otherContainers) },
  };
}

export function buildObjects(rows: readonly Row[]): Fields[] {
  const groups: [Row, ...Row[]][] = [];
  for (const row of rows) {
    if (row.kind === 'container' || row.kind === 'init') groups.at(-1)!.push(row);
    else groups.push([row]);
  }
  return groups.map(([row, ...others]) => objectOf(row, others));
}
