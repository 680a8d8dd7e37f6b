/** Runs the scenarios on a cluster, and compares the responses, the final objects and the Events. What kubelets write is left out. */
import { readFileSync, writeFileSync } from 'node:fs';
import { errorMessage } from '#stdlib';
import { collectionPath, discover, type Resource } from './discovery.ts';
import { NODE_NAMES } from './fake-kubelets.ts';
import { differences, valueAt, type JsonMap } from './json.ts';
import { TIME_MASK, UID_MASK, type Mask } from './outcome.ts';
import { formatDifference, type Report } from './report.ts';
import { hasCondition, SCENARIOS, type Client } from './scenarios.ts';
import { fetchBody, isSuccess, mapOn, PATCH_TYPES, poll, type ApiRequest, type Manifest, type Server } from './server.ts';

const CONCURRENT_SCENARIOS = 12;
const SETTLE_MS = 20_000;
/** In real time. Each wait has its own limit on the cluster's clock, so this one ends only a request that never returns. */
const SCENARIO_TIMEOUT_MS = 240_000;
const RECORDING_PATH = 'tests/real/recorded/controllers.jsonl';

const COMPARED_KINDS = Object.entries({
  v1: ['Pod', 'PersistentVolumeClaim', 'ResourceQuota', 'Endpoints', 'Event'],
  'apps/v1': ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'ControllerRevision'],
  'batch/v1': ['Job'],
  'policy/v1': ['PodDisruptionBudget'],
  'discovery.k8s.io/v1': ['EndpointSlice'],
  'resource.k8s.io/v1': ['ResourceClaim'],
  'autoscaling/v2': ['HorizontalPodAutoscaler'],
}).flatMap(([apiVersion, kinds]) => kinds.map((kind) => ({ apiVersion, kind })));

const MASKS: readonly Mask[] = [
  UID_MASK,
  TIME_MASK,
  [/-[bcdfghj-np-tv-xz24-9]{5}\b/g, '-<random>'],
  // The hash of a template whose ReplicaSet is gone.
  [/(?<=web-)[bcdf4-9]{8,10}\b/g, '<hash>'],
  [/worker-\d/g, '<worker>'],
  [/10\.244\.\d+\.\d+/g, '<address>'],
  // Only the lab's nodes have zones.
  [/,"zone":"[^"]*"|"forZones":\[[^\]]*\],|,"forZones":\[[^\]]*\]/g, ''],
  [/\(combined from similar events\): /g, ''],
];

const DEFAULT_STORAGE_CLASS = {
  metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: 'rancher.io/local-path',
  volumeBindingMode: 'WaitForFirstConsumer',
};

export interface Ending {
  readonly responses: readonly string[];
  /** Objects with generated names share a key. */
  readonly objects: Readonly<Record<string, readonly unknown[]>>;
  readonly events: Readonly<Record<string, true>>;
  /** Why the scenario didn't reach its end. */
  readonly failure?: string;
}

function createClient(server: Server, resources: readonly Resource[], namespace: string, responses: string[]): Client {
  function pathOf(kindAndName: string): string {
    const [kind, name] = kindAndName.split('/');
    return `${collectionPath(
      resources,
      resources.find((each) => each.kind === kind)!,
      namespace,
    )}/${name}`;
  }
  async function send(request: ApiRequest): Promise<void> {
    const response = await server.send(request);
    const causes = JSON.stringify(valueAt(response.body, ['details', 'causes']) ?? [], ['field', 'reason', 'message']);
    responses.push(isSuccess(response) ? String(response.code) : `${response.code} ${response.body.message} ${causes}`);
  }
  return {
    serves: (kind) => resources.some((each) => each.kind === kind),
    create: (body) => send({ method: 'POST', path: collectionPath(resources, body, namespace), body }),
    patch: (name, body) => send({ method: 'PATCH', path: pathOf(name), contentType: PATCH_TYPES.strategic, body }),
    delete: (name, policy) => send({ method: 'DELETE', path: `${pathOf(name)}?propagationPolicy=${policy}` }),
    evict: (name) =>
      send({
        method: 'POST',
        path: `${pathOf(`Pod/${name}`)}/eviction`,
        body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } },
      }),
    async waitFor(name, predicate) {
      let last: JsonMap = {};
      const isReached = await poll(server, async () => {
        const response = await server.send({ path: pathOf(name) });
        last = response.body;
        return isSuccess(response) && predicate(last);
      });
      if (!isReached) throw new Error(`timed out waiting for ${name}, which ended as ${JSON.stringify(last.message ?? last.status)}`);
    },
  };
}

/** The part of an object that controllers and the scheduler write. */
function summaryOf(object: Manifest): JsonMap {
  const { labels, annotations, finalizers, deletionTimestamp, ownerReferences } = object.metadata!;
  const metadata = { labels, annotations, finalizers, deletionTimestamp, ownerReferences };
  const { replicas, hostname, subdomain, tolerations, affinity } = (object.spec ?? {}) as JsonMap;
  const conditions = (valueAt(object, ['status', 'conditions']) ?? []) as JsonMap[];
  if (object.kind === 'Pod') {
    const env = valueAt(object, ['spec', 'containers', 0, 'env']);
    const unscheduled = conditions.find(({ type, status }) => type === 'PodScheduled' && status === 'False');
    const observedGeneration = unscheduled && valueAt(object, ['status', 'observedGeneration']);
    const claims = valueAt(object, ['status', 'resourceClaimStatuses']);
    return { metadata, hostname, subdomain, tolerations, affinity, env, unscheduled, observedGeneration, claims };
  }
  // The real controller rewrites a slice without ports on every pass, and only its first pass sets the trigger time.
  if (object.kind === 'EndpointSlice' && valueAt(object, ['endpoints', 0]) && !valueAt(object, ['ports', 0]))
    metadata.annotations = undefined;
  // The order of conditions depends on timing.
  const status = { ...(object.status as JsonMap), conditions: Object.fromEntries(conditions.map((each) => [each.type, each])) };
  return { ...object, metadata, spec: { replicas }, status, data: undefined };
}

function describeEvent(event: Manifest): string {
  const { kind, name } = event.involvedObject as JsonMap;
  const source = valueAt(event, ['source', 'component']) ?? event.reportingComponent;
  return `${kind}/${name} ${event.type} ${event.reason} from ${source}: ${event.message}`;
}

/** Replaces the hash of each pod template with the template's image. */
function hashMasks(objects: readonly Manifest[]): Mask[] {
  return objects.flatMap(({ kind, metadata, data, spec }): Mask[] => {
    const hash = /-(\w+)$/.exec(metadata?.name ?? '')?.[1];
    if (hash === undefined || (kind !== 'ReplicaSet' && kind !== 'ControllerRevision')) return [];
    return [
      [new RegExp(hash, 'g'), `<hash of ${valueAt(spec ?? valueAt(data, ['spec']), ['template', 'spec', 'containers', 0, 'image'])}>`],
    ];
  });
}

function endingOf(responses: readonly string[], all: readonly Manifest[]): Ending {
  const masks = [...hashMasks(all), ...MASKS];
  const mask = <T>(value: T): T => JSON.parse(masks.reduce((text, each) => text.replace(...each), JSON.stringify(value))) as T;
  const objects: Record<string, JsonMap[]> = {};
  const events: Record<string, true> = {};
  for (const object of all) {
    if (object.kind !== 'Event') (objects[mask(`${object.kind}/${object.metadata?.name}`)] ??= []).push(mask(summaryOf(object)));
    else if (valueAt(object, ['source', 'component']) !== 'kubelet') events[mask(describeEvent(object))] = true;
  }
  return { responses: mask(responses), objects, events };
}

async function runScenario(server: Server, resources: readonly Resource[], name: string, settleMs: number): Promise<Ending> {
  const responses: string[] = [];
  const client = createClient(server, resources, name, responses);
  await client.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  await client.waitFor('ServiceAccount/default', () => true);
  await SCENARIOS[name]!(client);
  await server.wait(settleMs);
  const objects: Manifest[] = [];
  for (const type of COMPARED_KINDS.filter(({ kind }) => client.serves(kind))) {
    const { items } = await fetchBody<{ items: JsonMap[] }>(server, { path: collectionPath(resources, type, name) });
    objects.push(...items.map((item) => ({ ...item, ...type })));
  }
  return endingOf(responses, objects);
}

async function withTimeout(scenario: Promise<Ending>): Promise<Ending> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no end after ${SCENARIO_TIMEOUT_MS / 1000} s`)), SCENARIO_TIMEOUT_MS);
  });
  try {
    return await Promise.race([scenario, timeout]);
  } catch (error) {
    return { responses: [], objects: {}, events: {}, failure: errorMessage(error) };
  } finally {
    clearTimeout(timer);
  }
}

/** `settleMs` is how long the controllers get after a scenario's last step. */
export async function runScenarios(server: Server, names: readonly string[], settleMs = SETTLE_MS): Promise<Ending[]> {
  const storageClasses = '/apis/storage.k8s.io/v1/storageclasses';
  const hasStorageClass = isSuccess(await server.send({ path: `${storageClasses}/standard` }));
  if (!hasStorageClass) await fetchBody(server, { method: 'POST', path: storageClasses, body: DEFAULT_STORAGE_CLASS });
  const isUsable = (node: JsonMap): boolean => hasCondition('Ready')(node) && !JSON.stringify(node.spec).includes('node.kubernetes.io/');
  const hasNodes = await poll(server, async () => {
    const { items } = await fetchBody<{ items: JsonMap[] }>(server, { path: '/api/v1/nodes' });
    return items.filter(isUsable).length === NODE_NAMES.length;
  });
  if (!hasNodes) throw new Error("The nodes didn't get ready.");
  const resources = await discover(server);
  return mapOn(server, CONCURRENT_SCENARIOS, names, (name) => withTimeout(runScenario(server, resources, name, settleMs)));
}

/** Stores what the real cluster ended with, one scenario per line. */
export function writeEndings(names: readonly string[], endings: readonly Ending[]): void {
  const failures = endings.flatMap(({ failure }, index) => (failure ? [`${names[index]} failed on the real cluster: ${failure}`] : []));
  if (failures.length > 0) throw new Error(failures.join('\n'));
  writeFileSync(RECORDING_PATH, names.map((name, index) => `${JSON.stringify([name, endings[index]])}\n`).join(''));
}

export function readEndings(): Map<string, Ending> {
  const lines = readFileSync(RECORDING_PATH, 'utf8').trimEnd().split('\n');
  return new Map(lines.map((line) => JSON.parse(line) as [string, Ending]));
}

/** Responses and objects have to be equal. Events are only reported, because some real ones come from races between controllers. */
export function reportScenarios(
  names: readonly string[],
  real: readonly Ending[],
  lab: readonly Ending[],
  shownPerScenario: number,
): Report {
  const results = names.map((name, index) => {
    const sides = Object.entries({ 'on the real cluster': real[index]!, 'in the lab': lab[index]! });
    const failures = sides.flatMap(([side, { failure }]) => (failure ? [`${name}: failed ${side}: ${failure}`] : []));
    return { name, failures, found: failures.length > 0 ? undefined : differences(real[index], lab[index]) };
  });
  const countEqual = (part: keyof Ending): number => results.filter(({ found }) => found?.every(({ at }) => !at.startsWith(part))).length;
  const lines = results.flatMap(({ name, failures, found }) =>
    found
      ? [
          `${name}: ${found.length === 0 ? 'equal' : `${found.length} different`}`,
          ...found.slice(0, shownPerScenario).flatMap(formatDifference),
        ]
      : failures,
  );
  const [responses, objects, events] = [countEqual('responses'), countEqual('objects'), countEqual('events')];
  return {
    isPassed: responses === names.length && objects === names.length,
    lines: [
      ...lines,
      `Of ${names.length} scenarios, ${responses} have equal responses, ${objects} equal objects and ${events} equal Events.`,
    ],
  };
}
