/** Connects the informers to the cache and the queue, and runs the scheduling loop (kube-scheduler's eventhandlers.go and Run). */
import type { Node, Pod } from '#api';
import { deepEqual, objectKey, type KubeObject } from '#apimachinery';
import {
  informerFactory,
  podKnownTo,
  resources,
  runReflector,
  seriesEventRecorder,
  signalTree,
  type InformerFactory,
  type RestClient,
} from '#client';
import type { Clock, Random, Telemetry, Checkpoint } from '#host';
import type { Release } from '#releases';
import { isPodTerminal } from '#rules';
import { schedulerCache, type SchedulerCache } from './cache.ts';
import type { ProfileConfiguration } from './configuration.ts';
import { createNominator, type Nominator } from './nominator.ts';
import { ownerSelectorOf, ownersOf } from './owners.ts';
import { plugins } from './plugins/index.ts';
import { createProfile, type Profile } from './profile.ts';
import { schedulingQueue, type SchedulingQueue } from './queue.ts';
import { storageOf } from './storage.ts';
import { scheduleOne, type SchedulerState } from './scheduling-cycle.ts';

export interface SchedulerOptions {
  readonly release: Release;
  readonly client: RestClient;
  /** The client for recording Events. It defaults to `client`. */
  readonly eventClient?: RestClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly telemetry: Telemetry;
  readonly checkpoint?: Checkpoint;
  readonly hostname: string;
  /** The profiles, each of which schedules the pods with its spec.schedulerName. The default is `default-scheduler` with all plugins. */
  readonly profiles?: readonly ProfileConfiguration[];
}

const SECONDS_BUCKETS: readonly number[] = [
  0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.024, 2.048, 4.096, 8.192, 16.384,
];

const schedulerNameOf = (pod: Pod): string => pod.spec?.schedulerName || 'default-scheduler';

function watchPods(
  release: Release,
  informers: InformerFactory,
  schedulerNames: readonly string[],
  cache: SchedulerCache,
  queue: SchedulingQueue,
  nominator: Nominator,
): void {
  const isOurs = (pod: Pod): boolean => schedulerNames.includes(schedulerNameOf(pod)) && !isPodTerminal(pod);
  const isAssigned = (pod: Pod): boolean => Boolean(pod.spec?.nodeName);
  const assign = (pod: Pod): void => {
    cache.setPod(pod);
    queue.handleEvent({ resource: 'AssignedPod', action: 'Add', object: pod });
  };
  const added = (pod: Pod): void => {
    nominator.note(pod);
    if (isAssigned(pod)) assign(pod);
    else if (isOurs(pod) && !pod.metadata.deletionTimestamp) queue.add(pod);
  };
  const deleted = (pod: Pod): void => {
    nominator.forget(pod);
    if (!isAssigned(pod)) return queue.remove(pod);
    cache.removePod(pod);
    queue.handleEvent({ resource: 'AssignedPod', action: 'Delete', object: pod });
  };
  informers.informer(resources.pods).addHandler({
    added: (pod) => added(podKnownTo(release, pod)),
    deleted,
    updated(now, before) {
      const [pod, old] = [podKnownTo(release, now), podKnownTo(release, before)];
      // A changed UID means that the watch missed a deletion, and this is a new pod with the same name.
      if (pod.metadata.uid !== old.metadata.uid) {
        deleted(old);
        return added(pod);
      }
      // Only take the nominated node from the status when it changes, so that a stale status doesn't overwrite the scheduler's own newer
      // choice.
      if (isAssigned(pod)) nominator.forget(pod);
      else if (pod.status?.nominatedNodeName !== old.status?.nominatedNodeName) nominator.note(pod);
      if (isAssigned(pod)) {
        if (!isAssigned(old)) {
          queue.remove(old);
          return assign(pod);
        }
        cache.setPod(pod);
        // A finished pod frees its resources, like a deleted one.
        if (isPodTerminal(pod) && !isPodTerminal(old)) queue.handleEvent({ resource: 'AssignedPod', action: 'Delete', old, object: pod });
        else if (!deepEqual(pod.metadata.labels, old.metadata.labels) || !deepEqual(pod.spec, old.spec))
          queue.handleEvent({ resource: 'AssignedPod', action: 'Update', old, object: pod });
        return;
      }
      if (!isOurs(pod) || pod.metadata.deletionTimestamp) return queue.remove(pod);
      if (pod.metadata.resourceVersion !== old.metadata.resourceVersion && !cache.isAssumed(pod)) queue.update(pod, old);
    },
  });
}

/** Whether a node update could make a pod schedulable. Heartbeats, for example, can't. */
function changedForScheduling(node: Node, old: Node): boolean {
  return (
    !deepEqual(node.spec, old.spec) ||
    !deepEqual(node.metadata.labels, old.metadata.labels) ||
    !deepEqual(node.status?.allocatable, old.status?.allocatable) ||
    !deepEqual(node.metadata.annotations, old.metadata.annotations)
  );
}

function watchNodes(informers: InformerFactory, cache: SchedulerCache, queue: SchedulingQueue): void {
  informers.informer(resources.nodes).addHandler({
    added(node) {
      cache.setNode(node);
      queue.handleEvent({ resource: 'Node', action: 'Add', object: node });
    },
    updated(node, old) {
      cache.setNode(node);
      if (changedForScheduling(node, old)) queue.handleEvent({ resource: 'Node', action: 'Update', old, object: node });
    },
    deleted(node) {
      cache.removeNode(node.metadata.name);
      queue.handleEvent({ resource: 'Node', action: 'Delete', object: node });
    },
  });
}

function metricsOf({ metrics }: Telemetry): SchedulerState['metrics'] {
  return {
    attempts: metrics.counter('scheduler_schedule_attempts_total', 'How many times the scheduler has tried to place a pod.', [
      'result',
      'profile',
    ]),
    duration: metrics.histogram(
      'scheduler_scheduling_attempt_duration_seconds',
      'Seconds that one attempt to place a pod took.',
      SECONDS_BUCKETS,
      ['result', 'profile'],
    ),
    e2e: metrics.histogram(
      'scheduler_pod_scheduling_sli_duration_seconds',
      'Seconds until a pod got a node, over all attempts.',
      SECONDS_BUCKETS,
      ['attempts'],
    ),
  };
}

/** Like the election's retry period, so that the scheduler is back soon after the API server. */
const FIRST_LIST_BACK_OFF_MS = 2_000;
const WATCHED = [
  'pods',
  'nodes',
  'namespaces',
  'services',
  'replicasets',
  'statefulsets',
  'replicationcontrollers',
  'poddisruptionbudgets',
  'persistentvolumeclaims',
  'persistentvolumes',
  'storageclasses',
] as const;

/**
 * Resolves once everything that the scheduler may watch could be listed, or when the signal aborts. The real one fills its caches before the
 * election, so a scheduler that can't read the cluster never takes the Lease. Here a standby keeps no caches, which saves CPU time.
 */
export async function awaitFirstLists(
  options: Pick<SchedulerOptions, 'client' | 'clock' | 'random' | 'telemetry'>,
  signal: AbortSignal,
): Promise<void> {
  const signals = signalTree(signal);
  for (const name of WATCHED) {
    const list = signals.fork();
    const target = { replace: () => list.abort(), changed: () => undefined };
    await runReflector<KubeObject>({ ...options, resource: resources[name], maxBackOffMs: FIRST_LIST_BACK_OFF_MS }, target, list.signal);
    list.release();
  }
}

/** Starts scheduling until the signal aborts. Resolves when informers have synced and the loop runs. */
export async function startScheduler(options: SchedulerOptions, signal: AbortSignal): Promise<void> {
  const { release, client, clock, random, telemetry, profiles = [{ schedulerName: 'default-scheduler', plugins }] } = options;
  const informers = informerFactory({ client, clock, random, telemetry, trimsManagedFields: true });
  const cache = schedulerCache();
  const nominator = createNominator();
  const pods = informers.informer(resources.pods).lister;
  const metrics = metricsOf(telemetry);
  const currentPod = (pod: Pod): Pod | undefined => {
    const current = pods.get(objectKey(pod));
    return current && current.metadata.uid === pod.metadata.uid ? podKnownTo(release, current) : undefined;
  };
  // Profiles share the cache and the queue, so that they never allocate the same capacity twice.
  const states = new Map<string, SchedulerState>();
  const stateOf = (pod: Pod): SchedulerState => states.get(schedulerNameOf(pod))!;
  const firstProfile = (): Profile => states.get(profiles[0]!.schedulerName)!.profile;
  const depth = telemetry.metrics.gauge('scheduler_pending_pods', 'Pods that are waiting for a node.', ['queue']);
  const queue = schedulingQueue({
    clock,
    compare: (a, b) => firstProfile().compare(a, b),
    preEnqueue: (pod) => stateOf(pod).profile.preEnqueue(pod),
    interestsOf: (plugin) => firstProfile().interestsOf(plugin),
    onDepth: (name, count) => depth.set(count, name),
  });
  const storage = storageOf(informers, clock, (event) => queue.handleEvent(event));
  const services = informers.informer(resources.services).lister;
  // Most pods belong to a ReplicaSet, so that watch doesn't wait for its first pod.
  informers.informer(resources.replicasets);
  for (const { schedulerName, plugins: registry } of profiles) {
    const events = seriesEventRecorder({
      client: options.eventClient ?? client,
      checkpoint: options.checkpoint,
      clock,
      telemetry,
      component: schedulerName,
      host: options.hostname,
    });
    const profile = createProfile(schedulerName, registry, {
      release,
      client,
      nodes: () => cache.nodes(),
      services,
      ownerSelectorOf: (pod) => ownerSelectorOf(informers, pod),
      namespaces: informers.informer(resources.namespaces).lister,
      budgets: informers.informer(resources.poddisruptionbudgets).lister,
      nominated: (nodeName) => nominator.podsFor(nodeName),
      storage,
      wallMs: () => clock.wallMs(),
      preempted: (victim, by, nodeName) =>
        events.event(victim, by, 'Normal', 'Preempted', 'Preempting', `Preempted by pod ${by.metadata.uid ?? ''} on node ${nodeName}`),
    });
    states.set(schedulerName, { release, client, clock, random, telemetry, events, cache, queue, nominator, profile, currentPod, metrics });
  }
  watchNodes(informers, cache, queue);
  watchPods(release, informers, [...states.keys()], cache, queue, nominator);
  informers.start(signal);
  signal.addEventListener('abort', () => queue.close(), { once: true });
  await informers.synced();
  void (async () => {
    for (let queued = await queue.pop(); queued && !signal.aborted; queued = await queue.pop()) {
      const owners = ownersOf(informers, queued.pod);
      if (owners && !owners.hasSynced) await owners.synced();
      await scheduleOne(stateOf(queued.pod), queued);
    }
  })();
}
