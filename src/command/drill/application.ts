/** Installs the user's objects with stand-ins for their containers, supplies what they lack, and waits for their pods. */
import type { Node, Pod, PodSpec } from '#api';
import { initAndAppContainers, isPodReady, isPodTerminal } from '#rules';
import { withoutNulls } from '#stdlib';
import type { Cluster } from './cluster.ts';
import { mistakenImages } from './images.ts';
import { labelOf, type Entry, type Manifest } from './manifests.ts';
import { NodeLabels } from './node-labels.ts';
import { isDefinition, isLongRunning, isWebhookConfiguration, isWorkload, podSpecOf } from './selection.ts';
import { droppedWarnings, portWarnings, programFor, startSecondsOf, withStandIns } from './stand-ins.ts';
import type { Supplied } from './supplies.ts';
import { prepareWebhooks, servedWebhooks } from './webhooks.ts';

const LOOK_EVERY_MS = 5_000;
/** How long to wait for the next pod to become ready, on top of its delays and pauses. The drill then waits some more itself. */
const PATIENCE_MS = 30_000;
const START_LIMIT_MS = 1_800_000;
/** How long an autoscaler gets to apply its `minReplicas`. It looks every 15 s. */
const AUTOSCALER_MS = 20_000;

export interface Application {
  readonly pods: readonly Pod[];
  readonly images: readonly string[];
  readonly supplied: readonly Supplied[];
  /** The objects that the API server refused, each with a line that says why. */
  readonly rejected: ReadonlyMap<Manifest, string>;
  readonly skippedWebhooks: readonly Manifest[];
  readonly warnings: readonly string[];
  /** What each workload's stand-ins leave out, by its label. */
  readonly dropped: ReadonlyMap<string, readonly string[]>;
}

class Creator {
  readonly rejected = new Map<Manifest, string>();
  readonly warnings = new Set<string>();

  constructor(private readonly cluster: Cluster) {}

  /** Creates the objects one by one, so that an error can name its file. Returns those that the API server accepted. */
  async create(entries: readonly Entry[], ...moreFlags: string[]): Promise<Entry[]> {
    const { cluster } = this;
    for (const { object, source } of entries) {
      const flags = ['--validate=strict', ...moreFlags, '-f', '-'];
      // `apply` would refuse a large CRD, because it copies the object into an annotation.
      let result = await cluster.run(['kubectl', 'create', ...flags], [object]);
      if (result.stderr.includes('(AlreadyExists)')) result = await cluster.run(['kubectl', 'apply', ...flags], [object]);
      else for (const [, warning] of result.stderr.matchAll(/^Warning: (.*)/gm)) this.warnings.add(`${labelOf(object)}: ${warning}`);
      if (result.exitCode === 0 && isDefinition(object))
        result = await cluster.run(['kubectl', 'wait', '--for=condition=Established', `crd/${object.metadata.name}`]);
      if (result.exitCode === 0) continue;
      const message = result.stderr.replace(/^Warning: .*\n|^Error from server( \(\w+\))?: |^error: |error when \w+ "STDIN": /gm, '');
      this.rejected.set(object, `${source}: ${labelOf(object)}: ${message.trim()}`);
    }
    return entries.filter(({ object }) => !this.rejected.has(object));
  }
}

export const listPods = (cluster: Cluster): Promise<Pod[]> => cluster.list<Pod>('/api/v1/pods');

function startDelayMs(pod: Pod): number {
  const probes = initAndAppContainers(pod.spec!).flatMap(({ startupProbe, readinessProbe }) =>
    [startupProbe ?? [], readinessProbe ?? []].flat(),
  );
  return (
    1_000 *
    probes.reduce((total, probe) => total + (probe.initialDelaySeconds ?? 0) + (probe.periodSeconds ?? 0), startSecondsOf(pod.spec!))
  );
}

/** Waits for as long as the pods make progress, and returns them. `others` are the pods that the cluster had before. */
async function waitForPods(cluster: Cluster, others: readonly Pod[]): Promise<Pod[]> {
  const { time } = cluster.lab;
  const otherUids = new Set(others.map(({ metadata }) => metadata.uid));
  if ((await cluster.list('/apis/autoscaling/v2/horizontalpodautoscalers')).length > 0) await time.step(AUTOSCALER_MS);
  const startMs = time.now;
  let progress = { readyCount: -1, atMs: startMs };
  for (;;) {
    await time.step(LOOK_EVERY_MS);
    const pods = (await listPods(cluster)).filter(({ metadata }) => !otherUids.has(metadata.uid));
    const waiting = pods.filter((pod) => !isPodReady(pod) && !isPodTerminal(pod));
    const readyCount = pods.filter((pod) => isPodReady(pod)).length;
    if (readyCount > progress.readyCount) progress = { readyCount, atMs: time.now };
    const delayMs = Math.max(0, ...waiting.filter(({ spec }) => spec?.nodeName).map(startDelayMs));
    const isStuck = time.now - progress.atMs >= PATIENCE_MS + delayMs || time.now - startMs >= START_LIMIT_MS;
    if (waiting.length === 0 || isStuck) return pods;
  }
}

const imagesOf = (workloads: readonly Manifest[]): string[] =>
  workloads
    .flatMap((workload) => initAndAppContainers(podSpecOf(workload) as PodSpec).map(({ image = '' }) => image))
    .filter((each) => !programFor(each));

/** Whether the drill changes the object before it creates it. The API server first checks it as it was written. */
const isAdapted = (object: Manifest): boolean => isWorkload(object) || object.kind === 'PersistentVolume';

export async function installApplication(cluster: Cluster, entries: readonly Entry[], ownPods: readonly Pod[]): Promise<Application> {
  const creator = new Creator(cluster);
  const configurations = entries.filter(({ object }) => isWebhookConfiguration(object));
  const created = await creator.create(entries.filter(({ object }) => !isAdapted(object) && !isWebhookConfiguration(object)));
  const services = created
    .map(({ object }) => withoutNulls(object))
    .filter(({ kind, apiVersion }) => kind === 'Service' && apiVersion === 'v1');
  const valid = await creator.create(
    entries.filter(({ object }) => isAdapted(object)),
    '--dry-run=server',
  );
  // The application's policies have judged its workloads as written, and mustn't judge the stand-ins.
  const bindings = created.flatMap(({ object }) => (object.kind === 'ValidatingAdmissionPolicyBinding' ? object.metadata.name! : []));
  if (bindings.length > 0) await cluster.require(['kubectl', 'delete', 'validatingadmissionpolicybindings', ...bindings]);
  const servers = await prepareWebhooks(cluster, configurations, services);
  const labels = new NodeLabels(await cluster.list<Node>('/api/v1/nodes'));
  const adapted = valid.map((entry) => {
    const object = labels.fit(withoutNulls(entry.object));
    return { ...entry, object: withoutNulls(isWorkload(object) ? withStandIns(object, services, servers) : object) };
  });
  for (const [node, added] of labels.added)
    await cluster.require(['kubectl', 'patch', 'node', node, '--patch', JSON.stringify({ metadata: { labels: added } })]);
  await creator.create(adapted);
  const pods = await waitForPods(cluster, ownPods);
  // The webhooks come last, because they would refuse their own pods. One that the API server rejects is skipped too.
  const skippedWebhooks: Manifest[] = [];
  for (const entry of configurations) {
    const served = servedWebhooks(entry, servers, pods);
    if (!served || (await new Creator(cluster).create([served])).length === 0) skippedWebhooks.push(entry.object);
  }
  const workloads = valid.map(({ object }) => withoutNulls(object)).filter(isWorkload);
  const mistaken = await mistakenImages(imagesOf(workloads.filter(isLongRunning)), cluster.lab.spec.kubernetesVersion);
  return {
    pods,
    images: [...new Set(imagesOf(workloads))].sort(),
    supplied: [...labels.supplied, ...mistaken.map((name) => ({ kind: 'Image', name }))],
    rejected: creator.rejected,
    skippedWebhooks,
    dropped: new Map(workloads.map((workload) => [labelOf(workload), droppedWarnings(workload)])),
    warnings: [...creator.warnings, ...workloads.flatMap((workload) => portWarnings(workload, services))],
  };
}
